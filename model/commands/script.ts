/** The commands in which all scripted scenarios are written. Where none is named, they are about the table `t1`. */

import type { Profile } from '../profile.ts';
import type { Command, CreateTable } from '../scenario.ts';
import type { ClusterObject, Restore } from '../snapshot/commands.ts';
import type { FaultSwitch } from './switches.ts';

export const heal: Command = { do: 'heal' };
export const settle: Command = { do: 'unmodelled', action: 'settle' };
export const changeLeader: Command = { do: 'changeLeader' };
export const query: Command = { do: 'query', table: 't1' };
export const showHistory = { do: 'showProc', path: '/cluster_balance/history_tablets' } as const;

/** Waits this long in whole seconds, and at least one. */
export const wait = (ms: number): Command => ({ do: 'advance', seconds: Math.max(1, Math.ceil(ms / 1000)) });

/** Waits for rounds of the scheduler, with an observation after each. */
export const rounds = (count: number, profile: Profile): Command[] => times(count, [wait(profile.schedulerIntervalMs)]);

/** Repeats commands. A function is told the number of the repetition, from 1. */
export function times(count: number, each: readonly Command[] | ((nth: number) => readonly Command[])): Command[] {
  return Array.from({ length: count }, (_, nth) => (typeof each === 'function' ? each(nth + 1) : each)).flat();
}

/** Changes the configuration until the scenario ends. */
export function setting(name: string, value: string | number | boolean): Command {
  return { do: 'setConfig', name, value: String(value) };
}

/** Keeps moves from mixing with repairs. */
export const noBalance = setting('tablet_sched_disable_balance', true);
export const resumeBalance = setting('tablet_sched_disable_balance', false);
export const slotsPerPath = (count: number): Command => setting('tablet_sched_slot_num_per_path', count);

/** Creates a table, by default of one tablet with three replicas. */
export function createTable(differences: Partial<CreateTable> = {}): CreateTable {
  return { do: 'createTable', table: 't1', replicationNum: 3, partitions: ['p1'], buckets: 1, ...differences };
}

/** Loads a row into every tablet of these partitions. In an opening it gets its label from its place in the scenario. */
export function load(label = '', table = 't1', partitions: readonly string[] = ['p1']): Command {
  return { do: 'load', load: label, table, partitions };
}

/** Changes the replication number of a table. */
export function replicate(table: string, replicationNum: number): Command {
  return { do: 'alterReplicationNum', table, replicationNum };
}

/** The replica of the first tablet of a partition on a backend. */
export const replicaOn = (backend: string, partition = 'p1') => ({ table: 't1', partition, bucket: 0, backend });

/** Marks that replica, or another one of the backend, as bad. Refused if the backend has none of this tablet. */
export function markBad(backend: string, tablet: Partial<ReturnType<typeof replicaOn>> = {}): Command {
  return { do: 'setReplicaStatus', ...replicaOn(backend), ...tablet, status: 'bad' };
}

export const readReplica = (backend: string, partition?: string): Command => ({
  do: 'readReplica',
  ...replicaOn(backend, partition),
});

export const addBackend = (backend: string): Command => ({ do: 'addBackend', backend });
export const decommission = (backend: string): Command => ({ do: 'decommissionBackend', backend });
export const crash = (backend: string): Command => ({ do: 'crashBackend', backend });

/** Switches a fault of a backend on or off. */
export const fault = (kind: FaultSwitch, backend: string, on = true): Command => ({ do: kind, backend, on });

/** The same on several backends. */
export function switched(kind: FaultSwitch, backends: readonly string[], on = true): Command[] {
  return backends.map((backend) => fault(kind, backend, on));
}

/** A fault lasts for these commands. */
export function during(kind: FaultSwitch, backends: readonly string[], ...commands: readonly Command[]): Command[] {
  return [...switched(kind, backends), ...commands, ...switched(kind, backends, false)];
}

export const snapshotsOn: Command = { do: 'enableSnapshots' };
export const snapshotsOff: Command = { do: 'disableSnapshots' };
export const fullVacuumOn = { do: 'setConfig', name: 'lake_enable_fullvacuum', value: 'true' } as const;
export const crashFrontend: Command = { do: 'crashFrontend' };
export const restartFrontend: Command = { do: 'restartFrontend' };
export const snapshotInterval = (seconds: number) => setting('automated_cluster_snapshot_interval_seconds', seconds);
export const createObject = (object: ClusterObject): Command => ({ do: 'createObject', object });

/** Loads a row into a table with shared data. */
export const write = (load: string, table = 't1'): Command => ({ do: 'writeTable', load, table });

/** Restores the newest snapshot, unless the sections of the file say otherwise. */
export function restore(sections: Partial<Restore> = {}): Restore {
  return { do: 'restore', source: { from: 'snapshot' }, ...sections };
}
