import type { Observation } from '../../adapters/adapter.ts';
import { wireShown } from '../../adapters/stdio/wireObservation.ts';
import type { WireObservation, WireReplica, WireShown } from '../../adapters/stdio/wireTypes.ts';
import type { Outcome } from '../../model/scenario.ts';
import { cellOf, type Sight, type ViewRow } from './expectation.ts';

const backendColumns = ['BackendId', 'BeId', 'SrcBe', 'DestBe'];

type Names = ReadonlyMap<unknown, string>;

/** Makes the sights of one run, step by step. It remembers the names of backends, because rows may refer to one that has left. */
export function sighting(): (outcome: Outcome, observation: Observation) => Sight {
  const names = new Map<unknown, string>();
  return (outcome, observation) => {
    for (const { id, name } of observation.backends) names.set(id, name);
    let shown: WireShown | undefined;
    const views = new Map<string, readonly ViewRow[]>();
    const rowsOf = (view: string): readonly ViewRow[] => {
      if (view === 'listed') return listedRows(outcome).map((row) => named(row, names));
      if (view.startsWith('outcome')) return answerSight(outcome)(view);
      shown ??= wireShown(observation, []);
      return 'sharedData' in shown ? rowsAt(shown, view) : tabletView(view, shown, names);
    };
    return (view) => {
      const rows = views.get(view) ?? rowsOf(view);
      views.set(view, rows);
      return rows;
    };
  };
}

/** The views `outcome` and `outcome.contents`, for which nothing need be observed. */
export function answerSight(outcome: Outcome): Sight {
  return (view) => rowsAt({ outcome }, view);
}

/** Derived rows have only the columns that claims use: copying all of them took a third of the time of `generate`. */
function tabletView(view: string, shown: WireObservation, names: Names): readonly ViewRow[] {
  switch (view) {
    case 'tablets':
      return tabletsOf(shown).map(({ table, partition, visibleVersion, replicas }) => ({
        table,
        partition,
        visibleVersion,
        replicas: replicas.length,
        healthy: replicas.filter(isHealthy).length,
        doubled: replicas.length - new Set(replicas.map(({ BackendId }) => BackendId)).size,
      }));
    case 'replicas':
      return tabletsOf(shown).flatMap(({ table, partition, replicas }) =>
        replicas.map((row) => ({
          table,
          partition,
          BackendId: names.get(row.BackendId),
          Version: row.Version,
          Status: row.Status,
          healthy: isHealthy(row),
        })),
      );
    case 'slots':
      return shown.slots.map(({ BeId, TotalSlots, AvailSlots }) => ({
        BeId: names.get(BeId),
        AvailSlots,
        TotalSlots,
        used: TotalSlots - AvailSlots,
      }));
    case 'tasks':
      return [...shown.pending, ...shown.running].map((row) => named(row, names));
    case 'running':
      return shown.running.map((row) => named(row, names));
    default:
      return rowsAt(shown, view);
  }
}

function named(row: ViewRow, names: Names): ViewRow {
  const copy = { ...row };
  for (const column of backendColumns) if (names.has(row[column])) copy[column] = names.get(row[column]);
  return copy;
}

function tabletsOf({ tables }: WireObservation) {
  return tables.flatMap(({ name: table, partitions }) =>
    partitions.flatMap(({ name: partition, visibleVersion, tablets }) =>
      tablets.map(({ replicas }) => ({ table, partition, visibleVersion, replicas })),
    ),
  );
}

/** Whether a replica is as it should be. */
export function isHealthy({ Status, State, IsBad }: WireReplica): boolean {
  return Status === 'OK' && State === 'NORMAL' && !IsBad;
}

function listedRows(outcome: Outcome): readonly ViewRow[] {
  const [{ columns = [], rows = [] } = {}] = outcome.kind === 'listed' ? outcome.results : [];
  return rows.map((row) => Object.fromEntries(columns.map((column, nth) => [column, row[nth]])));
}

/** The list at a path with dots. An object is a list of one. */
function rowsAt(root: object, path: string): readonly ViewRow[] {
  return [cellOf(root, path)].flat().filter(isRow);
}

function isRow(value: unknown): value is ViewRow {
  return typeof value === 'object' && value !== null;
}
