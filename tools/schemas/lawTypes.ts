import type { LawArguments, LawName } from '../../adapters/adapter.ts';
import type {
  BackendFacts,
  Diagnosis,
  HealthRules,
  ReplicaFacts,
  TabletFacts,
} from '../../model/replication/decisions/health.ts';
import { replicaStates, tabletStatuses } from '../../model/replication/decisions/healthFacts.ts';
import type { LoadFacts, LoadScore } from '../../model/replication/decisions/loadScore.ts';
import { priorities, type QueuedTask } from '../../model/replication/decisions/priority.ts';
import type { ReplicaVersions } from '../../model/replication/decisions/versions.ts';
import type * as File from '../../model/restore/file/file.ts';
import {
  type AnyMembers,
  described,
  either,
  flag,
  integer,
  listOf,
  mapOf,
  named,
  nothing,
  number,
  objectOf,
  oneOf,
  open,
  optional,
  refined,
  type SchemaOf,
  words,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';

const whole = integer();

/** Generators of code need the type beside the values. */
const wordOf = <const Words extends readonly string[]>(all: Words) => refined(oneOf(all), { type: 'string' });

const versionMembers = {
  version: described('Every load up to this version is there.', whole),
  lastFailedVersion: described('The newest version that it has missed, or -1.', whole),
  lastSuccessVersion: described('The newest version that it has stored, also beyond a gap.', whole),
};

const share = described('From 0 to 1.', number);

const priority = named('Priority', wordOf(priorities));

const versions = named('Versions', open<ReplicaVersions>(versionMembers));

const acknowledgements = named(
  'Acknowledgements',
  open<LawArguments<'loadSucceeds'>[0][number]>({
    acknowledged: described('Replicas of a tablet that have stored the load.', whole),
    quorum: whole,
  }),
);

const backend = named(
  'Backend',
  open<BackendFacts>({
    id: words,
    host: words,
    alive: flag,
    decommissioned: flag,
    downMs: described('How long it has been silent; counts only while it is not alive.', whole),
    location: optional('Its location label.', mapOf(words)),
  }),
);

const replica = named(
  'Replica',
  'It has no backend when that was dropped from the cluster.',
  open<Omit<ReplicaFacts, 'backend'> & Partial<ReplicaFacts>>({
    ...versionMembers,
    state: wordOf(replicaStates),
    bad: flag,
    needFurtherRepair: described('A move has just made this copy, and it is behind.', flag),
    tooFarBehind: described(
      'No living source still has each version that it lacks, so that only a full clone helps.',
      flag,
    ),
    diskDecommissioned: described('Its disk is being emptied.', flag),
    backend: optional(backend),
  }),
);

const tablet = named(
  'Tablet',
  open<Omit<TabletFacts, 'requiredLocation'>>({
    replicationNum: whole,
    visibleVersion: whole,
    replicas: listOf(replica),
    backends: described('All of the cluster, with or without a replica.', listOf(backend)),
    recoverWithEmptyTablet: described('The operator prefers an empty tablet to a lost one.', flag),
  }),
);

const healthRules = named(
  'HealthRules',
  open<HealthRules>({
    backendDownToleranceMs: described('So long a silent backend is still taken for alive.', whole),
    forceRedundantBy: described(
      'Whether a lost replica goes first because no backend is free (backend), or by numbers alone (count).',
      wordOf(['backend', 'count']),
    ),
  }),
);

const diagnosis = named('Diagnosis', open<Diagnosis>({ status: wordOf(tabletStatuses), priority }));

const task = named(
  'Task',
  open<QueuedTask>({
    id: whole,
    priority,
    lastVisitedMs: described('When the scheduler last looked at it, or -1.', whole),
  }),
);

const load = named('Load', open<LoadFacts>({ usedShare: share, replicas: number }));

const loadScore = named(
  'LoadScore',
  open<LoadScore>({ capacityCoefficient: number, replicaCoefficient: number, score: number }),
);

const snapshotSource = named('SnapshotSource', open<File.SnapshotSource>({ path: words, storageVolumeName: words }));

const restoreFrontend = named(
  'RestoreFrontend',
  open<File.RestoreFrontend>({ host: words, editLogPort: whole, type: wordOf(['follower', 'observer']) }),
);

const restoreComputeNode = named(
  'RestoreComputeNode',
  open<Omit<File.RestoreComputeNode, 'warehouse' | 'cngroup'>>({ host: words, heartbeatServicePort: whole }),
);

const volumeProperty = named('VolumeProperty', open<File.VolumeProperty>({ key: words, value: words }));

const restoreVolume = named(
  'RestoreVolume',
  open<File.RestoreVolume>({
    name: words,
    type: described('Such as S3 or HDFS.', words),
    location: words,
    properties: listOf(volumeProperty),
    comment: optional(words),
  }),
);

const restoreFile = named(
  'RestoreFile',
  'What an accepted file says. A section that it lacks is left out; lists have the order of the file.',
  open<File.RestoreFile>({
    clusterSnapshot: optional(snapshotSource),
    frontends: optional(listOf(restoreFrontend)),
    computeNodes: optional('Left out if those of the snapshot stay; empty if none does.', listOf(restoreComputeNode)),
    storageVolumes: optional(listOf(restoreVolume)),
  }),
);

type Answer = { accepted: boolean; file?: File.RestoreFile; reason?: string };

/** For each law its arguments in their order, and its answer. */
const laws: Readonly<Record<LawName, readonly [AnyMembers, SchemaOf<never>]>> = {
  quorumSize: [{ replicationNum: whole, writeQuorum: wordOf(['MAJORITY', 'ONE', 'ALL']) }, whole],
  loadSucceeds: [{ tablets: listOf(acknowledgements) }, flag],
  updateVersions: [
    {
      current: versions,
      version: described('As the backend reports it.', whole),
      lastFailedVersion: described('As reported, or -1.', whole),
      lastSuccessVersion: described('As reported.', whole),
    },
    versions,
  ],
  diagnose: [{ tablet, rules: healthRules }, diagnosis],
  isDead: [{ alive: flag, downMs: whole, toleranceMs: whole }, flag],
  compareTasks: [{ left: task, right: task }, described('Negative if the left one goes first.', number)],
  raisePriority: [{ dynamic: priority, original: priority }, priority],
  timeoutMs: [{ bytes: whole, minMs: whole, maxMs: whole }, number],
  clampSlots: [{ configured: whole }, whole],
  capacityCoefficient: [{ usedShare: share, highWater: share }, number],
  loadScore: [{ backend: load, averages: load, highWater: share }, loadScore],
  classifyLoad: [{ score: number, average: number, threshold: number }, wordOf(['LOW', 'MID', 'HIGH'])],
  readRestoreFile: [
    {
      text: described('A cluster_snapshot.yaml.', words),
      leaderHost: described('The host of the leader, which reads the file.', either(words, nothing)),
    },
    open<Answer>({
      accepted: flag,
      file: optional(restoreFile),
      reason: optional('Why it is refused, in any words. A refusal needs one.', words),
    }),
  ],
};

const calls = Object.entries(laws).map(([law, [args, answer]]) => {
  const title = law.replace(/^./, (letter) => letter.toUpperCase());
  const call = objectOf({ args: refined(objectOf(args), { title: `${title}Args` }), answer });
  return [law, optional(refined(call, { title }))] as const;
});

export const lawTypesSchema = schemaFile(
  'law-types',
  'Laws',
  'The arguments and the answer of each law. A request has the arguments as a list, in the order of "required".',
  objectOf(Object.fromEntries(calls)),
);
