import type { BackendView, Observation, PartitionView, TabletView, TableView } from '../../adapters/adapter.ts';
import { at } from '../../model/util/vector.ts';
import type { Step } from './property.ts';

export { partitionKey, placeOf } from '../../model/history/keys.ts';

/** What a client sees of a cluster: its tables, its tablets and its backends. */

export function table({ tables }: Observation, name: string): TableView | undefined {
  if (tables[lastPlace]?.name !== name)
    lastPlace = Math.max(
      0,
      tables.findIndex((candidate) => candidate.name === name),
    );
  return tables[lastPlace]?.name === name ? tables[lastPlace] : undefined;
}

/** Where a table was found last. Most properties ask for the same one in a step, and there may be thousands. */
let lastPlace = 0;

export function partition(of: TableView | undefined, name: string): PartitionView | undefined {
  return of?.partitions.find((candidate) => candidate.name === name);
}

/** The tablets of the partitions, or undefined when one of those is not there. */
export function tabletsIn(
  observation: Observation,
  tableName: string,
  partitions: readonly string[],
): TabletView[] | undefined {
  const view = table(observation, tableName);
  const tablets: TabletView[] = [];
  for (const name of partitions) {
    const found = partition(view, name);
    if (found === undefined) return undefined;
    for (let bucket = 0; bucket < found.buckets; bucket += 1) {
      const tablet = at(observation.tablets, found.first + bucket);
      if (tablet === undefined) return undefined;
      tablets.push(tablet);
    }
  }
  return tablets;
}

/** All tablets of all tables. */
export function allTablets(observation: Observation): TabletView[] {
  const all: TabletView[] = [];
  for (const { name, partitions } of observation.tables) {
    const names = partitions.map((each) => each.name);
    for (const tablet of tabletsIn(observation, name, names) ?? []) all.push(tablet);
  }
  return all;
}

/** The tablet of that id, or undefined when it is not there. */
export function tabletWithId({ indices, tablets }: Observation, tabletId: string): TabletView | undefined {
  const index = indices.get(tabletId);
  const tablet = index === undefined ? undefined : at(tablets, index);
  return tablet?.tabletId === tabletId ? tablet : undefined;
}

/** The most tablets that can have tasks: those of the scenario, and what others have on the same cluster. */
export function mostTablets({ tablets, backends }: Observation): number {
  return backends.reduce((sum, { foreignReplicas = 0 }) => sum + foreignReplicas, tablets.size);
}

export function backendWithId({ backends }: Observation, id: string): BackendView | undefined {
  return backends.find((backend) => backend.id === id);
}

/** The backend with the scenario's name. */
export function backendNamed({ backends }: Observation, name: string): BackendView | undefined {
  return backends.find((backend) => backend.name === name);
}

/** The scenario's name of a backend; the id itself when the cluster no longer has it. */
export function backendName(observation: Observation, id: string): string {
  return backendWithId(observation, id)?.name ?? id;
}

/** Whether the same backends are there, each as alive as before; how full their disks are changes all the time. */
export function hasSameBackends(before: Observation, after: Observation): boolean {
  if (before.backends === after.backends) return true;
  const isAsBefore = ({ id, alive, decommissioned }: BackendView, nth: number): boolean => {
    const was = before.backends[nth];
    return was?.id === id && was.alive === alive && was.decommissioned === decommissioned;
  };
  return before.backends.length === after.backends.length && after.backends.every(isAsBefore);
}

/** Whether the schema of the table is being changed, as far as the kit or the target knows. */
export function isAltering({ after, ledger }: Pick<Step, 'after' | 'ledger'>, tableName: string): boolean {
  return ledger.altering.has(tableName) || table(after, tableName)?.altering === true;
}
