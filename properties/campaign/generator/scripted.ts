import { type Capability, showKinds } from '../../../adapters/adapter.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command } from '../../../model/scenario.ts';
import { addBackend, crash, createTable, during, wait } from '../../../model/script.ts';
import { settleMs } from '../../judging/index.ts';
import type { Letter } from './alphabet.ts';
import { openLoads } from './draws/loads.ts';
import { always } from './draws/places.ts';
import { oneIn, type Random } from './random.ts';

/** What episodes and drills add to the common commands. They run on the table t1 and the backends b1 to b3. */

export const SPARE = 'b4';

/** Loads get their labels from their place in the scenario, and a commit is that of the oldest open load. */
export function letterOf(command: Command): Letter {
  if (command.do === 'commitLoad') {
    return {
      kind: command.do,
      isEnabled: (state) => openLoads(state).length > 0,
      draw: (state) => ({ ...command, load: openLoads(state)[0] ?? '' }),
    };
  }
  const isLabelled = command.do === 'load' || command.do === 'beginLoad';
  return {
    kind: command.do,
    isEnabled: always,
    draw: (_state, _random, serial) => (isLabelled ? { ...command, load: `l${serial}` } : command),
  };
}

const reads: readonly Capability[] = [...showKinds, 'query', 'readReplica'];

/** Reading changes nothing, so the rest of a script is as good on a target that cannot or must not read. */
export function withoutLackingReads(commands: readonly Command[], able: ReadonlySet<Capability>): readonly Command[] {
  return commands.filter((command) => able.has(command.do) || !reads.includes(command.do));
}

export const addSpare = addBackend(SPARE);

/** It gets its label from its place in the scenario. */
export function load(partitions: readonly string[] = ['p1']): Command {
  return { do: 'load', load: '', table: 't1', partitions };
}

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
