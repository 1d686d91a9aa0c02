import { memoized } from '../../../model/memo.ts';
import { profiles } from '../../../model/profile.ts';
import { configOf } from '../../../model/replication/config.ts';
import { sharesData } from '../evidence/backends.ts';
import { type Evidence, settingOf } from '../evidence/evidence.ts';
import { tabletOfPath } from '../evidence/homes.ts';
import { has, latestIn, type Row, rowsWith, type Sheet } from '../evidence/sheets.ts';
import { byAge, intervalName, ZONES_MS } from '../evidence/snapshots.ts';
import { UNNAMED } from '../evidence/tablets.ts';
import { isOpen } from '../evidence/tasks.ts';
import type { Quote } from '../problem.ts';
import { reasonOf } from '../problems/obstacles.ts';
import { isUnfinished } from '../problems/snapshots.ts';
import { hostsLeft } from '../problems/tabletWords.ts';
import { isNormal } from './normalCells.ts';

/** What rows are judged by. `well` are the tablets in which the model has found nothing wrong. */
export type Known = Evidence & { readonly well: ReadonlySet<number> };

/** The columns that tell a view, what its row must be beyond normal cells, and the columns that only this test judges. */
type View = readonly [columns: readonly string[], isSound?: (row: Row, known: Known) => boolean, judged?: RegExp];

/** The first that fits counts. No row of any other view is normal. */
const views: readonly View[] = [
  [['Alive', 'BackendId|ComputeNodeId|Role'], (row, known) => hasRoom(row) && keepsUp(row) && isSteady(row, known)],
  [['RootPath', 'State', 'AvailCapacity', 'TotalCapacity'], hasRoom],
  [['UnhealthyTabletNum'], addsUp],
  [['UnhealthyTablets|DetailCmd|IsStable|Create Table|Storage Volume|Enabled']],
  [['Graph|CapCoeff'], isOfListedBackend],
  [['TabletId', 'State', 'Type|ErrMsg|DestBe|OrigPrio'], isHarmlessTask, /^(?:State|Status|ErrMsg)$/i],
  [['BackendId', 'Version', 'LastFailedVersion|LstFailedVersion'], isWellReplica],
  [['TableName|PartitionName', 'State'], (row, known) => (row.id('ReplicationNum') ?? 0) <= hostsLeft(known)],
  [['VISIBLE_VERSION', 'NEXT_VERSION'], (row, { isCopied }) => !isCopied || isPublished(row)],
  [['Key', 'Value'], isUsualSetting, /^Value$/i],
  [['AvailSlots', 'TotalSlots'], (row, { isCopied }) => !isCopied || row.id('AvailSlots') === row.id('TotalSlots')],
  [['Item', 'Number'], (row) => row.id('Number') === 0 || !/pending|running|repair/.test(row.text('Item') ?? '')],
  [['SNAPSHOT_NAME|JOB_ID', 'STATE'], isHarmlessJob, /^(?:STATE|ERROR_MESSAGE|DETAIL_INFO)$/i],
  [['SNAPSHOT_NAME', 'SNAPSHOT_TYPE|STORAGE_PATH|STORAGE_VOLUME']],
  [['now()|current_timestamp()'], fitsHeartbeats],
];

