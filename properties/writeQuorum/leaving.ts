import type { TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  cases,
  excuses,
  Faults,
  hasRoomOnEveryDisk,
  type Say,
  type Step,
  Tablets,
  type Watcher,
  witnessing,
} from '../questions/index.ts';
import { couldStore, isOnLeavingBackend, visibleLoadOf } from './loading.ts';

/** Loads into replicas that are about to go (SC-19). */

/** A replica that is there for certain: alive, not bad, not destroyed by the kit. */
export function isPresent(step: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const name = Cluster.backendName(step.before, row.BackendId);
  const wasAlive = Cluster.backendWithId(step.before, row.BackendId)?.alive === true;
  const isAlive = Cluster.backendWithId(step.after, row.BackendId)?.alive === true;
  const isIntact = !step.ledger.crashed.has(name) && !Faults.mayBeLost(step.ledger, tablet, name);
  return (
    (row.State === 'NORMAL' || row.State === 'DECOMMISSION') && !Tablets.isBad(row) && wasAlive && isAlive && isIntact
  );
}

/** Judges by the views that a replica which is marked for removal has stored a load, unless the backends tell. */
export function judgeLeaving(step: Step, say: Say): void {
  const loading = step.after.witnessed === undefined ? visibleLoadOf(step) : undefined;
  loading?.before.forEach((tablet, nth) => {
    const after = loading.after[nth];
    for (const row of cases(say, tablet.replicas)) {
      const isJudged = wasWrittenMarked(step, row) && after !== undefined;
      if (isJudged && !mayPublishLater(say, step, loading.after, row)) judgeStored(step, say, tablet, after, row);
    }
  });
}

/** A replica whose backend came back only after the load was written has none of its data. */
function wasWrittenMarked({ command, ledger }: Step, { State, ReplicaId }: ReplicaStatusRow): boolean {
  if (State !== 'DECOMMISSION' || command.do !== 'commitLoad') return State === 'DECOMMISSION';
  const load = ledger.inFlight.get(command.load);
  return load?.leaving.has(ReplicaId) === true && load.replicas.has(ReplicaId);
}

/**
 * A frontend does not wait for more replicas than a tablet is to have. On a backend that is late, the next report puts the other
 * replicas right, but not those that are about to go. So only these tell who was late, and not all backends of a tablet can have been.
 */
const mayPublishLater = excuses<[step: Step, loaded: readonly TabletView[], row: ReplicaStatusRow]>({
  'its backend may not have published the load in time': ({ isRunning, before }, loaded, { BackendId }) => {
    if (isRunning !== true) return false;
    const late = backendsOfLeaving(before, loaded, false);
    const isPossible = loaded.every(({ replicas }) => replicas.some((row) => !late.has(row.BackendId)));
    return isPossible && !backendsOfLeaving(before, loaded, true).has(BackendId);
  },
});

/** The backends on which a replica that is about to go, and was complete, has got the load or has not. */
function backendsOfLeaving(
  before: Step['before'],
  loaded: readonly TabletView[],
  hasGot: boolean,
): ReadonlySet<string> {
  const rows = loaded.flatMap(({ tabletId, replicas, visibleVersion }) => {
    const was = Cluster.tabletWithId(before, tabletId);
    const complete = new Set(was === undefined ? [] : Tablets.completeRows(was).map(({ ReplicaId }) => ReplicaId));
    const leaving = replicas.filter(({ State, ReplicaId }) => State === 'DECOMMISSION' && complete.has(ReplicaId));
    return leaving.filter((row) => Tablets.isComplete(row, visibleVersion) === hasGot);
  });
  return new Set(rows.map(({ BackendId }) => BackendId));
}

const mayMissLoad = excuses<[step: Step, tablet: TabletView, row: ReplicaStatusRow, backend: string]>({
  'the replica could not store the load': (step, _tablet, _row, name) =>
    !couldStore(step, name) ||
    Faults.mayNotPublish(step.ledger, name) ||
    Faults.where(step.ledger, 'writes fail').has(name),
  'its disk may be full': (step, _, { BackendId }) =>
    step.isReal === true &&
    step.before.backends.some((each) => each.id === BackendId && !hasRoomOnEveryDisk(step, each)),
  'the replica was behind already': (_, { visibleVersion }, row) => !Tablets.isComplete(row, visibleVersion),
  'the replica may be lost': (step, tablet, row) => !isPresent(step, tablet, row),
});

function judgeStored(step: Step, say: Say, before: TabletView, after: TabletView, row: ReplicaStatusRow): void {
  const name = Cluster.backendName(step.before, row.BackendId);
  const now = Tablets.rowWithId(after, row.ReplicaId);
  if (now === undefined || mayMissLoad(say, step, before, row, name)) return;
  say.exercised();
  if (!Tablets.isComplete(now, after.visibleVersion))
    about(say, row).violated('leaving replica left out', leftOut(after, name));
}

/**
 * By the account of the backends, a load reaches a replica that is marked or lies on a decommissioned backend. One that has ever
 * crashed may be on the blocklist.
 */
export function leavingBackends(): Watcher {
  const crashed = new Set<string>();
  return witnessing({
    look: (soFar, step, say) => {
      for (const name of step.ledger.crashed) crashed.add(name);
      for (const tablet of visibleLoadOf(step)?.before ?? []) {
        for (const row of tablet.replicas) {
          const [kind, name] = [kindIfLeftOut(step, row), Cluster.backendName(step.before, row.BackendId)];
          if (kind === undefined || crashed.has(name) || mayMissLoad(say, step, tablet, row, name)) continue;
          say.exercised();
          // A copy with a gap stores a load as well.
          const [id, on] = [tablet.tabletId, row.BackendId];
          if ((soFar.newest(id, on) ?? soFar.highest(id, on)) <= tablet.visibleVersion)
            about(say, tablet).violated(kind, leftOut(tablet, name));
        }
      }
    },
  });
}

/** Undefined unless the replica is about to go, and is as it was after the load. */
function kindIfLeftOut(step: Step, row: ReplicaStatusRow): string | undefined {
  const now = Tablets.rowWithId(Cluster.tabletWithId(step.after, row.TabletId), row.ReplicaId);
  if (now?.State !== row.State || Tablets.isBad(now)) return undefined;
  if (wasWrittenMarked(step, row)) return 'leaving replica left out';
  const isLeaving = isOnLeavingBackend(step, row, Cluster.backendWithId(step.before, row.BackendId));
  return isLeaving && step.command.do === 'load' ? 'leaving backend left out' : undefined;
}

function leftOut(tablet: TabletView, backend: string): string {
  return `the replica of ${Tablets.describe(tablet)} on ${backend} is about to go, and was not loaded any more`;
}
