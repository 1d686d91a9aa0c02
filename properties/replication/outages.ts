import type { BackendView, Observation, TabletView } from '../../adapters/adapter.ts';
import type { ReplicaStatusRow, TaskRow } from '../../model/views/replication.ts';
import { FEW_VERSIONS } from '../clones/lagging.ts';
import {
  about,
  Cluster,
  declines,
  excuses,
  Faults,
  hasRoomOnEveryDisk,
  hindersRepairs,
  isHeldBack,
  Loads,
  type Property,
  roomsIn,
  type Say,
  type Step,
  settleMs,
  stated,
  Tablets,
  Tasks,
  together,
  type Watcher,
  whileRepairing,
} from '../questions/index.ts';

/** That repairs do not wait for a backend which may never come back (R08, R14). */
export const outageProperties: readonly Property[] = [
  {
    id: 'SC-31',
    title: 'a repair that the live backends can carry out is made, even if another backend stays dead',
    clauses: ['R08', 'R14'],
    basis: whileRepairing(
      stated(
        'Automatic replica repair',
        'a lagging replica gets an incremental clone, and the replica of a silent backend is made anew on a living one',
        'R08',
      ),
    ),
    level: 'should',
    suite: 'replication',
    needs: ['advance', 'crashBackend'],
    form: 'eventually',
    start: () => together(watchOutages(), watchDeadEnds()),
  },
];

/** A clone to a backend that has long been dead looks like work, but only keeps its tablet from a repair until its timeout. */
function watchDeadEnds(): Watcher {
  const deadSinceMs = new Map<string, number>();
  return (step, say) => {
    const { after, ledger } = step;
    // On a running system a clone can follow a restart before the command has ended.
    if (mayRevive(step)) return deadSinceMs.clear();
    if (deadSinceMs.size + ledger.crashed.size === 0) return;
    for (const task of deadSinceMs.size === 0 ? [] : [...after.running, ...after.ended].filter(wasSent)) {
      const deadMs = (task.LstSched ?? 0) - (deadSinceMs.get(task.DestBe) ?? Number.POSITIVE_INFINITY);
      if (deadMs <= graceMs(step, task)) continue;
      say.exercised();
      const backend = `${Cluster.backendName(after, task.DestBe)}, which had been dead for ${Math.floor(deadMs / 1000)} s`;
      about(say, task).violated(
        'clone to a dead backend',
        `a repair of tablet ${task.TabletId} was sent to ${backend}`,
      );
    }
    for (const { id, name, alive } of after.backends) {
      if (alive || !ledger.crashed.has(name)) deadSinceMs.delete(id);
      else if (!deadSinceMs.has(id)) deadSinceMs.set(id, after.nowMs);
    }
  };
}

/** A stepped frontend repairs in place by the state of backends that it shows. Other choices may rest on older knowledge. */
function graceMs({ isReal, isRunning, profile }: Step, { Status }: TaskRow): number {
  if (isReal === true && isRunning !== true && Status === 'VERSION_INCOMPLETE') return 0;
  return profile.backendDownToleranceMs + profile.statisticsIntervalMs + profile.checkerIntervalMs;
}

function wasSent(task: TaskRow): boolean {
  return task.Type === 'REPAIR' && task.State !== 'CANCELLED' && Tasks.hasEnds(task);
}

function mayRevive({ command }: Step): boolean {
  return command.do === 'heal' || command.do === 'restartBackend' || command.do === 'changeLeader';
}

/**
 * Nothing promises how fast clones are, so the time counts only while none is made: whoever could repair something must not stand still
 * for longer than it takes to give a backend up and to queue a task.
 */
function watchOutages(): Watcher {
  let sinceMs = 0;
  return (step, say) => {
    const { before, after, ledger } = step;
    if (ledger.crashed.size === 0 || !leavesAlone(step) || mayStandStill(say, step)) {
      sinceMs = after.nowMs;
      return;
    }
    if (after.ended.some(Tasks.isFinishedRepair)) say.exercised();
    sinceMs = Math.max(sinceMs, busyUntilMs(step));
    if (after.nowMs - sinceMs <= longestStandstillMs(step)) return;
    const stillMs = after.nowMs - sinceMs;
    sinceMs = after.nowMs;
    for (const tablet of Cluster.allTablets(after))
      if (Cluster.tabletWithId(before, tablet.tabletId) !== undefined) judgeTablet(step, say, tablet, stillMs);
  };
}

/** A client whose loads are refused for want of a repair goes on trying. */
function leavesAlone({ command, outcome }: Step): boolean {
  return Faults.isQuiet(command) || (command.do === 'load' && outcome.kind === 'refused');
}

/** In virtual time a backend that has just come may still be unknown to the load statistics. A running cluster is asked about that. */
function longestStandstillMs({ profile, isRunning }: Step): number {
  return settleMs(profile, isRunning === true ? 0 : profile.statisticsIntervalMs);
}

const timings = [
  'tablet_sched_be_down_tolerate_time_s',
  'tablet_sched_checker_interval_seconds',
  'tablet_sched_repair_delay_factor_second',
];

