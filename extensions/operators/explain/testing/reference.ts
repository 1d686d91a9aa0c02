import type { Answer } from '../../../../model/operations/answer.ts';
import { tabletsIn } from '../../../../model/operations/lookup.ts';
import { showProc } from '../../../../model/operations/proc.ts';
import { replicaStatus } from '../../../../model/operations/replicaStatus.ts';
import { scenarioSurroundings } from '../../../../model/operations/show.ts';
import { tabletById } from '../../../../model/operations/tabletById.ts';
import type { Profile } from '../../../../model/profile.ts';
import { configItems } from '../../../../model/replication/configItems.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import type { Backend, State, Table } from '../../../../model/replication/state.ts';
import { step } from '../../../../model/replication/step.ts';
import type { Command, ResultSet } from '../../../../model/scenario.ts';
import { parseStatement, type Statement } from '../../../server/sql/index.ts';
import { readPasted } from '../../pasted/read.ts';
import { NoAnswerError } from '../../pasted/session.ts';
import { type Exchange, type layouts, printed } from '../../pasted/testing/printing.ts';
import { inputFrom } from '../evidence/session.ts';
import { type Explanation, explain } from '../explain.ts';
import { inquire } from '../inquiry.ts';
import type { Step } from '../problem.ts';
import * as ask from '../questions.ts';

/** The reference after these commands. Those that it refuses change nothing. */
export function played(start: State, commands: readonly Command[], choose = (_count: number) => 0): State {
  return commands.reduce((state, command) => step(referenceRules, state, command, choose).state, start);
}

export function minutes(count: number): Command {
  return { do: 'advance', seconds: 60 * count };
}

/** What the reference shows for a statement; undefined when it refuses it. */
export function shownFor(state: State, sql: string): ResultSet | undefined {
  if (sql === ask.versions.statement) return versionsIn(state);
  if (sql.startsWith('ADMIN SHOW FRONTEND CONFIG'))
    return { columns: ['Key', 'Value'], rows: configItems.map(({ name, value }) => [name, value(state.config)]) };
  const [, named] = /^SHOW CREATE TABLE .*`(\w+)`$/.exec(sql) ?? [];
  const table = state.tables.find(({ name }) => name === named);
  if (table !== undefined)
    return {
      columns: ['Table', 'Create Table'],
      rows: [[table.name, `PROPERTIES ("write_quorum" = "${table.writeQuorum}")`]],
    };
  const parsed = parseStatement(sql === 'SHOW BACKENDS' ? "SHOW PROC '/backends'" : sql, []);
  const answer = parsed.ok ? answerTo(state, parsed.statement) : undefined;
  return answer?.kind === 'listed' ? answer.result : undefined;
}

function answerTo(state: State, statement: Statement): Answer | undefined {
  const shown = { state, rules: referenceRules, planted: referenceRules, surroundings: scenarioSurroundings };
  if (statement.kind === 'showProc') return showProc(shown, statement.path);
  if (statement.kind === 'showTablet') return tabletById(shown, statement.tabletId);
  if (statement.kind !== 'adminShowReplicaStatus') return undefined;
  const { database, table } = statement.table;
  return replicaStatus(shown, { database: database ?? '', table, partitions: statement.partitions?.names });
}

function versionsIn({ tables }: State): ResultSet {
  const rows = tables.flatMap(({ database, name, partitions }) =>
    partitions.map((each) =>
      [database, name, each.name, each.id, each.visibleVersion, each.committedVersion + 1].map(String),
    ),
  );
  return {
    columns: ['DB_NAME', 'TABLE_NAME', 'PARTITION_NAME', 'PARTITION_ID', 'VISIBLE_VERSION', 'NEXT_VERSION'],
    rows,
  };
}

/** Explains the reference as a cluster is explained. */
export async function inquired(state: State): Promise<Explanation> {
  const ask = async (sql: string) => shownFor(state, sql) ?? { error: { errno: 1064, message: 'refused' } };
  return (await inquire({ ask, pause: async () => undefined }, { profile: state.profile })).explanation;
}

/** What a thorough operator asks for. */
export function allStatements({ backends, databases, tables }: State): readonly string[] {
  const procs = [
    ...backends.map(({ id }) => `/backends/${id}`),
    '/statistic',
    ...databases.flatMap(({ id }) => [`/statistic/${id}`, `/dbs/${id}`]),
    ...['pending', 'running', 'history'].map((list) => `/cluster_balance/${list}_tablets`),
  ];
  const ofTables = tables.flatMap(({ database, name, partitions }) => [
    `SHOW CREATE TABLE \`${database}\`.\`${name}\``,
    `SHOW PROC '/dbs/${database}/${name}/partitions'`,
    ...partitions.map(
      (partition) => `ADMIN SHOW REPLICA STATUS FROM ${database}.${name} PARTITION (${partition.name})`,
    ),
  ]);
  return [
    'ADMIN SHOW FRONTEND CONFIG',
    'SHOW BACKENDS',
    ...procs.map((path) => `SHOW PROC '${path}'`),
    ask.versions.statement,
    ...ofTables,
  ];
}

