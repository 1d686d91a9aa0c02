import type { Profile } from '../../../model/profile.ts';
import { EPOCH_MS, time } from '../../../model/views/columns.ts';
import { clockOfCluster } from '../clusters/cluster.ts';
import { type EvaluationScope, evaluate, noColumn, textOfValue, type Value } from '../data/evaluate.ts';
import { textOfLiteral } from '../data/literals.ts';
import type { Reply } from '../protocol/index.ts';
import { ok, refusal } from '../replies/index.ts';
import type { StatementOf, VariableValue } from '../sql/index.ts';
import type { Session } from './session.ts';
import { inZone, isTimeZone } from './timeZone.ts';

/** The version that clients see; releases answer the same. */
export const serverVersion = '8.0.33';

/** The release that a cluster with this profile behaves like, in the form in which releases name themselves. */
export function releaseOf({ name }: Profile): string {
  return `${name.replace('starrocks-', '')}-tabletproof`;
}

/** Variables that a client can read but not set. */
const fixed: Readonly<Record<string, string>> = {
  version: serverVersion,
  version_comment: 'tabletproof reference server',
  license: 'Apache License 2.0',
  lower_case_table_names: '0',
};

/** Variables that clients set out of habit, with what they have at first. */
const settable: Readonly<Record<string, string>> = {
  auto_increment_increment: '1',
  autocommit: '1',
  character_set_client: 'utf8mb4',
  character_set_connection: 'utf8mb4',
  character_set_database: 'utf8mb4',
  character_set_results: 'utf8mb4',
  character_set_server: 'utf8mb4',
  collation_connection: 'utf8mb4_general_ci',
  collation_database: 'utf8mb4_general_ci',
  collation_server: 'utf8mb4_general_ci',
  foreign_key_checks: '1',
  init_connect: '',
  interactive_timeout: '3600',
  max_allowed_packet: '33554432',
  net_buffer_length: '16384',
  net_read_timeout: '60',
  net_write_timeout: '60',
  performance_schema: '0',
  query_timeout: '300',
  sql_auto_is_null: '0',
  sql_mode: 'ONLY_FULL_GROUP_BY',
  sql_safe_updates: '0',
  sql_select_limit: '18446744073709551615',
  transaction_isolation: 'REPEATABLE-READ',
  transaction_read_only: '0',
  tx_isolation: 'REPEATABLE-READ',
  tx_read_only: '0',
  unique_checks: '1',
  wait_timeout: '28800',
};

/** What a client reads as `@@name` or, with an `@` before its name, as the variable that it has set itself. */
export function valueOfVariable(session: Session, name: string): string | null {
  return name.startsWith('@') ? (session.variables.get(name.toLowerCase()) ?? null) : variableNamed(session, name);
}

/** The value of a variable as the session sees it; throws a refusal for an unknown one. */
export function variableNamed(session: Session, name: string): string {
  const value = settingOf(session, name.toLowerCase());
  if (value === undefined) throw unknown(name);
  return value;
}

/** The value of a function without arguments, or undefined for an unknown one. */
export function functionNamed(session: Session, name: string): Value | undefined {
  switch (name) {
    case 'version':
      return serverVersion;
    case 'database':
    case 'schema':
      return session.database ?? null;
    case 'current_user':
    case 'user':
    case 'session_user':
      return `'${session.user}'@'%'`;
    case 'current_version':
      return releaseOf(session.cluster.state.profile);
    case 'now':
    case 'current_timestamp':
      return nowOf(session);
    case 'unix_timestamp':
      return BigInt(Math.floor((EPOCH_MS + clockOf(session)) / 1000));
    case 'connection_id':
      return BigInt(session.connectionId);
    default:
      return undefined;
  }
}

/** In which what names no table is computed. */
export function constantScope(session: Session): EvaluationScope {
  return {
    column: noColumn,
    rows: [],
    variable: (name) => valueOfVariable(session, name),
    call: (name) => functionNamed(session, name),
  };
}