const mayStandStill = excuses<[Step]>({
  'another fault is in force': ({ ledger }) => !Faults.areNone({ ...ledger, crashed: new Set() }),
  'the configuration hinders repairs': (step) =>
    hindersRepairs(step) || timings.some((name) => step.ledger.config.has(name)),
  'a load is unfinished': Loads.areUnfinished,
  'the running cluster does not know yet which backends live': (step) =>
    step.isRunning === true && !step.before.backends.every((backend) => isKnown(step, backend)),
  'clones of others take all slots of a path': ({ isRunning, after }) =>
    isRunning === true && after.slots.some(({ AvailSlots }) => AvailSlots <= 0),
});

function isKnown({ before, ledger }: Step, { id, name, alive, decommissioned }: BackendView): boolean {
  if (ledger.crashed.has(name) || decommissioned) return true;
  return alive && Object.values(before.load).some((rows) => rows.some((row) => row.BeId === id && row.Available));
}

/** Until when replicas were copied or removed in this step. A task that only waits, or ends without a clone, is no progress. */
function busyUntilMs({ before, after }: Step): number {
  const isHeld = [before, after].some(({ pending }) => pending.some(isHeldBack));
  if (isHeld || after.running.length > 0 || Tasks.hasHiddenClone({ before, after })) return after.nowMs;
  return after.ended.filter(hasWorked).reduce((most, { Finished }) => Math.max(most, Finished ?? after.nowMs), 0);
}

function hasWorked(task: TaskRow): boolean {
  return task.State === 'FINISHED' || (Tasks.hasEnds(task) && task.LstSched !== null);
}

function judgeTablet(step: Step, say: Say, tablet: TabletView, stillMs: number): void {
  const { after } = step;
  const usable = tablet.replicas.filter((row) => isUsable(step, row));
  const lagging = usable.filter(({ Version }) => Version < tablet.visibleVersion);
  if (usable.length - lagging.length >= tablet.replicationNum) return;
  const spares = roomsIn(step).filter((room) => lives(step, room) && Tablets.rowOn(tablet, room.id) === undefined);
  const isShort = usable.length < tablet.replicationNum;
  const [spare] = isShort ? spares : [];
  const behind = lagging.every((row) => canCatchUp(step, tablet, row)) ? lagging[0] : undefined;
  if (declines(say, obstacleOf(step, tablet, usable) ?? ((spare ?? behind) ? undefined : 'no repair is possible')))
    return;
  say.exercised();
  const still = `${[...step.ledger.crashed].join(' and ')} stayed dead, and nothing was cloned for ${Math.floor(stillMs / 1000)} s`;
  if (spare !== undefined)
    about(say, tablet).violated(
      'lost replica not replaced',
      `${Tablets.describe(tablet)} has ${usable.length} of ${tablet.replicationNum} replicas left, and ${spare.name} could take another: ${still}`,
    );
  else if (behind !== undefined)
    about(say, tablet).violated(
      'lagging replica not repaired',
      `the replica of ${Tablets.describe(tablet)} on ${Cluster.backendName(after, behind.BackendId)} is at version ${behind.Version} of ${tablet.visibleVersion}, and could catch up: ${still}`,
      { aLivingBackendCannotTakeTheLostOne: isShort && livingIn(after) > usable.length },
    );
}

function livingIn({ backends }: Observation): number {
  return backends.filter(({ alive }) => alive).length;
}

function lives({ ledger }: Step, backend: BackendView | undefined): boolean {
  return backend?.alive === true && !ledger.crashed.has(backend.name);
}

function isUsable(step: Step, row: ReplicaStatusRow): boolean {
  return !Tablets.isBad(row) && lives(step, Cluster.backendWithId(step.after, row.BackendId));
}

/** A replica that is too far behind is as good as lost, and nothing says that it must be made anew on its own backend. */
function canCatchUp(step: Step, tablet: TabletView, row: ReplicaStatusRow): boolean {
  const home = roomsIn(step).find(({ id }) => id === row.BackendId);
  const isNear = tablet.visibleVersion - row.Version <= FEW_VERSIONS && !Faults.mayLackMerged(step, tablet, row);
  return isNear && home !== undefined && hasRoomOnEveryDisk(step, home);
}

/** Why nobody can demand a repair of this tablet, whatever it lacks. */
function obstacleOf(step: Step, tablet: TabletView, usable: readonly ReplicaStatusRow[]): string | undefined {
  const { after, ledger } = step;
  if (Cluster.isAltering(step, tablet.table)) return 'the schema is being changed';
  if (!usable.some((row) => Tablets.isComplete(row, tablet.visibleVersion))) return 'no sound replica is left';
  if (usable.some(({ State }) => State !== 'NORMAL')) return 'a replica is unfinished or about to go';
  const mayBeLost = ({ BackendId }: ReplicaStatusRow): boolean =>
    Faults.mayBeLost(ledger, tablet, Cluster.backendName(after, BackendId));
  return usable.some(mayBeLost) ? 'a loss may be unnoticed' : undefined;
}
