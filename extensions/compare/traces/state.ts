import { createHash } from 'node:crypto';
import { isDeepStrictEqual } from 'node:util';
import type { Observation, Sighting } from '../../../adapters/adapter.ts';
import type { Aliases } from '../../../engine/running/timeline/aliases.ts';
import { rowsOf } from '../../../engine/running/timeline/timeline.ts';
import { toArray } from '../../../model/util/vector.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import type { CanonicalRow, Delta, State } from '../types.ts';

type Cells = CanonicalRow['cells'];

/** Wording, and what is made of ids. Reports show these cells, but they are never compared. */
export const uncompared: ReadonlySet<string> = new Set(['Error', 'JournalIds', 'Path', 'Files']);

/** Whether a column is a field of a message, under the name that the build has for it. */
export function isSentField(column: string): boolean {
  return /^(task|sink|request)\./.test(column);
}

/** The rows of the last of these observations, with the tasks and sightings of them all. */
export function observedRows(looks: readonly Observation[], names: Aliases): CanonicalRow[] {
  const seen = looks.at(-1);
  if (seen === undefined) return [];
  const history = looks.flatMap(({ ended }) => ended.toSorted((one, other) => (one.Create ?? 0) - (other.Create ?? 0)));
  const hints = seen.hints.toSorted((one, other) => one.RemainingTimeMs - other.RemainingTimeMs);
  const rows = [...rowsOf({ ...seen, hints }, history, names).values()];
  const details = new Map([
    ...replicaDetails(seen, names),
    ...taskDetails([...history, ...seen.running, ...seen.pending], names),
  ]);
  return [
    ...rows.map((row) => ({ ...row, cells: { ...inOrder(withoutHistory(row.cells)), ...details.get(row.name) } })),
    ...copyRows(
      looks.flatMap(({ witnessed = [] }) => witnessed),
      names,
    ),
  ];
}

function inOrder(cells: Cells): Cells {
  return cells.Members === undefined ? cells : { Members: cells.Members.split(', ').sort().join(', ') };
}

/** Timelines leave out these cells, and those of `taskDetails`. */
function replicaDetails({ tablets }: Observation, names: Aliases): [string, Cells][] {
  return toArray(tablets)
    .flatMap((tablet) => tablet?.replicas ?? [])
    .map((row) => [
      `replica ${names.of('tablet', row.TabletId)} on ${names.of('backend', row.BackendId)}`,
      { LastSuccessVersion: String(row.LastSuccessVersion) },
    ]);
}

function taskDetails(tasks: readonly TaskRow[], names: Aliases): [string, Cells][] {
  const counts = new Map<string, number>();
  return tasks.map((task) => {
    const tablet = names.of('tablet', task.TabletId);
    const disk = names.of('path', `${task.DestBe}/${task.DestPath}`);
    counts.set(tablet, (counts.get(tablet) ?? 0) + 1);
    const columns = ['OrigPrio', 'FailedSched', 'FailedRunning', 'VisibleVer', 'CmtVer'] as const;
    // The status of a move is a name for its reason, and so wording.
    const Status = task.Type === 'BALANCE' ? 'a move' : task.Status;
    const cells = { Status, ...Object.fromEntries(columns.map((column) => [column, String(task[column])])) };
    return [`task ${counts.get(tablet)} of ${tablet}`, disk.startsWith('disk') ? { Disk: disk, ...cells } : cells];
  });
}

/** Reads belong to the answer of their query. */
function copyRows(sightings: readonly Sighting[], names: Aliases): CanonicalRow[] {
  const rows = new Map<string, CanonicalRow>();
  for (const sighting of sightings) {
    const owners = [names.of('backend', sighting.backendId), names.of('tablet', sighting.tabletId)];
    const name = `data of ${owners[1]} on ${owners[0]}`;
    const add = (cells: Cells) =>
      rows.set(name, { subject: 'copy', name, owners, cells: { ...rows.get(name)?.cells, ...cells } });
    if (sighting.saw === 'dropped') rows.delete(name);
    if (sighting.saw === 'holds') add({ Version: String(sighting.version), Newest: String(sighting.newest) });
    if (sighting.saw === 'cloneOrder') add({ CloneVersion: String(sighting.version) });
    if (sighting.saw === 'recovered') add({ RecoveredVersion: String(sighting.version) });
  }
  return [...rows.values()];
}

/** What changes from each state to the next. */
export function deltasOf(states: readonly State[]): Delta[] {
  return states.map((state, step) => {
    const before = states[step - 1];
    return {
      changed: [...state.values()].filter((row) => !isDeepStrictEqual(row.cells, before?.get(row.name)?.cells)),
      gone: [...(before?.keys() ?? [])].filter((name) => !state.has(name)),
    };
  });
}

/** The reverse of `deltasOf`. */
export function statesOf(timeline: readonly Delta[]): State[] {
  const rows = new Map<string, CanonicalRow>();
  return timeline.map(({ changed, gone }) => {
    for (const name of gone) rows.delete(name);
    for (const row of changed) rows.set(row.name, row);
    return new Map(rows);
  });
}

/**
 * A short hash of the cells that are compared.
 * @param kind of the difference. Of the sent fields only the one that it names counts, so that an acceptance outlasts a new field.
 */
export function digestOf(state: State, kind = ''): string {
  const isLeftOut = (column: string): boolean =>
    uncompared.has(column) || (isSentField(column) && !kind.includes(` ${column}:`));
  const lines = [...state.values()].flatMap(({ name, cells }) =>
    Object.entries(cells).flatMap(([column, value]) => (isLeftOut(column) ? [] : `${name} ${column} ${value}`)),
  );
  return createHash('sha256').update(lines.sort().join('\n')).digest('hex').slice(0, 12);
}

/** That a replica has had a predecessor helps to explain a finding. It is no state of the build, and recorded bases lack it. */
function withoutHistory({ NewReplicaId: _, ...cells }: Readonly<Record<string, string>>): Record<string, string> {
  return cells;
}
