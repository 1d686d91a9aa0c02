import type { ClusterSnapshotJobRow } from '../../model/views/snapshot.ts';
import {
  about,
  cases,
  convention,
  excuses,
  Folders,
  implied,
  Jobs,
  Restores,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  type Watcher,
} from '../questions/index.ts';
import { leaderAnswers } from '../snapshots/conditions.ts';
import { movedBy } from '../snapshots/differences.ts';
import { type Ended, restoreToJudge } from '../snapshots/endedRestore.ts';
import { isUnsettled, unsettled } from '../snapshots/excuses.ts';
import { watchNextSnapshot } from '../snapshots/nextSnapshot.ts';

const described = { of: 'sharedData', level: 'must', suite: 'restore', needs: [] } as const;

const jobsInImage = convention('ClusterSnapshotMgr', 'the jobs are part of the image, and come back with it');

/** Snapshots, data and repetitions of a restore (S12, S16). */
export const restoreSnapshotProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'RS-8',
    conclusive: true,
    title: 'the snapshot that a cluster was restored from is finished and stays until a newer one is',
    clauses: ['S12'],
    basis: implied(
      'Cluster Snapshot',
      'there is never a moment without a snapshot to restore from, also after a restore',
    ),
    basisOfKinds: { 'snapshot unknown after its restore': jobsInImage, 'other job changed': jobsInImage },
    form: 'step',
    judge: judgeRestored,
  },
  {
    ...described,
    id: 'RS-9',
    title: 'after a restore automated snapshots are ON or OFF as at the capture, and go on',
    clauses: ['S12'],
    basis: implied('Cluster Snapshot', 'the switch is part of the state that a snapshot holds'),
    needs: ['advance'],
    form: 'eventually',
    start: () => {
      const next = watchNextSnapshot({
        kind: 'no snapshot after a restore',
        message: 'automated snapshots were ON at the capture',
        concerns: (_, reason) => reason === 'restore',
      });
      return (step, say) => {
        next(step, say);
        judgeOff(step, say);
      };
    },
  },
  {
    ...described,
    id: 'RS-13',
    title: 'repeating a restore gives the same cluster',
    clauses: ['S12'],
    basis: implied('Cluster Snapshot', 'a snapshot is one state, whenever it is restored'),
    form: 'eventually',
    start: watchRepeated,
  },
  {
    ...described,
    id: 'RS-14',
    title: 'a restore from a copy leaves the original as it is',
    clauses: ['S16'],
    basis: implied(
      'Restore the cluster',
      'after a move the volumes lie at the new location, so the old one is not theirs',
    ),
    level: 'should',
    form: 'step',
    judge: (step, say) => {
      judgeOriginal(step, say);
      judgeUnused(step, say);
    },
  },
];

function judgeRestored(step: SharedDataStep, say: Say): void {
  const ended = restoreToJudge(step, say);
  if (ended === undefined) return;
  say.exercised();
  const row = Jobs.named(step.after, ended.source);
  // Without the job, SN-2 and SN-3 still demand a snapshot in the bucket and in the view.
  if (row === undefined)
    say.violated('snapshot unknown after its restore', `the restored cluster has no job of ${ended.source}`);
  else if (Jobs.hasFinished(row) && Jobs.isReplaced(step, row)) say.skipped?.('a newer snapshot is finished already');
  else judgeKept(step, say, ended, row);
}

function judgeKept(step: SharedDataStep, say: Say, ended: Ended, row: ClusterSnapshotJobRow): void {
  const { after, story } = step;
  const { state } = Restores.agreedAutomation(ended.moments.map(({ automation }) => automation));
  if (row.STATE !== 'FINISHED')
    about(say, row).violated(
      'restored snapshot not kept',
      `${Jobs.describe(row)} was restored from, and is ${row.STATE} now`,
    );
  else if (state === 'on' && Jobs.listed(after, ended.source) === undefined)
    about(say, row).violated(
      'restored snapshot not listed',
      `${Jobs.describe(row)} was restored from, but is not listed`,
    );
  judgeOtherJobs(step, say, ended);
  const folders = after.bucket.folders.filter((folder) => folder.name === ended.source);
  if (!story.damaged.has(ended.source) && !folders.some(Folders.isRestorable))
    say.violated('restored snapshot deleted', `the folder of ${ended.source} is gone since the restore from it`);
}

/** The other jobs are what they were at the capture, or what may have become of that since. */
function judgeOtherJobs({ after, story }: SharedDataStep, say: Say, { source, moments }: Ended): void {
  for (const is of after.jobs) {
    if (is.SNAPSHOT_NAME === source || Jobs.isNameRepeated(story, is.SNAPSHOT_NAME)) continue;
    const was = moments.map(({ jobs }) => jobs.find((row) => row.SNAPSHOT_NAME === is.SNAPSHOT_NAME));
    if (!was.some((row) => row === undefined || Jobs.reachable[row.STATE].includes(is.STATE)))
      about(say, is).violated(
        'other job changed',
        `${Jobs.describe(is)} was ${was[0]?.STATE} at the capture and is ${is.STATE} now`,
      );
  }
}

