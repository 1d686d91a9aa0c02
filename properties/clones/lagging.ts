import type { BackendView, TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  Faults,
  hasRoomOnEveryDisk,
  implied,
  mayHaveAdopted,
  type Property,
  roomsIn,
  type Say,
  Slots,
  type Step,
  stated,
  Tablets,
  Tasks,
  type Watcher,
} from '../questions/index.ts';

/** Each system decides how far behind is too far for an incremental clone. So few versions are not, unless they were merged. */
export const FEW_VERSIONS = 2;

/** Which kind of clone a lagging replica gets (R07; clones.md#incremental-and-full-clones). */
export const laggingProperties: readonly Property[] = [
  {
    id: 'CL-13',
    title: 'a replica that is only a little behind gets an incremental clone, and is not replaced by a full one',
    clauses: ['R07', 'R08'],
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    basis: stated(
      'Automatic replica repair',
      'A replica whose version is behind is repaired by an incremental clone on its own backend. A full clone is for one that is lost, or too far behind for that.',
      'R07',
      'R08',
    ),
    form: 'eventually',
    start: () => watchFirstRepairs(judgeKindOfClone),
  },
  {
    id: 'SC-29',
    title: 'replicas do not pile up: a new copy that has fallen behind catches up before another one is made',
    clauses: ['R01', 'R07', 'R13'],
    level: 'should',
    suite: 'replication',
    needs: ['advance'],
    basis: implied(
      'Automatic replica repair',
      'loads go on during a repair, so every new copy is behind at first; if each were replaced, the repair would never end',
    ),
    form: 'eventually',
    start: () => watchFirstRepairs(judgePile),
  },
];

/** What is remembered from step to step. */
interface Memory {
  /** Waiting repairs whose tablets have had enough usable replicas since they were queued. */
  readonly due: Set<string>;
  /** Replicas for which a repair has failed, each with its version then. Any other way may be tried next. */
  readonly tried: Set<string>;
  /** Copies that were behind as soon as they were made, each with its version then. */
  readonly fresh: Set<string>;
}

/** A repair that has begun although its tablet has enough usable replicas, some of which are behind. */
interface Repair {
  readonly task: TaskRow;
  /** The tablet before the step and after it. */
  readonly was: TabletView;
  readonly is: TabletView;
  readonly lagging: readonly ReplicaStatusRow[];
}

type JudgeRepair = (step: Step, say: Say, memory: Memory, repair: Repair) => void;

/** It goes by the lists of tasks, history included, so that a clone which came and went between two looks is judged as well. */
function watchFirstRepairs(judge: JudgeRepair): Watcher {
  const memory: Memory = { due: new Set(), tried: new Set(), fresh: new Set() };
  return (step, say) => {
    const { before, after } = step;
    const hasNews = !Tasks.areUnchanged(step) || (before.nowMs !== after.nowMs && memory.due.size > 0);
    if (!hasNews) return;
    const seen = new Set<string>();
    for (const task of cases(say, [...after.ended, ...after.running, ...after.pending])) {
      // Of several tasks in one step only the first has met the tablet as it was before.
      const repair = task.Type === 'REPAIR' ? follow(step, memory, task, !seen.has(task.TabletId)) : undefined;
      if (repair !== undefined) judge(step, say, memory, repair);
      if (task.State === 'FINISHED' && Tasks.addsReplica(task)) noteCopy(step, memory, task);
      seen.add(task.TabletId);
    }
  };
}

function follow(step: Step, memory: Memory, task: TaskRow, isFirst: boolean): Repair | undefined {
  const was = Cluster.tabletWithId(step.before, task.TabletId);
  const is = Cluster.tabletWithId(step.after, task.TabletId);
  if (was === undefined || is === undefined) return undefined;
  const id = Tasks.identity(task);
  const wasDue = memory.due.delete(id) || !Tasks.isOpenIn(step.before, task);
  if (hasFailedToClone(task)) for (const row of was.replicas) memory.tried.add(stateOf(row));
  const isFresh = wasDue && isFirst && !hasFailedToClone(task) && !Faults.mayPredateRevival(step, task);
  const usable = isFresh ? usableRows(step, was) : [];
  if (usable.length < was.replicationNum) return undefined;
  if (task.State === 'PENDING') memory.due.add(id);
  const lagging = usable.filter((row) => !Tablets.isComplete(row, was.visibleVersion));
  return task.State === 'PENDING' || lagging.length === 0 ? undefined : { task, was, is, lagging };
}

function noteCopy({ after }: Step, { fresh }: Memory, { TabletId, DestBe }: TaskRow): void {
  const tablet = Cluster.tabletWithId(after, TabletId);
  const row = Tablets.rowOn(tablet, DestBe);
  if (tablet !== undefined && row !== undefined && !Tablets.isComplete(row, tablet.visibleVersion))
    fresh.add(stateOf(row));
}

function hasFailedToClone({ State, FailedRunning }: TaskRow): boolean {
  return FailedRunning > 0 || !(State === 'PENDING' || State === 'RUNNING' || State === 'FINISHED');
}

function stateOf({ ReplicaId, Version }: ReplicaStatusRow): string {
  return `${ReplicaId} at ${Version}`;
}

