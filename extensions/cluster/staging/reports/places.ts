import type { Observation, TabletView } from '../../../../adapters/adapter.ts';
import { bucketKeys } from '../../../../adapters/starrocks/statements/bucketKeys.ts';
import type { Places } from '../../../../adapters/starrocks/statements/script.ts';
import type { TabletRef } from '../../../../model/scenario.ts';
import { Cluster } from '../../../../properties/questions/index.ts';
import { DATABASE, expanded, word } from './shell.ts';

/** The backends of a script. Each is found by what it holds when it is first named, since tablets lie elsewhere on each cluster. */
export class ScriptBackends {
  /** How many backends the script adds. */
  spares = 0;
  readonly #variables = new Map<string, string>();

  /** The variable with the address of a backend that was bound. */
  hostOf(backend: string): string {
    return `$${this.#variables.get(backend)}`;
  }

  /** The line that gives a backend its variable, unless it has one. */
  bind(backend: string, seen: Observation): readonly string[] {
    if (this.#variables.has(backend)) return [];
    const value = this.#lookUp(backend, seen);
    const variable = /^b\d+$/.test(backend) ? backend : `backend${this.#variables.size + 1}`;
    this.#variables.set(backend, variable);
    return [`${variable}=${value}`];
  }

  /** What the names of a scenario stand for in the script, at this moment. */
  placesAt(seen: Observation): Places {
    const backendId = (name: string): string => expanded(`$(id_of ${this.hostOf(name)})`);
    return {
      home: DATABASE,
      backendId,
      presentBackendId: backendId,
      backendAddress: (name) => `${expanded(this.hostOf(name))}:9050`,
      tabletId: (ref) => expanded(`$(tablet_id ${word(ref.table)} ${numberOf(ref, seen)})`),
      replicaId: () => '-1',
      keys: (table, partitions) => {
        const all = Cluster.table(seen, table)?.partitions ?? [];
        return all.flatMap(({ name, buckets }, p) =>
          partitions.includes(name) ? bucketKeys(buckets).map((k) => [p, k] as const) : [],
        );
      },
    };
  }

  #lookUp(backend: string, seen: Observation): string {
    const id = Cluster.backendNamed(seen, backend)?.id;
    if (id === undefined) {
      this.spares += 1;
      return `\${SPARE${this.spares}:?}`;
    }
    for (const { name } of seen.tables) {
      const rows = tabletsOf(name, seen).flatMap(({ replicas }) =>
        replicas.toSorted((one, other) => Number(one.ReplicaId) - Number(other.ReplicaId)),
      );
      const nth = rows.findIndex(({ BackendId }) => BackendId === id) + 1;
      if (nth > 0) return `$(host_of_replica ${word(name)} ${nth})`;
    }
    return `$(${['empty_host_except', ...[...this.#variables.keys()].map((each) => this.hostOf(each))].join(' ')})`;
  }
}

/** The tablets of a table, in the order of their ids. */
export function tabletsOf(table: string, seen: Observation): readonly TabletView[] {
  const own = Cluster.allTablets(seen).filter((tablet) => tablet.table === table);
  return own.toSorted((one, other) => Number(one.tabletId) - Number(other.tabletId));
}

function numberOf({ table, partition, bucket }: TabletRef, seen: Observation): number {
  return tabletsOf(table, seen).findIndex((each) => each.partition === partition && each.bucket === bucket) + 1;
}
