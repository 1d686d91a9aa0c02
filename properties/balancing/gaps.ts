import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { Medium } from '../../model/scenario.ts';
import { concatMap } from '../../model/util/lists.ts';
import type { LoadRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  declarable,
  declines,
  excuses,
  Faults,
  Limits,
  Loads,
  type Property,
  type Say,
  type Step,
  stated,
  Tablets,
  Tasks,
  together,
  type Watcher,
} from '../questions/index.ts';
import { MINUTE_MS } from './counts.ts';
import { watchFullDisks } from './fullDisks.ts';
import {
  bytesOfOne,
  countedOn,
  goesByScore,
  isHalfEmpty,
  mediums,
  movesAllowed,
  movesIn,
  offers,
  partitionsIn,
  shareOf,
  surelyCountedOn,
} from './moves.ts';

const common = { suite: 'balancing', needs: ['advance'] } as const;

/** That balancing happens at all where every reading of the documents asks for it (R23). */
export const gapProperties: readonly Property[] = [
  {
    ...common,
    id: 'LB-19',
    title: 'if the backends are clearly unevenly filled, some replica is moved',
    clauses: ['R23', 'R25', 'R27'],
    basis: declarable(
      stated('Replica balancing', 'the cluster evens out the load of its backends by itself', 'R23'),
      'scheduler_interval_ms',
    ),
    level: 'should',
    witness: () => together(watchCancelledMoves(), watchFullDisks()),
    conclusive: ['moves never start'],
    form: 'eventually',
    start: watchGaps,
  },
];

/** Two sets of statistics, and the scheduler's rounds in which a move is picked. */
function balanceBoundMs({ profile }: Step): number {
  return 2 * MINUTE_MS + 5 * profile.schedulerIntervalMs;
}

/**
 * The time counts from when the statistics must show the cluster as it is: a minute after the last command or task that may have changed
 * it. So it does not matter when somebody has looked. Only a running cluster may learn even later how full its disks are.
 */
function watchGaps(): Watcher {
  let sinceMs = 0;
  let wasUneven = false;
  return (step, say) => {
    const { before, after } = step;
    if (!Faults.isQuiet(step.command) || mayPause(say, step)) {
      [sinceMs, wasUneven] = [after.nowMs + MINUTE_MS, false];
      return;
    }
    const isNew = before.load !== after.load;
    if (
      movesIn(step).some((move) => isProgress(step, move)) &&
      (wasUneven || (isNew && unevenIn(step, before) !== undefined))
    )
      say.exercised();
    sinceMs = Math.max(sinceMs, busyUntilMs(step) + MINUTE_MS);
    const isDue = after.nowMs - sinceMs >= balanceBoundMs(step);
    if (!isNew && !isDue) return;
    const medium = unevenIn(step, after);
    if (medium === undefined) declines(say, whyUnclear(after));
    if (medium === undefined || (step.isRunning === true && !wasUneven)) sinceMs = Math.max(sinceMs, after.nowMs);
    else if (isDue) {
      sinceMs = after.nowMs;
      tell(step, say, medium);
    }
    wasUneven = medium !== undefined;
  };
}

/** Moves of one round are picked within so many milliseconds. */
const ROUND_MS = 10_000;

/** A balancer that cancels all it has picked, round after round, need not be given the minutes that one gets which picks nothing. */
function watchCancelledMoves(): Watcher {
  let firstPickedMs: number | undefined;
  return (step, say) => {
    const moves = movesIn(step);
    const isDropped = ({ State, Timeout }: TaskRow): boolean => State === 'CANCELLED' && Timeout <= 0;
    const hasRun = moves.some((move) => move.State !== 'PENDING' && !isDropped(move));
    const isBusy = busyWithRepairs(step) || !Faults.isQuiet(step.command) || !Faults.areNone(step.ledger);
    if (hasRun || isBusy) firstPickedMs = undefined;
    if (hasRun || isBusy || moves.length === 0 || !moves.every(isDropped) || unevenIn(step, step.after) === undefined)
      return;
    const pickedMs = Math.max(...moves.map(({ Create }) => Create ?? 0));
    firstPickedMs ??= pickedMs;
    if (pickedMs - firstPickedMs > ROUND_MS)
      about(say, moves[0]).violated(
        'moves never start',
        `the load is uneven, and all moves of two rounds were cancelled before they began: ${moves[0]?.ErrMsg}`,
      );
  };
}

function busyWithRepairs({ after }: Step): boolean {
  return Tasks.allIn(after).some(({ Type }) => Type === 'REPAIR');
}

function tell(step: Step, say: Say, medium: Medium): void {
  const { after } = step;
  const counts = after.load[medium].map((row) => `${Cluster.backendName(after, row.BeId)} ${row.ReplicaNum}`);
  const waiting = after.pending.some(({ Type }) => Type === 'REPAIR') ? ', while repairs wait that do not run' : '';
  say.exercised();
  say.violated(
    'never balanced',
    `the load on ${medium} is uneven for ${balanceBoundMs(step) / 1000} s (replicas: ${counts.join(', ')}), but nothing has been moved${waiting}`,
  );
}

/** Until when replicas were copied or removed in this step. A repair that only waits, perhaps for ever, is no reason not to balance. */
function busyUntilMs(step: Step): number {
  const { after } = step;
  let untilMs = Number.NEGATIVE_INFINITY;
  for (const task of Tasks.allIn(after)) {
    const hasBegun = task.State === 'FINISHED' || (task.State !== 'PENDING' && task.DestBe !== '-1');
    if (task.Type === 'REPAIR' ? hasBegun : isProgress(step, task))
      untilMs = Math.max(untilMs, task.Finished ?? after.nowMs);
  }
  return untilMs;
}

