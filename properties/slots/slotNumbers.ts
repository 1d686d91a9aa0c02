import type { Observation } from '../../adapters/adapter.ts';
import { counted } from '../../model/util/words.ts';
import type { SlotsRow, TaskRow } from '../../model/views/replication.ts';
import {
  about,
  Cluster,
  convention,
  declarable,
  everySecond,
  excuses,
  Faults,
  implied,
  Limits,
  type Property,
  type Say,
  Slots,
  type Step,
  stated,
  Tasks,
  type Watcher,
} from '../questions/index.ts';
import { heldOn } from './heldSlots.ts';

const described = { level: 'must', suite: 'balancing', needs: ['advance'] } as const;
const ofSteps = { ...described, form: 'step', of: 'all' } as const;

/** Properties of how many slots there are (R29, R30; clones.md#slots, clones.md#disks-that-come-back). */
export const slotNumberProperties: readonly Property[] = [
  {
    ...described,
    id: 'SL-5',
    title: 'an attempt to schedule a task that fails leaves every slot as it was',
    titleFor: ({ slots }) =>
      slots === 'in turn' ? 'a task that cannot be scheduled holds at most one slot' : undefined,
    clauses: ['R29'],
    basis: implied('Resource control', 'only clones take slots, and a task that could not be scheduled is none'),
    occasions: ['stallClones'],
    form: 'eventually',
    start: watchFailedAttempts,
  },
  {
    ...described,
    id: 'SL-7',
    title: 'every path has as many slots as are configured, within a round of the scheduler after a change',
    clauses: ['R30'],
    basis: declarable(
      stated('Resource control', 'tablet_sched_slot_num_per_path gives the number of slots, and is dynamic', 'R30'),
      'scheduler_interval_ms',
    ),
    basisOfKinds: { 'slots changed late': everySecond },
    needs: ['advance', 'setConfig'],
    form: 'eventually',
    start: watchConfigured,
  },
  {
    ...ofSteps,
    id: 'SL-8',
    title: 'lowering the number of slots ends no running clone, but no new clone starts on a disk that runs too many',
    clauses: ['R30'],
    occasions: ['stallClones'],
    basis: stated('Resource control', 'a clone waits until there is a free slot', 'R29'),
    basisOfKinds: {
      'clone ended': convention('TabletScheduler', 'running clones go on when the number of slots is lowered'),
    },
    needs: ['advance', 'setConfig'],
    only: ['advance', 'setConfig'],
    judge: judgeLowered,
  },
  {
    ...ofSteps,
    id: 'SL-11',
    title: 'the slots of a backend or disk that is gone disappear, and a new backend or disk has all of its slots free',
    clauses: ['R30'],
    basis: implied('Resource control', 'each disk has its slots, and only clones take them'),
    basisOfKinds: {
      'slots of what is gone': declarable(
        convention('TabletScheduler', 'each round forgets the slots of paths that are gone'),
        'scheduler_interval_ms',
      ),
    },
    only: ['advance', 'addBackend', 'replaceDisk'],
    judge: (step: Step, say: Say) =>
      step.command.do === 'advance' ? judgeFormerPaths(step, say) : judgeNewPaths(step, say),
  },
];

function usedSlots(step: Step, path: SlotsRow): number {
  return Slots.takersOf(path, step.after.running, step).length;
}

/** A slot that went missing as a clone ended may have been kept by that clone, which is for SL-2 and SL-4 to say. */
function watchFailedAttempts(): Watcher {
  const keptByClones = new Map<string, number>();
  return (step, say) => {
    const { slots, ended, pending } = step.after;
    for (const path of ended.length + keptByClones.size > 0 ? slots : []) {
      const missing = path.TotalSlots - usedSlots(step, path) - heldOn(step, path) - path.AvailSlots;
      const name = Slots.pathName(path);
      if (missing <= 0) keptByClones.delete(name);
      else
        keptByClones.set(
          name,
          Math.min(missing, (keptByClones.get(name) ?? 0) + Slots.takersOf(path, ended, step).length),
        );
    }
    if (pending.some((task) => wasPutBack(step, task)))
      for (const path of slots) judgeFailedAttempt(step, say, path, keptByClones);
  };
}

function judgeFailedAttempt(step: Step, say: Say, path: SlotsRow, keptByClones: ReadonlyMap<string, number>): void {
  const used = usedSlots(step, path);
  const missing = path.TotalSlots - used - heldOn(step, path) - path.AvailSlots;
  const isByMoves = missing > 0 && Slots.areTakenByMoves(step, path, used);
  if (missing > 0 && !isByMoves && missing === keptByClones.get(Slots.pathName(path)))
    return void say.skipped?.('a clone that has ended may have kept the slot');
  say.exercised();
  if (missing > 0)
    about(say, path).violated(
      isByMoves ? Slots.takenByMoves : 'slot lost in an attempt',
      `${Slots.pathName(path)} has ${path.AvailSlots} of ${path.TotalSlots} slots free with ${counted(used, 'clone')}, after a task could not be scheduled`,
      Slots.factsOf(step, path),
    );
}

/** A program need not count its attempts. Then a task that has waited through a round of the scheduler shows one. */
function wasPutBack(step: Step, task: TaskRow): boolean {
  const { before, after, command } = step;
  const mayBeUncounted = task.FailedSched === 0 && command.do === 'advance' && step.isRunning !== true;
  if (before.pending === after.pending && !mayBeUncounted) return false;
  const was = Tasks.sameIn(before.pending, task);
  if (mayBeUncounted) return was !== undefined && Slots.wasTried(step, was, task);
  return task.FailedSched > (was?.FailedSched ?? 0);
}

