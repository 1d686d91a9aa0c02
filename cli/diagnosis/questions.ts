import { partitionList, quoted } from '../../adapters/starrocks/statements/quoting.ts';
import type { Medium } from '../../model/scenario.ts';
import { mediumNamed } from './evidence/backends.ts';
import type { Evidence } from './evidence/evidence.ts';
import { type Home, homeOfSheet } from './evidence/homes.ts';
import { has, type Sheet } from './evidence/sheets.ts';
import { UNNAMED } from './evidence/tablets.ts';
import type { TaskList } from './evidence/tasks.ts';
import type { Question } from './problem.ts';

/* Every question that is ever suggested, or sent to a cluster. Of the text that was read, only numbers and quoted names go into them. */

const proc = (path: string, tells: string): Question => ({ statement: `SHOW PROC '${path}'`, tells });

export const backendsQuestion: Question = {
  statement: 'SHOW BACKENDS',
  tells: 'which backends are alive, which are leaving, and how full they are',
};
export const computeNodesQuestion: Question = {
  statement: 'SHOW COMPUTE NODES',
  tells: 'which compute nodes are alive',
};
export const volumesQuestion: Question = { statement: 'SHOW STORAGE VOLUMES', tells: 'which volumes there are' };
export const statisticQuestion = proc('/statistic', 'how many tablets are unhealthy');
export const slotsQuestion = proc('/cluster_balance/working_slots', 'which disks have a free clone slot');
export const colocateQuestion = proc('/colocation_group', 'whether tablets belong to colocate groups');
export const clockQuestion: Question = { statement: 'SELECT NOW()', tells: 'what time it is on the cluster' };
export const versionsQuestion: Question = {
  statement:
    'SELECT DB_NAME, TABLE_NAME, PARTITION_NAME, PARTITION_ID, VISIBLE_VERSION, NEXT_VERSION FROM information_schema.partitions_meta',
  tells: 'whether a committed version waits to become visible',
};
export const jobsQuestion: Question = {
  statement: 'SELECT * FROM information_schema.cluster_snapshot_jobs',
  tells: 'how the latest snapshot jobs have ended',
};
export const snapshotsQuestion: Question = {
  statement: 'SELECT * FROM information_schema.cluster_snapshots',
  tells: 'whether there is a snapshot to restore from',
};
export const frontendsQuestion: Question = {
  statement: 'SHOW FRONTENDS',
  tells: 'which frontend leads and since when, and by ReplayedJournalId whether a follower lags',
};
export const switchQuestion: Question = {
  statement: 'ADMIN SHOW AUTOMATED CLUSTER SNAPSHOT',
  tells: 'whether snapshots are switched on, and how often they are due. Older releases do not have this statement',
};

const listTells: Readonly<Record<TaskList, string>> = {
  pending: 'which tasks wait, and for what',
  running: 'which clones run, and since when',
  history: 'whether the latest clones have succeeded',
};

export function tasksQuestion(list: TaskList): Question {
  return proc(`/cluster_balance/${list}_tablets`, listTells[list]);
}

/** For those of the lists that were not shown, or not as a whole. */
export function unseenTasks({ lists }: Evidence, ...wanted: readonly TaskList[]): readonly Question[] {
  return wanted.filter((list) => lists.get(list)?.isComplete !== true).map(tasksQuestion);
}

export function disksQuestion(backendId: number): Question {
  return proc(`/backends/${backendId}`, `how full each disk of backend ${backendId} is, and with what`);
}

export function loadQuestion(medium: Medium): Question {
  return proc(`/cluster_balance/cluster_load_stat/${medium}`, `how the balancer sees the backends with ${medium}`);
}

export function settingsQuestion(like: string, tells: string): Question {
  return { statement: `ADMIN SHOW FRONTEND CONFIG LIKE '%${like}%'`, tells };
}

/** The way from the statistic to the ids of the unhealthy tablets. */
export function unhealthyQuestions({ statistic }: Evidence): readonly Question[] {
  if (statistic.rows.length === 0) return [statisticQuestion];
  const concerned = statistic.rows.filter((row) => (row.id('UnhealthyTabletNum') ?? 0) > 0);
  return concerned.flatMap((row) => {
    const id = row.id('DbId');
    return id === undefined ? [statisticQuestion] : [proc(`/statistic/${id}`, 'which tablets are unhealthy')];
  });
}

function homeQuestions(id: number): readonly Question[] {
  const tells = 'where the tablet belongs, and gives the statement that lists its replicas';
  return id === UNNAMED ? [] : [{ statement: `SHOW TABLET ${id}`, tells }];
}

function homeOf({ catalog, tablets }: Evidence, id: number): Home {
  return catalog.homes.get(id) ?? tablets.get(id)?.home ?? {};
}

/** The same with the ids of its database and table, which any other tablet of the table tells. */
function tableHomeOf(evidence: Evidence, id: number): Home {
  const home = homeOf(evidence, id);
  if (home.tableId !== undefined || home.table === undefined) return home;
  return (
    [...evidence.catalog.homes.values()].find(
      ({ database, table }) => database === home.database && table === home.table,
    ) ?? home
  );
}

/** The table in a statement; undefined when its name is not known. */
export function tableOf({ database, table }: Home): string | undefined {
  return table === undefined ? undefined : [...(database === undefined ? [] : [database]), table].map(quoted).join('.');
}

