import { profiles } from '../../../model/profile.ts';
import { configOf } from '../../../model/replication/config.ts';
import { grouped } from '../../../model/util/lists.ts';
import { memoized } from '../../../model/util/memo.ts';
import {
  byAge,
  type Evidence,
  type Home,
  has,
  intervalName,
  isOpen,
  lastWith,
  latestIn,
  mayBeSame,
  placed,
  type Row,
  rowsWith,
  type Sheet,
  settingOf,
  sharesData,
  tabletOfPath,
  UNNAMED,
  versionOf,
  ZONES_MS,
} from '../evidence/index.ts';
import type { Quote } from '../problem.ts';
import { reasonOf } from '../problems/obstacles.ts';
import { REPORTED_MS, silentMsOf, zoneMsOf } from '../problems/reachability.ts';
import { isUnfinished } from '../problems/snapshots.ts';
import { hostsLeft } from '../problems/tabletWords.ts';
import { isNormal } from './normalCells.ts';

/** What rows are judged by. `well` are the tablets in which the model has found nothing wrong. */
export type Known = Evidence & { readonly well: ReadonlySet<number> };

/** What a row must be beyond normal cells. Each test is named by the columns that show why it has failed. */
type Tests = Readonly<Record<string, (row: Row, known: Known) => boolean>>;

/** The columns that tell a view, its tests, and the columns that only these judge. */
type View = readonly [columns: readonly string[], tests?: Tests, judged?: RegExp];

const ofNodes: Tests = {
  'AvailCapacity|TotalCapacity': hasRoom,
  'Role|ClusterId|ReplayedJournalId|LastHeartbeat|Version': keepsUp,
  'LastStartTime|StartTime|LastHeartbeat|TotalCapacity': ifCopied(isSteady),
  'LastHeartbeat|Status': hasReported,
  'TabletNum|DataUsedCapacity': ifCopied(holdsData),
};

const ofReplicas: Tests = {
  'BackendId|Version|LstSuccessVersion|CommittedVersion': isWellReplica,
  'BackendId|Version|RowCount': ifCopied(fitsPartitions),
  'BackendId|DataSize|RowCount|Checksum': isLikeTwins,
};

/** The first that fits counts. No row of any other view is normal. */
const views: readonly View[] = [
  [['Alive', 'BackendId|ComputeNodeId|Role'], ofNodes],
  [['RootPath', 'State', 'AvailCapacity', 'TotalCapacity'], { 'AvailCapacity|TotalCapacity': hasRoom }],
  [['UnhealthyTabletNum'], { 'TabletNum|ReplicaNum|CloningTabletNum': ifCopied(addsUp) }],
  [['UnhealthyTablets|DetailCmd|IsStable|Storage Volume|Enabled|current_version()']],
  [['Graph|CapCoeff'], { ReplicaNum: ifCopied(isOfListedBackend) }],
  [['TabletId', 'State', 'Type|ErrMsg|DestBe|OrigPrio'], { Finished: isHarmlessTask }, /^(?:State|Status|ErrMsg)$/i],
  [['BackendId', 'Version', 'LastFailedVersion|LstFailedVersion'], ofReplicas],
  [['TableName|PartitionName', 'State'], { ReplicationNum: hasHosts }],
  [['Create Table'], { Table: hasHosts }],
  [['VISIBLE_VERSION', 'NEXT_VERSION'], { 'VISIBLE_VERSION|NEXT_VERSION': ifCopied(isPublished) }],
  [['Key', 'Value'], { Key: ifCopied(isUsualSetting) }, /^Value$/i],
  [['AvailSlots', 'TotalSlots'], { AvailSlots: ifCopied((row) => row.id('AvailSlots') === row.id('TotalSlots')) }],
  [
    ['Item', 'Number'],
    { Number: (row) => row.id('Number') === 0 || !/pending|running|repair/.test(`${row.text('Item')}`) },
  ],
  [['SNAPSHOT_NAME|JOB_ID', 'STATE'], { CREATED_TIME: isHarmlessJob }, /^(?:STATE|ERROR_MESSAGE|DETAIL_INFO)$/i],
  [
    ['SNAPSHOT_NAME', 'SNAPSHOT_TYPE|STORAGE_PATH|STORAGE_VOLUME'],
    { SNAPSHOT_NAME: ifCopied(isOfNewestJob), STORAGE_VOLUME: isOnListedVolume },
  ],
  [['now()|current_timestamp()'], { 'now()': fitsHeartbeats }],
];