/** The time counts from the latest command that was no wait and no look. */
function watchConfigured(): Watcher {
  let sinceMs = 0;
  return (step, say) => {
    const { command, after, profile } = step;
    if (!Faults.isQuiet(command)) sinceMs = after.nowMs;
    else if (command.do === 'advance' && after.nowMs - sinceMs >= 2 * profile.schedulerIntervalMs)
      judgeConfigured(step, say, after.nowMs - sinceMs < Limits.longestRoundMs(step));
  };
}

/** Numbers outside of what a release accepts are clamped in ways that the documents do not tell. */
function judgeConfigured(step: Step, say: Say, isEarly: boolean): void {
  const { ledger, after } = step;
  const configured = Limits.slots(ledger);
  if (configured === undefined) return;
  if (configured < 2 || configured > 64) return void say.skipped?.('the number may be clamped');
  for (const path of after.slots) {
    say.exercised();
    if (path.TotalSlots < configured)
      about(say, path).violated(
        isEarly ? 'slots changed late' : 'slots not raised',
        `${Slots.pathName(path)} has ${counted(path.TotalSlots, 'slot')}, but ${configured} are configured`,
        Slots.factsOf(step, path),
      );
    // A path on which more clones still run shows the new total too, with fewer than no free slots.
    if (path.TotalSlots > configured)
      about(say, path).violated(
        isEarly ? 'slots changed late' : 'more slots than configured',
        `${Slots.pathName(path)} has ${counted(path.TotalSlots, 'slot')}, but only ${configured} are configured`,
        Slots.factsOf(step, path),
      );
  }
}

function judgeLowered(step: Step, say: Say): void {
  const { command, outcome, before, after } = step;
  if (Limits.slotsSetBy(command) !== undefined && outcome.kind === 'done' && before.nowMs === after.nowMs)
    judgeKept(step, say);
  if (command.do === 'advance' && after.running.length > 0) judgeFullPaths(step, say);
}

function judgeFullPaths(step: Step, say: Say): void {
  const { before, after } = step;
  for (const path of after.slots) {
    const own = Slots.takersOf(path, after.running, step);
    const older = own.filter((task) => (task.LstSched ?? 0) <= before.nowMs);
    const wasFull = older.length >= path.TotalSlots;
    if (!wasFull || mayHaveHadSlot(say, step, path, older.length)) continue;
    say.exercised();
    // Clones that ran through the whole step were running when the newer one started.
    if (own.length > older.length)
      about(say, path).violated(
        Slots.kindOn(step, path, 'started above the limit'),
        `${Slots.pathName(path)} has ${counted(path.TotalSlots, 'slot')}, ${counted(older.length, 'clone')} ran, and another one started`,
      );
  }
}

const mayHaveHadSlot = excuses<[step: Step, path: SlotsRow, taken: number]>({
  'the first round may have gone by the former number': ({ before }, path, taken) =>
    before.slots.some((was) => isSamePath(was, path) && was.TotalSlots > taken),
});

function judgeKept({ before, after }: Step, say: Say): void {
  for (const task of before.running) {
    say.exercised();
    if (Tasks.sameIn(after.running, task) === undefined)
      about(say, task).violated(
        'clone ended',
        `the clone of tablet ${task.TabletId} ended when the number of slots was changed`,
      );
  }
}

/**
 * The scheduler takes a round to notice what is gone, so only what was gone before the step as well counts. A running target shows its
 * disks a moment before its slots: what had none before may have come back between the two.
 */
function judgeFormerPaths(step: Step, say: Say): void {
  const { before, after, profile } = step;
  const hasRound = after.nowMs - before.nowMs >= profile.schedulerIntervalMs;
  if (!hasRound || Slots.maySkipRounds(step)) return;
  say.exercised();
  const stray = after.slots.find(
    (path) => !hasPath(before, path) && !hasPath(after, path) && before.slots.some((was) => isSamePath(was, path)),
  );
  if (stray !== undefined)
    about(say, stray).violated(
      'slots of what is gone',
      `path ${stray.PathHash} of backend ${stray.BeId} is gone, but has slots`,
    );
}

function judgeNewPaths(step: Step, say: Say): void {
  for (const path of pathsAddedIn(step)) {
    if (path.AvailSlots < path.TotalSlots - usedSlots(step, path))
      about(say, path).violated(
        'new path not free',
        `${Slots.pathName(path)} has just come, but has ${path.AvailSlots} of ${path.TotalSlots} slots free`,
      );
  }
}

/** All paths of a backend that the command has added, or the one of a new disk. */
function pathsAddedIn({ command, outcome, before, after }: Step): readonly SlotsRow[] {
  if (outcome.kind !== 'done' || !('backend' in command)) return [];
  const id = Cluster.backendNamed(after, command.backend)?.id;
  const isNew = (path: SlotsRow): boolean => !before.slots.some((was) => isSamePath(was, path));
  return after.slots.filter((path) => path.BeId === id && (command.do === 'addBackend' || isNew(path)));
}

function isSamePath(one: SlotsRow, other: SlotsRow): boolean {
  return one.BeId === other.BeId && one.PathHash === other.PathHash;
}

/** Paths of backends that a client still sees, on disks that work. */
function hasPath({ backends }: Observation, { BeId, PathHash }: SlotsRow): boolean {
  const disks = backends.find((backend) => backend.id === BeId)?.disks;
  return disks?.some((disk) => disk.pathHash === PathHash && disk.online) === true;
}