const plainStatements = [
  /^SHOW (?:BACKENDS|FRONTENDS|COMPUTE NODES|STORAGE VOLUMES|[A-Z ]+ BLACKLIST|PROC ?\S+|TABLET \d+|CREATE TABLE \S+)$/i,
  /^(?:ADMIN )?SHOW (?:TABLETS?|PARTITIONS|REPLICA \w+) FROM \S+(?: PARTITION ?\([^()]*\))?$/i,
  /^ADMIN SHOW (?:FRONTEND CONFIG(?: LIKE \S+)?|AUTOMATED CLUSTER SNAPSHOT)$|^SELECT (?:NOW|CURRENT_TIMESTAMP)\(\)$/i,
  /^SELECT (?:\*|[\w`]+(?: ?, ?[\w`]+)*) FROM \S*(?:cluster_snapshot\w+|partitions_meta)`?(?: ORDER BY \w+(?: \w+SC)?)?$/i,
];

/** Whether it shows a view as it is: without a filter, a limit or an expression. */
export function isPlainStatement(sql: string): boolean {
  return plainStatements.some((plain) => plain.test(sql.replace(/\s+/g, ' ')));
}

/** Cells that may be secret. */
const secret = /^value$|secret|passw|pwd|token|credential|.key$|params|properties/i;

/** The rows of an answer that nothing vouches for. Each has its first cell and those that are not normal, or else its first few. */
export function unvouchedIn(sheet: Sheet, known: Known): readonly Quote[] {
  const [columns, isSound = () => true, judged] = views.find(([each]) => has(sheet, ...each)) ?? [];
  const { names, isWhole, sql } = sheet;
  const isPlain =
    columns !== undefined &&
    isWhole &&
    names.length === sheet.places.size &&
    (sql === undefined || isPlainStatement(sql));
  const checked = columns === undefined ? [] : names.filter((name) => !judged?.test(name));
  return sheet.rows.flatMap((row) => {
    const odd = checked.filter((name) => !isNormal(name, row.text(name)));
    if (isPlain && odd.length === 0 && isSound(row, known)) return [];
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
  const isAlike = ['Version', 'ClusterId'].every((name) => row.sheet.rows[0]?.text(name) === row.text(name));
  return isLed === true && isAlike && behind < 1_000 && heardMs - (row.moment('LastHeartbeat') ?? 0) < 60_000;
}

/** A paste cannot show whether a node that has only just started stays up. */
function isSteady(row: Row, { isCopied }: Known): boolean {
  return !(
    isCopied && Number(row.moment('LastHeartbeat')) - Number(row.moment('LastStartTime', 'StartTime')) < 300_000
  );
}

/** Each tablet has a replica, each replica a host of its own, and each clone a task. Asked one by one, a cluster may move on meanwhile. */
function addsUp(row: Row, known: Known): boolean {
  const { backends, tasks, isCopied } = known;
  if (!isCopied || backends.length === 0 || sharesData(backends)) return true;
  const [tablets = 0, replicas = tablets, cloning = 0] = ['TabletNum', 'ReplicaNum', 'CloningTabletNum'].map((name) =>
    row.id(name),
  );
  const held = backends.reduce((sum, each) => sum + (each.replicas ?? replicas), 0);
  return tablets <= replicas && replicas <= Math.min(held, tablets * hostsLeft(known)) && cloning <= tasks.size;
}

function fitsHeartbeats(row: Row, { sheets }: Known): boolean {
  const nowMs = row.moment('now()', 'current_timestamp()') ?? 0;
  return Math.abs(nowMs - (latestIn(rowsWith(sheets, 'LastHeartbeat'), 'LastHeartbeat') ?? nowMs)) <= ZONES_MS;
}

/** The balancer of a running cluster may not know yet that a backend is gone. */
function isOfListedBackend(row: Row, { backends, isCopied }: Known): boolean {
  return !isCopied || backends.some(({ id }) => id === row.id('BackendId', 'BeId'));
}

function isPublished(row: Row): boolean {
  return row.id('NEXT_VERSION') === (row.id('VISIBLE_VERSION') ?? 0) + 1;
}

function isWellReplica(row: Row, { well }: Known): boolean {
  const id = row.id('TabletId') ?? tabletOfPath(row.sheet.path) ?? UNNAMED;
  return well.has(id) && (row.id('Version') ?? -1) >= (row.id('CommittedVersion') ?? 0);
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

/** Of a cluster the kit asks for all settings, to find those that it has rules for. Whoever pastes one means something by it. */
function isUsualSetting(row: Row, { isCopied, config }: Known): boolean {
  const usual = settingOf(configOf(profiles[config.name]), row.text('Key') ?? '');
  return !isCopied || row.text('Key') === intervalName || row.text('Value') === usual;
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
