/** The actions of the command `unmodelled` that a frontend with shared data takes: they begin, hold and end jobs that alter tables. */

import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import type { SharedPlaces } from '../../../../adapters/starrocks/statements/sharedData.ts';
import { askAny, refused } from '../../../../adapters/starrocks/unmodelled/ask.ts';
import { isAmong, type Unmodelled } from '../../../../model/commands/unmodelled.ts';
import type { Outcome } from '../../../../model/scenario.ts';
import type { Jvm } from '../../stepping/jvm.ts';

/** The daemons that run the jobs. */
const DAEMONS = '(?i).*(schema.?change|materialized.?view).*';

/** Where a node holds the task that rewrites a tablet: before it reads the old tablet, or after it has written the new one. */
export const stalls = ['stallAlters', 'stallAlterAnswers'] as const;
export type Stall = (typeof stalls)[number];

const onNodes = [...stalls, 'endDelays'] as const;
const onTables = [
  'changeSchema',
  'addColumn',
  'addRollup',
  'addTwoRollups',
  'addSyncView',
  'dropRollup',
  'switchFileBundling',
  'cancelAlter',
] as const;
/** What can be done to a table. */
export type Alteration = (typeof onTables)[number];

/** Why an action is not carried out; undefined when it is. */
export function alterRefusal({ action }: Unmodelled): string | undefined {
  return isAmong([...onNodes, ...onTables], action) ? undefined : `holds ${action}, which needs replicas`;
}

/** Carries out one of those actions. */
export async function alter(
  { action, table = '', backend = '' }: Unmodelled,
  { wire, simulation }: Jvm,
  places: Pick<SharedPlaces, 'databaseOf'>,
  nodes: { stall(name: string, stall: Stall | undefined): boolean },
): Promise<Outcome> {
  if (isAmong(onTables, action)) {
    const outcome = await askAny(wire, statementsOn(places.databaseOf(table), table)[action]);
    // By default a job begins long before its new shards can pass for garbage. The kit's intervals would reverse that order.
    await simulation.order('wake', DAEMONS);
    return outcome;
  }
  const isKnown = nodes.stall(backend, isAmong(stalls, action) ? action : undefined);
  return isKnown ? { kind: 'done' } : refused(`there is no compute node ${backend}`);
}

/** Of several statements, the first that is taken counts. */
function statementsOn(database: string, name: string): Record<Alteration, readonly string[]> {
  const [table, view] = [name, `${name}_view`].map((each) => `${quoted(database)}.${quoted(each)}`);
  const change = `ALTER TABLE ${table}`;
  return {
    // A bloom filter needs new tablets in every release, and leaves the columns as they are.
    changeSchema: ['k', 'v'].map((column) => `${change} SET ("bloom_filter_columns" = "${column}")`),
    addColumn: [`${change} ADD COLUMN w INT`, `${change} DROP COLUMN w`],
    addRollup: [`${change} ADD ROLLUP r1 (v, k)`],
    addTwoRollups: [`${change} ADD ROLLUP r2 (v, k), r3 (v)`],
    addSyncView: [`CREATE MATERIALIZED VIEW ${view} AS SELECT v, k FROM ${table} ORDER BY v`],
    dropRollup: [`${change} DROP ROLLUP r1`],
    switchFileBundling: [true, false].map((isOn) => `${change} SET ("file_bundling" = "${isOn}")`),
    cancelAlter: ['COLUMN', 'ROLLUP'].map((job) => `CANCEL ALTER TABLE ${job} FROM ${table}`),
  };
}
