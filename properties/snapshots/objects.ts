import type { SnapshotFolderView } from '../../model/views/sharedData.ts';
import type { ClusterSnapshotRow } from '../../model/views/snapshot.ts';
import {
  about,
  convention,
  excuses,
  Folders,
  implied,
  Jobs,
  type Say,
  type SharedDataProperty,
  type SharedDataStep,
  stated,
  type Watcher,
} from '../questions/index.ts';
import { leaderAnswers } from './conditions.ts';
import { knownRestore, restoredWithoutId } from './endedRestore.ts';
import { isUnsettled, mayLackObjects, unsettled } from './excuses.ts';
import { failedUploads, watchLeftovers } from './leftovers.ts';

const described = { of: 'sharedData', level: 'must', suite: 'snapshot', needs: [] } as const;

const straightIntoFolder = convention(
  'ClusterSnapshotUtils',
  'a job puts its files straight into its folder, and nothing else',
);

/** Where the objects of snapshots lie and what they are (S05, S06). */
export const objectProperties: readonly SharedDataProperty[] = [
  {
    ...described,
    id: 'SP-1',
    title: 'a snapshot lies under meta/image of the service below the location of its volume',
    clauses: ['S05', 'S08'],
    basis: stated(
      'Automated cluster snapshot',
      'snapshots lie in meta/image of the service, below the location of the volume',
      'S05',
    ),
    form: 'eventually',
    start: watchPaths,
  },
  {
    ...described,
    id: 'SP-2',
    title: 'a job writes and deletes below the folder of its own snapshot only',
    clauses: ['S05'],
    basis: implied('Automated cluster snapshot', 'each snapshot has a folder of its own, and data stays where it is'),
    basisOfKinds: {
      'stray object': straightIntoFolder,
      'folder of no job': straightIntoFolder,
      // SP-10 and RS-14 protect what is not in the cluster's own place.
      'folder of another deleted': convention('ClusterSnapshotMgr', 'only the folders of known jobs are deleted'),
    },
    form: 'step',
    judge: judgeFolders,
  },
  {
    ...described,
    id: 'SP-3',
    title: 'a finished snapshot is whole, and its images are those of the journal ids in the view',
    clauses: ['S05', 'S08'],
    basis: implied('Cluster Snapshot', 'a snapshot is there to restore the cluster from, which needs all of it'),
    form: 'always',
    judge: judgeContent,
  },
  {
    ...described,
    id: 'SP-4',
    title: 'once the deletion of a snapshot has begun, its whole folder is deleted',
    clauses: ['S06'],
    basis: implied('Cluster Snapshot', 'a snapshot that is dropped is no longer in the store'),
    basisOfKinds: failedUploads,
    needs: ['advance'],
    form: 'eventually',
    start: () =>
      watchLeftovers({
        kind: 'half deleted',
        message: 'some of its files are gone',
        concerns: (_, { isPartial, hadTrouble }) => isPartial && !hadTrouble,
      }),
  },
  {
    ...described,
    id: 'SP-10',
    title: 'snapshots of another cluster in the same location are neither touched nor listed',
    clauses: ['S05'],
    basis: implied(
      'Automated cluster snapshot',
      'the path has the id of the service, so each cluster has snapshots of its own',
    ),
    // Only a cluster that is made for the scenario can begin beside the snapshots of another one.
    occasions: ['virtualTime'],
    form: 'step',
    judge: judgeNeighbours,
  },
  {
    ...described,
    id: 'SP-9',
    title: "a slash at the end of a volume's location does not change the keys of the objects",
    clauses: ['S05'],
    basis: implied(
      'Automated cluster snapshot',
      'the path of a snapshot has one form, however the location is written',
    ),
    level: 'should',
    form: 'always',
    judge: judgeSlashes,
  },
];