/** A cluster moves on between the kit's questions, and can be asked again. Whoever pastes a row means something by it. */
function ifCopied(test: Tests[string]): Tests[string] {
  return (row, known) => !known.isCopied || test(row, known);
}

const plainStatements = [
  /^SHOW (?:BACKENDS|FRONTENDS|COMPUTE NODES|STORAGE VOLUMES|[A-Z ]+ BLACKLIST|PROC ?\S+|TABLET \d+|CREATE TABLE \S+)$/i,
  /^(?:ADMIN )?SHOW (?:TABLETS?|PARTITIONS|REPLICA \w+) FROM \S+(?: PARTITION ?\([^()]*\))?$/i,
  /^ADMIN SHOW (?:FRONTEND CONFIG(?: LIKE \S+)?|AUTOMATED CLUSTER SNAPSHOT)$|^SELECT (?:NOW|CURRENT_\w+)\(\)$/i,
  /^SELECT (?:\*|[\w`]+(?: ?, ?[\w`]+)*) FROM \S*(?:cluster_snapshot\w+|partitions_meta)`?(?: ORDER BY \w+(?: \w+SC)?)?$/i,
];

/** Whether it shows a view as it is: without a filter, a limit or an expression. */
export function isPlainStatement(sql: string): boolean {
  return plainStatements.some((plain) => plain.test(sql.replace(/\s+/g, ' ')));
}

const secret = /^value$|secret|passw|pwd|token|credential|.key$|params|properties/i;

/** The rows of an answer that nothing vouches for. Each has its first cell and those that are not normal, or else its first few. */
export function unvouchedIn(sheet: Sheet, known: Known): readonly Quote[] {
  const [columns, tests = {}, judged] = views.find(([each]) => has(sheet, ...each)) ?? [];
  const { names, isWhole, sql } = sheet;
  const isPlain =
    columns !== undefined &&
    isWhole &&
    names.length === sheet.places.size &&
    (sql === undefined || isPlainStatement(sql));
  const checked = columns === undefined ? [] : names.filter((name) => !judged?.test(name));
  return sheet.rows.flatMap((row) => {
    const failed = Object.entries(tests).flatMap(([shown, test]) => (test(row, known) ? [] : shown.split('|')));
    const odd = [...checked.filter((name) => !isNormal(name, row.text(name))), ...failed];
    if (isPlain && odd.length === 0) return [];
    const shown = names.filter(
      (name, nth) => nth < (odd.length > 0 ? 1 : 5) || odd.includes(name) || judged?.test(name),
    );
    return { row, columns: shown.filter((name) => !secret.test(name)) };
  });
}

/** Releases show one byte for no disk. */
function hasRoom(row: Row): boolean {
  const [total = 0, free = total] = [row.bytes('TotalCapacity'), row.bytes('AvailCapacity')];
  return total <= 1 || free > total / 10;
}

const frontOf = memoized(({ rows }: Sheet) => ({
  heardMs: latestIn(rows, 'LastHeartbeat') ?? 0,
  leader: rows.find((row) => /^(?:LEADER|MASTER)$/.test(row.text('Role') ?? '')),
}));

/** A node is as the others of its list are: just heard from, of one build and one cluster, and close behind one leader. */
function keepsUp(row: Row): boolean {
  const { heardMs, leader } = frontOf(row.sheet);
  const behind = (leader?.id('ReplayedJournalId') ?? 0) - (row.id('ReplayedJournalId') ?? 0);
  const isLed = !has(row.sheet, 'Role') || row === leader || (leader && row.text('Role') !== leader.text('Role'));
  const isAlike = areAlike([row, row.sheet.rows[0] ?? row], 'Version', 'ClusterId');
  return isLed === true && isAlike && behind < 1_000 && heardMs - (row.moment('LastHeartbeat') ?? 0) < 60_000;
}

/** A paste cannot show whether a node stays up that has only just started, or that has started or changed its disks between two lists. */
function isSteady(row: Row, { backends }: Known): boolean {
  const latest = backends.find(({ id }) => id === row.id('BackendId'))?.row ?? row;
  const isNew = Number(row.moment('LastHeartbeat')) - Number(row.moment('LastStartTime', 'StartTime')) < REPORTED_MS;
  return !isNew && areAlike([row, latest], 'LastStartTime', 'TotalCapacity');
}

/** In a paste, another time zone looks the same as reports that have stopped. */
function hasReported(row: Row, { backends, isCopied }: Known): boolean {
  return sharesData(backends) || Math.abs(silentMsOf(row, isCopied ? 0 : zoneMsOf(row.sheet))) < REPORTED_MS;
}

const showsData = memoized(({ sheets }: Known) =>
  rowsWith(sheets, 'RowCount|DataUsedCapacity').some((row) => row.bytes('RowCount', 'DataUsedCapacity')),
);

/** Replicas without any data look the same as a disk that is not mounted. */
function holdsData(row: Row, known: Known): boolean {
  return row.bytes('DataUsedCapacity') !== 0 || sharesData(known.backends) || !showsData(known);
}

/** Each tablet has a replica, each replica a host of its own, and each clone a task. */
function addsUp(row: Row, known: Known): boolean {
  const { backends, tasks } = known;
  if (backends.length === 0 || sharesData(backends)) return true;
  const [tablets = 0, replicas = tablets, cloning = 0] = ['TabletNum', 'ReplicaNum', 'CloningTabletNum'].map((name) =>
    row.id(name),
  );
  const held = backends.reduce((sum, each) => sum + (each.replicas ?? replicas), 0);
  // Backends also count what lies in the recycle bin, which is seldom as much as the rest.
  const isMost =
    row.text('DbId') !== 'Total' || backends.some((each) => each.replicas === undefined) || held <= 2 * replicas;
  return (
    isMost && tablets <= replicas && replicas <= Math.min(held, tablets * hostsLeft(known)) && cloning <= tasks.size
  );
}

function fitsHeartbeats(row: Row, { sheets }: Known): boolean {
  const nowMs = row.moment('now()', 'current_timestamp()') ?? 0;
  return Math.abs(nowMs - (latestIn(rowsWith(sheets, 'LastHeartbeat'), 'LastHeartbeat') ?? nowMs)) <= ZONES_MS;
}

function isOfListedBackend(row: Row, { backends }: Known): boolean {
  return backends.some(({ id }) => id === row.id('BackendId', 'BeId'));
}

function hasHosts(row: Row, known: Known): boolean {
  const [, defined = 0] = /"replication_num" *= *"(\d+)/.exec(row.text('Create Table') ?? '') ?? [];
  return (row.id('ReplicationNum') ?? Number(defined)) <= Math.max(1, hostsLeft(known));
}

function isPublished(row: Row): boolean {
  return row.id('NEXT_VERSION') === (row.id('VISIBLE_VERSION') ?? 0) + 1;
}

function tabletIdOf(row: Row): number {
  return row.id('TabletId') ?? tabletOfPath(row.sheet.path) ?? UNNAMED;
}

function isWellReplica(row: Row, { well }: Known): boolean {
  const known = ['CommittedVersion', 'LastSuccessVersion', 'LstSuccessVersion'].map((name) => row.id(name) ?? 0);
  return well.has(tabletIdOf(row)) && (row.id('Version') ?? -1) >= Math.max(...known);
}

const partitionsIn = memoized(({ sheets }: Known) => {
  const partitions = rowsWith(sheets, 'VisibleVersion|VISIBLE_VERSION').map(placed);
  return memoized((home: Home) =>
    grouped(
      partitions.filter((each) => mayBeSame(each.home, home)),
      versionOf,
    ),
  );
});

/** Loads between two statements look the same as replicas that have all missed them, and an old count of rows as rows that are lost. */
function fitsPartitions(row: Row, known: Known): boolean {
  const byVersion = partitionsIn(known)(known.tablets.get(tabletIdOf(row))?.home ?? {});
  const mayHold = (partition: Row): boolean =>
    (partition.id('RowCount', 'ROW_COUNT') ?? Infinity) >= (row.id('RowCount') ?? 0) &&
    (partition.id('ReplicationNum', 'REPLICATION_NUM') ?? twinsOf(row).length) === twinsOf(row).length;
  return (
    byVersion.size === 0 || (byVersion.get(row.id('Version') ?? Number.NaN) ?? []).some((each) => mayHold(each.row))
  );
}

const twinsIn = memoized(({ rows }: Sheet) => grouped(rows, (row) => `${tabletIdOf(row)} ${row.id('Version')}`));

function twinsOf(row: Row): readonly Row[] {
  return twinsIn(row.sheet).get(`${tabletIdOf(row)} ${row.id('Version')}`) ?? [];
}

/** Rows may differ until compaction has merged their keys, or the next statistic has come. But so they do when some are lost. */
function isLikeTwins(row: Row): boolean {
  const [first = row] = twinsOf(row);
  return (
    areAlike([row, first], 'RowCount', 'Checksum') &&
    !(row.id('RowCount') && /^0[.0]* ?B?$/.test(`${row.text('DataSize')}`))
  );
}

function areAlike([one, other]: readonly [Row, Row], ...names: readonly string[]): boolean {
  return names.every((name) => one.text(name) === other.text(name));
}

const HOUR_MS = 3_600_000;

/** A move, or a task of the past. A cluster that is asked shows by its statistic that an ended task is of the past. */
function isHarmlessTask(row: Row, { tasks, isCopied }: Known): boolean {
  const own = tasks.get(row.id('TabletId') ?? -1) ?? [];
  const task = own.find((each) => each.row === row);
  if (task === undefined || !/^(?:PENDING|RUNNING|FINISHED|CANCELLED|TIMEOUT|EXPIRED|UNEXPECTED)$/.test(task.state))
    return false;
  if (isOpen(task)) return task.isMove && task.ageMs < HOUR_MS && ['none', 'slots'].includes(reasonOf(task));
  const isMadeGood = own.at(-1)?.state === 'FINISHED' && /^$|replica is deleted$/.test(own.at(-1)?.message ?? '');
  return !isCopied || isMadeGood || task.message === 'tablet is healthy' || task.agoMs > HOUR_MS;
}

function isUsualSetting(row: Row, { config }: Known): boolean {
  const usual = settingOf(configOf(profiles[config.name]), row.text('Key') ?? '');
  return row.text('Key') === intervalName || row.text('Value') === usual;
}

const newestFinishedIn = memoized(({ rows }: Sheet) =>
  rows.toSorted(byAge).findLast((row) => row.text('STATE') === 'FINISHED'),
);

/** A job that has ended before the newest one that has finished, that one, or one that has begun since and complains of nothing. */
function isHarmlessJob(row: Row): boolean {
  const newest = newestFinishedIn(row.sheet) ?? row;
  if (byAge(row, newest) < 0) return /^(?:FINISHED|EXPIRED|DELETED|ERROR)$/.test(row.text('STATE') ?? '');
  const isSilent = row.text('ERROR_MESSAGE', 'DETAIL_INFO') === undefined && row.moment('CREATED_TIME') !== undefined;
  return isSilent && (row.text('STATE') === 'FINISHED' || isUnfinished(row));
}

/** The snapshot that is listed is that of the newest job that has finished. */
function isOfNewestJob(row: Row, { sheets }: Known): boolean {
  const jobs = lastWith(sheets, 'SNAPSHOT_NAME', 'STATE');
  return jobs === undefined || newestFinishedIn(jobs)?.text('SNAPSHOT_NAME') === row.text('SNAPSHOT_NAME');
}

function isOnListedVolume(row: Row, { sheets }: Known): boolean {
  const [name, volumes] = [row.text('STORAGE_VOLUME'), lastWith(sheets, 'Storage Volume')?.rows];
  return name === undefined || volumes?.some((each) => each.text('Storage Volume') === name) !== false;
}
