import { type Cited, cited } from '../clauses.ts';
import type { Restore, RestoredFrontend, RestoredVolume } from '../snapshot/commands.ts';
import { isUnfinished, withoutSlashes } from '../snapshot/jobRules.ts';
import type { SnapshotProfile } from '../snapshot/profile.ts';
import type { Frontend, Job, RestoreProgress, StarMeta, Table, Volume } from '../snapshot/state.ts';

/** The flaws that a file can have. */
export type RestoreFlaw = NonNullable<Restore['flaw']> | 'duplicateVolume' | 'missingVolume';

/** What is found in the folder of a snapshot. */
export interface FolderFacts {
  readonly name: string;
  readonly hasVersion: boolean;
  readonly hasRole: boolean;
  readonly hasFeImage: boolean;
  readonly hasStarmgrImage: boolean;
  /** There is a checksum, and it is the FE image's. */
  readonly checksumFits: boolean;
  /** Nothing of it was cut short. */
  readonly isWhole: boolean;
}

/** When a flaw of the file is noticed: before anything is touched, when the FE is about to finish, or never. */
export type FlawNoticed = 'before' | 'afterWipe' | 'atTheEnd' | 'never';

export type RestoreStep =
  | 'validate'
  | 'wipe'
  | 'download'
  | 'load'
  | 'openPorts'
  | 'frontends'
  | 'computeNodes'
  | 'volumes'
  /** The records of the jobs, which come from the middle of a job, are put right. */
  | 'fixJobs'
  /** What these records make superfluous is deleted. */
  | 'cleanUp'
  | 'finish';

/** The decisions of a restore (S12 to S16). */
export interface RestoreRules {
  /** The path as it is used. */
  normalPath(path: string): string;
  /** When this flaw of the file is noticed. */
  flawNoticed(flaw: RestoreFlaw, profile: SnapshotProfile): FlawNoticed;
  /** Why a cluster cannot be restored from this folder, or undefined. */
  unrestorable(folder: FolderFacts, profile: SnapshotProfile): string | undefined;
  /** The folder that is restored from `meta`, given all of them by name; undefined: there is none. */
  fromMeta(folders: readonly FolderFacts[], profile: SnapshotProfile): FolderFacts | undefined;
  /** In which order a restore works. */
  restoreSteps(profile: SnapshotProfile): readonly RestoreStep[];
  /** The cluster's service id after a restore. */
  restoredServiceId(star: StarMeta): string;
  /** The FEs after a restore. */
  restoredFrontends(
    leader: string,
    listed: readonly RestoredFrontend[] | undefined,
    before: readonly Frontend[],
  ): readonly Frontend[];
  /** Why the FE exits while it adds the listed FEs, or undefined. */
  frontendsProblem(listed: readonly RestoredFrontend[]): string | undefined;
  /** The compute nodes after a restore. */
  restoredComputeNodes(listed: readonly string[] | undefined, before: readonly string[]): readonly string[];
  /** The volumes after a restore. */
  restoredVolumes(listed: readonly RestoredVolume[], before: readonly Volume[]): readonly Volume[];
  /** Where a table's data lies once its volume was moved. */
  restoredTablePath(table: Table, from: string, to: string): string;
  /** The jobs of a cluster that was restored from the snapshot of this name. */
  jobsAfterRestore(jobs: readonly Job[], restored: RestoredSnapshot): readonly Job[];
  /** What the restore probe answers. */
  restoreProbe(progress: RestoreProgress): 'restoring' | 'finished';
}

/** The snapshot that a cluster was restored from. */
export interface RestoredSnapshot {
  /** Undefined when the file names no snapshot: then it is taken to be the newest job's (restore.md#restored-job). */
  readonly name: string | undefined;
  readonly feJournalId: number;
  readonly starmgrJournalId: number;
  /** The wall clock. */
  readonly clockMs: number;
}

const RESET = 'Finished time was reset after cluster restored';