function clockOf({ cluster, clusters }: Session): number {
  return clockOfCluster(cluster, clusters.clock?.());
}

function nowOf(session: Session): string | null {
  const moment = time.encode(clockOf(session), session.cluster.state.profile);
  return moment === null ? null : inZone(moment, variableNamed(session, 'time_zone'));
}

/** SET x = v, ...: all of them, or none. */
export function setVariables(session: Session, { assignments }: StatementOf<'setVariables'>): Reply {
  for (const { scope, name } of assignments) if (scope !== 'user') checkSettable(name);
  for (const { scope, name, value } of assignments) {
    const text = variableText(session, value);
    if (scope === 'user') setOwn(session, `@${name.toLowerCase()}`, text);
    else setOwn(session, newerName(name), checkedValue(name, text));
  }
  return ok;
}

function checkSettable(name: string): void {
  const known = name.toLowerCase();
  if (Object.hasOwn(fixed, known) || known === 'system_time_zone')
    throw refusal(`Variable '${name}' is a read only variable`, 'readOnlyVariable');
  if (known !== 'time_zone' && !Object.hasOwn(settable, known)) throw unknown(name);
}

/** A system variable has no NULL. */
function checkedValue(name: string, text: string | null | undefined): string | undefined {
  if (name.toLowerCase() === 'time_zone' && typeof text === 'string' && !isTimeZone(text)) {
    throw refusal(`Unknown or incorrect time zone: '${text}'`, 'unknownTimeZone');
  }
  return text === null ? '' : text;
}

function setOwn({ variables }: Session, name: string, text: string | null | undefined): void {
  if (text === undefined || text === null) variables.delete(name);
  else variables.set(name, text);
}

/** SET NAMES. */
export function setNames(session: Session, { charset }: StatementOf<'setNames'>): Reply {
  const wanted = charset.toLowerCase() === 'default' ? 'utf8mb4' : charset;
  for (const end of ['client', 'connection', 'results']) session.variables.set(`character_set_${end}`, wanted);
  return ok;
}

/** Every system variable with its value, in order of names. */
export function systemVariables(session: Session): readonly (readonly [name: string, value: string])[] {
  const names = [...Object.keys(fixed), ...Object.keys(settable), 'system_time_zone', 'time_zone'].sort();
  return names.map((name) => [name, variableNamed(session, name)]);
}

/** Older names of variables, which mean the same. */
const newerNames: ReadonlyMap<string, string> = new Map([
  ['tx_isolation', 'transaction_isolation'],
  ['tx_read_only', 'transaction_read_only'],
]);

function newerName(name: string): string {
  const known = name.toLowerCase();
  return newerNames.get(known) ?? known;
}

function settingOf(session: Session, given: string): string | undefined {
  const name = newerName(given);
  if (name === 'time_zone') return session.variables.get(name) ?? session.clusters.timeZone;
  if (name === 'system_time_zone') return session.clusters.timeZone;
  const standing = Object.hasOwn(fixed, name) ? fixed[name] : undefined;
  return standing ?? session.variables.get(name) ?? (Object.hasOwn(settable, name) ? settable[name] : undefined);
}

const switches: ReadonlyMap<string, string> = new Map([
  ['on', '1'],
  ['off', '0'],
]);

/** What a variable is set to; undefined for DEFAULT. */
function variableText(session: Session, value: VariableValue): string | null | undefined {
  if (value.type === 'expression') return textOfValue(evaluate(value.expr, constantScope(session)));
  if (value.type !== 'word') return textOfLiteral(value);
  if (value.text.toUpperCase() === 'DEFAULT') return undefined;
  return switches.get(value.text.toLowerCase()) ?? value.text;
}

function unknown(name: string) {
  return refusal(`Unknown system variable '${name}'`, 'unknownVariable');
}
