/**
 * Checks which replica is removed when a tablet has too many (SC-17). If all its replicas are equally good, the one on the
 * backend with the highest load score must go, since that frees room where it is needed most.
 */

import type { Observation, TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  Faults,
  Limits,
  Loads,
  type Say,
  type Step,
  Tablets,
  type Watcher,
} from '../questions/index.ts';

/** In a longer step a frontend may have made load statistics that no observation shows. */
const LONGEST_MS = 20_000;

/** Watches the removals of one run. It stops once balancing may have run, because a move removes its own source, whatever the scores are. */
export function relievedBackends(): Watcher {
  let mayHaveMoved = false;
  return (step, say) => {
    const { before, after, ledger } = step;
    mayHaveMoved ||= after.tables.length > 0 && !Limits.isBalancingOff(ledger);
    for (const index of mayHaveMoved || !isShortQuietWait(step) ? [] : after.touched) {
      const was = at(before.tablets, index);
      const is = at(after.tablets, index);
      if (was !== undefined && is !== undefined && was.replicas.every((row) => isHealthyReplica(step, was, row)))
        judgeRemoval(step, say, was, is);
    }
  };
}

/** Only in such a step do the two observations show everything by which the scheduler has chosen. */
function isShortQuietWait(step: Step): boolean {
  const { command, before, after, isRunning } = step;
  if (isRunning === true || command.do !== 'advance' || after.nowMs - before.nowMs > LONGEST_MS) return false;
  return Cluster.hasSameBackends(before, after) && !Loads.mayBecomeVisible(step);
}

function isHealthyReplica({ before, ledger }: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const backend = Cluster.backendWithId(before, row.BackendId);
  if (backend?.alive !== true || backend.decommissioned || Faults.mayBeLost(ledger, tablet, backend.name)) return false;
  return row.State === 'NORMAL' && row.Status === 'OK' && Tablets.isComplete(row, tablet.visibleVersion);
}

function judgeRemoval({ before, after }: Step, say: Say, was: TabletView, is: TabletView): void {
  const stateOf = ({ ReplicaId }: ReplicaStatusRow) => Tablets.rowWithId(is, ReplicaId)?.State;
  const isRemoved = after.ended.some(
    (task) => task.TabletId === was.tabletId && task.Status === 'REDUNDANT' && task.State === 'FINISHED',
  );
  const [chosen, ...more] = was.replicas.filter((row) => stateOf(row) !== 'NORMAL');
  if (chosen === undefined || more.length > 0 || (stateOf(chosen) === undefined && !isRemoved)) return;
  const heavier = was.replicas.find((row) =>
    [before, after].every((seen) => scoreOf(seen, was, row) > scoreOf(seen, was, chosen)),
  );
  if (heavier === undefined) return;
  const [name, other] = [chosen, heavier].map(({ BackendId }) => Cluster.backendName(before, BackendId));
  about(say, was).violated(
    'less loaded backend relieved',
    `of ${Tablets.describe(was)} the replica on ${name} goes, although ${other} has the higher load score`,
  );
}

function scoreOf(seen: Observation, { table }: TabletView, { BackendId }: ReplicaStatusRow): number {
  const rows = seen.load[Cluster.table(seen, table)?.medium ?? 'HDD'];
  return rows.find(({ BeId }) => BeId === BackendId)?.Score ?? Number.NaN;
}
