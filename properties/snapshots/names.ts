import { EPOCH_MS } from '../../model/views/columns.ts';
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
import { leaderAnswers } from './conditions.ts';
import { knownRestore, restoredWithoutId } from './endedRestore.ts';
import { isUnsettled, mayLackObjects, unsettled, unsteadyClock } from './excuses.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

const oneTime = convention('ClusterSnapshotJob', 'a job, its snapshot and the name of that get one time of creation');

/** Names, times and journal ids of snapshots (S03, S04, S08). */
export const nameProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SN-7',
    title: 'the FE journal id grows from snapshot to snapshot, the StarMgr journal id never falls',
    clauses: ['S03', 'S08'],
    basis: convention(
      'ClusterSnapshotJob',
      'a snapshot is made at the newest journal ids, and its own job writes to the journal',
    ),
    form: 'eventually',
    start: watchJournalIds,
  },
  {
    ...described,
    id: 'SN-16',
    title: 'a snapshot is named after the time of its creation in milliseconds, and both views show that time',
    clauses: ['S04', 'S08', 'S09'],
    basis: stated('Automated cluster snapshot', 'a snapshot is named automated_cluster_snapshot_{timestamp}', 'S04'),
    basisOfKinds: {
      'time of the name': oneTime,
      'views disagree': oneTime,
      'time outside the job': implied(
        'Automated cluster snapshot',
        'a snapshot is made by its job, so its time lies within that',
      ),
      'not the time of creation': stated('View cluster snapshot job', 'created_time says when the job began', 'S09'),
      'wrong type': stated('View cluster snapshot', 'the only type of snapshots is automated', 'S08'),
    },
    form: 'always',
    judge: judgeTimes,
  },
  {
    ...described,
    id: 'SN-17',
    title: 'no two snapshots have the same name, also when the clock was set back',
    clauses: ['S04'],
    basis: implied('Automated cluster snapshot', 'the name of a snapshot is its folder, which two cannot share'),
    basisOfKinds: {
      'name of a deleted snapshot': convention('ClusterSnapshotMgr', 'snapshots and their jobs are looked up by name'),
    },
    level: 'should',
    form: 'eventually',
    start: watchNames,
  },
];

interface Ids {
  readonly job: ClusterSnapshotJobRow;
  readonly fe: number;
  readonly starmgr: number;
}

function watchJournalIds(): Watcher<SharedDataStep> {
  const known = new Map<string, Ids>();
  return (step, say) => {
    const { after } = step;
    if (!leaderAnswers(step) || isUnsettled(say, step)) {
      if (step.command.do === 'restore' && knownRestore(step) === undefined) known.clear();
      else if (!Restores.areAbsent(step)) forgetLost(step, known);
      return;
    }
    for (const row of cases(say, after.snapshots)) {
      const job = Jobs.named(after, row.SNAPSHOT_NAME);
      if (job === undefined || mayLackObjects(say, step, row.SNAPSHOT_NAME)) continue;
      const ids = { job, fe: row.FE_JOURNAL_ID, starmgr: row.STARMGR_JOURNAL_ID };
      judgeIds(step, say, row.SNAPSHOT_NAME, ids, known);
      known.set(row.SNAPSHOT_NAME, ids);
    }
  };
}

/** A restore takes the journals back to where the snapshot was captured. */
function forgetLost({ after }: SharedDataStep, known: Map<string, Ids>): void {
  for (const name of known.keys()) if (Jobs.named(after, name) === undefined) known.delete(name);
}

function judgeIds(step: SharedDataStep, say: Say, name: string, ids: Ids, known: ReadonlyMap<string, Ids>): void {
  say.exercised();
  const facts = restoredWithoutId(step, name);
  if (ids.fe <= 0 || ids.starmgr <= 0)
    about(say, { job: name }).violated(
      'no journal id',
      `${name} is listed with the journal ids ${ids.fe} and ${ids.starmgr}`,
      facts,
    );
  const was = known.get(name);
  if (was !== undefined && (was.fe !== ids.fe || was.starmgr !== ids.starmgr))
    about(say, { job: name }).violated(
      'journal ids changed',
      `the journal ids of ${name} changed from ${was.fe}/${was.starmgr}`,
      facts,
    );
  for (const [other, { job, fe, starmgr }] of known) {
    if (!Jobs.isNewer(step, ids.job, job)) continue;
    if (fe >= ids.fe)
      about(say, { job: name }).violated(
        'FE journal id did not grow',
        `${name} has FE journal id ${ids.fe}, ${other} before it had ${fe}`,
        facts,
      );
    if (starmgr > ids.starmgr)
      about(say, { job: name }).violated(
        'StarMgr journal id fell',
        `${name} has StarMgr journal id ${ids.starmgr}, ${other} before it had ${starmgr}`,
      );
  }
}

