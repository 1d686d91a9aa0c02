import type { LawName } from '../adapters/adapter.ts';
import { jsonText } from '../fixtures/write.ts';
import { replicaStates, tabletStatuses } from '../model/replication/decisions/healthFacts.ts';
import { priorities } from '../model/replication/decisions/priority.ts';
import { arrayOf, type Fields, flag, number, record, type Schema, text } from './schemaParts.ts';

const integer = { type: 'integer' };

function own(name: string): object {
  return { $ref: `#/$defs/${name}` };
}

function told(description: string, schema: Schema): object {
  return schema === true ? { description } : { description, ...schema };
}

function oneOf(values: readonly string[]): object {
  return { type: 'string', enum: values };
}

const versions = {
  version: told('Every load up to this version is there.', integer),
  lastFailedVersion: told('The newest version that it has missed, or -1.', integer),
  lastSuccessVersion: told('The newest version that it has stored, also beyond a gap.', integer),
};

const share = told('From 0 to 1.', number);

const parts: Fields = {
  Priority: oneOf(priorities),
  Versions: record(versions),
  Acknowledgements: record({
    acknowledged: told('Replicas of a tablet that have stored the load.', integer),
    quorum: integer,
  }),
  Backend: record(
    {
      id: text,
      host: text,
      alive: flag,
      decommissioned: flag,
      downMs: told('How long it has been silent; counts only while it is not alive.', integer),
    },
    { location: told('Its location label.', { type: 'object', additionalProperties: text }) },
  ),
  Replica: record(
    {
      ...versions,
      state: oneOf(replicaStates),
      bad: flag,
      needFurtherRepair: told('A move has just made this copy, and it is behind.', flag),
      tooFarBehind: told(
        'No living source still has each version that it lacks, so that only a full clone helps.',
        flag,
      ),
      diskDecommissioned: told('Its disk is being emptied.', flag),
    },
    { backend: own('Backend') },
    'It has no backend when that was dropped from the cluster.',
  ),
  Tablet: record({
    replicationNum: integer,
    visibleVersion: integer,
    replicas: arrayOf(own('Replica')),
    backends: told('All of the cluster, with or without a replica.', arrayOf(own('Backend'))),
    recoverWithEmptyTablet: told('The operator prefers an empty tablet to a lost one.', flag),
  }),
  HealthRules: record({
    backendDownToleranceMs: told('So long a silent backend is still taken for alive.', integer),
    forceRedundantBy: told(
      'Whether a lost replica goes first because no backend is free (backend), or by numbers alone (count).',
      oneOf(['backend', 'count']),
    ),
  }),
  Diagnosis: record({ status: oneOf(tabletStatuses), priority: own('Priority') }),
  Task: record({
    id: integer,
    priority: own('Priority'),
    lastVisitedMs: told('When the scheduler last looked at it, or -1.', integer),
  }),
  Load: record({ usedShare: share, replicas: number }),
  LoadScore: record({ capacityCoefficient: number, replicaCoefficient: number, score: number }),
  RestoreFile: record(
    {},
    {
      clusterSnapshot: own('SnapshotSource'),
      frontends: arrayOf(own('RestoreFrontend')),
      computeNodes: told(
        'Left out if those of the snapshot stay; empty if none does.',
        arrayOf(own('RestoreComputeNode')),
      ),
      storageVolumes: arrayOf(own('RestoreVolume')),
    },
    'What an accepted file says. A section that it lacks is left out; lists have the order of the file.',
  ),
  SnapshotSource: record({ path: text, storageVolumeName: text }),
  RestoreFrontend: record({ host: text, editLogPort: integer, type: oneOf(['follower', 'observer']) }),
  RestoreComputeNode: record({ host: text, heartbeatServicePort: integer }),
  RestoreVolume: record(
    { name: text, type: told('Such as S3 or HDFS.', text), location: text, properties: arrayOf(own('VolumeProperty')) },
    { comment: text },
  ),
  VolumeProperty: record({ key: text, value: text }),
};

/** For each law its arguments in their order, and its answer. */
const laws: Readonly<Record<LawName, readonly [Fields, Schema]>> = {
  quorumSize: [{ replicationNum: integer, writeQuorum: oneOf(['MAJORITY', 'ONE', 'ALL']) }, integer],
  loadSucceeds: [{ tablets: arrayOf(own('Acknowledgements')) }, flag],
  updateVersions: [
    {
      current: own('Versions'),
      version: told('As the backend reports it.', integer),
      lastFailedVersion: told('As reported, or -1.', integer),
      lastSuccessVersion: told('As reported.', integer),
    },
    own('Versions'),
  ],
  diagnose: [{ tablet: own('Tablet'), rules: own('HealthRules') }, own('Diagnosis')],
  isDead: [{ alive: flag, downMs: integer, toleranceMs: integer }, flag],
  compareTasks: [{ left: own('Task'), right: own('Task') }, told('Negative if the left one goes first.', number)],
  raisePriority: [{ dynamic: own('Priority'), original: own('Priority') }, own('Priority')],
  timeoutMs: [{ bytes: integer, minMs: integer, maxMs: integer }, number],
  clampSlots: [{ configured: integer }, integer],
  capacityCoefficient: [{ usedShare: share, highWater: share }, number],
  loadScore: [{ backend: own('Load'), averages: own('Load'), highWater: share }, own('LoadScore')],
  classifyLoad: [{ score: number, average: number, threshold: number }, oneOf(['LOW', 'MID', 'HIGH'])],
  readRestoreFile: [
    {
      text: told('A cluster_snapshot.yaml.', text),
      leaderHost: told('The host of the leader, which reads the file.', { anyOf: [text, { type: 'null' }] }),
    },
    record(
      { accepted: flag },
      { file: own('RestoreFile'), reason: told('Why it is refused, in any words. A refusal needs one.', text) },
    ),
  ],
};

/** `fixtures/schemas/law-types.schema.json`: the arguments and the answer of each law. */
export function renderLawSchema(): string {
  const calls = Object.entries(laws).map(([law, [args, answer]]) => {
    const title = law.replace(/^./, (letter) => letter.toUpperCase());
    return [
      law,
      {
        title,
        type: 'object',
        properties: {
          args: { title: `${title}Args`, type: 'object', properties: args, required: Object.keys(args) },
          answer,
        },
        required: ['args', 'answer'],
      },
    ];
  });
  return jsonText({
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $id: 'urn:tabletproof:schema:law-types:1',
    title: 'Laws',
    description:
      'The arguments and the answer of each law. A request has the arguments as a list, in the order of "required". Made by `npm run docs`.',
    type: 'object',
    properties: Object.fromEntries(calls),
    $defs: parts,
  });
}