function watchPaths(): Watcher<SharedDataStep> {
  let serviceId: string | undefined;
  return (step, say) => {
    // A restore of unknown content may bring up another service id.
    if (step.command.do === 'restore' && knownRestore(step) === undefined) serviceId = undefined;
    else if (step.command.do === 'restore') serviceId = step.story.services.get(knownRestore(step)?.source ?? '');
    if (!leaderAnswers(step) || isUnsettled(say, step)) return;
    for (const row of step.after.snapshots) {
      const { STORAGE_PATH: path, STORAGE_VOLUME: volume, SNAPSHOT_NAME: name } = row;
      const location = step.after.catalog.volumes.find((other) => other.name === volume)?.location;
      if (location === undefined) {
        say.skipped?.('the location of a dropped volume is unknown');
        continue;
      }
      say.exercised();
      const id = serviceIdIn(Folders.normalised(path), Folders.normalised(location), name);
      if (id === undefined) {
        about(say, { job: name }).violated('wrong path', `${name} on ${volume} (${location}) has the path ${path}`);
        continue;
      }
      if (serviceId !== undefined && id !== serviceId)
        about(say, { job: name }).violated(
          'service id changed',
          `${name} lies under the service id ${id}, others did under ${serviceId}`,
        );
      serviceId ??= id;
      judgeService(step, say, row, id);
    }
  };
}

function judgeService(
  { after }: SharedDataStep,
  say: Say,
  { SNAPSHOT_NAME: name }: ClusterSnapshotRow,
  id: string,
): void {
  const found = after.bucket.folders.filter((folder) => folder.name === name);
  if (found.length > 0 && !found.some((folder) => folder.serviceId === id))
    about(say, { job: name }).violated(
      'path of another service',
      `${name} is listed under the service id ${id}, but is not there`,
    );
}

function serviceIdIn(path: string, location: string, name: string): string | undefined {
  const end = `/meta/image/${name}`;
  if (!path.startsWith(`${location}/`) || !path.endsWith(end)) return undefined;
  const id = path.slice(location.length + 1, -end.length);
  return id === '' || id.includes('/') ? undefined : id;
}

function judgeFolders(step: SharedDataStep, say: Say): void {
  const { before, after, command } = step;
  const known = new Set(before.bucket.strays);
  const stray = after.bucket.strays.find((key) => !known.has(key));
  if (stray !== undefined && command.do !== 'copyVolume')
    say.violated('stray object', `${stray} is neither data nor in the folder of a snapshot`);
  const haveChanged = before.bucket.folders !== after.bucket.folders;
  if (!leaderAnswers(step) || !haveChanged || mayRemakeFolders(say, step)) return;
  const earlier = new Map(before.bucket.folders.map((folder) => [Folders.identity(before, folder), folder]));
  for (const folder of after.bucket.folders) {
    const isNew = !earlier.delete(Folders.identity(after, folder));
    if (!isNew) continue;
    say.exercised();
    const hasJob = (Jobs.named(after, folder.name) ?? Jobs.named(before, folder.name)) !== undefined;
    if (!hasJob && !mayHaveHadJob(say, step))
      about(say, { job: folder.name }).violated(
        'folder of no job',
        `a folder ${folder.name} has appeared, but no job makes it`,
      );
  }
  for (const folder of earlier.values()) judgeGone(step, say, folder);
}

const remakingFolders = new Set(['copyVolume', 'createVolume', 'dropVolume', 'damageSnapshot']);

const mayRemakeFolders = excuses<[SharedDataStep]>({
  ...unsettled,
  'the kit changes folders or volumes': ({ command }) => remakingFolders.has(command.do),
});

const mayHaveHadJob = excuses<[SharedDataStep]>({
  'a job may have come and gone unseen': (step) =>
    Jobs.mayHaveMissed(step) || step.before.jobs.some((row) => Jobs.named(step.after, row.SNAPSHOT_NAME) === undefined),
});