function judgeTimes(step: SharedDataStep, say: Say): void {
  const { after } = step;
  if (!after.isUp) return;
  for (const row of cases(say, after.jobs)) {
    say.exercised();
    judgeName(step, say, row);
  }
  for (const { SNAPSHOT_NAME: name, CREATED_TIME: time, SNAPSHOT_TYPE: type } of after.snapshots) {
    const job = Jobs.named(after, name);
    if (job !== undefined && job.CREATED_TIME !== time) {
      about(say, { job: name }).violated(
        'views disagree',
        `${name} was created at another time in cluster_snapshots than in its job's row`,
      );
      judgeWithin(step, say, job, time);
    }
    if (type.toLowerCase() !== 'automated')
      about(say, { job: name }).violated('wrong type', `${name} has the type ${type}`);
  }
  judgeClock(step, say);
}

function judgeName(step: SharedDataStep, say: Say, row: ClusterSnapshotJobRow): void {
  const { SNAPSHOT_NAME: name, CREATED_TIME: created } = row;
  const [, digits] = /^automated_cluster_snapshot_([1-9]\d{12})$/.exec(name) ?? [];
  if (digits === undefined) {
    about(say, { job: name }).violated(
      'malformed name',
      `${name} is not automated_cluster_snapshot_ and a time in milliseconds`,
    );
    return;
  }
  const seconds = Math.floor(Number(digits) / 1000);
  if (created !== null && Math.floor((EPOCH_MS + created) / 1000) === seconds) return;
  about(say, { job: name }).violated('time of the name', `${name} does not carry the CREATED_TIME of its job`);
  judgeWithin(step, say, row, seconds * 1000 - EPOCH_MS);
}

/** Times are shown in whole seconds. */
const ROUNDING_MS = 1_000;

const mayBeAnyTime = excuses<[SharedDataStep, ClusterSnapshotJobRow]>({
  'the clock was set': (step, job) => Clock.isUnsteady(step) || Clock.isMisdated(step.story, job),
});

/** What the documentation demands of the time of a snapshot that is not that of its job. */
function judgeWithin(step: SharedDataStep, say: Say, job: ClusterSnapshotJobRow, time: number | null): void {
  if (mayBeAnyTime(say, step, job)) return;
  const [fromMs, toMs] = [job.CREATED_TIME ?? Number.NaN, job.FINISHED_TIME ?? Clock.rangeOf(step)[1]];
  const isWithin = time !== null && time >= fromMs - ROUNDING_MS && time <= toMs + ROUNDING_MS;
  if (!isWithin)
    about(say, job).violated(
      'time outside the job',
      `the snapshot of ${Jobs.describe(job)} has a time at which that did not run`,
    );
}

const mayBeAhead = excuses<[SharedDataStep]>({ ...unsettled, ...unsteadyClock });

/** Whoever avoids names that were used before the clock was set back may be ahead of it. */
function judgeClock(step: SharedDataStep, say: Say): void {
  const fresh = step.before.isUp && leaderAnswers(step) ? Jobs.newIn(step) : [];
  if (fresh.length === 0 || mayBeAhead(say, step)) return;
  const [fromMs, toMs] = Clock.rangeOf(step);
  for (const row of fresh) {
    const created = row.CREATED_TIME ?? Number.NaN;
    if (!(created >= Math.floor(fromMs / 1000) * 1000 && created <= toMs))
      about(say, row).violated(
        'not the time of creation',
        `${Jobs.describe(row)} was created within this step, but says otherwise`,
      );
  }
}

function watchNames(): Watcher<SharedDataStep> {
  const named = new Map<string, string>();
  return (step, say) => {
    if (!step.after.isUp) return;
    if (!leaderAnswers(step) || isUnsettled(say, step)) {
      named.clear();
      return;
    }
    for (const row of Jobs.inOrder(step, step.after.jobs)) {
      const { JOB_ID: id, SNAPSHOT_NAME: name } = row;
      const owner = named.get(name);
      if (owner === undefined) {
        if (named.size > 0) say.exercised();
        named.set(name, id);
      } else if (owner !== id && Jobs.withId(step.before, id)?.SNAPSHOT_NAME !== name && !mayRepeat(say, step, row))
        about(say, { job: name }).violated(
          isFreeAgain(step, owner) ? 'name of a deleted snapshot' : 'name used twice',
          `jobs ${owner} and ${id} both make ${name}`,
        );
    }
  };
}

/** A clock that was set back shows a time again. That harms nobody if the snapshot of that time is gone. */
function isFreeAgain(step: SharedDataStep, ownerId: string): boolean {
  const owner = Jobs.withId(step.after, ownerId);
  const isInUse =
    owner !== undefined && (Jobs.isUnfinished(owner) || owner.STATE === 'EXPIRED' || Jobs.isLive(step, owner));
  return step.story.clockBackMs > 0 && !isInUse;
}

/** The profile of a release says that it names a snapshot by its clock alone (snapshots.md#names-and-ids). */
const mayRepeat = excuses<[SharedDataStep, ClusterSnapshotJobRow]>({
  'this release names by a clock that was set back': (step, row) =>
    step.profile.measuredBy === 'wallClock' && (Clock.isUnsteady(step) || Clock.isMisdated(step.story, row)),
});