/** The way to all replicas of one of these tablets. Those whose place is known are nearer. */
export function replicaQuestions(evidence: Evidence, ids: readonly number[]): readonly Question[] {
  const placed = ids.filter((id) => homeOf(evidence, id).indexId !== undefined).slice(0, 20);
  const details = placed.map((id): Question => {
    const home = homeOf(evidence, id);
    const path = `/dbs/${home.databaseId}/${home.tableId}/partitions/${home.partitionId}/${home.indexId}/${id}`;
    const [wider] = statusQuestions(isSmall(evidence, home) ? { ...home, partition: undefined } : home);
    return { ...proc(path, `the state of each replica of tablet ${id}`), ...(wider && { wider: wider.statement }) };
  });
  return [
    ...details,
    ...ids
      .filter((id) => !placed.includes(id))
      .slice(0, 20)
      .flatMap(homeQuestions),
  ];
}

/** Whether a whole table of this database can be listed without keeping the frontend busy. */
function isSmall({ statistic }: Evidence, { databaseId }: Home): boolean {
  return statistic.rows.some((row) => row.id('DbId') === databaseId && (row.id('ReplicaNum') ?? 0) <= 10_000);
}

/** The replicas of a partition, or of a table. */
export function statusQuestions(home: Home): readonly Question[] {
  const table = tableOf(home);
  const partition = home.partition === undefined ? '' : ` ${partitionList([home.partition])}`;
  const tells = 'which version each replica has';
  return table === undefined ? [] : [{ statement: `ADMIN SHOW REPLICA STATUS FROM ${table}${partition}`, tells }];
}

/** The way to the number of replicas that a tablet should have. */
export function partitionQuestions(evidence: Evidence, id: number): readonly Question[] {
  const home = tableHomeOf(evidence, id);
  const tells = 'how many replicas the partition asks for, and its visible version';
  if (home.databaseId !== undefined && home.tableId !== undefined)
    return [proc(`/dbs/${home.databaseId}/${home.tableId}/partitions`, tells)];
  const table = tableOf(home);
  return table === undefined ? homeQuestions(id) : [{ statement: `SHOW PARTITIONS FROM ${table}`, tells }];
}

/** The way to whether the table of a tablet is being altered. */
export function tableQuestions(evidence: Evidence, id: number): readonly Question[] {
  const { databaseId } = tableHomeOf(evidence, id);
  if (databaseId === undefined) return homeQuestions(id);
  return [proc(`/dbs/${databaseId}`, 'whether the table is being altered')];
}

/** The way to whether all tables are being altered. In a cluster with more than a few they are not. */
export function tablesQuestions({ statistic: { rows } }: Evidence): readonly Question[] {
  const ids = rows.flatMap((row) => ((row.id('TableNum') ?? 0) > 0 ? (row.id('DbId') ?? []) : []));
  return ids.length > 3 ? [] : ids.map((id) => proc(`/dbs/${id}`, 'whether its tables are being altered'));
}

export function quorumQuestions(evidence: Evidence, id: number): readonly Question[] {
  const table = tableOf(homeOf(evidence, id));
  if (table === undefined) return homeQuestions(id);
  return [{ statement: `SHOW CREATE TABLE ${table}`, tells: 'the write quorum of the table' }];
}

export function blocklistQuestion(ofComputeNodes: boolean): Question {
  const statement = ofComputeNodes ? 'SHOW COMPUTE NODE BLACKLIST' : 'SHOW BACKEND BLACKLIST';
  return { statement, tells: 'which nodes this frontend keeps queries from, and who has put them on its list' };
}

/** For an answer that the text has, but of an earlier moment. */
export function anew(question: Question): Question {
  return repeated(question, 'if you run it again now');
}

/** For an answer of which rows or columns may have been left out. */
export function inFull(question: Question): Question {
  return repeated(
    question,
    'if you copy all rows and columns, and the line that counts the rows, which mysql -vv prints too',
  );
}

/** For an answer that is needed a second time. Where a tablet belongs does not change. */
export function repeated(question: Question, how: string): Question {
  if (question.statement.startsWith('SHOW TABLET')) return question;
  return { ...question, tells: `${question.tells}, ${how}`, isRepeated: true };
}

/** The way to the view that an answer is of, without any filter that it had. For replicas, to those of these tablets. */
export function questionsBehind(evidence: Evidence, sheet: Sheet, ids: readonly number[] = []): readonly Question[] {
  const own = ids.filter((id) => evidence.tablets.get(id)?.sheet === sheet);
  if (own.length > 0) return [...statusQuestions(homeOfSheet(sheet)), ...replicaQuestions(evidence, own)];
  const lists = [...evidence.lists].filter(([, shown]) => shown === sheet);
  if (lists.length > 0) return lists.map(([list]) => tasksQuestion(list));
  const { backendId } = evidence.disks.find(({ row }) => row.sheet === sheet) ?? {};
  if (backendId !== undefined) return [disksQuestion(backendId)];
  const byColumn = {
    'Alive|SystemDecommissioned|UsedPct': backendsQuestion,
    UnhealthyTabletNum: statisticQuestion,
    AvailSlots: slotsQuestion,
    Item: tasksQuestion('pending'),
    BeId: loadQuestion(mediumNamed(sheet.path?.split('/')[3]) ?? 'HDD'),
    'NEXT_VERSION|TxnStatus|TransactionStatus': versionsQuestion,
    Key: settingsQuestion('balanc', 'the settings of the balancer'),
    'ERROR_MESSAGE|FINISHED_TIME': jobsQuestion,
    SNAPSHOT_NAME: snapshotsQuestion,
  };
  return Object.entries(byColumn)
    .flatMap(([names, question]) => (has(sheet, names) ? [question] : []))
    .slice(0, 1);
}
