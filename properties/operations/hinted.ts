import type { Observation, TabletView } from '../../adapters/adapter.ts';
import type { HintRow } from '../../model/views/replication.ts';
import { Cluster, ListedHints, type Step, Tablets, Tasks } from '../questions/index.ts';

/** What properties ask about repair hints (R21, R22). */

/** Whether the observation lists a hint for the same partition. */
export function isListed(observation: Observation, row: HintRow): boolean {
  return observation.hints.some((other) => Tasks.hintedPartition(other) === Tasks.hintedPartition(row));
}

/** Whether the command may give a hint: a replica that is set bad may bring one with it. */
export function mayGiveHint({ command }: Step): boolean {
  return command.do === 'repairTable' || command.do === 'setReplicaStatus';
}

/** The hints that this step has brought. */
export function newHints({ before, after }: Step): HintRow[] {
  return after.hints.filter((row) => !isListed(before, row));
}

/** The partitions that a statement about hints names; all of the table when it names none. */
export function namedIn({ command, before }: Step): readonly string[] {
  if (command.do !== 'repairTable' && command.do !== 'cancelRepair') return [];
  return command.partitions ?? Cluster.table(before, command.table)?.partitions.map(({ name }) => name) ?? [];
}

/** How the partition of a tablet is called in the ledger. */
export function partitionOf({ table, partition }: TabletView): string {
  return Cluster.partitionKey(table, partition);
}

/** Whether the kit has given a hint for the tablet before this moment, and its time is not over then. */
export function wasHintedBefore({ ledger, profile }: Step, tablet: TabletView, atMs: number): boolean {
  const hint = ledger.hints.get(partitionOf(tablet));
  return hint !== undefined && atMs > hint.latestMs && atMs < hint.latestMs + profile.hintLifetimeMs;
}

/**
 * Whether such a hint may have ended by this moment all the same. That one is gone early is CK-6's to judge. A hint that is given
 * again need not be renewed, and neither need one that came with a replica that was set bad.
 */
export function mayHaveEnded({ ledger, before, profile }: Step, tablet: TabletView, atMs: number): boolean {
  const partition = partitionOf(tablet);
  const firstMs = ledger.hints.get(partition)?.firstMs ?? Number.NEGATIVE_INFINITY;
  if (atMs >= firstMs + profile.hintLifetimeMs || !ListedHints.has(ledger, before, partition)) return true;
  const endsBefore = (row: HintRow): boolean => before.nowMs + row.RemainingTimeMs <= atMs;
  return ledger.statusSet.has(partition) && ListedHints.rowsFor(ledger, before, partition).some(endsBefore);
}

/** Whether the target keeps its list of hints to itself. On a running one the hint may have gone before the look. */
export function isUnlisted({ ledger, isRunning }: Step, tablet: TabletView): boolean {
  return isRunning !== true && ledger.hints.get(partitionOf(tablet))?.unlistedFor !== undefined;
}

/**
 * Whether a hint holds at this moment by the commands alone: the tablet has needed repair since the hint, has had no task, and the
 * checker is in its first round.
 */
export function holdsUnseen({ ledger, before, after, profile }: Step, tablet: TabletView, atMs: number): boolean {
  const { tabletId } = tablet;
  const hint = ledger.hints.get(partitionOf(tablet));
  if (hint?.unlistedFor?.includes(tabletId) !== true || before.nowMs !== hint.latestMs) return false;
  const hadTask =
    before.scheduled.includes(tabletId) || Tasks.endedFor(after, tabletId).some(({ Create }) => (Create ?? 0) < atMs);
  return !hadTask && atMs - hint.latestMs <= profile.checkerIntervalMs && atMs < hint.firstMs + profile.hintLifetimeMs;
}

/** Whether a replica that was set bad may make repairs of the tablet urgent: it is still there, or a hint that came with it may be. */
export function mayBeUrgentByStatus({ ledger, before }: Step, tablet: TabletView, listsHints: boolean): boolean {
  const partition = partitionOf(tablet);
  if (!ledger.statusSet.has(partition)) return false;
  const isStillBad = Cluster.tabletWithId(before, tablet.tabletId)?.replicas.some(Tablets.isBad) === true;
  return isStillBad || !listsHints || ListedHints.mayHave(ledger, before, partition);
}

/**
 * Whether the partition needs repair before and after the step. Only then must a hint for it last: where everything is healthy the
 * checker may drop it in its next round, because it has nothing left to do.
 */
export function needsRepair({ before, after }: Step, table: string, partition: string): boolean {
  return [before, after].every((observation) => Tablets.unhealthyIn(observation, table, partition).length > 0);
}
