import { definitionOf } from '../../model/commands/definitions.ts';
import { allKinds } from '../../model/commands/kinds.ts';
import { host, location, medium, name } from '../../model/commands/members.ts';
import { timingSchema } from '../../model/commands/timing.ts';
import type { BackendSpec, Command, DiskSpec, Scenario, Topology } from '../../model/scenario.ts';
import type { SharedDataSpec, VolumeSpec } from '../../model/snapshot/commands.ts';
import {
  between,
  closed,
  count,
  definition,
  described,
  flag,
  listOf,
  named,
  optional,
  text,
  unionOf,
} from '../../model/util/schema.ts';
import { design } from './design.ts';
import { schemaFile } from './file.ts';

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

const commands = allKinds.map((kind) => {
  const { description, members } = definitionOf(kind);
  return [kind, [description, { ...members, timing: optional(timingSchema) }]] as const;
});

const command = named<Command>(
  'command',
  'One thing that a client, an operator or misfortune does.',
  unionOf('do', commands),
);

const scenario = described(
  'A run that can be repeated on any target: where it starts, what happens, how open choices are decided.',
  closed<Scenario>({
    profile: described('The profile whose numbers hold.', text(64)),
    suite: described('The suites that the scenario belongs to, with commas between.', text(100)),
    topology,
    commands: listOf(command, 100_000),
    choices: described(
      'For the i-th command the decisions it takes, in order; missing ones are 0.',
      listOf(listOf(count, 100_000), 100_000),
    ),
    design: optional(design),
    seed: optional('Draws the random numbers of an adapter with fakeTimers; 0 when absent.', between(0, 2 ** 30)),
  }),
);

export const scenarioSchema = schemaFile('scenario', 'Scenario', scenario);