/** Moves that are picked and never run even nothing out. But who balances by disks and counts picks some that it then has to cancel. */
function isProgress(step: Step, { State }: TaskRow): boolean {
  return !goesByScore(step) || (State !== 'PENDING' && State !== 'CANCELLED');
}

/** Why a balancer may leave the load as it is. */
const mayPause = excuses<[Step]>({
  'a fault is in force': ({ ledger }) => !Faults.areNone(ledger),
  'balancing is switched off': ({ ledger }) => Limits.isBalancingOff(ledger) || movesAllowed(ledger) === 0,
  'the queue is full': ({ ledger, profile, after: { pending } }) =>
    pending.length > 0 && pending.length >= Limits.queue(ledger, profile),
  'a load is unfinished': Loads.areUnfinished,
});

/** Why even a load that looks uneven may be left as it is. */
function whyUnclear(seen: Observation): string | undefined {
  if (isSchemaChanging(seen)) return 'a schema is being changed';
  return mediums.some((medium) => hasHalfFullDisks(seen.load[medium])) ? 'disks are more than half full' : undefined;
}

function isSchemaChanging({ tables }: Observation): boolean {
  return tables.some(({ altering }) => altering);
}

function hasHalfFullDisks(rows: readonly LoadRow[]): boolean {
  return rows.some((row) => shareOf(row) >= HALF);
}

/**
 * A medium whose load is so uneven that every balancer of the profile has something to move.
 *
 * @param seen where the replicas are; how loaded backends are comes from the newest statistics.
 */
function unevenIn(step: Step, seen: Observation): Medium | undefined {
  if (isSchemaChanging(seen)) return undefined;
  return mediums.find((medium) => {
    const rows = step.after.load[medium];
    if (rows.length === 0 || hasHalfFullDisks(rows)) return false;
    return goesByScore(step) ? hasHighAndLow(step, seen, medium, rows) : hasSkew(step, seen, medium);
  });
}

/** Below half of the capacity more bytes and more replicas both mean a higher score, and fuller disks are even enough. */
const HALF = 0.5;

/** By scores: a tablet whose move brings a HIGH and a LOW backend closer in both parts of the score. */
function hasHighAndLow(step: Step, seen: Observation, medium: Medium, rows: readonly LoadRow[]): boolean {
  const sources = rows.filter((row) => row.Class === 'HIGH' && canTrade(step, seen, row.BeId, medium));
  const destinations = rows.filter((row) => row.Class === 'LOW' && canTrade(step, seen, row.BeId, medium));
  const pairs = concatMap(sources, (source) => destinations.map((destination) => ({ source, destination })));
  const bytes = bytesOfOne(step, seen);
  return pairs.some(({ source, destination }) => {
    const left = (source.UsedCapacity - bytes) / source.Capacity;
    const grown = (destination.UsedCapacity + bytes) / destination.Capacity;
    if (left < grown || source.ReplicaNum - destination.ReplicaNum < 2) return false;
    return Cluster.allTablets(seen).some((tablet) => isMovable(seen, tablet, medium, source.BeId, destination.BeId));
  });
}

/** By numbers: a partition of which each of the fullest backends can give something to each of the emptiest ones. */
function hasSkew(step: Step, seen: Observation, medium: Medium): boolean {
  const hosts = seen.backends.filter((backend) => offers(backend, medium));
  if (hosts.length === 0 || !hosts.every(({ id }) => canTrade(step, seen, id, medium) && isListed(step, id, medium)))
    return false;
  return [...partitionsIn(seen).values()].some((tablets) => {
    // The gap must be there whichever of the bad replicas a balancer counts.
    const counts = hosts.map(({ id }) => ({ id, from: surelyCountedOn(tablets, id), to: countedOn(tablets, id) }));
    const [most, least] = [Math.max(...counts.map(({ from }) => from)), Math.min(...counts.map(({ to }) => to))];
    if (most - least < 2) return false;
    const fullest = counts.filter(({ to }) => to >= most);
    const emptiest = counts.filter(({ from }) => from <= least);
    // A balancer need not even out numbers of replicas where that would fill disks.
    if (!emptiest.every(({ id }) => canTakeOne(step, seen, id, medium))) return false;
    return fullest.every((from) =>
      emptiest.every((to) => tablets.some((tablet) => isMovable(seen, tablet, medium, from.id, to.id))),
    );
  });
}

function isMovable(seen: Observation, tablet: TabletView, medium: Medium, from: string, to: string): boolean {
  return (
    Cluster.table(seen, tablet.table)?.medium === medium &&
    Tablets.rowOn(tablet, from) !== undefined &&
    Tablets.rowOn(tablet, to) === undefined &&
    Tablets.isHealthy(tablet, seen)
  );
}

function canTakeOne(step: Step, seen: Observation, backendId: string, medium: Medium): boolean {
  const row = step.after.load[medium].find(({ BeId }) => BeId === backendId);
  return row !== undefined && row.UsedCapacity + bytesOfOne(step, seen) < HALF * row.Capacity;
}

function isListed({ after }: Step, backendId: string, medium: Medium): boolean {
  return after.load[medium].some((row) => row.BeId === backendId && row.Available);
}

/** Whether a backend can give and take replicas of the medium: half of each disk is left. */
function canTrade({ ledger }: Step, seen: Observation, backendId: string, medium: Medium): boolean {
  const backend: BackendView | undefined = Cluster.backendWithId(seen, backendId);
  return backend !== undefined && offers(backend, medium) && Faults.disksOf(ledger, backend).every(isHalfEmpty);
}
