import { backendActions, clusterActions, tableActions } from '../../model/commands/unmodelled.ts';
import type { BackendSpec, Command, DiskSpec, Scenario, Topology } from '../../model/scenario.ts';
import type { SharedDataSpec, VolumeSpec } from '../../model/snapshot/commands.ts';
import {
  type Cases,
  closed,
  count,
  definition,
  described,
  flag,
  listOf,
  named,
  oneOf,
  optional,
  tagged,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';
import { snapshotCommands } from './snapshotCommands.ts';
import { denseCommands, tabletCommands } from './tabletCommands.ts';
import { host, location, medium, name, tableName } from './words.ts';

const disk = definition<DiskSpec>('disk', 'One storage path of a backend.', {
  medium,
  usedBytes: optional(count),
  totalBytes: count,
});

const backend = definition<BackendSpec>('backend', 'One backend as it is at the start: running, empty.', {
  name,
  disks: listOf(disk, 64, 1),
});

const volume = definition<VolumeSpec>('volume', 'A storage volume as it is at the start.', { name, location });

const sharedData = definition<SharedDataSpec>(
  'sharedData',
  'A cluster whose data lies in an object store (S01); the first volume is the default one, the first frontend the leader.',
  {
    volumes: listOf(volume, 64, 1),
    frontends: listOf(host, 64, 1),
    computeNodes: listOf(host, 256),
    neighbour: optional('Another cluster has a snapshot in the location of the first volume.', flag),
  },
);

const topology = definition<Topology>('topology', 'The cluster in which a scenario starts.', {
  backends: listOf(backend, 256),
  sharedData: optional(sharedData),
});

const { alterSnapshotInterval, showSnapshotStatus, addNode, ...ofFirstEdition } = snapshotCommands;

/** Messages list the commands in this order: those of later editions come last. */
const commands: Cases<Command, 'do'> = {
  ...tabletCommands,
  ...ofFirstEdition,
  showBalance: [
    'Shows the views of balance of the cluster and of one partition (R32 to R34).',
    { table: tableName, partition: name },
  ],
  alterSnapshotInterval,
  showSnapshotStatus,
  addNode,
  ...denseCommands,
  unmodelled: [
    'Does to a stepped frontend what the reference does not model. No property is checked after it.',
    {
      action: oneOf([...tableActions, ...backendActions, ...clusterActions]),
      table: optional(tableName),
      backend: optional(name),
    },
  ],
};

const command = named(
  'command',
  'One thing that a client, an operator or misfortune does.',
  tagged<Command, 'do'>('do', commands),
);

const scenario = described(
  'A run that can be repeated on any target: where it starts, what happens, how open choices are decided.',
  closed<Scenario>({
    profile: described('The profile whose numbers hold.', text(64)),
    suite: described('The suites that the scenario belongs to, with commas between.', text(64)),
    topology,
    commands: listOf(command, 100_000),
    choices: described(
      'For the i-th command the decisions it takes, in order; missing ones are 0.',
      listOf(listOf(count, 100_000), 100_000),
    ),
  }),
);

export const scenarioSchema = schemaFile('scenario', 'Scenario', scenario);
