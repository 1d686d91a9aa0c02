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

/** Of equally good replicas the one on the backend with the highest load score goes (SC-17). A move would name its source instead. */
export function relievedBackends(): Watcher {
  let mayHaveMoved = false;
  return (step, say) => {
    const { before, after, ledger } = step;
    mayHaveMoved ||= after.tables.length > 0 && !Limits.isBalancingOff(ledger);
    for (const index of mayHaveMoved || !isClear(step) ? [] : after.touched) {
      const [was, is] = [at(before.tablets, index), at(after.tablets, index)];
      if (was !== undefined && is !== undefined && was.replicas.every((row) => isSound(step, was, row)))
        judgeRelief(step, say, was, is);
    }
  };
}

function isClear(step: Step): boolean {
  const { command, before, after, isRunning } = step;
  if (isRunning === true || command.do !== 'advance' || after.nowMs - before.nowMs > LONGEST_MS) return false;
  return Cluster.hasSameBackends(before, after) && !Loads.mayBecomeVisible(step);
}

function isSound({ before, ledger }: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const backend = Cluster.backendWithId(before, row.BackendId);
  if (backend?.alive !== true || backend.decommissioned || Faults.mayBeLost(ledger, tablet, backend.name)) return false;
  return row.State === 'NORMAL' && row.Status === 'OK' && Tablets.isComplete(row, tablet.visibleVersion);
}

function judgeRelief({ before, after }: Step, say: Say, was: TabletView, is: TabletView): void {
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
