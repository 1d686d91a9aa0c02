import { shownLengthMs } from '../../model/snapshot/interval.ts';
import { time } from '../../model/views/columns.ts';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import { type Shown, shownRows } from '../operations/index.ts';
import { about, Clock, excuses, Jobs, type Say, type SharedDataStep, type Watcher } from '../questions/index.ts';
import { isSeenThroughout, staysOn } from './conditions.ts';
import { hasNoAnswer, unknownSwitch } from './excuses.ts';

/** Times are shown in whole seconds. */
const ROUNDING_MS = 1_000;

/** Judges each answer to ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT (S19). */
export function watchStatus(): Watcher<SharedDataStep> {
  /** Whether this leader has started the newest job since ON, so that the next one is due an interval after it. */
  let hasStartedJob = false;
  return (step, say) => {
    if (!keepsSchedule(step)) hasStartedJob = false;
    else if (Jobs.newIn(step).length > 0) hasStartedJob = true;
    if (step.command.do !== 'showSnapshotStatus' || hasNoAnswer(say, step) || mayShowEither(say, step)) return;
    judgeStatus(step, say, hasStartedJob);
  };
}

/** Whether one leader schedules by one clock throughout the step. */
function keepsSchedule(step: SharedDataStep): boolean {
  const beginsAnew = step.command.do === 'changeLeader' || step.command.do === 'enableSnapshots';
  return !beginsAnew && isSeenThroughout(step) && staysOn(step) && !Clock.isUnsteady(step);
}

const mayShowEither = excuses<[SharedDataStep]>(unknownSwitch);

function judgeStatus(step: SharedDataStep, say: Say, hasStartedJob: boolean): void {
  const { outcome, before, after, story } = step;
  say.exercised();
  if (outcome.kind === 'refused')
    return void say.violated('status refused', `the statement was refused: ${outcome.message}`);
  const [result] = outcome.kind === 'listed' ? outcome.results : [];
  const [row, ...more] = result === undefined ? [] : shownRows(result);
  if (row === undefined || more.length > 0) return void say.violated('not one row', 'the status must be one row');
  judgeSwitch(step, say, row);
  say.endCase?.();
  if (story.automation.state !== 'on') return;
  if (JSON.stringify(before.jobs) === JSON.stringify(after.jobs)) judgeTimes(step, say, row, hasStartedJob);
  else say.skipped?.('a job has moved on meanwhile');
}

function judgeSwitch({ story, after }: SharedDataStep, say: Say, row: Shown): void {
  const { state, volume } = story.automation;
  if (/^(?:true|1|on)$/i.test(row.cell('Enabled')) !== (state === 'on'))
    say.violated(
      'wrong switch',
      `automated snapshots are ${state.toUpperCase()}, but Enabled is "${row.cell('Enabled')}"`,
    );
  if (state !== 'on') return;
  if (shownLengthMs(row.cell('Interval')) !== after.intervalMs)
    say.violated(
      'wrong interval',
      `the interval is ${after.intervalMs / 1000} s, but "${row.cell('Interval')}" is shown`,
    );
  if (volume !== undefined && row.cell('StorageVolume') !== volume)
    say.violated('wrong volume', `snapshots go to ${volume}, but "${row.cell('StorageVolume')}" is shown`);
}

/** The zone in which times are shown is unknown, so that only the distance between the two is judged. */
function judgeTimes(step: SharedDataStep, say: Say, row: Shown, hasStartedJob: boolean): void {
  const { after, story } = step;
  const [last, next] = [row.cell('LastSnapshotTime'), row.cell('NextSnapshotTime')].map(
    (cell) => time.decode(cell)?.value ?? undefined,
  );
  const finished = Jobs.newestFinished(step, after);
  const newest = Jobs.inOrder(step, after.jobs).at(-1);
  if (after.jobs.every((job) => !Jobs.hasFinished(job)) && story.finished.size === 0 && last !== undefined)
    say.violated('time of no snapshot', 'no snapshot was ever finished, but LastSnapshotTime is shown');
  if (finished === undefined || story.olderJobs.has(finished.SNAPSHOT_NAME)) return;
  if (last === undefined)
    return void about(say, finished).violated('no time of the last snapshot', `${Jobs.describe(finished)} is FINISHED`);
  if (!hasStartedJob || newest === undefined || Jobs.isUnfinished(newest) || Clock.isMisdated(story, finished))
    return void say.skipped?.('when the next job is due is left open');
  const [least, most] = distancesMs(finished, newest, after.intervalMs);
  if (next === undefined || next - last < least || next - last > most)
    about(say, newest).violated(
      'wrong time of the next snapshot',
      `it is not ${after.intervalMs / 1000} s after the start of ${Jobs.describe(newest)}`,
    );
}

/** From the last snapshot to the next job. The documents leave open whether its time is that of its start or of its end. */
function distancesMs(
  finished: ClusterSnapshotJobRow,
  newest: ClusterSnapshotJobRow,
  intervalMs: number,
): readonly [number, number] {
  const dueMs = (newest.CREATED_TIME ?? Number.NaN) + intervalMs;
  return [
    dueMs - (finished.FINISHED_TIME ?? Number.NaN) - ROUNDING_MS,
    dueMs - (finished.CREATED_TIME ?? Number.NaN) + ROUNDING_MS,
  ];
}
