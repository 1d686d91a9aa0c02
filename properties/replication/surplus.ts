import type { TabletView } from '../../adapters/adapter.ts';
import type { Command } from '../../model/scenario.ts';
import { at } from '../../model/util/vector.ts';
import {
  about,
  Cluster,
  cases,
  declarable,
  excuses,
  Faults,
  factsOfUnrepaired,
  implied,
  Limits,
  Loads,
  type Property,
  type Say,
  type Step,
  Tablets,
  type Watcher,
} from '../questions/index.ts';

/** Rounds of the checker: two to queue the removal, two for the loads that are open then, two to try again, and two to spare. */
const ROUNDS = 8;

/** That a repair comes to its end although loads never pause (R11, R13; scheduler.md#waiting-for-loads). */
export const surplusProperties: readonly Property[] = [
  {
    id: 'SC-30',
    title: 'a redundant replica is removed even if some write is always under way',
    clauses: ['R11', 'R13'],
    level: 'should',
    suite: 'replication',
    needs: ['advance', 'beginLoad', 'commitLoad'],
    basis: declarable(
      implied(
        'Automatic replica repair',
        'a repair ends with the removal of redundant replicas, and loads may go on all the while',
      ),
      'tablet_sched_checker_interval_seconds',
      'tablet_sched_repair_delay_factor_second',
    ),
    form: 'eventually',
    start: watchSurplus,
  },
];

/** Since when a tablet has had these replicas, one of them too many. */
interface Surplus {
  readonly tablet: TabletView;
  readonly sinceMs: number;
}

function watchSurplus(): Watcher {
  const begunMs = new Map<string, number>();
  let surpluses = new Map<number, Surplus>();
  return (step, say) => {
    const { command, before, after } = step;
    if (command.do === 'beginLoad' && step.outcome.kind === 'done') begunMs.set(command.load, after.nowMs);
    if (before.nowMs === after.nowMs && isLoadOrQuiet(command)) return;
    const isUnderLoad = step.ledger.inFlight.size > 0 && isLoadOrQuiet(command);
    if (isUnderLoad && !mayPutOffRemovals(say, step, begunMs)) surpluses = follow(step, say, surpluses);
    else if (surpluses.size > 0) surpluses.clear();
  };
}

function isLoadOrQuiet(command: Command): boolean {
  return (
    Faults.isQuiet(command) || ['load', 'beginLoad', 'prepareLoad', 'commitLoad', 'abortLoad'].includes(command.do)
  );
}

const mayPutOffRemovals = excuses<[step: Step, begunMs: ReadonlyMap<string, number>]>({
  'a fault is in force': ({ ledger }) => !Faults.areNone(ledger),
  'a committed load may become visible': (step) => Loads.mayBecomeVisible(step),
  'the queue may be full': Limits.mayBeFull,
  'a load is open for longer than a round of the checker': ({ ledger, after, profile }, begunMs) =>
    [...ledger.inFlight.keys()].some((label) => after.nowMs - (begunMs.get(label) ?? 0) > profile.checkerIntervalMs),
});

function follow(step: Step, say: Say, known: ReadonlyMap<number, Surplus>): Map<number, Surplus> {
  const { before, after, profile } = step;
  const left = new Map<number, Surplus>();
  for (const was of cases(say, Cluster.allTablets(before))) {
    const is = at(after.tablets, was.index);
    if (is === undefined || was.replicas.length <= was.replicationNum || mayKeepSurplus(say, step, was)) continue;
    if (is.replicas.length < was.replicas.length) say.exercised();
    const earlier = known.get(was.index);
    const surplus = earlier !== undefined && Tablets.haveSameReplicas(earlier.tablet, was) ? earlier : undefined;
    const sinceMs = surplus?.sinceMs ?? before.nowMs;
    if (!Tablets.haveSameReplicas(was, is)) continue;
    if (after.nowMs - sinceMs < ROUNDS * profile.checkerIntervalMs + 3 * profile.repairDelayMs)
      left.set(was.index, { tablet: was, sinceMs });
    else tell(step, say, is, after.nowMs - sinceMs);
  }
  return left;
}

/** Why a tablet may keep more replicas than it is to have. */
const mayKeepSurplus = excuses<[Step, TabletView]>({
  'the schema is being changed': (step, { table }) => Cluster.isAltering(step, table),
  'the tablet needs a repair first': (step, tablet) => !hasOnlySoundReplicas(step, tablet),
  'the load statistics are older than the tablet': isUncounted,
});

/** Of equally good replicas a release removes none until their backends have load scores (scheduler.md#redundant-replicas). */
function isUncounted({ isReal, before }: Step, tablet: TabletView): boolean {
  if (isReal !== true) return false;
  const rows = [...before.load.HDD, ...before.load.SSD].filter(({ BeId }) => Tablets.rowOn(tablet, BeId) !== undefined);
  return rows.length > 0 && rows.every(({ ReplicaNum }) => ReplicaNum === 0);
}

/** Whether nothing is wrong with any replica, and enough of them are on backends that stay. */
function hasOnlySoundReplicas(step: Step, tablet: TabletView): boolean {
  const sound = Tablets.completeRows(tablet).flatMap((row) => {
    const backend = Cluster.backendWithId(step.after, row.BackendId);
    return backend?.alive === true && !Faults.mayBeLost(step.ledger, tablet, backend.name) ? [backend] : [];
  });
  const staying = sound.filter(({ decommissioned }) => !decommissioned);
  return sound.length === tablet.replicas.length && staying.length >= tablet.replicationNum;
}

function tell(step: Step, say: Say, tablet: TabletView, waitedMs: number): void {
  say.exercised();
  about(say, tablet).violated(
    'waits for ever newer loads',
    `${Tablets.describe(tablet)} has had ${tablet.replicas.length} complete replicas for ${tablet.replicationNum} for ${Math.round(waitedMs / 1000)} s. ` +
      'Every load that was open at first has long ended, but no replica has gone',
    factsOfUnrepaired(step, tablet),
  );
}