function isComplete(folder: FolderFacts): boolean {
  const { hasVersion, hasRole, hasFeImage, hasStarmgrImage, checksumFits, isWhole } = folder;
  return hasVersion && hasRole && hasFeImage && hasStarmgrImage && checksumFits && isWhole;
}

/** restore.md#steps-of-the-leader: what the main branch notices while it starts, if anything. */
function noticedLate(folder: FolderFacts): string | undefined {
  if (folder.hasVersion !== folder.hasRole) return 'both ROLE file and VERSION file need to exist';
  return folder.hasFeImage && !folder.checksumFits ? 'checksum mismatch! the FE image is damaged' : undefined;
}

function noticed(flaw: RestoreFlaw, { restoreValidates }: SnapshotProfile): FlawNoticed {
  if (restoreValidates === 'first') return 'before';
  switch (flaw) {
    case 'unknownVolume':
      return 'before';
    case 'noPath':
      return 'afterWipe';
    case 'leaderListed':
    case 'duplicateHost':
    case 'missingVolume':
      return 'atTheEnd';
    default:
      return 'never';
  }
}

const careful: readonly RestoreStep[] = [
  'validate',
  'wipe',
  'download',
  'load',
  'fixJobs',
  'openPorts',
  'frontends',
  'computeNodes',
  'volumes',
  'cleanUp',
  'finish',
];

/**
 * restore.md#steps-of-the-leader, restore.md#restored-job: the main branch deletes before the volumes are what the file
 * says.
 */
const hasty: readonly RestoreStep[] = [
  'wipe',
  'validate',
  'download',
  'load',
  'fixJobs',
  'cleanUp',
  'openPorts',
  'frontends',
  'computeNodes',
  'volumes',
  'finish',
];

function withRestored(jobs: readonly Job[], restored: RestoredSnapshot): readonly Job[] {
  const name = restored.name ?? jobs.findLast(isUnfinished)?.name;
  return jobs.map((job) => (job.name === name && job.state === 'INITIALIZING' ? marked(job, restored) : job));
}

function marked(job: Job, { feJournalId, starmgrJournalId, clockMs }: RestoredSnapshot): Job {
  return {
    ...job,
    state: 'FINISHED',
    feJournalId,
    starmgrJournalId,
    finishedMs: clockMs,
    journaledFinishedMs: clockMs,
    detail: RESET,
  };
}

export const referenceRestoreRules: Cited<RestoreRules> = {
  normalPath: cited(['S13'], withoutSlashes),
  flawNoticed: cited(['S12', 'S13', 'S14', 'S16'], noticed),
  unrestorable: cited(['S12'], (folder, { restoreValidates }) => {
    if (restoreValidates === 'late') return noticedLate(folder);
    return isComplete(folder) ? undefined : `the snapshot ${folder.name} is incomplete or damaged`;
  }),
  fromMeta: cited(['S13'], (folders, { restoredFromMeta }) =>
    restoredFromMeta === 'firstListed' ? folders[0] : folders.findLast(isComplete),
  ),
  restoreSteps: cited(['S12', 'S16'], ({ restoreValidates }) => (restoreValidates === 'first' ? careful : hasty)),
  restoredServiceId: cited(['S05', 'S12'], ({ serviceId }) => serviceId),
  restoredFrontends: cited(['S14'], (leader, listed) => [
    { host: leader, role: 'leader' },
    ...(listed ?? []).map(({ host, type }): Frontend => ({ host, role: type ?? 'follower' })),
  ]),
  frontendsProblem: cited(['S14'], () => undefined),
  restoredComputeNodes: cited(['S15'], (listed, before) => listed ?? before),
  restoredVolumes: cited(['S16'], (listed, before) =>
    before.map((volume) => ({ ...volume, ...listed.find(({ name }) => name === volume.name) })),
  ),
  restoredTablePath: cited(
    ['S16'],
    (table, from, to) => withoutSlashes(to) + table.path.slice(withoutSlashes(from).length),
  ),
  jobsAfterRestore: cited(['S12'], withRestored),
  restoreProbe: cited(['S12'], ({ isRestoring }) => (isRestoring ? 'restoring' : 'finished')),
};