/** The text that a client prints for these answers. */
export function pasteOf(exchanges: readonly Exchange[], layout: keyof typeof layouts = 'table'): Buffer {
  return Buffer.from(`${exchanges.flatMap((exchange) => printed(exchange, 'mysql', layout)).join('\n')}\n`);
}

/** Explains what a client prints when it sends these statements to the reference. */
export function pasted(
  state: State,
  statements: readonly string[],
  layout: keyof typeof layouts = 'table',
  errors: readonly string[] = [],
): Explanation {
  const failed = errors.map((error) => `mysql> INSERT INTO t VALUES (1);\nERROR 1064 (HY000): ${error}\n`);
  return explainedText(`${failed.join('')}${pasteOf(exchangesOf(state, statements), layout)}`, state.profile);
}

/** Explains a text as the command does. */
export function explainedText(text: string, profile?: Profile): Explanation {
  const bytes = Buffer.from(text);
  try {
    return explain({ ...inputFrom(bytes, readPasted('paste', bytes)), profile });
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    return explain({ ...inputFrom(bytes, undefined), profile });
  }
}

/** The statements that the reference answers, with their answers. */
export function exchangesOf(state: State, statements: readonly string[]): readonly Exchange[] {
  return statements.flatMap((sql) => {
    const result = shownFor(state, sql);
    // A client that survives the short rows of missing replicas shows NULL for the cells that they lack.
    return result === undefined
      ? []
      : [
          {
            sql,
            columns: result.columns,
            rows: result.rows.map((row) => result.columns.map((_, nth) => row[nth] ?? null)),
          },
        ];
  });
}

/** What may be wrong with a backend that lives. */
export const faults = ['failClones', 'stallClones', 'stallPublish', 'failWrites'] as const;

/** Why the reference would refuse a load into this table now; undefined when it would take it. */
export function refusalOf(state: State, { name: table, partitions }: Table): string | undefined {
  const load: Command = { do: 'load', load: 'probe', table, partitions: partitions.map(({ name }) => name) };
  const { outcome } = step(referenceRules, state, load, () => 0);
  return outcome.kind === 'refused' ? outcome.message : undefined;
}

/** What an operator does who follows a step. */
export function commandsOf(
  state: State,
  { act, backends: ids = [], count = 1, statements = [] }: Step,
): readonly Command[] {
  const backends = state.backends.filter(({ id }) => ids.includes(id));
  const tables = state.tables
    .filter(({ name }) => statements.some((sql) => sql.includes(`\`${name}\``)))
    .map(({ name }) => name);
  switch (act) {
    case 'start backends':
      return backends.map(({ name }) => ({ do: 'restartBackend', backend: name }));
    case 'cancel decommission':
      return backends.map(({ name }) => ({ do: 'cancelDecommission', backend: name }));
    case 'add backends':
      return Array.from({ length: count }, (_, nth) => ({ do: 'addBackend', backend: `b${50 + nth}` }));
    case 'free disks':
      return backends.flatMap(freeing);
    case 'mend backends':
      return backends.flatMap(({ name: backend }) => faults.map((fault) => ({ do: fault, backend, on: false })));
    case 'end loads':
      return state.loads.map(({ label }) => ({ do: 'abortLoad', load: label }));
    case 'end schema change':
      return tables.map((table) => ({ do: 'endSchemaChange', table }));
    case 'change setting':
      return statements.map((sql) => {
        const [, name = '', , value = ''] = sql.split('"');
        return { do: 'setConfig', name, value };
      });
    case 'mark as ok':
      return statements.flatMap((sql) => unmarking(state, sql));
    default:
      return [];
  }
}

/** Whoever replaces a disk starts its backend afterwards. The reference wants that done before. */
function freeing({ name: backend, disks, running }: Backend): readonly Command[] {
  const commands = disks.map(
    ({ online }, disk): Command =>
      online ? { do: 'fillDisk', backend, disk, usedBytes: 0 } : { do: 'replaceDisk', backend, disk },
  );
  return running || disks.every(({ online }) => online) ? commands : [{ do: 'restartBackend', backend }, ...commands];
}

function unmarking(state: State, sql: string): readonly Command[] {
  const [tabletId, backendId] = (sql.match(/\d+/g) ?? []).map(Number);
  const backend = state.backends.find(({ id }) => id === backendId)?.name ?? '';
  return state.tables.flatMap(({ name: table, partitions }) =>
    partitions.flatMap((partition) => {
      const bucket = tabletsIn(state, partition).findIndex(({ id }) => id === tabletId);
      return bucket < 0
        ? []
        : [{ do: 'setReplicaStatus', table, partition: partition.name, bucket, backend, status: 'ok' } as const];
    }),
  );
}
