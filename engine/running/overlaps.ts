/** Counts which events have happened during which activities of the target. The counts are part of every result that has any. */

import { type Activity, activities } from '../../model/commands/unmodelled.ts';

/** The kinds or actions of the commands that count as events, in the order of the report. */
// biome-ignore format: a list of words
export const overlapEvents: readonly string[] = [
  'load', 'query', 'repeatCommit', 'changeLeader', 'killLeader', 'crashBackend', 'restartBackend', 'addBackend',
  'dropBackend', 'decommissionBackend', 'setReplicaStatus', 'loseReplica', 'failDisk', 'failWrites', 'failClones',
  'loseAnswers', 'alterReplicationNum', 'alterWriteQuorum', 'repairTable', 'cleanQueue', 'createTable', 'monitor',
  'loseHeartbeat', 'timeOutCall', 'failPublications', 'forgetLoads', 'expireLoads', 'sweepVersions', 'removeDisk',
  'rejoin', 'addPartition', 'dropPartition', 'dropPartitionByForce', 'moveToSsd', 'colocate', 'changeSchema',
  'addRollup', 'addColumn', 'cancelAlter', 'truncate', 'overwrite', 'dropTable', 'replaceDatabase',
];

/** Which goals have been met. */
export interface OverlapCoverage {
  readonly pairs: { readonly met: number; readonly total: number };
  readonly triples: { readonly met: number; readonly total: number };
  /** The events that never happened during an activity, or during two, by their names. */
  readonly empty: Readonly<Record<string, readonly string[]>>;
}

/** Each of these activities, and each two. */
export function contextsOf(during: readonly Activity[]): readonly string[] {
  const sorted = activities.filter((each) => during.includes(each));
  return [...sorted, ...sorted.flatMap((one, nth) => sorted.slice(nth + 1).map((other) => `${one} and ${other}`))];
}

/** The name of a goal. */
export const goalOf = (event: string, context: string): string => `${event} during ${context}`;

/** The goals that an event meets during these activities. */
export function goalsMetBy(event: string, during: readonly Activity[]): readonly string[] {
  return overlapEvents.includes(event) ? contextsOf(during).map((context) => goalOf(event, context)) : [];
}

/** Sums up the goals that a search has met. */
export function overlapCoverage(met: ReadonlySet<string>): OverlapCoverage {
  const open = contextsOf(activities).map(
    (context) => [context, overlapEvents.filter((name) => !met.has(goalOf(name, context)))] as const,
  );
  const counted = (rows: typeof open) => {
    const total = rows.length * overlapEvents.length;
    return { met: total - rows.flatMap(([, left]) => left).length, total };
  };
  return {
    pairs: counted(open.slice(0, activities.length)),
    triples: counted(open.slice(activities.length)),
    empty: Object.fromEntries(open.filter(([, left]) => left.length > 0)),
  };
}
