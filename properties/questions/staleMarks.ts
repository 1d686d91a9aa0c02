import type { TabletView } from '../../adapters/adapter.ts';
import { pairKey } from '../../model/util/pairKey.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import * as Faults from './faults.ts';
import type { Facts, Step } from './property.ts';
import * as Tablets from './tablets.ts';

/**
 * Notes that the only replica of a tablet is bad although it is whole, and that a report which is older than its clone may have arrived
 * in this step (clones.md#tablet-reports).
 *
 * @param tablet as it is after the step.
 */
export function factsOfStaleMark(step: Step, tablet: TabletView): Facts {
  const [only, ...others] = tablet.replicas;
  if (only === undefined || others.length > 0 || !Tablets.isBad(only)) return {};
  const isWhole = !Faults.mayBeLostDuring(step, tablet, only.BackendId);
  return isWhole && mayHaveLateReport(step) && isJustCloned(step, only) ? { markedByStaleReport: true } : {};
}

function mayHaveLateReport(step: Step): boolean {
  return Faults.areReportsLate(step.ledger) || isRecent(step, step.ledger.residue?.delayedMs);
}

function isJustCloned(step: Step, { TabletId, BackendId }: ReplicaStatusRow): boolean {
  const { after, ledger } = step;
  const isClonedNow = after.witnessed?.some(
    ({ saw, tabletId, backendId }) => saw === 'cloned' && tabletId === TabletId && backendId === BackendId,
  );
  return isClonedNow === true || isRecent(step, ledger.residue?.clonedMs.get(pairKey(TabletId, BackendId)));
}

/** Whether a report of that moment may still have been under way when the step began. */
function isRecent({ before }: Step, ms: number | undefined): boolean {
  return ms !== undefined && before.nowMs - ms <= Faults.LATE_REPORT_MS;
}
