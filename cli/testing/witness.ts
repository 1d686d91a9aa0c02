import type { ObjectStore } from '../../adapters/objects/store.ts';
import { createBucketReader } from '../../adapters/starrocks/sharedData/bucket.ts';
import type { Draw } from '../../adapters/testing/scenarios.ts';
import type { TestClient } from '../../adapters/testing/servers.ts';
import type { SnapshotFolderView } from '../../model/views/sharedData.ts';
import { Folders } from '../../properties/questions/index.ts';

const volume = 'builtin_storage_volume';

/** The table that the loads go to. */
export const loadsTable = 'CREATE TABLE d1.t1 (k INT, v VARCHAR(64)) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS 1';

/** Works on a cluster with shared data, remembers what was acknowledged, and tells what is missing after a kill. */
export class Witness {
  /** Statements that were answered. */
  statements = 0;
  /** Why the work has ended. */
  failure: unknown;
  readonly #store: ObjectStore;
  readonly #bucket: string;
  readonly #draw: Draw;
  /** Loads that were acknowledged, and all that may be there. */
  #loads = new Set<string>();
  readonly #tried = new Set<string>();
  /** The loads that had been acknowledged before the job of a snapshot was there. */
  readonly #captured = new Map<string, ReadonlySet<string>>();
  /** The newest snapshot that was seen FINISHED. */
  #finished = '';
  /** Marks of all objects by key, as they were listed last. */
  #objects: ReadonlyMap<string, string> = new Map();
  /** Since then something may have been deleted. */
  #mayHaveDeleted = false;

  constructor(store: ObjectStore, bucket: string, draw: Draw) {
    this.#store = store;
    this.#bucket = bucket;
    this.#draw = draw;
  }

  async begin(client: TestClient): Promise<void> {
    await client.query('CREATE DATABASE d1');
    await client.query(loadsTable);
    await client.query('ADMIN SET FRONTEND CONFIG ("automated_cluster_snapshot_interval_seconds" = "60")');
    await client.query('ADMIN SET AUTOMATED CLUSTER SNAPSHOT ON');
  }

  /** Loads, snapshots and garbage collections until something fails. */
  async work(client: TestClient): Promise<void> {
    this.failure = undefined;
    try {
      for (;;) {
        if (this.#draw(3) > 0) await this.#load(client);
        else await this.#letHappen(client);
        this.statements += 1;
        await this.#look(client);
      }
    } catch (error) {
      this.failure = error;
    }
  }

  async #load(client: TestClient): Promise<void> {
    const load = `l${this.#tried.size}`;
    this.#tried.add(load);
    await client.query(`INSERT INTO d1.t1 WITH LABEL ${load} VALUES (1, "${load}")`);
    this.#loads.add(load);
  }

  async #letHappen(client: TestClient): Promise<void> {
    this.#mayHaveDeleted = true;
    const isVacuum = this.#draw(6) === 0;
    await client.query(isVacuum ? 'CALL chaos.vacuum(FALSE)' : `CALL chaos.advance(${1 + this.#draw(40)})`);
  }

  async #look(client: TestClient): Promise<void> {
    const jobs = await client.query('SELECT snapshot_name, state FROM information_schema.cluster_snapshot_jobs');
    for (const [name, state] of jobs.rows) {
      if (name === null || name === undefined) continue;
      if (!this.#captured.has(name)) this.#captured.set(name, new Set(this.#loads));
      if (state === 'FINISHED' && name > this.#finished) this.#finished = name;
    }
    const objects = await this.#store.list('');
    this.#objects = new Map(objects.map(({ key, etag }) => [key, etag]));
    this.#mayHaveDeleted = false;
  }

  /** What the store has lost of what it had acknowledged, before the server can make up for it. */
  async lost(): Promise<readonly string[]> {
    const complete = await this.#complete();
    const isKept = this.#finished === '' || complete.some(({ name }) => name >= this.#finished);
    const objects = new Map((await this.#store.list('')).map(({ key, etag }) => [key, etag]));
    const known = this.#mayHaveDeleted ? [] : [...this.#objects];
    const gone = known.filter(([key]) => !objects.has(key)).map(([key]) => key);
    const changed = known.filter(([key, etag]) => objects.has(key) && objects.get(key) !== etag).map(([key]) => key);
    // The load under way may write its version over one that the last restore has left behind.
    return [...(isKept ? [] : [this.#finished]), ...gone, ...(changed.length > 1 ? changed : [])];
  }

  /** What the cluster contradicts of what it had acknowledged. */
  async contradicted(client: TestClient): Promise<readonly string[]> {
    // First a statement: with it a server that has gone on makes up for what the store did not take.
    const finished = await client.column(
      "SELECT snapshot_name FROM information_schema.cluster_snapshot_jobs WHERE state = 'FINISHED'",
    );
    const complete = new Set((await this.#complete()).map(({ name }) => name));
    const broken = finished.filter((name) => name !== null && !complete.has(name));
    return [
      ...broken.map((name) => `${name} is FINISHED, but not complete`),
      ...(await this.#wrongRows(client, this.#loads)),
    ];
  }

  /** Restores every complete snapshot, the newest one last; answers how many, and what was wrong afterwards. */
  async restoreAll(client: TestClient): Promise<{ readonly restored: number; readonly wrong: readonly string[] }> {
    const wrong: string[] = [];
    const snapshots = await this.#complete();
    for (const snapshot of snapshots) {
      await client.query(`CALL chaos.restore('${this.#fileFor(snapshot)}')`);
      wrong.push(...(await this.#wrongRows(client, this.#captured.get(snapshot.name) ?? new Set())));
      this.#loads = new Set((await client.column('SELECT v FROM d1.t1')).filter((load) => load !== null));
    }
    return { restored: snapshots.length, wrong };
  }

  async #wrongRows(client: TestClient, loads: ReadonlySet<string>): Promise<readonly string[]> {
    const found = new Set(await client.column('SELECT v FROM d1.t1'));
    const missing = [...loads].filter((load) => !found.has(load)).map((load) => `${load} is missing`);
    const strange = [...found]
      .filter((load) => load === null || !this.#tried.has(load))
      .map((load) => `${load} is new`);
    return [...missing, ...strange];
  }

  /** Complete snapshots in the bucket, the newest last. */
  async #complete(): Promise<readonly SnapshotFolderView[]> {
    const placeOf = (key: string): string => `s3://${this.#bucket}/${key}`;
    const reader = createBucketReader(this.#store, { prefix: '', placeOf });
    const { folders } = await reader.view(await reader.list(), []);
    return folders.filter(Folders.isRestorable).sort((left, right) => (left.name < right.name ? -1 : 1));
  }

  #fileFor({ volume: location, serviceId, name }: SnapshotFolderView): string {
    return JSON.stringify({
      cluster_snapshot: {
        cluster_snapshot_path: `${location}/${serviceId}/meta/image/${name}`,
        storage_volume_name: volume,
      },
      storage_volumes: [
        { name: volume, type: 'S3', location, properties: [{ key: 'aws.s3.region', value: 'us-east-1' }] },
      ],
    });
  }
}
