import type { Observation, TableView } from '../../adapters/adapter.ts';
import * as Cluster from './cluster.ts';
import type { Step } from './property.ts';

export { mayBeExpired, preparedTimeoutMs, waitingIn } from '../../model/history/loads.ts';

/** Which loads were unfinished when a step began. A committed one is so until its versions are shown, whether or not anybody reads it. */

type Start = Pick<Step, 'ledger' | 'before'>;

/** Whether the load was committed, or may have been, and may still become visible. */
export function isUnpublished({ ledger, before }: Start, label: string): boolean {
  const table = ledger.waiting.get(label);
  if (table === undefined) return false;
  const due = ledger.dueVersions?.get(label);
  return due?.some(({ partition, version }) => shownVersion(before, table, partition) < version) ?? true;
}

/** Whether some load may still become visible: in this table, or in any. */
export function mayBecomeVisible(step: Start, table?: string): boolean {
  if (step.ledger.waiting.size === 0) return false;
  for (const [label, into] of step.ledger.waiting)
    if (into === (table ?? into) && isUnpublished(step, label)) return true;
  return false;
}

/** Whether some load is being written, or may still become visible. */
export function areUnfinished(step: Start): boolean {
  return step.ledger.inFlight.size > 0 || mayBecomeVisible(step);
}

/** The visible version of a partition; 0 when it is not there. */
export function shownVersion(seen: Observation, table: string, partition: string): number {
  return Cluster.partition(Cluster.table(seen, table), partition)?.visibleVersion ?? 0;
}

/** Whether an earlier load became visible during a statement. On a real system these take milliseconds, in which its daemons go on. */
export function isOverlapped(step: Pick<Step, 'ledger' | 'before' | 'after' | 'command' | 'outcome'>): boolean {
  const { command, outcome, before, after } = step;
  if (before.tables === after.tables || ['advance', 'changeLeader'].includes(command.do)) return false;
  const hasRisen = ({ name, partitions }: TableView): boolean =>
    partitions.some((was) => shownVersion(after, name, was.name) > was.visibleVersion);
  return outcome.kind !== 'loaded' && before.tables.some((each) => mayBecomeVisible(step, each.name) && hasRisen(each));
}
