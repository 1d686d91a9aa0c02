import type { TabletView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  leastBytesOf,
  type Say,
  type Step,
  Tablets,
  Tasks,
  type Watcher,
  whenBytesAreKnown,
} from '../questions/index.ts';

/**
 * Watches where new replicas are put (SC-11). What a disk holds is only told when load statistics are made, so a backend
 * counts as full when it has been shown without room for as long as those may be old, and nothing has left it meanwhile.
 */
export function watchDestinations(): Watcher {
  const fullSinceMs = new Map<string, number>();
  const availableUntilMs = new Map<string, number>();
  let noted: Step | undefined;
  return (step, say) => {
    const isNoted = noted?.after.nowMs === step.after.nowMs && noted.before.backends === step.before.backends;
    for (const { id, alive, decommissioned } of isNoted ? [] : step.before.backends)
      if (alive && !decommissioned) availableUntilMs.set(id, step.after.nowMs);
    // What the kit has freed shows only in the next statistics.
    if (step.command.do === 'fillDisk' || step.command.do === 'replaceDisk') fullSinceMs.clear();
    // Removals come first, because they may have made room for the new replicas of the same step.
    for (const index of fullSinceMs.size === 0 ? [] : step.after.touched) {
      noteRemovals(step, at(step.before.tablets, index), at(step.after.tablets, index), fullSinceMs);
    }
    for (const index of step.after.touched) {
      const before = at(step.before.tablets, index);
      const after = at(step.after.tablets, index);
      if (before !== undefined && after !== undefined)
        judgeTablet(step, say, before, after, fullSinceMs, availableUntilMs);
    }
    if (noted?.after.backends !== step.after.backends) noteFullness(step, fullSinceMs);
    noted = step;
  };
}

function noteFullness({ after }: Step, fullSinceMs: Map<string, number>): void {
  for (const { id, freeBytes } of after.backends) {
    if (freeBytes > 0) fullSinceMs.delete(id);
    else if (!fullSinceMs.has(id)) fullSinceMs.set(id, after.nowMs);
  }
}

function noteRemovals(
  step: Step,
  before: TabletView | undefined,
  after: TabletView | undefined,
  fullSinceMs: Map<string, number>,
): void {
  for (const { BackendId, ReplicaId } of before?.replicas ?? []) {
    const isKept = Tablets.has(after, ReplicaId);
    if (!isKept && fullSinceMs.has(BackendId)) fullSinceMs.set(BackendId, step.after.nowMs);
  }
}

function judgeTablet(
  step: Step,
  say: Say,
  before: TabletView,
  after: TabletView,
  fullSinceMs: ReadonlyMap<string, number>,
  availableUntilMs: ReadonlyMap<string, number>,
): void {
  const twice = after.replicas.find((row) => Tablets.rowOn(after, row.BackendId) !== row);
  if (twice !== undefined)
    about(say, after).violated(
      'two replicas on a backend',
      `${Tablets.describe(after)} has two replicas on backend ${twice.BackendId}`,
    );
  for (const row of cases(say, after.replicas)) {
    const isNew = !Tablets.has(before, row.ReplicaId);
    if (!isNew) continue;
    say.exercised();
    const backend = Cluster.backendWithId(step.after, row.BackendId);
    const isAvailable = backend?.alive === true && !backend.decommissioned;
    if (!isAvailable && !mayBeChosenUnavailable(say, step, row, availableUntilMs.get(row.BackendId)))
      judgeBackend(step, say, after, row);
    if (backend?.freeBytes === 0 && !mayBeChosenFull(say, step, before, fullSinceMs.get(row.BackendId))) {
      const name = Cluster.backendName(step.after, row.BackendId);
      about(say, after).violated(
        'full destination',
        `a new replica of ${Tablets.describe(after)} is on ${name}, which has no room`,
      );
    }
  }
}

const mayBeChosenFull = excuses<[step: Step, tablet: TabletView, fullSinceMs: number | undefined]>({
  'the tablet is empty': (_, { visibleVersion }) => visibleVersion <= 1,
  'the statistics may still show room': ({ before, profile }, _, fullSinceMs = before.nowMs) =>
    before.nowMs - fullSinceMs <= profile.statisticsIntervalMs,
});

const mayBeChosenUnavailable = excuses<[step: Step, row: ReplicaStatusRow, availableUntilMs: number | undefined]>({
  'the statistics may still offer the backend': maySeemAvailable,
  'a report may have brought back a former copy': mayBeAdopted,
});

/** A release takes a copy into its catalog that a backend reports and the tablet lacks. Nobody has chosen that place (clones.md#tablet-reports). */
function mayBeAdopted({ isReal, after }: Step, { TabletId, BackendId, State }: ReplicaStatusRow): boolean {
  // A clone that was given up, or whose replica was removed meanwhile, leaves such a copy.
  const isCloned = Tasks.endedFor(after, TabletId).some(
    (task) => task.DestBe === BackendId && Tasks.addsReplica(task) && Tasks.isFinishedClone(task),
  );
  return isReal === true && State !== 'CLONE' && !isCloned;
}

/** A destination may be chosen by load statistics, which take a while to learn that a backend has died or is leaving. */
function maySeemAvailable(
  { before, after, profile }: Step,
  { TabletId, BackendId }: ReplicaStatusRow,
  availableUntilMs = 0,
): boolean {
  if ([...before.load.HDD, ...before.load.SSD].some((row) => row.BeId === BackendId && !row.Available)) return false;
  const clone = [...after.ended, ...after.running].findLast(
    (task) => task.TabletId === TabletId && task.DestBe === BackendId && Tasks.addsReplica(task),
  );
  return (
    (clone?.LstSched ?? before.nowMs) - availableUntilMs <=
    profile.statisticsIntervalMs + 2 * profile.schedulerIntervalMs
  );
}

function judgeBackend(step: Step, say: Say, after: TabletView, row: ReplicaStatusRow): void {
  const was = Cluster.backendWithId(step.before, row.BackendId);
  const is = Cluster.backendWithId(step.after, row.BackendId);
  const name = Cluster.backendName(step.after, row.BackendId);
  if (was?.alive === false && is?.alive === false)
    about(say, after).violated(
      'dead destination',
      `a new replica of ${Tablets.describe(after)} is on ${name}, which is dead`,
    );
  if (was?.decommissioned === true && is?.decommissioned === true) {
    about(say, after).violated(
      'decommissioned destination',
      `a new replica of ${Tablets.describe(after)} is on ${name}, which is decommissioned`,
    );
  }
}

/** No tablet is sent to a backend that has less room than it takes (SC-11). */
export const fittingDestinations = whenBytesAreKnown((step, say) => {
  const { before, after } = step;
  if (after.witnessed?.some(({ saw }) => saw === 'dropped') === true) return;
  for (const task of after.running.filter(Tasks.addsReplica)) {
    const [tablet, backend] = [Cluster.tabletWithId(before, task.TabletId), Cluster.backendWithId(before, task.DestBe)];
    if (tablet === undefined || backend === undefined || Tablets.rowOn(tablet, backend.id) !== undefined) continue;
    const bytes = leastBytesOf(step, tablet);
    if (bytes > backend.freeBytes)
      about(say, tablet).violated(
        'destination too small',
        `${Tablets.describe(tablet)} takes ${bytes} bytes, but is sent to ${backend.name}, which has ${backend.freeBytes} free`,
      );
  }
});
