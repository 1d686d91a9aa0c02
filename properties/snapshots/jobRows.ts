import { isDeepStrictEqual } from 'node:util';
import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  Clock,
  cases,
  convention,
  excuses,
  implied,
  Jobs,
  Restores,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import {
  followerBoundMs,
  isPoisoned,
  isSeen,
  isSeenThroughout,
  isStoreSound,
  leaderAnswers,
  mayBeStuck,
} from './conditions.ts';
import { isUnsettled, poisoned, unsteadyClock } from './excuses.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

/** What the rows of jobs may say (S09). */
export const jobRowProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SJ-1',
    title: 'a job follows the documented states, of which DELETED and ERROR are final',
    clauses: ['S09'],
    basis: implied(
      'View cluster snapshot job',
      'the states of a job are the stages from its start to its deletion or failure',
    ),
    basisOfKinds: {
      'failed job deleted': convention('ClusterSnapshotMgr', 'a failed job stays ERROR when its files are deleted'),
    },
    form: 'step',
    judge: judgeStates,
  },
  {
    ...described,
    id: 'SJ-2',
    title: 'there is at most one unfinished job',
    clauses: ['S09'],
    basis: convention('ClusterSnapshotMgr', 'one job runs at a time'),
    form: 'always',
    judge: (step, say) => {
      const { after } = step;
      if (!after.isUp) return;
      const unfinished = after.jobs.filter((row) => Jobs.isUnfinished(row) && !isStuck(say, step, row));
      if (unfinished.length === 0) return;
      say.exercised();
      if (unfinished.length > 1)
        about(say, unfinished[0]).violated(
          'two jobs at once',
          `${unfinished.map(Jobs.describe).join(' and ')} are under way at once`,
        );
    },
  },
  {
    ...described,
    id: 'SJ-3',
    title: 'job ids grow, and the unfinished job has the greatest one',
    clauses: ['S09'],
    basis: convention('ClusterSnapshotMgr', 'a job takes the next id of the cluster'),
    level: 'should',
    form: 'eventually',
    start: watchIds,
  },
  {
    ...described,
    id: 'SJ-4',
    title: 'a job has a finish time once it has finished, and keeps it on every FE',
    clauses: ['S09'],
    basis: stated('View cluster snapshot job', 'finished_time says when the job ended', 'S09'),
    form: 'eventually',
    start: watchFinishTimes,
  },
  {
    ...described,
    id: 'SJ-5',
    title: 'no job finishes before it was created or in the future',
    clauses: ['S09'],
    basis: implied(
      'View cluster snapshot job',
      'created_time and finished_time are the times at which these things happened',
    ),
    conclusive: ['finished before created'],
    form: 'always',
    judge: judgeTimes,
  },
  {
    ...described,
    id: 'SJ-6',
    title: 'a failed job says why, and no other one has an error message',
    clauses: ['S09'],
    basis: stated('View cluster snapshot job', 'error_message says why a job has failed', 'S09'),
    basisOfKinds: {
      'reason without a failure': convention('ClusterSnapshotJob', 'only a job that ends as ERROR gets a message'),
    },
    occasions: ['failStore', 'breakStore', 'crashFrontend', 'changeLeader'],
    form: 'always',
    judge: (step, say) => {
      if (step.after.isUp) for (const row of step.after.jobs) judgeMessage(step, say, row);
    },
  },
];

const isStuck = excuses<[SharedDataStep, ClusterSnapshotJobRow]>({
  'this release may never end a job that has lost its volume': mayBeStuck,
});

type Change = [step: SharedDataStep, was: ClusterSnapshotJobRow, is: ClusterSnapshotJobRow];

const forgotten = { 'this release shows a snapshot before it records it': Jobs.isForgotten };

const mayGoBack = excuses<Change>({
  'a lost volume may fail the jobs of this release': (step, _, is) => isPoisoned(step) && is.STATE === 'ERROR',
  ...forgotten,
});

function judgeStates(step: SharedDataStep, say: Say): void {
  const { before, after } = step;
  if (!leaderAnswers(step) || before.jobs === after.jobs || isUnsettled(say, step)) return;
  for (const was of cases(say, before.jobs)) {
    const is = Jobs.withId(after, was.JOB_ID);
    if (is === undefined) continue;
    if (is.STATE !== was.STATE) judgeTransition(step, say, was, is);
    if (is.SNAPSHOT_NAME !== was.SNAPSHOT_NAME || is.CREATED_TIME !== was.CREATED_TIME)
      about(say, is).violated('another job', `job ${is.JOB_ID} was ${was.SNAPSHOT_NAME} and is ${is.SNAPSHOT_NAME}`);
  }
}

function judgeTransition(step: SharedDataStep, say: Say, was: ClusterSnapshotJobRow, is: ClusterSnapshotJobRow): void {
  say.exercised();
  if (Jobs.reachable[was.STATE].includes(is.STATE) || mayGoBack(say, step, was, is)) return;
  const kind = was.STATE === 'ERROR' && is.STATE === 'DELETED' ? 'failed job deleted' : 'illegal transition';
  about(say, is).violated(kind, `${Jobs.describe(is)} went from ${was.STATE} to ${is.STATE}`);
}

