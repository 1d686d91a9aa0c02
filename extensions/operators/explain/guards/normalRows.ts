import { grouped } from '../../../../model/util/lists.ts';
import { memoized } from '../../../../model/util/memo.ts';
import {
  byAge,
  type Home,
  has,
  heldBy,
  isOpen,
  lastWith,
  latestIn,
  mayBeSame,
  meanings,
  type Placed,
  placed,
  type Row,
  replicationNumOf,
  rowsWith,
  type Sheet,
  sharesData,
  tabletOfPath,
  UNNAMED,
  upMsOf,
  versionOf,
  ZONES_MS,
} from '../evidence/index.ts';
import type { Known } from '../forecast/examine.ts';
import type { Quote } from '../problem.ts';
import { throttlesIn } from '../problems/delays.ts';
import { needless, reasonOf } from '../problems/obstacles.ts';
import { REPORTED_MS, silentMsOf, zoneMsOf } from '../problems/reachability.ts';
import { isUnfinished } from '../problems/snapshots.ts';
import { hostsLeft } from '../problems/tabletWords.ts';
import { normalIn } from './normalCells.ts';

/** A test of a row, what it means if the row fails it, and the columns that show why. */
type Test = readonly [passes: Passes, sign: string, shown: string];
type Passes = (row: Row, known: Known) => boolean;

const whole: Test = [({ sheet }) => sheet.isWhole, 'the list is filtered or cut', ''];
const room: Test = [hasRoom, 'less than a tenth of the space is free', 'AvailCapacity|TotalCapacity'];

const ofNodes: readonly Test[] = [
  room,
  [keepsUp, 'a node lags or differs from the others', 'Role|ClusterId|ReplayedJournalId|LastHeartbeat|Version'],
  [ifCopied(isSteady), 'a node has just started, or its disks have changed', 'LastStartTime|StartTime|TotalCapacity'],
  [hasReported, 'a tablet report is late, or is shown in another time zone', 'LastHeartbeat|Status'],
  [ifCopied(holdsData), 'a backend has no data, or data without tablets', 'TabletNum|DataUsedCapacity'],
  whole,
];

const ofReplicas: readonly Test[] = [
  [isWellReplica, 'a tablet may lack a replica or a version', 'BackendId|Version|LstSuccessVersion|CommittedVersion'],
  [ifCopied(fitsPartitions), 'a replica does not fit its partition', 'BackendId|Version|RowCount'],
  [isLikeTwins, 'replicas of one version differ', 'BackendId|DataSize|RowCount|Checksum'],
];

const ofSnapshots: readonly Test[] = [
  [ifCopied(isOfNewestJob), 'a snapshot is not that of the newest job', 'SNAPSHOT_NAME'],
  [isOnListedVolume, 'the volume of a snapshot is not listed', 'STORAGE_VOLUME'],
  whole,
];

const ofStates = 'State|STATE|Status|TransactionStatus|ErrMsg|ERROR_MESSAGE|DETAIL_INFO';
const altered = `a table is being altered or restored, so ${meanings.altering.advice}`;

/** The tests of each view, by its columns. The first view that fits counts. Of any other view only single cells are checked. */
const views: Readonly<Record<string, readonly Test[]>> = {
  'Alive,BackendId|ComputeNodeId|Role': ofNodes,
  'RootPath,State,AvailCapacity,TotalCapacity': [room],
  UnhealthyTabletNum: [[ifCopied(addsUp), 'the counts do not add up', 'TabletNum|ReplicaNum|CloningTabletNum'], whole],
  'UnhealthyTablets|DetailCmd|IsStable|Storage Volume|Enabled|Balanced|current_version()': [],
  'Graph|CapCoeff': [[ifCopied(isOfListedBackend), 'a backend is not in the list of backends', 'ReplicaNum']],
  'TabletId,State,Type|ErrMsg|DestBe|OrigPrio': [[isHarmlessTask, 'a task has not succeeded', ofStates]],
  'BackendId,Version,LastFailedVersion|LstFailedVersion': ofReplicas,
  'TableId,State': [[shows('State', /^(?:NORMAL|N\/A|)$/), altered, `TableName|${ofStates}`]],
  TransactionStatus: [[ifCopied(shows('TransactionStatus', /^(?:PREPARE|VISIBLE)$/)), 'a load is not done', ofStates]],
  'ReplicationNum|Create Table': [[hasHosts, 'more replicas are wanted than there are hosts', 'ReplicationNum|Table']],
  'VISIBLE_VERSION,NEXT_VERSION': [],
  'Key,Value': [[ifCopied(isHarmlessSetting), 'a setting holds work back or endangers data', 'Key']],
  'AvailSlots,TotalSlots': [[ifCopied(hasAllSlots), 'clone slots are taken', 'AvailSlots']],
  'Item,Number': [[countsNoWork, 'the scheduler has tasks or hints', 'Number']],
  'SNAPSHOT_NAME|CREATED_TIME,STATE': [[isHarmlessJob, 'a job has not succeeded', ofStates], whole],
  'SNAPSHOT_NAME,SNAPSHOT_TYPE|STORAGE_PATH|STORAGE_VOLUME': ofSnapshots,
  'now()|current_timestamp()': [[fitsHeartbeats, 'no time zone explains the age of the heartbeats', 'now()']],
};

