import { addBackend, crash, createTable, during, load, wait } from '../../../../model/commands/script.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';
import { settleMs } from '../../../../properties/questions/index.ts';
import { oneIn, type Random } from '../../random.ts';

/** What episodes and drills add to the common commands. They run on the table t1 and the backends b1 to b3. */

export const SPARE = 'b4';

export const addSpare = addBackend(SPARE);

export function missedLoad(backend: string): readonly Command[] {
  return during('failWrites', [backend], load());
}

export function restart(backend: string): readonly Command[] {
  return [crash(backend), { do: 'restartBackend', backend }];
}

export function perhaps(random: Random, command: Command): readonly Command[] {
  return oneIn(random, 2) ? [command] : [];
}

export function untilCloned({ cloneDurationMs, schedulerIntervalMs }: Profile): Command {
  return wait(cloneDurationMs + 2 * schedulerIntervalMs);
}

export function untilRepair({ checkerIntervalMs, repairDelayMs }: Profile): Command {
  return wait(checkerIntervalMs + 2 * repairDelayMs);
}

/** A round of the checker longer than properties give a cluster to come to rest. */
export function untilSettled(profile: Profile): Command {
  return wait(settleMs(profile, profile.cloneTimeoutMinMs) + profile.checkerIntervalMs);
}

export function untilMoves({ statisticsIntervalMs }: Profile): readonly Command[] {
  return [createTable({ buckets: 8 }), load(), addSpare, wait(statisticsIntervalMs)];
}
