import type { TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  declines,
  excuses,
  Faults,
  implied,
  Loads,
  type Property,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { targetOf } from '../writeQuorum/loading.ts';

/** So many repairs of one replica for one version are no accident any more. */
const VAIN_REPAIRS = 5;

/** Properties of a scheduler that must not be busy with nothing (R07, R14). */
export const progressProperties: readonly Property[] = [
  {
    id: 'SC-26',
    title: 'no replica is repaired again and again for one and the same version',
    clauses: ['R07', 'R14'],
    basis: implied(
      'Automatic replica repair',
      'a finished clone completes a repair, so the same one is not needed again',
    ),
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    form: 'eventually',
    start: watchRepairs,
  },
  {
    id: 'SC-28',
    title: 'a lagging replica is repaired even if another replica of its tablet keeps needing repairs',
    clauses: ['R07', 'R14'],
    basis: implied('Automatic replica repair', 'each failed replica gets its clone, so none is passed over for ever'),
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    form: 'eventually',
    start: watchTurns,
  },
];

/** By tablet, replica and version the repairs that have finished since anything but time happened to the system. */
function watchRepairs(): Watcher {
  const finished = new Map<string, Set<TaskRow['Create']>>();
  return (step, say) => {
    if (finished.size > 0 && !Faults.isQuiet(step.command)) finished.clear();
    for (const task of step.after.ended) {
      const tablet = Tasks.isFinishedRepair(task) ? Cluster.tabletWithId(step.after, task.TabletId) : undefined;
      if (tablet === undefined) continue;
      const key = `${task.TabletId} ${task.DestBe} ${task.VisibleVer}`;
      const repairs = (finished.get(key) ?? new Set()).add(task.Create);
      finished.set(key, repairs);
      say.exercised();
      if (repairs.size > VAIN_REPAIRS && !mayRepairInVain(say, step, tablet, task)) tellVain(step, say, tablet, task);
    }
  };
}

const mayRepairInVain = excuses<[Step, TabletView, TaskRow]>({
  'repairs cannot bring a committed load': stopsShortOfLoad,
});

/** Releases repair up to the visible version, and so in vain while a load waits (clones.md#incremental-and-full-clones). */
function stopsShortOfLoad(step: Step, tablet: TabletView, task: TaskRow): boolean {
  const { profile, before } = step;
  // Repairs also end while the load is still being answered, when the ledger does not know of it yet.
  const isWaiting = Loads.mayBecomeVisible(step, tablet.table) || targetOf(step)?.table === tablet.table;
  if (profile.repairsUpTo !== 'visible' || !isWaiting) return false;
  const was = Cluster.tabletWithId(before, tablet.tabletId);
  if (was === undefined) return true;
  const wasDueFirst = (row: ReplicaStatusRow): boolean =>
    whyNotItsTurn(step, row) === undefined && isOutOfRank(step, was, row, task);
  return !laggingBeside(step, was, task).some(wasDueFirst);
}

/**
 * Whether a release would have repaired this replica instead: it takes the one with the lowest version, unless another has stored a
 * load since it missed one (scheduler.md#repair-in-place).
 */
function isOutOfRank({ before, after }: Step, tablet: TabletView, waiting: ReplicaStatusRow, task: TaskRow): boolean {
  if (Tasks.sameIn(before.running, task) !== undefined) return false;
  const repaired = [tablet, Cluster.tabletWithId(after, tablet.tabletId)].map((each) =>
    Tablets.rowOn(each, task.DestBe),
  );
  return repaired.every((row, nth) => {
    if (row === undefined || row.Version <= waiting.Version) return false;
    // After its repair a replica may lack nothing any more.
    return row.LastSuccessVersion <= row.LastFailedVersion || (nth > 0 && row.LastFailedVersion < 0);
  });
}

/** It is worse when another replica waits meanwhile. */
function tellVain({ after }: Step, say: Say, tablet: TabletView, { DestBe, VisibleVer }: TaskRow): void {
  const neglected = tablet.replicas.find(
    (row) => row.BackendId !== DestBe && row.Status === 'VERSION_ERROR' && row.Version < tablet.visibleVersion,
  );
  const name = Cluster.backendName(after, DestBe);
  const repeated = `the replica of ${Tablets.describe(tablet)} on ${name} was repaired more than ${VAIN_REPAIRS} times for version ${VisibleVer}`;
  if (neglected === undefined) about(say, tablet).violated('repaired in vain', repeated);
  else {
    const other = Cluster.backendName(after, neglected.BackendId);
    about(say, tablet).violated('another one neglected', `${repeated}, while the one on ${other} stays behind`);
  }
}

/** By replica how often it was passed over since a clone last went to it. Loads go on meanwhile, so each repair has its effect. */
function watchTurns(): Watcher {
  const passedOver = new Map<string, number>();
  const keyOf = (row: ReplicaStatusRow | undefined): string => `${row?.ReplicaId} at ${row?.Version}`;
  return (step, say) => {
    for (const task of step.after.ended) {
      const tablet =
        task.Status === 'VERSION_INCOMPLETE' ? Cluster.tabletWithId(step.before, task.TabletId) : undefined;
      if (tablet === undefined) continue;
      passedOver.delete(keyOf(Tablets.rowOn(tablet, task.DestBe)));
      for (const row of cases(say, Tasks.isFinishedRepair(task) ? laggingBeside(step, tablet, task) : [])) {
        if (declines(say, whyNotItsTurn(step, row))) continue;
        // Releases take the replica that ranks first, however long another has waited.
        const isUnfair = step.profile.replicaBy !== 'rank' || isOutOfRank(step, tablet, row, task);
        const times = (passedOver.get(keyOf(row)) ?? 0) + Number(isUnfair);
        passedOver.set(keyOf(row), times);
        judgeTurns(step, say, tablet, row, times);
      }
    }
  };
}

/** The other finished replicas that lag all through the step. Within a long wait one may catch up by publishing what it had stored. */
function laggingBeside({ after }: Step, tablet: TabletView, { DestBe }: TaskRow): readonly ReplicaStatusRow[] {
  const now = Cluster.tabletWithId(after, tablet.tabletId);
  return tablet.replicas.filter(
    ({ BackendId, ReplicaId, State, Status, Version }) =>
      BackendId !== DestBe &&
      State !== 'CLONE' &&
      Status === 'VERSION_ERROR' &&
      Version < tablet.visibleVersion &&
      Tablets.rowWithId(now, ReplicaId)?.Version === Version,
  );
}

/** Why a lagging replica could not have been repaired in this step. */
function whyNotItsTurn({ before, after }: Step, { BackendId }: ReplicaStatusRow): string | undefined {
  if (Cluster.backendWithId(after, BackendId)?.decommissioned !== false) return 'its backend is leaving';
  const isBusy = [...before.slots, ...after.slots].some((path) => path.BeId === BackendId && path.AvailSlots <= 0);
  return isBusy ? 'no free slot on its backend' : undefined;
}

function judgeTurns({ after }: Step, say: Say, tablet: TabletView, row: ReplicaStatusRow, times: number): void {
  say.exercised();
  if (times <= VAIN_REPAIRS) return;
  const name = Cluster.backendName(after, row.BackendId);
  about(say, tablet).violated(
    'never its turn',
    `${Tablets.describe(tablet)} was repaired ${times} times, but never its replica on ${name}, which stays at version ${row.Version}`,
  );
}
