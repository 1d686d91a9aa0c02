import type { Profile } from '../../../../model/profile.ts';
import type { Command } from '../../../../model/scenario.ts';

/** The backends in the roles of an episode, and the numbers in force. */
export interface Cast {
  readonly one: string;
  readonly other: string;
  readonly all: readonly string[];
  readonly profile: Profile;
}

/** A release picks moves and ages waiting tasks this often. SC-5 allows three such rounds. */
export const STATISTICS_MS = 20_000;

/** The fewest slots that a release allows. */
export const fewSlots = setting('tablet_sched_slot_num_per_path', 2);
/** Keeps moves from mixing with repairs. */
export const noBalance = setting('tablet_sched_disable_balance', true);

/** Changes the configuration until the episode ends. */
export function setting(name: string, value: number | boolean): Command {
  return { do: 'setConfig', name, value: String(value) };
}

/** Creates a table with one partition. */
export function table(name: string, replicationNum: number, buckets: number, writeQuorum = 'ONE'): Command {
  return { do: 'createTable', table: name, replicationNum, partitions: ['p1'], buckets, writeQuorum };
}

/** Loads a row into every tablet. */
export function load(label: string, into: string): Command {
  return { do: 'load', load: label, table: into, partitions: ['p1'] };
}

/** Switches a fault on or off on each backend. */
export function fault(
  kind: 'failWrites' | 'failClones' | 'stallClones' | 'stallPublish',
  backends: readonly string[],
  on: boolean,
): Command[] {
  return backends.map((backend) => ({ do: kind, backend, on }));
}

/** Marks a replica as bad. Refused if the backend has none of this tablet. */
export function setBad(name: string, bucket: number, backend: string): Command {
  return { do: 'setReplicaStatus', table: name, partition: 'p1', bucket, backend, status: 'bad' };
}

/** Waits at most this long, in whole seconds. */
export function wait(ms: number): Command {
  return { do: 'advance', seconds: Math.max(1, Math.ceil(ms / 1000)) };
}

/** Waits for rounds of the scheduler, with a look after each. */
export function rounds(count: number, { schedulerIntervalMs }: Profile): Command[] {
  return Array.from({ length: count }, () => wait(schedulerIntervalMs));
}

/** A release calls a backend dead after the fourth missed heartbeat. */
export function deathMs({ heartbeatIntervalMs }: Profile): number {
  return 5 * heartbeatIntervalMs;
}

/** The first round of the checker may only start the delay of a repair. */
export function queueingMs({ checkerIntervalMs, repairDelayMs }: Profile): number {
  return 2 * (checkerIntervalMs + repairDelayMs);
}

/** Changes the replication number of a table. */
export function replicate(name: string, replicationNum: number): Command {
  return { do: 'alterReplicationNum', table: name, replicationNum };
}

/** The commands for 1, 2, ... up to `count`, one after the other. */
export function times(count: number, commands: (nth: number) => readonly Command[]): Command[] {
  return Array.from({ length: count }, (_, nth) => commands(nth + 1)).flat();
}
