import { createTable, during, heal, query, readReplica, times } from '../../../../model/commands/script.ts';
import type { Departures } from '../../../../model/design.ts';
import { plainCluster, plainDisk } from '../../../../model/plainCluster.ts';
import type { BackendSpec, Command, CreateTable, Medium } from '../../../../model/scenario.ts';
import type { SharedDataSpec } from '../../../../model/snapshot/commands.ts';
import type { Suite } from '../../../../properties/questions/index.ts';

/**
 * A scenario that is built so that much of it can be expected: placement is forced, waits are generous, and all data is read. The
 * shortest case of a planted fault has none of that.
 */
export interface Exercise {
  readonly id: string;
  readonly title: string;
  readonly suite: Suite;
  readonly clauses: readonly string[];
  readonly backends: readonly BackendSpec[];
  readonly sharedData?: SharedDataSpec;
  readonly commands: readonly Command[];
  /** The write quorums that its title names. A design that lacks one of them does without the exercise. */
  readonly writeQuorums?: readonly string[];
  /** The design that it was written for, so that its commands are not fitted to that. */
  readonly design?: Departures | undefined;
}

/** Short scripts by their ids, each with its clauses. */
export type Stories = Readonly<Record<string, readonly [clauses: readonly string[], commands: readonly Command[]]>>;

export const table = 't1';
export const partitions = ['p1', 'p2'];

/** Time for a crash to be noticed and a repair to begin, but not for a clone to time out. */
export const aWhile: Command = { do: 'advance', seconds: 85 };

/** Time for everything to come to rest. */
export const aLongTime: Command = { do: 'advance', seconds: 900 };

/** Backends `b1` and so on, with empty disks of these media. */
export function backendsOf(count: number, media: readonly Medium[] = ['HDD']): readonly BackendSpec[] {
  return plainCluster(count, () => media.map((medium) => ({ ...plainDisk, medium }))).backends;
}

/** Creates the table. */
export function create(replicationNum: number, more: Partial<CreateTable> = {}): Command {
  return createTable({ replicationNum, partitions, ...more });
}

/** Loads into all partitions. */
export function load(nth: number): Command {
  return { do: 'load', load: `l${nth}`, table, partitions };
}

/** A load that one backend misses. */
export function missedBy(backend: string, nth: number): readonly Command[] {
  return during('failWrites', [backend], load(nth));
}

/** As many queries as it takes for each replica to have had its turn, if they take turns. */
export function queries(replicas: number): readonly Command[] {
  return times(replicas, [query]);
}

/** Ends all faults, waits, and reads what each backend has. */
export function recovery(backends: readonly string[]): readonly Command[] {
  return [heal, aLongTime, query, ...backends.map((backend) => readReplica(backend, 'p2'))];
}

/** The names of some backends. */
export function namesOf(backends: readonly BackendSpec[]): readonly string[] {
  return backends.map(({ name }) => name);
}
