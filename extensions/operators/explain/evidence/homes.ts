import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { parseWriteQuorum, type WriteQuorum } from '../../../../model/replication/decisions/quorum.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { idIn, type Row, rowsWith, type Sheet, textsIn } from './sheets.ts';

/** Where a tablet or a partition belongs, as far as the text tells. */
export interface Home {
  readonly database?: string | undefined;
  readonly table?: string | undefined;
  readonly partition?: string | undefined;
  readonly databaseId?: number | undefined;
  readonly tableId?: number | undefined;
  readonly partitionId?: number | undefined;
  readonly indexId?: number | undefined;
  /** Where a list of tables shows it. */
  readonly tableState?: string | undefined;
}

/** A row about a table or a partition. */
export interface Placed {
  readonly row: Row;
  readonly home: Home;
}

/** A partition with a version that is committed and not visible. */
export interface Unpublished extends Placed {
  readonly visibleVersion: number;
  readonly committedVersion: number;
  /** An earlier answer has shown it waiting for the same version. */
  readonly isLasting: boolean;
}

/** What the text tells of tables and partitions. */
export interface Catalog {
  /** By the ids of tablets. */
  readonly homes: ReadonlyMap<number, Home>;
  /** The tablets that SHOW TABLET does not know. */
  readonly gone: ReadonlySet<number>;
  /** A place with the names of its database and table, where another answer tells them for its ids. */
  readonly named: (home: Home) => Home;
  readonly partitions: readonly Placed[];
  readonly tables: readonly Placed[];
  readonly quorums: readonly (Placed & { readonly writeQuorum: WriteQuorum })[];
  /** Undefined when nobody has asked for the versions of partitions. */
  readonly unpublished: readonly Unpublished[] | undefined;
}

export function catalogIn(sheets: readonly Sheet[]): Catalog {
  const homes = new Map(rowsWith(sheets, 'DetailCmd').flatMap(tabletHomeIn));
  const tables = rowsWith(sheets, 'TableName', 'State').map(placed);
  const byId = grouped([...tables.map(({ home }) => home), ...homes.values()], ({ tableId }) => tableId);
  const named = (home: Home): Home => {
    const known = byId.get(home.tableId ?? -1)?.at(-1);
    return { ...home, database: home.database ?? known?.database, table: home.table ?? known?.table };
  };
  const partitions = rowsWith(sheets, 'PartitionName|PARTITION_NAME', 'ReplicationNum|REPLICATION_NUM').map(placed);
  const paths = textsIn(rowsWith(sheets, 'DetailCmd'), 'DetailCmd');
  return {
    homes,
    gone: new Set(paths.flatMap((path) => idIn(/\/dbs\/-1\/.*\/(\d+)/.exec(path)?.[1]) ?? [])),
    named,
    partitions: partitions.map(({ row, home }) => ({ row, home: named(home) })),
    tables,
    quorums: rowsWith(sheets, 'Table', 'Create Table').map(quorumIn),
    unpublished: unpublishedIn(sheets),
  };
}

/** Whether nothing speaks against these two being the same place. */
export function mayBeSame(one: Home, other: Home): boolean {
  const parts = ['database', 'table', 'partition', 'tableId', 'databaseId'] as const;
  return parts.every((part) => one[part] === undefined || other[part] === undefined || one[part] === other[part]);
}

const name = '(`[^`]+`|[\\p{L}\\p{N}_$-]+)';
const tableNamed = new RegExp(
  `\\b(?:FROM|TABLE)\\s+(?:${name}\\.)?${name}(?:\\s+PARTITIONS?\\s*\\(\\s*${name}\\s*\\))?`,
  'iu',
);

/** What the statement of an answer says of where its rows belong. */
export function homeOfSheet({ path, sql = '' }: Sheet): Home {
  if (path !== undefined) return homeOfPath(path);
  const [, database, table, partition] = (tableNamed.exec(sql) ?? []).map((part) => part?.replace(/^`|`$/g, ''));
  return database?.toLowerCase() === 'information_schema' ? {} : { database, table, partition };
}

function homeOfPath(path: string): Home {
  const [, root, database, table, , partition, index] = path.split('/');
  if (root !== 'dbs') return {};
  const [databaseId, tableId, partitionId, indexId] = [database, table, partition, index].map(idIn);
  const named = (part: string | undefined) => (idIn(part) === undefined ? part : undefined);
  return { databaseId, tableId, partitionId, indexId, database: named(database), table: named(table) };
}

/** The tablet at the end of a path below `/dbs`. */
export function tabletOfPath(path: string | undefined): number | undefined {
  return path?.startsWith('/dbs/') === true ? idIn(path.split('/')[7]) : undefined;
}

export function placed(row: Row): Placed {
  const above = homeOfSheet(row.sheet);
  const home = {
    ...above,
    // Some releases put the name of the cluster before that of the database.
    database: row.word('DbName', 'DB_NAME')?.split(':').at(-1) ?? above.database,
    table: row.word('TableName', 'TABLE_NAME', 'Table') ?? above.table,
    partition: row.word('PartitionName', 'PARTITION_NAME'),
    tableId: row.id('TableId') ?? above.tableId,
    tableState: row.text('TableName') && row.word('State'),
  };
  return { row, home };
}

function tabletHomeIn(row: Row): readonly (readonly [number, Home])[] {
  const [path = ''] = /\/dbs\/[\d/a-z]+/.exec(row.text('DetailCmd') ?? '') ?? [];
  const id = tabletOfPath(path);
  const { database, table, partition } = placed(row).home;
  return id === undefined ? [] : [[id, { ...homeOfPath(path), database, table, partition }]];
}

/** The default is not printed (loads.md#setting-the-quorum). */
function quorumIn(row: Row): Catalog['quorums'][number] {
  const [, written = ''] = /"write_quorum" *= *"(\w+)"/.exec(row.text('Create Table') ?? '') ?? [];
  return { ...placed(row), writeQuorum: parseWriteQuorum(written) ?? 'MAJORITY' };
}

/** A partition whose visible version has risen between two answers is only busy. */
function unpublishedIn(sheets: readonly Sheet[]): readonly Unpublished[] | undefined {
  const rows = rowsWith(sheets, 'VISIBLE_VERSION', 'NEXT_VERSION');
  if (rows.length === 0) return undefined;
  const keyOf = (row: Row) => row.text('PARTITION_ID') ?? JSON.stringify(placed(row).home);
  return [...grouped(rows, keyOf).values()].flatMap((looks) => {
    const [row = looks[0], before] = looks.toReversed();
    const [visibleVersion = 0, next = 0] = [row.id('VISIBLE_VERSION'), row.id('NEXT_VERSION')];
    const isLasting =
      before?.id('VISIBLE_VERSION') === visibleVersion && (before.id('NEXT_VERSION') ?? 0) > visibleVersion + 1;
    const waits = visibleVersion > 0 && next > visibleVersion + 1 && (before === undefined || isLasting);
    return waits ? [{ ...placed(row), visibleVersion, committedVersion: next - 1, isLasting }] : [];
  });
}

export function replicationNumOf({ row }: Placed): number | undefined {
  return row.id('ReplicationNum', 'REPLICATION_NUM');
}

export function versionOf({ row }: Placed): number | undefined {
  return row.id('VisibleVersion', 'VISIBLE_VERSION');
}

/** The table in a statement; undefined when its name is not known. */
export function tableOf({ database, table }: Home): string | undefined {
  return table && [database ?? [], table].flat().map(quoted).join('.');
}
