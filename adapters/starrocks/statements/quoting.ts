import { SCENARIO_DATABASE, splitName } from '../../../model/replication/names.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import { snakeCase } from '../../../model/util/words.ts';

/**
 * The table of that (qualified) name, in backticks.
 * @param home the database that stands for the scenario's
 */
export function tableOf(name: string, home: string): string {
  const { database, table } = splitName(name);
  return `${quoted(database === SCENARIO_DATABASE ? home : database)}.${quoted(table)}`;
}

/** The table of that (qualified) name as a text, as the procedures `chaos.*` take it. */
export function tableText(name: string): string {
  const { database, table } = splitName(name);
  return doubleQuoted(`${database}.${table}`);
}

/** A name in backticks. */
export function quoted(name: string): string {
  return `\`${name.replaceAll('`', '``')}\``;
}

/** `PARTITION (p1, p2)`. */
export function partitionList(partitions: readonly string[]): string {
  return `PARTITION (${partitions.map(quoted).join(', ')})`;
}

/** A text in single quotes. */
export function quotedText(value: string): string {
  return `'${value.replaceAll('\\', '\\\\').replaceAll("'", "\\'")}'`;
}

/** A text in double quotes, as StarRocks wants those of properties. */
export function doubleQuoted(value: string): string {
  return `"${value.replaceAll('\\', '\\\\').replaceAll('"', '\\"')}"`;
}

/** A call of the procedure that does what a command of a scenario does, such as `chaos.crash_backend` for `crashBackend`. */
export function chaosCall(command: CommandKind, ...args: readonly (string | number)[]): string {
  return `CALL chaos.${snakeCase(command)}(${args.join(', ')})`;
}

/** A truth value, as those procedures take it. */
export function switchText(on: boolean): string {
  return on ? 'TRUE' : 'FALSE';
}