function viewOf(sheet: Sheet): readonly Test[] | undefined {
  return Object.entries(views).find(([columns]) => has(sheet, ...columns.split(',')))?.[1];
}

/** Whether it has rows of a view for which there are no rules. */
export function isUnknown(sheet: Sheet): boolean {
  return sheet.rows.length > 0 && viewOf(sheet) === undefined;
}

/** A cluster moves on between the kit's questions, and can be asked again. Whoever pastes a row means something by it. */
function ifCopied(test: Passes): Passes {
  return (row, known) => !known.isCopied || test(row, known);
}

const secret = /^value$|secret|passw|pwd|token|credential|.key$|params|properties/i;

/** A row that may show trouble, and what about it does. */
export type Sign = Quote & { readonly sign: string };

/** The signs of trouble in an answer. Each row has its first cell and those that show the sign. */
export function signsIn(sheet: Sheet, known: Known): readonly Sign[] {
  const ofRows = viewOf(sheet) ?? [];
  // A test that shows the states also judges them.
  const judged = ofRows.some(([, , shown]) => shown.endsWith(ofStates)) ? RegExp(`^(?:${ofStates})$`, 'i') : undefined;
  const ofCells = sheet.names.flatMap((name): Test[] => {
    const normal = judged?.test(name) ? undefined : normalIn(name);
    return normal ? [[shows(name, normal), `${name} has an unusual value`, name]] : [];
  });
  return sheet.rows.flatMap((row) => {
    const failed = [...ofCells, ...ofRows].filter(([passes]) => !passes(row, known));
    if (failed[0] === undefined) return [];
    const odd = failed.flatMap(([, , shown]) => shown.split('|'));
    const shown = sheet.names.filter((name, nth) => nth === 0 || odd.includes(name) || judged?.test(name));
    return { row, sign: failed[0][1], columns: shown.filter((name) => !secret.test(name)) };
  });
}

function shows(column: string, normal: RegExp): Passes {
  return (row) => normal.test(row.text(column) ?? '');
}

function hasAllSlots(row: Row): boolean {
  return row.id('AvailSlots') === row.id('TotalSlots');
}

