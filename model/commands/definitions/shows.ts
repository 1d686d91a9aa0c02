import type { Command, ShowReplicaStatus, ShowTablets, StatusFilter } from '../../scenario.ts';
import { between, closed, count, flag, listOf, oneOf, optional } from '../../util/schema.ts';
import { quoted } from '../../util/words.ts';
import { type Definitions, none, nothing } from '../definition.ts';
import { name, onPartitions, onTablet, tableName, word } from '../members.ts';
import { onT1 } from '../probes.ts';
import { inFirstBucket, withFewerPartitions } from '../simpler.ts';
import { partitionsText, tabletText } from '../words.ts';

type Where = NonNullable<ShowTablets['where']>;

/** Commands that only show something. */
export const showCommands: Definitions<
  | 'showReplicaStatus'
  | 'showReplicaDistribution'
  | 'showTablets'
  | 'showTablet'
  | 'showStatistic'
  | 'showProc'
  | 'showBalance'
> = {
  showReplicaStatus: {
    description: 'Shows the status of replicas, as ADMIN SHOW REPLICA STATUS does (R17).',
    members: { ...onPartitions, status: optional(closed({ operator: oneOf(['=', '!=']), value: word })) },
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 8, balancing: 0 },
    words: (command) => `show the replica status of ${partitionsText(command)}${condition(command.status)}`,
    simpler: (command) => [...withoutStatus(command), ...withFewerPartitions(command)],
    record: nothing,
    probe: (table) => [table, { do: 'showReplicaStatus', ...onT1 }],
  },
  showReplicaDistribution: {
    description: 'Shows how replicas are spread, as ADMIN SHOW REPLICA DISTRIBUTION does (R19).',
    members: onPartitions,
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 4, balancing: 0 },
    words: (command) => `show the replica distribution of ${partitionsText(command)}`,
    simpler: withFewerPartitions,
    record: nothing,
    probe: (table) => [table, { do: 'showReplicaDistribution', ...onT1 }],
  },
  showTablets: {
    description: 'Shows the tablets of a table, as SHOW TABLET FROM does (R18).',
    members: {
      ...onPartitions,
      where: optional(
        closed({
          version: optional(between(-1, Number.MAX_SAFE_INTEGER)),
          backend: optional(name),
          state: optional(word),
        }),
      ),
      orderBy: optional(listOf(closed({ column: word, descending: flag }), 64, 1)),
      limit: optional(count),
      offset: optional(count),
    },
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 9, balancing: 0 },
    words: (command) => `show the tablets of ${partitionsText(command)}${selection(command)}`,
    simpler: (command) =>
      [withFewerConditions, withLessOrder, withPlainerPage, withFewerPartitions].flatMap((simplify) =>
        simplify(command),
      ),
    record: nothing,
    probe: (table) => [table, { do: 'showTablets', ...onT1 }],
  },
  showTablet: {
    description: 'Shows one tablet and then its replicas (R20).',
    members: onTablet,
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 4, balancing: 0 },
    words: (command) => `show tablet ${tabletText(command)} and its replicas`,
    simpler: inFirstBucket,
    record: nothing,
    probe: (table) => [table, { do: 'showTablet', table: 't1', partition: 'p1', bucket: 0 }],
  },
  showStatistic: {
    description: "Shows the statistics of all databases and of the scenario's (R15, R16).",
    members: {},
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 4, balancing: 0 },
    words: () => 'show the statistic, in all and of the database',
    simpler: none,
    record: nothing,
    probe: () => [{ do: 'showStatistic' }],
  },
  showProc: {
    description: 'Shows a path without names or ids of the scenario in it, as SHOW PROC does (R28).',
    members: { path: word },
    traits: ['quiet', 'shows', 'ownTables'],
    weight: { replication: 0, operations: 6, balancing: 0 },
    words: ({ path }) => `show ${quoted(path)}`,
    simpler: none,
    record: nothing,
    probe: () => [{ do: 'showProc', path: '/cluster_balance/pending_tablets' }],
  },
  showBalance: {
    description: 'Shows the views of balance of the cluster and of one partition (R32 to R34).',
    members: { table: tableName, partition: name },
    traits: ['quiet'],
    words: ({ table, partition }) => `show the balance of the cluster and of ${table}.${partition}`,
    simpler: none,
    record: nothing,
    probe: (table) => [table, { do: 'showBalance', table: 't1', partition: 'p1' }],
  },
};

function condition(status: StatusFilter | undefined): string {
  return status === undefined ? '' : ` where it is${status.operator === '=' ? '' : ' not'} ${quoted(status.value)}`;
}

/** Which rows, in which order, and which page of them. */
function selection({ where, orderBy, limit, offset }: ShowTablets): string {
  const conditions = Object.entries(where ?? {}).map(([column, value]) => `${column} is ${quoted(String(value))}`);
  const order = (orderBy ?? []).map(({ column, descending }) => `${quoted(column)}${descending ? ' descending' : ''}`);
  return [
    conditions.length === 0 ? '' : ` where ${conditions.join(' and ')}`,
    order.length === 0 ? '' : ` ordered by ${order.join(', ')}`,
    limit === undefined ? '' : `, at most ${limit}`,
    offset === undefined ? '' : ` after the first ${offset}`,
  ].join('');
}

function withoutStatus(command: ShowReplicaStatus): Command[] {
  const { status, ...all } = command;
  if (status === undefined) return [];
  return status.operator === '=' ? [all] : [all, { ...command, status: { ...status, operator: '=' } }];
}

function withFewerConditions(command: ShowTablets): ShowTablets[] {
  const { where, ...all } = command;
  if (where === undefined) return [];
  const { version, backend, state } = where;
  const single: Where[] = [
    ...(version === undefined ? [] : [{ version }]),
    ...(backend === undefined ? [] : [{ backend }]),
    ...(state === undefined ? [] : [{ state }]),
  ];
  return single.length > 1 ? [all, ...single.map((one) => ({ ...all, where: one }))] : [all];
}

function withLessOrder(command: ShowTablets): ShowTablets[] {
  const { orderBy, ...all } = command;
  if (orderBy === undefined) return [];
  const single = orderBy.length > 1 ? orderBy.map((one) => ({ ...command, orderBy: [one] })) : [];
  const ascending = orderBy.some(({ descending }) => descending)
    ? [{ ...command, orderBy: orderBy.map(({ column }) => ({ column, descending: false })) }]
    : [];
  return [all, ...single, ...ascending];
}

function withPlainerPage(command: ShowTablets): ShowTablets[] {
  const { limit, offset, ...all } = command;
  if (limit === undefined) return offset === undefined ? [] : [all];
  const { offset: _offset, ...first } = command;
  return [
    all,
    ...(offset === undefined ? [] : [first]),
    ...smaller(limit).map((fewer) => ({ ...command, limit: fewer })),
    ...smaller(offset ?? 0).map((earlier) => ({ ...command, offset: earlier })),
  ];
}

function smaller(value: number): readonly number[] {
  return [0, 1, 2, value - 1].filter(
    (simpler, nth, all) => simpler < value && all.indexOf(simpler) === nth && simpler >= 0,
  );
}
