import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  convention,
  excuses,
  implied,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
} from '../questions/index.ts';
import { isGivenUp, isPoisoned, leaderAnswers, supersedes } from './conditions.ts';
import { isUnsettled } from './excuses.ts';

const described = { of: 'sharedData', suite: 'snapshot', needs: [], form: 'step' } as const;

/** What is kept of jobs (S09). */
export const historyProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SJ-14',
    title: 'only jobs that have ended are removed from the list of jobs, the oldest first',
    clauses: ['S09'],
    basis: convention('ClusterSnapshotMgr', 'the history of jobs is cut from its old end'),
    level: 'should',
    judge: judgeHistory,
  },
  {
    ...described,
    id: 'SJ-15',
    conclusive: true,
    title: 'a restarted or another FE shows the same jobs as the one before it',
    clauses: ['S09'],
    basis: convention('ClusterSnapshotMgr', 'jobs are written to the journal, and so every FE has them'),
    basisOfKinds: {
      'snapshot lost by replay': implied(
        'Cluster Snapshot',
        'there is never a moment without a snapshot to restore from, whichever FE leads',
      ),
    },
    occasions: ['crashFrontend', 'changeLeader'],
    level: 'must',
    judge: judgeReplay,
  },
];

const isOrderUnknown = excuses<[SharedDataStep]>({
  'neither ids nor times nor first sight tell which job is older': (step) =>
    step.story.missedJobs && step.story.clockBackMs > 0 && !Jobs.doIdsGrow(step),
});

function judgeHistory(step: SharedDataStep, say: Say): void {
  const { before, after } = step;
  if (!leaderAnswers(step) || before.jobs === after.jobs) return;
  for (const row of before.jobs) {
    if (Jobs.withId(after, row.JOB_ID) !== undefined || isUnsettled(say, step)) continue;
    say.exercised();
    if (!Jobs.isTerminal(row) && !mayHaveEnded(step, row))
      about(say, row).violated('row lost', `${Jobs.describe(row)} was ${row.STATE}, and its row is gone`);
    const kept = Jobs.inOrder(step, before.jobs).find(
      (other) =>
        Jobs.isTerminal(other) && Jobs.isNewer(step, row, other) && Jobs.withId(after, other.JOB_ID) !== undefined,
    );
    // A failed job may be kept longer than a younger one, as long as its folder is in the bucket.
    if (kept?.STATE === 'DELETED' && !isOrderUnknown(say, step))
      about(say, row).violated(
        'younger row given up',
        `the row of ${Jobs.describe(row)} is gone, but that of ${Jobs.describe(kept)} is not`,
      );
  }
}

/** Whether the job can have come to its end, and its row have been given up for others, within the step. */
function mayHaveEnded(step: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  const newer = step.after.jobs.filter((other) => Jobs.isNewer(step, other, row));
  const isLive = row.STATE === 'FINISHED' && !isGivenUp(step, row) && !isPoisoned(step);
  return isLive ? newer.some((other) => supersedes(step, other)) : newer.length > 0;
}

/** Whether a leader has come up that must know the jobs of the one before it. */
function isReplay({ command, outcome, before, after }: SharedDataStep): boolean {
  const isNewLeader = command.do === 'restartFrontend' || command.do === 'changeLeader';
  return isNewLeader && outcome.kind !== 'refused' && after.isUp && before.jobs.length > 0;
}

function judgeReplay(step: SharedDataStep, say: Say): void {
  const { before, after } = step;
  if (!isReplay(step) || isUnsettled(say, step)) return;
  say.exercised();
  for (const was of before.jobs) {
    const is = Jobs.withId(after, was.JOB_ID);
    if (is === undefined) {
      if (!Jobs.isTerminal(was))
        about(say, was).violated('row not replayed', `${Jobs.describe(was)} was ${was.STATE}, and is gone`);
    } else if (Jobs.isTerminal(was) && shown(step, was) !== shown(step, is)) {
      about(say, was).violated(
        'row replayed otherwise',
        `${Jobs.describe(was)} looks different after the leader came up`,
      );
    } else if (
      was.STATE === 'FINISHED' &&
      is.STATE !== 'FINISHED' &&
      !isSuperseded(step, is) &&
      !Jobs.isForgotten(step, was, is)
    ) {
      about(say, was).violated(
        'snapshot lost by replay',
        `${Jobs.describe(was)} was FINISHED and is ${is.STATE} under the new leader`,
      );
    }
  }
}

function shown({ profile }: SharedDataStep, row: ClusterSnapshotJobRow): string {
  return JSON.stringify(profile.stampsFinishTwice ? { ...row, FINISHED_TIME: null } : row);
}

function isSuperseded(step: SharedDataStep, row: ClusterSnapshotJobRow): boolean {
  const { before, after, beforeMs, afterMs } = step;
  // Where a start takes time, a job may finish under the new leader before anybody looks.
  const jobs = afterMs > beforeMs ? [...before.jobs, ...after.jobs] : before.jobs;
  return isGivenUp(step, row) || jobs.some((other) => Jobs.isNewer(step, other, row) && Jobs.hasFinished(other));
}
