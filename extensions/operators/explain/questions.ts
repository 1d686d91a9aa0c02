import { partitionList } from '../../../adapters/starrocks/statements/quoting.ts';
import type { Medium } from '../../../model/scenario.ts';
import {
  type Evidence,
  type Home,
  has,
  homeOfSheet,
  mediumNamed,
  numbersIn,
  type Row,
  rowsWith,
  type Sheet,
  type TaskList,
  tableOf,
  UNNAMED,
} from './evidence/index.ts';
import type { Question } from './problem.ts';

/* Every question that is ever suggested, or sent to a cluster. Of the text that was read, only numbers and quoted names go into them. */

const asked = (statement: Question['statement'], tells: string): Question => ({ statement, tells });
const proc = (path: string, tells: string) => asked(`SHOW PROC '${path}'`, tells);
const tables = (databaseId: number) => proc(`/dbs/${databaseId}`, 'whether the table is being altered');

export const backends = asked('SHOW BACKENDS', 'which backends are alive, which are leaving, and how full they are');
export const computeNodes = asked('SHOW COMPUTE NODES', 'which compute nodes are alive');
export const volumes = asked('SHOW STORAGE VOLUMES', 'which volumes there are');
export const statistic = proc('/statistic', 'how many tablets are unhealthy');
export const slots = proc('/cluster_balance/working_slots', 'which disks have a free clone slot');
export const colocation = proc('/colocation_group', 'whether tablets belong to colocate groups');
export const clock = asked('SELECT NOW()', 'what time it is on the cluster');
export const versions = asked(
  'SELECT DB_NAME, TABLE_NAME, PARTITION_NAME, PARTITION_ID, VISIBLE_VERSION, NEXT_VERSION FROM information_schema.partitions_meta',
  'whether a committed version waits to become visible',
);
export const jobs = asked('SELECT * FROM information_schema.cluster_snapshot_jobs', 'how the latest jobs have ended');
export const snapshots = asked('SELECT * FROM information_schema.cluster_snapshots', 'whether there is a snapshot');
export const frontends = asked('SHOW FRONTENDS', 'which frontend leads and since when, and whether a follower lags');
export const schedule = asked(
  'ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT',
  'whether snapshots are switched on, and how often they are due. Older releases do not have this statement',
);

const listPurposes: Readonly<Record<TaskList, string>> = {
  pending: 'which tasks wait, and for what',
  running: 'which clones run, and since when',
  history: 'whether the latest clones have succeeded',
};

export function tasks(list: TaskList): Question {
  return proc(`/cluster_balance/${list}_tablets`, listPurposes[list]);
}

/** For those of the lists that were not shown, or not as a whole. */
export function unseenTasks({ lists }: Evidence, ...wanted: readonly TaskList[]): readonly Question[] {
  return wanted.filter((list) => lists.get(list)?.isComplete !== true).map(tasks);
}

export function disks(backendId: number): Question {
  return proc(`/backends/${backendId}`, `how full each disk of backend ${backendId} is, and with what`);
}

export function load(medium: Medium): Question {
  return proc(`/cluster_balance/cluster_load_stat/${medium}`, `how the balancer sees the backends with ${medium}`);
}

export function settings(like: string, tells: string): Question {
  return asked(`ADMIN SHOW FRONTEND CONFIG LIKE '%${like}%'`, tells);
}

export function unhealthy({ statistic: { rows } }: Evidence): readonly Question[] {
  const concerned = rows.filter((row) => (row.id('UnhealthyTabletNum') ?? 0) > 0);
  const lists = numbersIn(concerned, 'DbId').map((id) => proc(`/statistic/${id}`, 'which tablets are unhealthy'));
  return rows.length === 0 || lists.length < concerned.length ? [...lists, statistic] : lists;
}

function homeQuestions(id: number): readonly Question[] {
  const tells = 'where the tablet belongs, and gives the statement that lists its replicas';
  return id === UNNAMED ? [] : [asked(`SHOW TABLET ${id}`, tells)];
}

export function homeOf({ catalog, tablets }: Evidence, id: number): Home {
  return catalog.homes.get(id) ?? tablets.get(id)?.home ?? {};
}

/** The way to all replicas of one of these tablets. Those whose place is known are nearer. */
export function replicas(evidence: Evidence, ids: readonly number[]): readonly Question[] {
  const placed = ids.filter((id) => homeOf(evidence, id).indexId !== undefined).slice(0, 20);
  const details = placed.map((id): Question => {
    const home = homeOf(evidence, id);
    const path = `/dbs/${home.databaseId}/${home.tableId}/partitions/${home.partitionId}/${home.indexId}/${id}`;
    const [wider] = status(isSmall(evidence, home) ? { ...home, partition: undefined } : home);
    return { ...proc(path, `the state of each replica of tablet ${id}`), ...(wider && { wider: wider.statement }) };
  });
  const unplaced = ids.filter((id) => !placed.includes(id)).slice(0, 20);
  return [...details, ...unplaced.flatMap(homeQuestions)];
}