function watchIds(): Watcher<SharedDataStep> {
  let highest: string | undefined;
  return (step, say) => {
    const { after } = step;
    if (!after.isUp) return;
    const rows = Jobs.byId(after.jobs);
    const greatest = rows.at(-1)?.JOB_ID;
    if (!leaderAnswers(step) || isUnsettled(say, step)) {
      highest = greatest;
      return;
    }
    for (const row of Jobs.newIn(step)) {
      say.exercised();
      if (highest !== undefined && Jobs.compareIds(row.JOB_ID, highest) <= 0)
        about(say, row).violated(
          'job id did not grow',
          `${Jobs.describe(row)} is new, but there has been a job ${highest}`,
        );
    }
    const behind = rows.slice(0, -1).find((row) => Jobs.isUnfinished(row) && !isStuck(say, step, row));
    if (behind !== undefined && greatest !== undefined)
      about(say, behind).violated(
        'older job unfinished',
        `${Jobs.describe(behind)} is ${behind.STATE}, though job ${greatest} is newer`,
      );
    if (greatest !== undefined && (highest === undefined || Jobs.compareIds(greatest, highest) > 0)) highest = greatest;
  };
}

const mayDifferOnFollowers = excuses<[SharedDataStep]>({
  'this release stamps the finish time twice': ({ profile }) => profile.stampsFinishTwice,
});
const mayStampAgain = excuses<Change>({
  'this release stamps the finish time twice': (step, _, is) =>
    step.profile.stampsFinishTwice && (Clock.isUnsteady(step) || !isAfterNextStart(step, is)),
  ...forgotten,
  ...poisoned,
});

/** Both stamps are taken before the next job begins. */
function isAfterNextStart(step: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  const finishedMs = row.FINISHED_TIME ?? 0;
  return step.after.jobs.some(
    (next) => Jobs.isNewer(step, next, row) && (next.CREATED_TIME ?? finishedMs) < finishedMs,
  );
}

function watchFinishTimes(): Watcher<SharedDataStep> {
  let stillSinceMs = 0;
  return (step, say) => {
    const { before, after, afterMs } = step;
    if (!after.isUp) return;
    for (const row of cases(say, after.jobs)) judgeFinishTime(step, say, row);
    if (!isSeenThroughout(step) || !isDeepStrictEqual(before.jobs, after.jobs)) stillSinceMs = afterMs;
    const haveFollowersCaughtUp = after.frontends.length > 1 && afterMs - stillSinceMs > followerBoundMs;
    if (haveFollowersCaughtUp && !mayDifferOnFollowers(say, step)) judgeFollowerTimes(step, say);
  };
}

function judgeFollowerTimes({ after }: SharedDataStep, say: Say): void {
  for (const row of after.followerJobs) {
    const leader = Jobs.withId(after, row.JOB_ID);
    if (leader !== undefined && leader.FINISHED_TIME !== row.FINISHED_TIME)
      about(say, row).violated('finish time differs', `${Jobs.describe(row)} has another FINISHED_TIME on another FE`);
  }
}

function judgeFinishTime(step: SharedDataStep, say: Say, row: ClusterSnapshotJobRow): void {
  const { FINISHED_TIME: time } = row;
  if (Jobs.hasFinished(row)) say.exercised();
  if (Jobs.hasFinished(row) && time === null)
    about(say, row).violated('no finish time', `${Jobs.describe(row)} is ${row.STATE}, but has no FINISHED_TIME`);
  if (Jobs.isUnfinished(row) && time !== null)
    about(say, row).violated('finish time too early', `${Jobs.describe(row)} is ${row.STATE}, but has a FINISHED_TIME`);
  const was = Restores.areAbsent(step) ? Jobs.withId(step.before, row.JOB_ID) : undefined;
  const hasChanged = was !== undefined && was.FINISHED_TIME !== null && was.FINISHED_TIME !== time;
  if (hasChanged && !mayStampAgain(say, step, was, row))
    about(say, row).violated('finish time changed', `the FINISHED_TIME of ${Jobs.describe(row)} has changed`);
}

const hasNoOrder = excuses<[SharedDataStep]>(unsteadyClock);

function judgeTimes(step: SharedDataStep, say: Say): void {
  const { after, story } = step;
  if (!after.isUp || hasNoOrder(say, step)) return;
  for (const row of after.jobs) {
    const { CREATED_TIME: created, FINISHED_TIME: finished } = row;
    if (created === null || finished === null) continue;
    say.exercised();
    if (finished < created && !Clock.isMisdated(story, row))
      about(say, row).violated('finished before created', `${Jobs.describe(row)} finished before it was created`);
    else if (finished > Clock.rangeOf(step)[1])
      about(say, row).violated('finished in the future', `${Jobs.describe(row)} finished in the future`);
  }
}

function judgeMessage(step: SharedDataStep, say: Say, row: ClusterSnapshotJobRow): void {
  if (row.STATE === 'ERROR') {
    say.exercised();
    if (isEmpty(row)) about(say, row).violated('failed without a reason', `${Jobs.describe(row)} is ERROR`);
  } else if (!isEmpty(row)) {
    const told = `${Jobs.describe(row)} is ${row.STATE}, but says: ${row.ERROR_MESSAGE}`;
    about(say, row).violated('reason without a failure', told);
    if (hadNothingToDo(step, row)) about(say, row).violated('error of a job that was over', told);
  }
}

/** A job may tell of a request that it had to repeat, or of a deletion that failed. One that only rests meets no error. */
function hadNothingToDo(step: SharedDataStep, { JOB_ID, STATE }: ClusterSnapshotJobRow): boolean {
  const was = isSeen(step) ? Jobs.withId(step.before, JOB_ID) : undefined;
  const rests = STATE === 'DELETED' || (STATE === 'FINISHED' && isStoreSound(step));
  return rests && was?.STATE === STATE && isEmpty(was);
}

function isEmpty({ ERROR_MESSAGE: message }: ClusterSnapshotJobRow): boolean {
  return message.trim() === '';
}
