/*
 * The design of a system: the choices in which a correct system may differ from StarRocks. A profile carries those that a system
 * has declared, and the reference, the generators and the properties all read them from there.
 */

import { quorumSize, type WriteQuorum } from './replication/decisions/quorum.ts';

/** How a system is designed. */
export interface Design {
  /** The write quorums that a table can have. Any other must be refused. */
  readonly writeQuorums: readonly WriteQuorum[];
  /** Whether one complete replica answers a query, or only does so while a majority of the replicas is up. */
  readonly reads: 'any' | 'quorum';
  /** How many snapshots stay. */
  readonly keep: number;
  /** Whether a clone takes its two slots at once, or may hold one while it waits for the other. */
  readonly slots: 'together' | 'in turn';
  /** Whether there are tables with partitions and buckets, or a single replica group. */
  readonly groups: 'tables' | 'one';
}

/** The choices in which a design differs from that of StarRocks. */
export type Departures = Partial<Design>;

/** A profile, a scenario or a result. */
export interface Designed {
  /** Absent for the design of StarRocks. */
  readonly design?: Departures;
}

/** All write quorums, the one that needs the fewest replicas first. */
export const allQuorums: readonly WriteQuorum[] = ['ONE', 'MAJORITY', 'ALL'];

/** The design that the documents describe. */
export const defaultDesign: Design = {
  writeQuorums: allQuorums,
  reads: 'any',
  keep: 1,
  slots: 'together',
  groups: 'tables',
};

/** The job history shows 100 rows, and needs some for jobs that are under way or have failed. */
export const MOST_KEPT = 64;

/** The whole design. */
export function designOf({ design }: Designed): Design {
  return design === undefined ? defaultDesign : { ...defaultDesign, ...design };
}

/** Only what differs from the default, always in the same order, so that equal designs are stored alike. */
export function departuresOf(declared: Departures): Designed {
  const { reads = 'any', keep = 1, slots = 'together', groups = 'tables' } = declared;
  // Nothing tells a single group which quorum to use, so it has only one.
  const offered = declared.writeQuorums ?? (groups === 'one' ? ['MAJORITY'] : allQuorums);
  const writeQuorums = allQuorums.filter((quorum) => offered.includes(quorum));
  const design: Departures = {
    ...(writeQuorums.length < allQuorums.length && { writeQuorums }),
    ...(reads !== 'any' && { reads }),
    ...(keep !== 1 && { keep }),
    ...(slots !== 'together' && { slots }),
    ...(groups !== 'tables' && { groups }),
  };
  return Object.keys(design).length === 0 ? {} : { design };
}

/** The same with these departures added. Without any it is the same object, which the model's caches go by. */
export function withDesign<Given extends Designed>(given: Given, departures: Departures | undefined): Given {
  if (departures === undefined) return given;
  const added = departuresOf({ ...given.design, ...departures });
  if (JSON.stringify(added.design) === JSON.stringify(given.design)) return given;
  const changed = { ...given, ...added };
  if (added.design === undefined) Reflect.deleteProperty(changed, 'design');
  return changed;
}

/** Whether a table can have this write quorum, which must be written in upper case. */
export function offersQuorum(designed: Designed, quorum: string): boolean {
  return designOf(designed).writeQuorums.some((each) => each === quorum);
}

/** The offered quorum that comes closest to this one. That of MAJORITY is also what a table has that names none. */
export function nearestQuorum(designed: Designed, wanted: WriteQuorum): WriteQuorum {
  const { writeQuorums } = designOf(designed);
  return [wanted, 'MAJORITY' as const].find((each) => writeQuorums.includes(each)) ?? writeQuorums[0] ?? wanted;
}

/** How many of so many replicas may miss a load that succeeds, under the weakest quorum of the design. */
export function mostLagging(designed: Designed, replicationNum: number): number {
  return replicationNum - quorumSize(replicationNum, nearestQuorum(designed, 'ONE'));
}

/** Departures as a user declares them, such as `reads: 'quorum'`. */
export function declarationsOf(departures: Departures): readonly string[] {
  const literal = (value: string | number | readonly string[]): string => {
    if (typeof value === 'object') return `[${value.map(literal).join(', ')}]`;
    return typeof value === 'string' ? `'${value}'` : String(value);
  };
  return Object.entries(departures).map(([key, value]) => `${key}: ${literal(value)}`);
}
