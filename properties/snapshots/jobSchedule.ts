import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  Clock,
  convention,
  excuses,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { cycleSlackMs, firstRoundMs, followsConfiguration, staysOn } from './conditions.ts';
import { brokenStore, poisoned, unsettled, unsteadyClock } from './excuses.ts';

const described = {
  of: 'sharedData',
  level: 'should',
  suite: 'snapshot',
  needs: ['advance'],
  form: 'eventually',
} as const;

/** When jobs start (S03). */
export const scheduleProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SJ-12',
    title: 'from the start of a job to the start of the next one at least the interval passes',
    clauses: ['S03'],
    basis: stated(
      'Automated cluster snapshot',
      'automated_cluster_snapshot_interval_seconds gives the cycle of snapshots',
      'S03',
    ),
    basisOfKinds: {
      // A cycle may also keep to a grid, so that one late job shortens the next gap, or may repeat a failed job sooner.
      'job too early': convention('ClusterSnapshotJobScheduler', 'the interval counts from the start of each job'),
    },
    start: watchDistance,
  },
  {
    ...described,
    id: 'SJ-13',
    title: 'a changed snapshot interval applies to the next job, without a restart',
    clauses: ['S03'],
    basis: convention('the page FE Configuration', 'the interval of snapshots can be changed at run time'),
    start: watchNewInterval,
  },
];

const intervalName = 'automated_cluster_snapshot_interval_seconds';

/** A job after which nothing has happened that the interval may count from instead. */
interface Last {
  readonly row: ClusterSnapshotJobRow;
  /** It came too soon after one that had not failed. */
  readonly wasEarly: boolean;
}

/** What keeps one leader from scheduling with one interval by one clock throughout the step. */
const disturbances = {
  ...unsettled,
  ...unsteadyClock,
  'the leader has changed': ({ before, after, command }: SharedDataStep) =>
    !before.isUp || !after.isUp || command.do === 'changeLeader',
  'the interval may count anew': ({ before, after, command }: SharedDataStep) =>
    before.intervalMs !== after.intervalMs || command.do === 'enableSnapshots',
  'a checkpoint may start a job': ({ command }: SharedDataStep) => command.do === 'checkpoint',
};
const isDisturbed = excuses<[SharedDataStep]>(disturbances);
const mayBeHeldUp = excuses<[SharedDataStep]>({ ...disturbances, ...brokenStore, ...poisoned });

function watchDistance(): Watcher<SharedDataStep> {
  let last: Last | undefined;
  return (step, say) => {
    if (!staysOn(step) || isDisturbed(say, step)) last = undefined;
    else
      for (const row of Jobs.newIn(step))
        last = { row, wasEarly: last !== undefined && judgeDistance(step, say, last, row) };
  };
}

/** Tells whether the job came too soon after one that had not failed. */
function judgeDistance({ after }: SharedDataStep, say: Say, last: Last, row: ClusterSnapshotJobRow): boolean {
  const distanceMs = distanceOf(last.row, row);
  if (distanceMs === undefined) return false;
  say.exercised();
  if (distanceMs > after.intervalMs - 1000) return false;
  const told = `${Jobs.describe(row)} starts ${distanceMs / 1000} s after ${Jobs.describe(last.row)}; the interval is ${after.intervalMs / 1000} s`;
  about(say, row).violated('job too early', told);
  const earlier = Jobs.withId(after, last.row.JOB_ID);
  const isEarly = earlier !== undefined && Jobs.hasFinished(earlier);
  if (isEarly && last.wasEarly) about(say, row).violated('cycle too short', `for the second time in a row, ${told}`);
  return isEarly;
}

/** Times are shown in whole seconds, so that this may be wrong by less than one. */
function distanceOf(one: ClusterSnapshotJobRow, other: ClusterSnapshotJobRow): number | undefined {
  const { CREATED_TIME: from } = one;
  const { CREATED_TIME: to } = other;
  return from === null || to === null ? undefined : to - from;
}

/** A new interval that no job has started under. */
interface Changed {
  readonly sinceMs: number;
  readonly intervalMs: number;
  readonly last: ClusterSnapshotJobRow | undefined;
}

function watchNewInterval(): Watcher<SharedDataStep> {
  let changed: Changed | undefined;
  return (step, say) => {
    const { command, outcome, after, afterMs } = step;
    const isConfigured = command.do === 'setConfig' && command.name === intervalName;
    if ((isConfigured || command.do === 'alterSnapshotInterval') && outcome.kind === 'done' && after.isUp) {
      if (isConfigured && followsConfiguration(step)) judgeSetting(step, say, Number(command.value) * 1000);
      changed = staysOn(step) ? { sinceMs: afterMs, intervalMs: after.intervalMs, last: lastOf(step) } : undefined;
      return;
    }
    if (changed !== undefined && (!staysOn(step) || mayBeHeldUp(say, step))) changed = undefined;
    if (changed === undefined) return;
    const [next] = Jobs.newIn(step);
    if (next !== undefined) {
      judgeNext(step, say, changed, next);
      changed = undefined;
    } else if (afterMs - changed.sinceMs > changed.intervalMs + cycleSlackMs(step) + firstRoundMs(step)) {
      say.exercised();
      say.violated('new interval not taken up', `no job has started within the new interval of ${seconds(changed)} s`);
    }
  };
}

function judgeSetting({ after }: SharedDataStep, say: Say, intervalMs: number): void {
  if (intervalMs > 0 && after.intervalMs !== intervalMs)
    say.violated(
      'interval not set',
      `the interval was set to ${intervalMs / 1000} s, but is ${after.intervalMs / 1000}`,
    );
}

function lastOf(step: SharedDataStep): ClusterSnapshotJobRow | undefined {
  return Jobs.inOrder(step, step.after.jobs).at(-1);
}

const mayCountFromElsewhere = excuses<[SharedDataStep, ClusterSnapshotJobRow]>({
  'this release sleeps through the old interval': ({ profile }) => profile.firstJobAfter === 'firstRound',
  'the last job is from before ON': ({ story }, last) => story.olderJobs.has(last.SNAPSHOT_NAME),
  'the clock was set': ({ story }, last) => Clock.isMisdated(story, last),
  'a failed job may be repeated sooner': ({ after }, last) => Jobs.withId(after, last.JOB_ID)?.STATE === 'ERROR',
  'the last job is not shown any more': ({ before }, last) => Jobs.withId(before, last.JOB_ID) === undefined,
});

function judgeNext(step: SharedDataStep, say: Say, changed: Changed, next: ClusterSnapshotJobRow): void {
  say.exercised();
  const { last, intervalMs } = changed;
  if (last === undefined || mayCountFromElsewhere(say, step, last)) return;
  const distanceMs = distanceOf(last, next);
  if (distanceMs === undefined) say.skipped?.('the time between the jobs is not known');
  else if (distanceMs <= intervalMs - 1000)
    about(say, next).violated(
      'old interval goes on',
      `${Jobs.describe(next)} starts before the new interval of ${seconds(changed)} s`,
    );
}

function seconds({ intervalMs }: Changed): number {
  return intervalMs / 1000;
}
