import { excuses, Jobs, type Say, type SharedDataStep, type Watcher } from '../questions/index.ts';
import { isSeen, isSeenThroughout, isStoreUsable, nextSnapshotBoundMs } from './conditions.ts';
import { poisoned } from './excuses.ts';

/** What the wait for the next snapshot began with. */
export type WaitReason = 'on' | 'finished' | 'leader' | 'restore' | 'other';

type Beginning = Exclude<WaitReason, 'finished'>;

interface Wait {
  reason: WaitReason;
  sinceMs: number;
  /** The longest interval by which the next job may have been planned. */
  intervalMs: number;
  /** The newest snapshot when it began. */
  newest: string | undefined;
  /** The wait which that snapshot has ended. It goes on if the job fails after all. */
  ended?: Wait;
}

/** What a property says about the next snapshot. */
export interface NextSnapshotPromise {
  readonly kind: string;
  readonly message: string;
  concerns(step: SharedDataStep, reason: WaitReason): boolean;
}

/** Watches that while ON another snapshot is finished within the interval and the time of a job. */
export function watchNextSnapshot(promise: NextSnapshotPromise): Watcher<SharedDataStep> {
  let wait: Wait | undefined;
  let intervalMs = 0;
  return (step, say) => {
    intervalMs = plannedIntervalMs(step, intervalMs);
    if (!isOnAfter(step) || makesNone(say, step)) {
      wait = undefined;
      return;
    }
    const begins = beginning(step);
    const newest = Jobs.inOrder(step, step.after.jobs).findLast(Jobs.hasFinished)?.SNAPSHOT_NAME;
    if (begins !== undefined || wait === undefined) {
      if (wait !== undefined && promise.concerns(step, wait.reason)) say.skipped?.(interruptions[begins ?? 'other']);
      wait = { reason: keptReason(wait, begins), sinceMs: step.afterMs, intervalMs, newest };
      return;
    }
    if (wait.ended !== undefined && Jobs.named(step.after, wait.newest ?? '')?.STATE === 'ERROR') wait = wait.ended;
    if (newest !== undefined && newest !== wait.newest) {
      if (promise.concerns(step, wait.reason)) say.exercised();
      wait = { reason: 'finished', sinceMs: step.afterMs, intervalMs, newest, ended: wait };
    } else judge(step, say, wait, promise);
  };
}

/** Why a wait ends without a verdict. */
const interruptions: Readonly<Record<Beginning, string>> = {
  on: 'ON has begun the wait anew',
  leader: 'the leader was away',
  restore: 'a restore has come in between',
  other: 'a fault or a setting has begun the wait anew',
};

/** The documentation does not say that a shorter interval brings forward a job that is planned already. SJ-13 judges that. */
function plannedIntervalMs(step: SharedDataStep, earlierMs: number): number {
  const isPlannedAnew = step.story.automation.state === 'off' || (isSeen(step) && Jobs.newIn(step).length > 0);
  return Math.max(isPlannedAnew ? 0 : earlierMs, step.after.intervalMs);
}

/** After a restore the story tells only from the next step on. */
function isOnAfter({ command, outcome, after, story }: SharedDataStep): boolean {
  if (command.do === 'restore') return after.isUp;
  const isSwitched = outcome.kind === 'done' && (command.do === 'enableSnapshots' || command.do === 'disableSnapshots');
  return isSwitched ? command.do === 'enableSnapshots' : story.automation.state === 'on';
}

const hasNoPlace = excuses<[SharedDataStep]>({
  ...poisoned,
  'the volume of the snapshots was dropped': ({ story: { automation }, after }) =>
    automation.volume !== undefined && !after.catalog.volumes.some(({ name }) => name === automation.volume),
});

/** ON and a restore begin a wait whatever was before them. */
function makesNone(say: Say, step: SharedDataStep): boolean {
  const { command, outcome } = step;
  const begins = command.do === 'restore' || (command.do === 'enableSnapshots' && outcome.kind === 'done');
  return !begins && hasNoPlace(say, step);
}

function judge(step: SharedDataStep, say: Say, wait: Wait, { kind, message, concerns }: NextSnapshotPromise): void {
  const { after, afterMs, story } = step;
  // Whoever goes by the wall clock waits until that has caught up.
  const dueMs = Math.max(wait.sinceMs, story.clock?.behindUntilMs ?? 0) + wait.intervalMs - after.intervalMs;
  if (afterMs <= dueMs + nextSnapshotBoundMs(step) || !concerns(step, wait.reason)) return;
  say.exercised();
  const seconds = Math.round((afterMs - wait.sinceMs) / 1000);
  say.violated(kind, `${message}: none in ${seconds} s at an interval of ${after.intervalMs / 1000} s`);
}

/** A fault in between does not change what the wait is about. */
function keptReason(wait: Wait | undefined, begins: WaitReason | undefined): WaitReason {
  if (begins === undefined || begins === 'other') return wait?.reason ?? 'other';
  return begins;
}

/** Why the wait begins anew with this step; undefined: it goes on. */
function beginning(step: SharedDataStep): Beginning | undefined {
  const { command, outcome, before, after, story } = step;
  if (command.do === 'enableSnapshots' && outcome.kind === 'done')
    return story.automation.state === 'off' ? 'on' : 'other';
  if (command.do === 'restore' || story.unsettled) return 'restore';
  if (!isSeenThroughout(step) || command.do === 'changeLeader') return 'leader';
  const isDisturbed = !isStoreUsable(step) || before.intervalMs !== after.intervalMs || disturbs(command.do);
  return isDisturbed ? 'other' : undefined;
}

function disturbs(kind: SharedDataStep['command']['do']): boolean {
  return kind === 'failStore' || kind === 'breakStore' || kind === 'stepClock' || kind === 'heal';
}
