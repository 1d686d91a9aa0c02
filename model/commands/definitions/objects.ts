import type { Command } from '../../scenario.ts';
import type { ClusterObject, SnapshotCommand } from '../../snapshot/commands.ts';
import { type Cases, flag, named, optional, tagged } from '../../util/schema.ts';
import { type Definitions, lasting, none, nothing } from '../definition.ts';
import { name } from '../members.ts';
import { dropped, stored, written } from '../probes.ts';
import { write } from '../script.ts';

const objects: Cases<ClusterObject, 'kind'> = {
  catalog: ['An external catalog.', { name }],
  database: ['A database.', { name }],
  table: ['A table, on the default volume when none is named.', { name, database: name, volume: optional(name) }],
  view: ['A view.', { name, database: name }],
  user: ['A user.', { name }],
  role: ['A role.', { name }],
  grant: ['SELECT on a table, granted to a user.', { user: name, table: name }],
  loadJob: ['A continuous load into a table.', { name, table: name }],
  resourceGroup: ['A resource group.', { name }],
  function: ['A function whose JAR is a local file.', { name, database: name }],
};

const clusterObject = named(
  'clusterObject',
  'An object that a snapshot must hold (S10).',
  tagged<ClusterObject, 'kind'>('kind', objects),
);

/** Commands on the objects and rows of a cluster with shared data. */
export const objectCommands: Definitions<
  | 'createObject'
  | 'dropObject'
  | 'recoverTable'
  | 'writeTable'
  | 'readTable'
  | 'holdPublish'
  | 'vacuum'
  | 'eraseRecycleBin'
> = {
  createObject: {
    description: 'Creates an object that a snapshot must hold (S10).',
    members: { object: clusterObject },
    traits: ['catalog'],
    words: (command) =>
      command.object.kind === 'grant' ? `grant ${right(command.object, 'to')}` : `create ${told(command.object)}`,
    simpler: onDefaultVolume,
    recordShared: ({ object }, history) => {
      if (object.kind === 'table') history.createdTable(object.name);
    },
    probe: () => stored,
  },
  dropObject: {
    description: 'Drops an object, and with a database all that lies in it.',
    members: {
      object: clusterObject,
      truncatedFirst: optional('For a table that is never recovered: a real frontend truncates it first.', flag),
      partitionFirst: optional('Likewise, a stepped frontend drops its partition first.', flag),
      partitionOnly: optional(
        'For a table that is never named again: a stepped frontend drops only its partition.',
        flag,
      ),
      force: optional('For a table or database that is never recovered: a stepped frontend drops it with FORCE.', flag),
    },
    traits: ['catalog'],
    words: (command) =>
      command.object.kind === 'grant'
        ? `revoke ${right(command.object, 'from')}`
        : dropping(command, `${nounOf(command.object)} ${command.object.name}`),
    simpler: onDefaultVolume,
    recordShared: nothing,
    probe: () => dropped,
  },
  recoverTable: {
    description: 'Recovers a table from the recycle bin.',
    members: { table: name },
    traits: ['catalog'],
    words: ({ table }) => `recover table ${table}`,
    simpler: none,
    recordShared: nothing,
    probe: () => [...dropped, { do: 'recoverTable', table: 't1' }],
  },
  writeTable: {
    description: 'A load into a table.',
    members: { load: name, table: name },
    traits: ['mayStayOpen', 'catalog'],
    words: (command) => `write ${command.load} to ${command.table}`,
    simpler: none,
    recordShared: ({ load, table }, history) => history.wrote(load, table),
    probe: () => written,
  },
  readTable: {
    description: 'Reads a table.',
    members: { table: name },
    traits: ['mayStayOpen', 'catalog'],
    words: ({ table }) => `read ${table}`,
    simpler: none,
    recordShared: nothing,
    probe: () => [...written, { do: 'readTable', table: 't1' }],
  },
  holdPublish: {
    description: 'Committed loads stay unpublished, or no longer.',
    members: { on: flag },
    traits: [],
    words: ({ on }) => (on ? 'hold up publishing' : 'let publishing go on'),
    mark: ({ on }) => lasting('publish held', on),
    simpler: none,
    recordShared: ({ on }, { story }) => {
      story.publishHeld = on;
    },
    probe: () => [...stored, { do: 'holdPublish', on: true }, write('l1')],
  },
  vacuum: {
    description: 'Removes garbage of all tables: what the usual pass may remove, or all that is not visible.',
    members: { full: flag },
    traits: ['unseen'],
    words: ({ full }) => (full ? 'vacuum all tables fully' : 'vacuum all tables'),
    simpler: (command) => (command.full ? [{ ...command, full: false }] : []),
    recordShared: ({ full }, { story }) => {
      story.fullyVacuumed ||= full;
    },
    probe: () => [...written, { do: 'vacuum', full: false }],
  },
  eraseRecycleBin: {
    description: 'Erases what is in the recycle bin as far as that is allowed.',
    members: {},
    traits: [],
    words: () => 'erase the recycle bin',
    simpler: none,
    recordShared: nothing,
    probe: () => [...dropped, { do: 'eraseRecycleBin' }],
  },
};

function right(grant: Extract<ClusterObject, { kind: 'grant' }>, word: 'to' | 'from'): string {
  return `SELECT on ${grant.table} ${word} ${grant.user}`;
}

function told(object: Exclude<ClusterObject, { kind: 'grant' }>): string {
  const name = `${nounOf(object)} ${object.name}`;
  switch (object.kind) {
    case 'table':
      return `${name} in ${object.database} on ${object.volume ?? 'the default volume'}`;
    case 'view':
    case 'function':
      return `${name} in ${object.database}`;
    case 'loadJob':
      return `${name} into ${object.table}`;
    default:
      return name;
  }
}

function nounOf({ kind }: ClusterObject): string {
  return kind === 'loadJob' ? 'continuous load' : kind === 'resourceGroup' ? 'resource group' : kind;
}

function dropping(
  { truncatedFirst, partitionFirst, partitionOnly, force }: Extract<SnapshotCommand, { do: 'dropObject' }>,
  what: string,
): string {
  const whole = partitionFirst === true ? `the partition of ${what} and then the table` : what;
  const dropped = partitionOnly === true ? `the partition of ${what}` : whole;
  return `${truncatedFirst === true ? 'truncate and ' : ''}drop ${dropped}${force === true ? ' by force' : ''}`;
}

function onDefaultVolume(command: Extract<Command, { readonly object: ClusterObject }>): Command[] {
  if (command.object.kind !== 'table' || command.object.volume === undefined) return [];
  const { volume: _volume, ...object } = command.object;
  return [{ ...command, object }];
}