function countsNoWork(row: Row): boolean {
  return row.id('Number') === 0 || !/pending|running|repair/.test(`${row.text('Item')}`);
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

/** Whether a node has started within the last five minutes. */
export function isNew(row: Row): boolean {
  return upMsOf(row) < REPORTED_MS;
}

/** A node that has just started beside older ones may have crashed. So may one that differs between two lists. */
function isSteady(row: Row, { backends }: Known): boolean {
  const latest = backends.find(({ id }) => id === row.id('BackendId'))?.row ?? row;
  const isAlone = isNew(row) && !(backends.length > 0 && backends.every((each) => isNew(each.row)));
  return !isAlone && areAlike([row, latest], 'LastStartTime', 'TotalCapacity');
}

/** In a paste, another time zone looks the same as reports that have stopped. */
function hasReported(row: Row, { backends, isCopied }: Known): boolean {
  return sharesData(backends) || Math.abs(silentMsOf(row, isCopied ? 0 : zoneMsOf(row.sheet))) < REPORTED_MS;
}

/** So few may well be empty, or belong to one dropped table. */
const FEW_REPLICAS = 10;

const showsData = memoized(({ sheets }: Known) =>
  rowsWith(sheets, 'RowCount|DataUsedCapacity').some((row) => row.bytes('RowCount', 'DataUsedCapacity')),
);

/** Replicas without any data look the same as a disk that is not mounted, and data without replicas as lost metadata. */
function holdsData(row: Row, known: Known): boolean {
  const bytes = row.bytes('DataUsedCapacity');
  if (bytes === undefined || sharesData(known.backends)) return true;
  return bytes === 0 ? Number(row.id('TabletNum')) < FEW_REPLICAS || !showsData(known) : row.id('TabletNum') !== 0;
}

/** Each tablet has a replica, each replica a host of its own, and each clone a task. */
function addsUp(row: Row, known: Known): boolean {
  const { backends, tasks } = known;
  if (backends.length === 0 || sharesData(backends)) return true;
  const [tablets = 0, replicas = tablets] = [row.id('TabletNum'), row.id('ReplicaNum')];
  if (replicas < tablets || replicas > tablets * hostsLeft(known)) return false;
  if ((row.id('CloningTabletNum') ?? 0) > tasks.size) return false;
  if (row.text('DbId') !== 'Total' || backends.some((each) => each.replicas === undefined)) return true;
  // Backends also count what lies in the recycle bin, which is seldom as much as the rest.
  return replicas <= heldBy(backends) && heldBy(backends) <= 2 * replicas + FEW_REPLICAS;
}

/** Time zones differ by half hours, and a few minutes pass between two statements. */
function fitsHeartbeats(row: Row, { sheets, isCopied }: Known): boolean {
  const nowMs = row.moment('now()', 'current_timestamp()') ?? 0;
  const nodes = rowsWith(sheets, 'LastHeartbeat');
  const ageMs = nowMs - (latestIn(nodes, 'LastHeartbeat') ?? nowMs);
  const areLater = isCopied && nodes.some(({ sheet }) => sheet.line > row.sheet.line);
  return Math.abs(ageMs) <= ZONES_MS && !(areLater && (ageMs + REPORTED_MS) % (HOUR_MS / 2) > 2 * REPORTED_MS);
}

function isOfListedBackend(row: Row, { backends }: Known): boolean {
  return backends.some(({ id }) => id === row.id('BackendId', 'BeId'));
}

function hasHosts(row: Row, known: Known): boolean {
  const [, defined = 0] = /"replication_num" *= *"(\d+)/.exec(row.text('Create Table') ?? '') ?? [];
  return (row.id('ReplicationNum') ?? Number(defined)) <= Math.max(1, hostsLeft(known));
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
  const versionAt = (home: Home) => (each: Placed) => (mayBeSame(each.home, home) ? versionOf(each) : undefined);
  return memoized((home: Home) => grouped(partitions, versionAt(home)));
});

/** Loads between two statements look the same as replicas that have all missed them, and an old count of rows as rows that are lost. */
function fitsPartitions(row: Row, known: Known): boolean {
  const byVersion = partitionsIn(known)(known.tablets.get(tabletIdOf(row))?.home ?? {});
  const { length } = twinsOf(row);
  const mayHold = (partition: Placed): boolean =>
    (partition.row.id('RowCount', 'ROW_COUNT') ?? Infinity) >= (row.id('RowCount') ?? 0) &&
    (replicationNumOf(partition) ?? length) === length;
  return byVersion.size === 0 || (byVersion.get(row.id('Version') ?? Number.NaN) ?? []).some(mayHold);
}

const twinsIn = memoized(({ rows }: Sheet) => grouped(rows, (row) => `${tabletIdOf(row)} ${row.id('Version')}`));

function twinsOf(row: Row): readonly Row[] {
  return twinsIn(row.sheet).get(`${tabletIdOf(row)} ${row.id('Version')}`) ?? [];
}

/** Rows may differ until compaction has merged their keys, or the next statistic has come. But so they do when some are lost. */
function isLikeTwins(row: Row): boolean {
  const [first = row] = twinsOf(row);
  const hasNoSize = /^0[.0]* ?B?$/.test(`${row.text('DataSize')}`);
  return areAlike([row, first], 'RowCount', 'Checksum') && !(row.id('RowCount') && hasNoSize);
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
  return !isCopied || isMadeGood || needless.test(task.message) || task.agoMs > HOUR_MS;
}

function isHarmlessSetting(row: Row, known: Known): boolean {
  const harmful =
    /(?:disable_(?:balance|colocate_balance|tablet\w+|load_job)|empty_tablet|always_force\w+)=true$|balancing_tablets=0$/i;
  return (
    !harmful.test(`${row.text('Key')}=${row.text('Value')}`) && !throttlesIn(known).some((each) => each.row === row)
  );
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
