import type { BackendFixture } from '../../extensions/cluster/backend/fixture.ts';
import {
  type BackendTask,
  backendNumbers,
  type Clone,
  changeKinds,
  diskKinds,
  keyKinds,
  type Operation,
  type Sequence,
  type Write,
} from '../../extensions/cluster/backend/model/operations.ts';
import { diskFaults } from '../../model/commands/unmodelled.ts';
import {
  between,
  type Cases,
  closed,
  exactly,
  listOf,
  named,
  oneOf,
  optional,
  refined,
  tagged,
  text,
} from '../../model/util/schema.ts';
import { schemaFile } from './file.ts';
import { property, schemaLink } from './words.ts';

const on = between(1, backendNumbers.length);
const yes = exactly(true);
const place = { on, shadow: optional('It is about the tablet that a schema change makes.', yes) };
const load = between(1, 9_999);
const keys = listOf(between(0, 1_000_000), 100);
const behind = optional('So many versions before the newest.', between(0, 9_999));
const disk = oneOf(diskKinds);
const clone = { ...place, from: on, disk: optional(disk), behind, download: optional(oneOf(['held', 'fails'])) };

const tasks: Cases<BackendTask, 'do'> = {
  create: ['Creates an empty replica.', place],
  publish: ['Publishes a load. The first publication commits it, with the next version.', { on, load }],
  abort: ['Clears a load that is not committed.', { on, load }],
  clone: ['Copies the tablet, or what the replica lacks of it.', clone],
  drop: ['Drops a replica.', { ...place, force: optional(yes) }],
  migrate: ['Moves a replica to another disk.', { ...place, disk, asClone: optional(yes) }],
  alter: ['Fills the shadow tablet.', { on }],
  compact: ['Compacts a replica.', place],
};

const to = refined(listOf(on, backendNumbers.length, 1), { uniqueItems: true });
const requests: Cases<BackendTask | Write, 'do'> = {
  ...tasks,
  write: ['Writes the rows of a load.', { load, to, keys, deletes: optional(keys), direct: optional(yes) }],
};

const request = named('task', tagged<BackendTask | Write, 'do'>('do', requests));
const operation = tagged<Operation, 'do'>('do', {
  ...requests,
  open: ['Opens the writer of a load on a further, slow replica.', { on, load }],
  close: ['Gives that writer the rows, and closes it.', { on, load }],
  resume: ['Lets a clone go on whose download is held.', place],
  read: ['Queries a replica.', { ...place, behind }],
  race: [
    'Sends requests without waiting for their answers.',
    {
      between: listOf(request, 4, 1),
      gapMs: optional('Between one request and the next.', between(0, 1_000)),
    },
  ],
  retry: ['Sends a clone again while it fails.', { clone: closed<Clone>({ do: exactly('clone'), ...clone }) }],
  kill: [
    'Kills a backend, and starts it again.',
    {
      on,
      by: optional('It loses power, or its disks are full until the restart.', oneOf(diskFaults)),
      synced: optional('This disk is synced just before a power loss.', oneOf(diskKinds)),
      during: optional(request),
      at: optional(between(0, 100)),
    },
  ],
  sweep: ['All backends delete what is replaced or dropped.', {}],
});

const sequence = closed<Sequence>({
  keys: oneOf(keyKinds),
  change: oneOf(changeKinds),
  operations: listOf(operation, 1_000, 1),
});

export const backendFixtureSchema = schemaFile(
  'backend-fixture',
  'Backend fixture',
  'Operations on backends, for `replay --target backend:FOLDER`.',
  closed<BackendFixture>({
    $schema: schemaLink,
    kind: exactly('tabletproof-backend-fixture'),
    version: exactly(1),
    kit: optional('The version of the kit that has generated it.', text(100)),
    title: text(2_000),
    found: optional(
      'The failure that it has shown.',
      closed<NonNullable<BackendFixture['found']>>({ property, kind: text(200) }),
    ),
    sequences: listOf(sequence, 200, 1),
  }),
);
