import { isDeepStrictEqual } from 'node:util';
import { UnrestError } from '../../../../adapters/adapter.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { computeNodesOf } from '../../../../adapters/starrocks/live/sharedData/computeNodes.ts';
import { createBucketReader } from '../../../../adapters/starrocks/sharedData/bucket.ts';
import { type CatalogLook, cell, lookAtCatalog, rows } from '../../../../adapters/starrocks/sharedData/catalog.ts';
import type { Locations } from '../../../../adapters/starrocks/sharedData/locations.ts';
import { type SharedLook, SharedReader } from '../../../../adapters/starrocks/sharedData/look.ts';
import { EPOCH_MS } from '../../../../model/views/columns.ts';
import { type Cluster, JOBS } from './cluster.ts';
import { withStore } from './store.ts';
import type { Job, JobActivity } from './waiting.ts';

/** While the store is held, a job comes to a halt after fewer steps. */
const MOST_LOOKS = 8;

/** Reads a cluster, and keeps the time of its scenario. */
export class ClusterReader {
  readonly reader: SharedReader;
  readonly #cluster: Cluster;
  #catalog: CatalogLook | undefined;
  #startMs = performance.now();

  constructor(cluster: Cluster) {
    const { locations, ground } = cluster;
    this.#cluster = cluster;
    this.reader = new SharedReader(locations, createBucketReader(ground.store.objects, locations), {
      isInRealTime: true,
      nowMs: async () => this.#nowMs,
      clockMs: async () => Date.now() - EPOCH_MS,
      restoreState: async () => (await ground.leader.restoreState()) ?? 'finished',
      catalog: async (wire) => {
        this.#catalog ??= await lookTwiceIfUnreadable(wire, locations);
        return this.#catalog;
      },
      computeNodes: async (wire) => cluster.namesOf((await computeNodesOf(wire)).map(({ host }) => host)),
    });
  }

  /** The next look reads the catalog and all tables again, which is most of its cost. */
  doubtCatalog(): void {
    this.#catalog = undefined;
  }

  /**
   * Does something during which the clock of the scenario is slow. No promise about time holds for a frontend that is starting.
   * @param pace the share of the time that counts
   */
  async slowly<T>(pace: number, act: () => Promise<T>): Promise<T> {
    const fromMs = performance.now();
    return act().finally(() => {
      this.#startMs += (1 - pace) * (performance.now() - fromMs);
    });
  }

  /** All views and the bucket, as of one moment. The store must be held meanwhile. */
  async look(): Promise<SharedLook> {
    const { leader } = this.#cluster.ground;
    if (!leader.isUp) return this.reader.lookWhileDown(this.#nowMs);
    for (let nth = 0; nth < MOST_LOOKS; nth += 1) {
      const before = await this.jobs();
      const look = await this.reader.look(await leader.wire());
      if (isDeepStrictEqual(before, await this.jobs())) return look;
    }
    throw new UnrestError(`the jobs changed during each of ${MOST_LOOKS} observations`);
  }

  /** The jobs alone. */
  async jobs(): Promise<readonly Job[]> {
    const found = await rows(await this.#cluster.ground.leader.wire(), JOBS);
    return found.map((row) => ({ SNAPSHOT_NAME: cell(row, 'SNAPSHOT_NAME'), STATE: cell(row, 'STATE') }));
  }

  /** The little that a wait goes by. */
  async course(): Promise<JobActivity> {
    const { ground, locations } = this.#cluster;
    const jobs = await this.jobs();
    const listing = await withStore(ground.store, (objects) => objects.list(locations.prefix));
    const stored = new Set(listing.flatMap(({ key }) => /\/meta\/image\/([^/]+)\/.*[^/]$/.exec(key)?.[1] ?? []));
    return { jobs, stored, usedMs: ground.gate.usedMs, isArmed: ground.gate.faults.isArmed, nowMs: performance.now() };
  }

  get #nowMs(): number {
    return Math.round(performance.now() - this.#startMs);
  }
}

/** A table that cannot be read is a finding at once, so a query that has failed by accident must not pass for that. */
async function lookTwiceIfUnreadable(wire: Wire, locations: Locations): Promise<CatalogLook> {
  const look = await lookAtCatalog(wire, locations, true);
  return look.catalog.tables.every(({ loads }) => loads !== undefined) ? look : lookAtCatalog(wire, locations, true);
}