/** Whether a whole table of this database can be listed without keeping the frontend busy. */
function isSmall(evidence: Evidence, { databaseId }: Home): boolean {
  return evidence.statistic.rows.some((row) => row.id('DbId') === databaseId && (row.id('ReplicaNum') ?? 0) <= 10_000);
}

export function status(home: Home): readonly Question[] {
  const table = tableOf(home);
  const part = home.partition === undefined ? '' : ` ${partitionList([home.partition])}`;
  const tells = 'which version each replica has';
  return table === undefined ? [] : [asked(`ADMIN SHOW REPLICA STATUS FROM ${table}${part}`, tells)];
}

export function partition(evidence: Evidence, id: number): readonly Question[] {
  const home = homeOf(evidence, id);
  const tells = 'how many replicas the partition asks for, and its visible version';
  if (home.databaseId && home.tableId) return [proc(`/dbs/${home.databaseId}/${home.tableId}/partitions`, tells)];
  const table = tableOf(home);
  return table === undefined ? homeQuestions(id) : [asked(`SHOW PARTITIONS FROM ${table}`, tells)];
}

export function tableState(evidence: Evidence, id: number): readonly Question[] {
  const { databaseId } = homeOf(evidence, id);
  return databaseId === undefined ? homeQuestions(id) : [tables(databaseId)];
}

/** What can be stuck while all tablets are healthy, the largest database first. Unlike `versions`, these need no right on the tables. */
export function stuckWork({ statistic: { rows }, sheets }: Evidence): readonly Question[] {
  const tabletsOf = (row: Row) => row.id('TabletNum') ?? 0;
  const databases = rows.filter(tabletsOf).sort((one, other) => tabletsOf(other) - tabletsOf(one));
  const troubled = rowsWith(sheets, 'TransactionStatus').flatMap((row) => (row.text('ErrMsg') ? row.sheet.sql : []));
  return numbersIn(databases, 'DbId').flatMap((id) => {
    const loads = proc(`/transactions/${id}/running`, 'whether a committed load waits');
    return [troubled.includes(loads.statement) ? anew(loads) : loads, tables(id)];
  });
}

export function quorum(evidence: Evidence, id: number): readonly Question[] {
  const table = tableOf(homeOf(evidence, id));
  if (table === undefined) return homeQuestions(id);
  return [asked(`SHOW CREATE TABLE ${table}`, 'the write quorum of the table')];
}

export function blocklist(ofComputeNodes: boolean): Question {
  const statement = ofComputeNodes ? 'SHOW COMPUTE NODE BLACKLIST' : 'SHOW BACKEND BLACKLIST';
  return { statement, tells: 'which nodes this frontend keeps queries from, and who has put them on its list' };
}

/** For an answer that the text has, but of an earlier moment. */
export function anew(question: Question): Question {
  return repeated(question, 'if you run it again now');
}

/** For an answer of which rows or columns may have been left out. */
export function inFull(question: Question): Question {
  return repeated(question, 'if you copy all rows and columns, and their count, which mysql -vv prints too');
}

/** For an answer that is needed a second time. Where a tablet belongs does not change. */
export function repeated(question: Question, how: string): Question {
  if (question.statement.startsWith('SHOW TABLET')) return question;
  return { ...question, tells: `${question.tells}, ${how}`, isRepeated: true };
}

/** The way to the view that an answer is of, without any filter that it had. For replicas, to those of these tablets. */
export function behind(evidence: Evidence, sheet: Sheet, ids: readonly number[] = []): readonly Question[] {
  const own = ids.filter((id) => evidence.tablets.get(id)?.sheet === sheet);
  if (own.length > 0) return [...status(homeOfSheet(sheet)), ...replicas(evidence, own)];
  const lists = [...evidence.lists].flatMap(([list, shown]) => (shown === sheet ? tasks(list) : []));
  if (lists.length > 0) return lists;
  const { backendId } = evidence.disks.find(({ row }) => row.sheet === sheet) ?? {};
  if (backendId !== undefined) return [disks(backendId)];
  const byColumn = {
    'Alive|SystemDecommissioned|UsedPct': backends,
    UnhealthyTabletNum: statistic,
    AvailSlots: slots,
    Item: tasks('pending'),
    BeId: load(mediumNamed(sheet.path?.split('/')[3]) ?? 'HDD'),
    'NEXT_VERSION|TxnStatus|TransactionStatus': versions,
    Key: settings('balanc', 'the settings of the balancer'),
    'ERROR_MESSAGE|FINISHED_TIME': jobs,
    SNAPSHOT_NAME: snapshots,
  };
  return Object.entries(byColumn)
    .flatMap(([names, question]) => (has(sheet, names) ? question : []))
    .slice(0, 1);
}

export function unseenBackends({ hasAllBackends }: Evidence): readonly Question[] {
  return hasAllBackends ? [] : [backends];
}

export function unseenOverviews(evidence: Evidence): readonly Question[] {
  return [...unseenBackends(evidence), ...(evidence.statistic.tablets === undefined ? [statistic] : [])];
}
