import { isDeepStrictEqual } from 'node:util';
import { EXISTS } from '../traces/differences.ts';
import type { Divergence } from '../traces/divergence.ts';
import type { CanonicalRow, Difference, State } from '../types.ts';

/** Where the choices show that the model leaves open: the place of a replica, the ends of a clone, and which task goes first. */
const chosenColumns: ReadonlySet<string> = new Set([EXISTS, 'State', 'From', 'To', 'Disk']);

/**
 * Whether the builds have only chosen differently among equals: the rows that differ are the same once each backend is described
 * instead of named. What else differs in that moment may follow from the choice.
 *
 * @param isStrict backends must also have the same load, and tasks the same age, although the model does not demand that.
 */
export function isTie(found: Divergence, isStrict: boolean): boolean {
  const { differences, scenario } = found;
  if (differences[0].subject === 'answer' || differences[0].subject === 'backend') return false;
  if (isStrict && haveSwappedTurns(found)) return true;
  const isPlacement = scenario.commands.at(-1)?.do === 'createTable';
  const isAlike = (names: readonly string[]): boolean => {
    const described = (state: State): string[] =>
      names
        .flatMap((name) => state.get(name) ?? [])
        .map((row) => JSON.stringify(anonymous(row, found, isStrict && !isPlacement)))
        .sort();
    return names.length > 0 && isDeepStrictEqual(described(found.base), described(found.target));
  };
  const [tasks, replicas] = [chosen(differences, 'task'), chosen(differences, 'replica')];
  return tasks.length > 0 ? isAlike(tasks) || tasks.some((name) => isAlike([name])) : isAlike(replicas);
}

/** Of two tasks with one priority and age, each build has started another one, whatever they are for. */
function haveSwappedTurns({ differences, base, target }: Divergence): boolean {
  const waiting = (state: State): string[] =>
    differences
      .filter(({ subject, column }) => subject === 'task' && column === 'State')
      .map(({ name }) => state.get(name)?.cells ?? {})
      .flatMap(({ State, Type, Priority, Created }) => (State === 'PENDING' ? `${Type} ${Priority} ${Created}` : []));
  return waiting(base).some((each) => waiting(target).includes(each));
}

function chosen(differences: readonly Difference[], subject: Difference['subject']): string[] {
  const shown = differences.filter((each) => each.subject === subject && chosenColumns.has(each.column));
  return [...new Set(shown.map(({ name }) => name))];
}

function anonymous({ subject, owners, cells }: CanonicalRow, { base, before }: Divergence, isStrict: boolean): unknown {
  const stateOf = (backend = '') => base.get(`backend ${backend}`)?.cells.State;
  const loadOf = (backend = '') =>
    isStrict && ['HDD', 'SSD'].map((medium) => base.get(`${medium} load of ${backend}`)?.cells.Score);
  if (subject === 'replica') return [owners[1], cells, stateOf(owners[0]), cells.Status === 'OK' && loadOf(owners[0])];
  const { State, Type, Priority, Status, Created, From, To, Disk = '' } = cells;
  const healthOf = (state: State, backend = '') => {
    const replica = state.get(`replica ${owners[0]} on ${backend}`)?.cells;
    return [replica?.Status, replica?.IsBad];
  };
  const disk = base.get(Disk)?.cells;
  // Load decides where a new replica goes, but not which of two old ones is repaired first.
  const lagging = Status === 'VERSION_INCOMPLETE' ? before.get(`replica ${owners[0]} on ${To}`)?.cells : undefined;
  const strictly = isStrict && [
    Status,
    Created,
    stateOf(From),
    lagging === undefined ? [disk?.Used, loadOf(To)] : [lagging.Version, lagging.LastFailedVersion],
    Type === 'BALANCE' && loadOf(From),
  ];
  return [
    State,
    Type,
    Priority,
    healthOf(base, From),
    healthOf(before, To),
    stateOf(To),
    disk?.State,
    disk?.Medium,
    strictly,
  ];
}