/** The replicas that were neither lost nor leaving at any moment of the step, and to which no clone could fail unseen. */
function usableRows(step: Step, tablet: TabletView): readonly ReplicaStatusRow[] {
  const { command, before, after, ledger } = step;
  if (!Faults.isQuiet(command) && command.do !== 'load' && command.do !== 'repairTable') return [];
  const isUsable = (row: ReplicaStatusRow, backend: BackendView | undefined): boolean =>
    backend?.alive === true &&
    !backend.decommissioned &&
    !ledger.crashed.has(backend.name) &&
    !Faults.mayFailClones(step, backend.name) &&
    !Faults.mayBeLost(ledger, tablet, backend.name) &&
    row.State === 'NORMAL' &&
    !Tablets.isBad(row);
  return tablet.replicas.filter((row) =>
    [before, after].every((seen) => isUsable(row, Cluster.backendWithId(seen, row.BackendId))),
  );
}

/** Beside an adopted replica the lagging one is redundant, and a repair of the adopted one looks like a full clone. */
const mayHaveMetMore = excuses<[Step, TabletView]>({ 'a report may have added a replica': mayHaveAdopted });

function judgeKindOfClone(step: Step, say: Say, memory: Memory, repair: Repair): void {
  const { task, was, is, lagging } = repair;
  const hasNoSurplus = was.replicas.length <= was.replicationNum;
  if (!hasNoSurplus || mayHaveMetMore(say, step, was) || mayNeedFullClone(step, say, memory, repair)) return;
  say.exercised();
  const removed = lagging.find(({ ReplicaId }) => !Tablets.has(is, ReplicaId));
  const behind = (rows: readonly ReplicaStatusRow[]): string =>
    `${Tablets.describe(was)} was only behind on ${placesOf(step, rows, was)}, so an incremental clone was due`;
  if (makesCopy(repair)) {
    const destination = Cluster.backendName(step.after, task.DestBe);
    about(say, repair.was).violated(
      'full clone for a lagging replica',
      `${behind(lagging)}, but it got a full clone to ${destination}`,
    );
  } else if (Tasks.removesReplica(task) && task.DestBe === '-1' && removed !== undefined)
    about(say, repair.was).violated('lagging replica given up', `${behind([removed])}, but that replica was removed`);
}

function judgePile(step: Step, say: Say, memory: Memory, repair: Repair): void {
  const { task, was, lagging } = repair;
  const fresh = lagging.filter((row) => memory.fresh.has(stateOf(row)));
  const hasNewCopyBehind = was.replicas.length > was.replicationNum && fresh.length > 0;
  if (!hasNewCopyBehind || mayHaveMetMore(say, step, was) || mayNeedFullClone(step, say, memory, repair)) return;
  if (lagging.some((row) => mayHaveBeenBusy(step, row))) return void say.skipped?.('no free slot on its backend');
  say.exercised();
  if (!makesCopy(repair)) return;
  about(say, was).violated(
    'replicas pile up',
    `${Tablets.describe(was)} has ${was.replicas.length} replicas for ${was.replicationNum}. The new copy on ${placesOf(step, fresh, was)} ` +
      `only has to catch up, but one more is made on ${Cluster.backendName(step.after, task.DestBe)}`,
  );
}

function makesCopy({ task, was }: Repair): boolean {
  return task.DestBe !== '-1' && Tablets.rowOn(was, task.DestBe) === undefined;
}

function placesOf({ before }: Step, rows: readonly ReplicaStatusRow[], { visibleVersion }: TabletView): string {
  return rows
    .map((row) => `${Cluster.backendName(before, row.BackendId)} (version ${row.Version} of ${visibleVersion})`)
    .join(' and ');
}

/** A release makes another copy rather than wait for a slot. */
function mayHaveBeenBusy(step: Step, { BackendId, TabletId }: ReplicaStatusRow): boolean {
  const { before, after } = step;
  // In a crowd nobody reads the slots, and the clones of others take them.
  if (Tasks.hasHiddenClone(step) || (step.isRunning === true && before.slots.length === 0)) return true;
  const clones = [...before.running, ...after.running, ...after.ended].filter(
    (task) => task.TabletId !== TabletId && (task.SrcBe === BackendId || task.DestBe === BackendId),
  );
  const paths = [...before.slots, ...after.slots].filter(({ BeId }) => BeId === BackendId);
  const wasFull = before.slots.some(({ BeId, AvailSlots }) => BeId === BackendId && AvailSlots <= 0);
  return wasFull || paths.some((path) => clones.length >= Slots.usableIn(step, path));
}

function mayNeedFullClone(step: Step, say: Say, memory: Memory, { is, lagging }: Repair): boolean {
  return lagging.some((row) => mayNotCatchUp(say, step, is, row, memory));
}

/** Why an incremental clone may not do for this replica. */
const mayNotCatchUp = excuses<[Step, TabletView, ReplicaStatusRow, Memory]>({
  'versions were merged': Faults.mayLackMerged,
  'far behind': (_, now, row, { fresh }) => now.visibleVersion - row.Version > FEW_VERSIONS && !fresh.has(stateOf(row)),
  'a repair has failed before': (_step, _now, row, { tried }) => tried.has(stateOf(row)),
  'no room on its backend': (step, _, { BackendId }) => {
    const home = roomsIn(step).find(({ id }) => id === BackendId);
    // No view tells on which of its disks the replica lies.
    return home === undefined || !hasRoomOnEveryDisk(step, home);
  },
});
