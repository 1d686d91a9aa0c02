import { changeLeader, decommission } from '../../../../model/commands/script.ts';
import type { BackendAction, TableAction, Unmodelled } from '../../../../model/commands/unmodelled.ts';
import type { Command, CommandKind } from '../../../../model/scenario.ts';
import { type Cast, onBackend, onCluster } from './cast.ts';

/** Something that happens at one moment. */
export interface Event {
  /** The kind or action of its command. */
  readonly name: CommandKind | Unmodelled['action'];
  /** It takes the tablets away, and with them what is under way. */
  readonly isFinal?: true;
  readonly commands: (cast: Cast) => readonly Command[];
}

const event = (name: Event['name'], commands: Event['commands']): Event => ({ name, commands });
const final = (each: Event): Event => ({ ...each, isFinal: true });
const ofTable = (name: TableAction): Event => event(name, (cast) => [cast.onTable(name)]);
const ofBackend = (name: BackendAction): Event => event(name, (cast) => [onBackend(name, cast.backend())]);
const replicaOf = (cast: Cast) => ({ ...cast.stage.tablet(), backend: cast.backend() });

/** Each is to happen during each activity, and during each two of them. */
export const events: readonly Event[] = [
  event('load', ({ stage }) => [stage.load('load')]),
  event('query', ({ stage: { table } }) => [{ do: 'query', table }]),
  event('repeatCommit', () => [onCluster('repeatCommit')]),
  event('changeLeader', ({ stage }) => [changeLeader, stage.wait(2, 3)]),
  event('killLeader', (cast) => [{ do: 'unmodelled', action: 'killLeader', entries: cast.any(1, 1, 2, 3, 4) }]),
  event('crashBackend', (cast) => [{ do: 'crashBackend', backend: cast.backend() }, cast.stage.wait(1, 7, 20)]),
  event('restartBackend', (cast) => {
    const backend = cast.backend();
    return [
      { do: 'crashBackend', backend },
      { do: 'restartBackend', backend },
    ];
  }),
  event('addBackend', ({ stage }) => [stage.added()]),
  event('dropBackend', ({ stage }) => [stage.dropped(), stage.added()]),
  event('decommissionBackend', (cast) => [decommission(cast.backend())]),
  event('setReplicaStatus', (cast) => [{ do: 'setReplicaStatus', ...replicaOf(cast), status: 'bad' }]),
  event('loseReplica', (cast) => [
    { do: 'loseReplica', ...replicaOf(cast), leavesRuin: cast.any(false, false, true) },
    cast.stage.wait(1, 12, 12),
  ]),
  event('failDisk', (cast) => [{ do: 'failDisk', backend: cast.backend(), disk: 0 }, cast.stage.wait(1, 6)]),
  event('failWrites', (cast) => [{ do: 'failWrites', backend: cast.backend(), on: true }, cast.stage.load('load')]),
  event('failClones', (cast) => [{ do: 'failClones', backend: cast.backend(), on: true }]),
  event('loseAnswers', (cast) => [{ do: 'loseAnswers', backend: cast.backend(), on: true }]),
  event('alterReplicationNum', (cast) => [cast.replicas(cast.any(-1, 1))]),
  event('alterWriteQuorum', (cast) => [
    { do: 'alterWriteQuorum', table: cast.stage.table, writeQuorum: cast.any('ONE', 'ALL') },
  ]),
  event('repairTable', ({ stage }) => [{ do: 'repairTable', table: stage.table, partitions: stage.partitions() }]),
  event('cleanQueue', () => [onCluster('cleanQueue')]),
  event('createTable', ({ stage }) => [{ ...stage.creation, table: 't2' }]),
  event('monitor', (cast) => [{ do: 'monitor', group: cast.any('services', 'proc') }]),
  ...(
    [
      'loseHeartbeat',
      'timeOutCall',
      'failPublications',
      'forgetLoads',
      'expireLoads',
      'sweepVersions',
      'removeDisk',
      'rejoin',
    ] as const
  ).map(ofBackend),
  ...(
    [
      'addPartition',
      'dropPartition',
      'dropPartitionByForce',
      'moveToSsd',
      'colocate',
      'changeSchema',
      'addRollup',
      'addColumn',
      'cancelAlter',
    ] as const
  ).map(ofTable),
  ...(['truncate', 'overwrite'] as const).map(ofTable).map(final),
  final(
    event('dropTable', (cast) => [
      { do: 'dropTable', table: cast.stage.table, withDatabase: cast.any(false, true) },
      cast.stage.creation,
    ]),
  ),
  final(event('replaceDatabase', ({ stage }) => [onCluster('replaceDatabase'), stage.creation])),
];
