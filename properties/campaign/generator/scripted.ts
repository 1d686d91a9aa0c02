import type { FaultSwitch } from '../../../model/faults.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Command, CreateTable } from '../../../model/scenario.ts';
import { settleMs } from '../../judging/index.ts';
import type { Letter } from './alphabet.ts';
import { openLoads } from './draws/loads.ts';
import { always } from './draws/places.ts';
import { oneIn, type Random } from './random.ts';

/** The words in which episodes and drills are written. They play on the table t1 and the backends b1 to b3. */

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

export const addSpare: Command = { do: 'addBackend', backend: SPARE };
export const changeLeader: Command = { do: 'changeLeader' };
export const heal: Command = { do: 'heal' };
export const query: Command = { do: 'query', table: 't1' };
export const noBalancing: Command = { do: 'setConfig', name: 'tablet_sched_disable_balance', value: 'true' };

export function table(differences: Partial<CreateTable> = {}): Command {
  return { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1, ...differences };
}

/** It gets its label from its place in the scenario. */
export function load(partitions: readonly string[] = ['p1']): Command {
  return { do: 'load', load: '', table: 't1', partitions };
}

export function missedLoad(backend: string): readonly Command[] {
  return [fault('failWrites', backend), load(), fault('failWrites', backend, false)];
}

export function fault(kind: FaultSwitch, backend: string, on = true): Command {
  return { do: kind, backend, on };
}

export function replicaOn(backend: string) {
  return { table: 't1', partition: 'p1', bucket: 0, backend };
}

export function markBad(backend: string): Command {
  return { do: 'setReplicaStatus', ...replicaOn(backend), status: 'bad' };
}

export function crash(backend: string): Command {
  return { do: 'crashBackend', backend };
}

export function restart(backend: string): readonly Command[] {
  return [crash(backend), { do: 'restartBackend', backend }];
}

export function perhaps(random: Random, command: Command): readonly Command[] {
  return oneIn(random, 2) ? [command] : [];
}

export function wait(ms: number): Command {
  return { do: 'advance', seconds: Math.ceil(ms / 1000) };
}

export function rounds(count: number, { schedulerIntervalMs }: Profile): readonly Command[] {
  return Array.from({ length: count }, () => wait(schedulerIntervalMs));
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
  return [table({ buckets: 8 }), load(), addSpare, wait(statisticsIntervalMs)];
}