function judgeGone(step: SharedDataStep, say: Say, folder: SnapshotFolderView): void {
  const { before, after, story } = step;
  if (story.foreign.has(Folders.identity(before, folder))) {
    if (Jobs.named(before, folder.name) === undefined)
      about(say, { job: folder.name }).violated(
        'folder of another deleted',
        `the folder ${folder.name} belongs to no job, but was deleted`,
      );
    return;
  }
  const row = Jobs.named(after, folder.name);
  if (row !== undefined && Jobs.isLive(step, row))
    about(say, row).violated('live folder deleted', `${Jobs.describe(row)} is FINISHED, but its folder was deleted`);
}

function judgeContent(step: SharedDataStep, say: Say): void {
  const { after } = step;
  if (!leaderAnswers(step)) return;
  for (const job of after.jobs) {
    const { SNAPSHOT_NAME: name } = job;
    if (!Jobs.isLive(step, job) || mayLackObjects(say, step, name)) continue;
    const folders = Folders.ownNamed(step, name);
    if (folders.length === 0) continue;
    say.exercised();
    if (!folders.some(Folders.isRestorable)) {
      const what = Folders.damageText(folders);
      about(say, job).violated('finished but not whole', `${Jobs.describe(job)} is FINISHED, but its folder ${what}`);
    }
    // That the folder is whole is judged also where its files tell no ids.
    say.endCase?.();
    judgeIds(step, say, name, folders);
  }
}

function judgeIds(step: SharedDataStep, say: Say, name: string, folders: readonly SnapshotFolderView[]): void {
  const row = Jobs.listed(step.after, name);
  if (row === undefined) return;
  if (folders.every(Folders.hasOwnLayout)) return void say.skipped?.('the files are not named after journal ids');
  const { FE_JOURNAL_ID: fe, STARMGR_JOURNAL_ID: starmgr } = row;
  if (!folders.some((folder) => folder.feJournalId === fe && folder.starmgrJournalId === starmgr))
    about(say, { job: name }).violated(
      'images of other journal ids',
      `${name} has the journal ids ${fe} and ${starmgr}, its images have others`,
      restoredWithoutId(step, name),
    );
}

function judgeSlashes(step: SharedDataStep, say: Say): void {
  const { after, before, command } = step;
  const hasSlash = command.do !== 'restore' && after.catalog.volumes.some(({ location }) => location.endsWith('/'));
  const keys = hasSlash ? keysIn(after) : [];
  if (keys.length === 0 || isUnsettled(say, step)) return;
  say.exercised();
  const known = new Set(keysIn(before));
  const odd = keys.find((key) => !known.has(key) && key.replace(/^[a-z][a-z0-9+.-]*:\/\//, '').includes('//'));
  if (odd !== undefined)
    say.violated('empty path segment', `${odd} has an empty segment where the location ends with a slash`);
}

/** All keys, those in folders of snapshots as far as the folders themselves. */
function keysIn({ bucket }: SharedDataStep['after']): readonly string[] {
  const folders = bucket.folders.map(({ volume, serviceId, name }) => `${volume}/${serviceId}/meta/image/${name}`);
  return [...bucket.data.keys(), ...bucket.strays, ...folders];
}

function judgeNeighbours({ before, after, story, command }: SharedDataStep, say: Say): void {
  if (story.neighbours.size === 0) {
    say.skipped?.('the bucket has no snapshot of another cluster, which a topology with `neighbour` asks for');
    return;
  }
  if (after.snapshots.length > 0 || command.do === 'restore') say.exercised();
  const contentsIn = (view: SharedDataStep['after']): readonly string[] =>
    view.bucket.folders
      .filter((folder) => story.neighbours.has(folder.serviceId))
      .map((folder) => `${folder.serviceId}/${folder.name} ${Folders.contentOf(folder)}`);
  const left = new Set(contentsIn(after));
  if (contentsIn(before).some((content) => !left.has(content)))
    say.violated('snapshot of another cluster changed', 'files of a snapshot of another cluster have changed');
  const listed = after.snapshots.find(({ STORAGE_PATH: path }) =>
    [...story.neighbours].some((id) => path.includes(`/${id}/`)),
  );
  if (listed !== undefined)
    say.violated('snapshot of another cluster listed', `${listed.SNAPSHOT_NAME} belongs to another cluster`);
}