/** With OFF at the capture no job may start. */
function judgeOff(step: SharedDataStep, say: Say): void {
  const { story, before, after, command } = step;
  const waitsWhileOff = story.generation > 0 && story.automation.state === 'off' && command.do === 'advance';
  if (!waitsWhileOff || !after.isUp || isUnsettled(say, step)) return;
  const known = new Set(before.jobs.map((row) => row.JOB_ID));
  const job = after.jobs.find((row) => !known.has(row.JOB_ID));
  if (job !== undefined)
    about(say, job).violated('ON after a restore', `${Jobs.describe(job)} was created, but OFF was restored`);
}

/** A restored cluster as far as nothing but its snapshot and the file decide about it. */
interface Result {
  readonly source: string;
  readonly file: string;
  readonly cluster: string;
}

function watchRepeated(): Watcher<SharedDataStep> {
  const results: Result[] = [];
  return (step, say) => {
    const ended = step.command.do === 'restore' ? restoreToJudge(step, say) : undefined;
    if (ended === undefined) return;
    const result = resultOf(step, ended);
    const earlier = results.find(({ source, file }) => source === result.source && file === result.file);
    if (earlier === undefined) {
      results.push(result);
      return;
    }
    say.exercised();
    if (earlier.cluster !== result.cluster)
      say.violated('restored otherwise', `${ended.source} was restored twice, but not to the same cluster`);
  };
}

function resultOf({ after, story }: SharedDataStep, { source, restoration, volumes }: Ended): Result {
  const { frontends, computeNodes } = restoration.command;
  const { tables, functions: _, ...rest } = after.catalog;
  const cluster = {
    ...rest,
    tables: tables.map(({ name, database, volume, path }) => ({
      name,
      database,
      volume,
      path: Folders.normalised(path),
    })),
    others: after.frontends.filter(({ role }) => role !== 'leader'),
    leaders: after.frontends.filter(({ role }) => role === 'leader').length,
    computeNodes: after.computeNodes,
    // A job that is overdue may start at once.
    jobs: after.jobs.map((row) => row.SNAPSHOT_NAME).filter((name) => story.numbered.includes(name)),
  };
  return { source, file: JSON.stringify([frontends, computeNodes, volumes]), cluster: JSON.stringify(cluster) };
}

function judgeOriginal(step: SharedDataStep, say: Say): void {
  const { command, before, after, profile } = step;
  const ended = command.do === 'restore' ? restoreToJudge(step, say) : undefined;
  if (ended === undefined) return;
  const captured = ended.moments[0]?.catalog.volumes ?? [];
  for (const { from, to } of cases(say, movedBy(ended.volumes, captured).values())) {
    if (from === to || after.catalog.volumes.some(({ location }) => Folders.normalised(location) === from)) continue;
    say.exercised();
    for (const [key, etag] of before.bucket.data)
      if (Folders.normalised(key).startsWith(`${from}/`) && after.bucket.data.get(key) !== etag)
        say.violated('original data changed', `the restore went to ${to}, but changed ${key}`);
    say.endCase?.();
    // restore.md#restored-job
    if (profile.restoreValidates === 'late')
      say.skipped?.('this release deletes before it knows that the volume has moved');
    else if (foldersAt(step.before, from) !== foldersAt(after, from))
      say.violated('original snapshot changed', `the restore went to ${to}, but changed snapshots at ${from}`);
  }
}

const mayChangeUnused = excuses<[SharedDataStep]>({
  ...unsettled,
  'the kit changes folders or volumes': ({ command }) => command.do === 'copyVolume' || command.do === 'damageSnapshot',
});

/** What lies where no volume is any more is nobody's to change. */
function judgeUnused(step: SharedDataStep, say: Say): void {
  const { before, after, story } = step;
  const haveChangedSinceRestore = story.generation > 0 && before.bucket.folders !== after.bucket.folders;
  if (!haveChangedSinceRestore || !leaderAnswers(step) || mayChangeUnused(say, step)) return;
  const used = new Set(
    [...before.catalog.volumes, ...after.catalog.volumes].map(({ location }) => Folders.normalised(location)),
  );
  const own = story.droppedVolumes.size > 0 ? unfinishedIn(before) : [];
  for (const location of new Set(before.bucket.folders.map((folder) => Folders.locationOf(before, folder)))) {
    if (!used.has(location) && foldersAt(before, location, own) !== foldersAt(after, location, own))
      say.violated(
        'original snapshot changed',
        `no volume is at ${location} any more, but snapshots there have changed`,
      );
  }
}

/** An upload or a deletion goes on where it began, and what a failed one has left is removed there, even if the volume is dropped meanwhile. */
function unfinishedIn({ jobs }: SharedDataStep['before']): readonly string[] {
  return jobs.filter(({ STATE }) => ['UPLOADING', 'EXPIRED', 'ERROR'].includes(STATE)).map((row) => row.SNAPSHOT_NAME);
}

function foldersAt(view: SharedDataStep['after'], location: string, except: readonly string[] = []): string {
  const there = view.bucket.folders.filter(
    (folder) => !except.includes(folder.name) && Folders.locationOf(view, folder) === location,
  );
  return JSON.stringify(there.map((folder) => [folder.serviceId, folder.name, Folders.contentOf(folder)]).sort());
}
