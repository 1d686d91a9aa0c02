import type { Command, CreateTable, Topology } from '../../../model/scenario.ts';

/** What some work may be about. */
export interface Named {
  readonly tables: readonly CreateTable[];
  readonly backends: readonly string[];
  /** The loads that were open when it began. */
  readonly loads: readonly string[];
  /** The names of the grammar's objects, with their databases. */
  readonly objects: readonly string[];
}

/**
 * What the last of these commands names. Where it names no table or backend, as a wait does, its work may be about any. A backend
 * then stands once more for each of the latest commands about it.
 */
export function namedBy(commands: readonly Command[], { backends }: Topology): Named {
  const last = commands.at(-1);
  const created = new Map(commands.flatMap((each) => (each.do === 'createTable' ? [[each.table, each] as const] : [])));
  const own = created.get((last !== undefined && 'table' in last && last.table) || '');
  const ended = commands
    .slice(0, -1)
    .flatMap((each) => (each.do === 'commitLoad' || each.do === 'abortLoad' ? each.load : []));
  const objects = objectsIn(last?.do === 'advance' ? commands.findLast((each) => each.do === 'statement') : last);
  return {
    tables: last?.do === 'statement' ? [] : own === undefined ? [...created.values()] : [own],
    backends:
      backendIn(last).length > 0
        ? backendIn(last)
        : [...backends.map(({ name }) => name), ...commands.flatMap(backendIn).slice(-3)],
    loads: commands.flatMap((each) => (each.do === 'beginLoad' && !ended.includes(each.load) ? each.load : [])),
    objects,
  };
}

function backendIn(command: Command | undefined): readonly string[] {
  return command !== undefined && 'backend' in command && command.backend !== undefined ? [command.backend] : [];
}

function objectsIn(command: Command | undefined): readonly string[] {
  const found = command?.do === 'statement' ? [...command.sql.matchAll(/\b(g_\w+)(?:\.\w+)?/g)] : [];
  return [...new Set(found.flat())];
}
