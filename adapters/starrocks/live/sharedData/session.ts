import { isSnapshotCommand } from '../../../../model/commands/definitions.ts';
import { SCENARIO_DATABASE } from '../../../../model/replication/names.ts';
import type { Command, Outcome, Topology } from '../../../../model/scenario.ts';
import type { Restore } from '../../../../model/snapshot/commands.ts';
import { EPOCH_MS } from '../../../../model/views/columns.ts';
import type { SharedDataView } from '../../../../model/views/sharedData.ts';
import { type AsyncSession, type Observation, TargetError } from '../../../adapter.ts';
import { withoutTablets } from '../../../withoutTablets.ts';
import { askTexts, mustDo } from '../../connection/ask.ts';
import { closingOnError } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { sharedOutcome } from '../../outcomes/sharedData.ts';
import type { TargetBucket } from '../../privateCluster/sharedDataSession.ts';
import { createBucketReader } from '../../sharedData/bucket.ts';
import type { Home } from '../../sharedData/catalog.ts';
import type { Locations } from '../../sharedData/locations.ts';
import { SharedReader } from '../../sharedData/look.ts';
import { quoted } from '../../statements/quoting.ts';
import { sharedPlainStatement } from '../../statements/script.ts';
import { type SharedPlaces, sharedDataStatement } from '../../statements/sharedData.ts';
import { LiveConnection } from '../connection.ts';
import { eventually, patiently } from '../patience.ts';
import { expectHarmless } from '../refusals.ts';
import type { Site } from '../site.ts';
import { clusterObjectsReader, noClusterObjects } from './clusterObjects.ts';
import { computeNodesOf } from './computeNodes.ts';
import { Hidden } from './hidden.ts';
import { lookAtOwnCatalog, type OwnDatabases, ownDatabases } from './ownCatalog.ts';
import { placed } from './ownCommands.ts';
import { recycleBinReader, unseenRecycleBin } from './recycleBin.ts';
import { restoreFactsOf } from './restoreFacts.ts';
import { keepsFrontends, restoreSource } from './restoreSource.ts';
import { beforeOutage, type Return, restoreCluster } from './restoring.ts';

/** How long a job that is under way may take to end once snapshots are off. */
const LAST_JOB_MS = 120_000;

/** How long two jobs may take to start, beyond their intervals. */
const NEXT_JOB_MS = 30_000;

const INTERVAL = 'automated_cluster_snapshot_interval_seconds';
/** No snapshot is begun meanwhile. */
const PAUSE_SECONDS = 86_400;

/**
 * Begins a scenario on a running cluster with shared data, in databases whose names begin with one of its own.
 * @param bucket where the cluster keeps its data, as the kit reaches it
 * @throws TargetError when the conversation breaks or the bucket cannot be read
 */
export async function openLiveSharedSession(
  site: Site,
  topology: Topology,
  bucket: TargetBucket,
): Promise<AsyncSession> {
  const wire = await patiently(() => site.pool.take());
  return closingOnError(wire, async () => {
    await site.homes.sign(wire, site.clock() / 1000);
    const home = site.homes.next();
    const databases = ownDatabases(home);
    const locations = bucketAsItIs(bucket.name, topology);
    const startMs = site.clock();
    const others = site.capabilities.has('restore') ? await clusterObjectsReader(wire) : async () => noClusterObjects;
    const readBin = site.capabilities.has('recoverTable') ? recycleBinReader() : unseenRecycleBin;
    const reader = new SharedReader(locations, createBucketReader(bucket.store, locations), {
      isInRealTime: true,
      nowMs: async () => site.clock() - startMs,
      clockMs: async () => site.clock() - EPOCH_MS,
      restoreState: async () => 'finished',
      catalog: async (open) => lookAtOwnCatalog(open, locations, databases, await others(open), readBin),
      computeNodes: async (open) => (await computeNodesOf(open)).map(({ host }) => host),
    });
    const { sharedData } = await reader.look(wire);
    const connection = new LiveConnection(site, wire);
    return new LiveSharedSession(
      { site, connection, bucket, databases, locations, reader, startMs },
      new Hidden(sharedData),
    );
  });
}

/** Locations mean what they say; only the folder of the cluster's volume is looked at when it has one volume. */
function bucketAsItIs(bucket: string, { sharedData }: Topology): Locations {
  const start = `s3://${bucket}/`;
  const [only, ...others] = sharedData?.volumes ?? [];
  const folder =
    only?.location.startsWith(start) === true && others.length === 0 ? only.location.slice(start.length) : '';
  return {
    prefix: folder === '' ? '' : `${folder.replace(/\/+$/, '')}/`,
    real: (location) => location,
    symbolic: (text) => text,
    placeOf: (key) => start + key,
  };
}

/** Where a scenario happens. */
interface Scene {
  readonly site: Site;
  readonly connection: LiveConnection;
  readonly bucket: TargetBucket;
  readonly databases: OwnDatabases;
  readonly locations: Locations;
  readonly reader: SharedReader;
  /** When the scenario began, by the clock of the site. */
  readonly startMs: number;
}

class LiveSharedSession implements AsyncSession {
  readonly #scene: Scene;
  readonly #hidden: Hidden;
  #view: SharedDataView | undefined;
  /** All snapshots in the bucket, also those from before the scenario. */
  #folders: SharedDataView['bucket']['folders'] = [];
  #recycled: readonly Home[] = [];
  #isOn = false;
  /** Present while the kit keeps the FE down. */
  #outage: Return | undefined;
  /** What the interval was before it was made long for a restore. */
  #intervalSeconds: number | undefined;

  constructor(scene: Scene, hidden: Hidden) {
    this.#scene = scene;
    this.#hidden = hidden;
  }

  async prepare(command: Command): Promise<void> {
    const stopsFrontend = command.do === 'restore' || command.do === 'crashFrontend';
    if (!stopsFrontend || !this.#isOn || this.#outage !== undefined) return;
    expectHarmless(command, this.#scene.site.capabilities);
    await this.observe();
    const intervalMs = this.#view?.intervalMs ?? 0;
    if (command.do === 'restore') return this.#pause(command, intervalMs);
    // A crash shows most when it interrupts a job beside a finished snapshot, and chance seldom hits so short a time.
    await this.#rest(
      Math.min(2 * intervalMs + NEXT_JOB_MS, LAST_JOB_MS),
      ({ snapshots, jobs }) => snapshots.length > 0 && jobs.some(isUnderWay),
    );
  }

  /** A snapshot that is made, or deleted, while the cluster is stopped for a restore would confuse everybody. */
  async #pause(command: Restore, intervalMs: number): Promise<void> {
    await this.#rest(intervalMs + LAST_JOB_MS, ({ snapshots }) => snapshots.length > 0);
    this.#intervalSeconds = intervalMs / 1000;
    await this.#configure({ do: 'setConfig', name: INTERVAL, value: String(PAUSE_SECONDS) });
    await this.#rest(LAST_JOB_MS, (view) => restoreSource(command, view, this.#folders) !== undefined);
  }

  async apply(command: Command, _choices: readonly number[]): Promise<Outcome> {
    expectHarmless(command, this.#scene.site.capabilities);
    if (command.do === 'advance') return this.#letPass(command.seconds);
    if (command.do === 'heal') return this.#heal();
    if (this.#outage !== undefined) return command.do === 'restartFrontend' ? this.#heal() : whileDown(command);
    switch (command.do) {
      case 'crashFrontend':
        return this.#crash(command);
      case 'restartFrontend':
        return { kind: 'refused', message: 'the leader FE is running' };
      case 'setConfig':
        return this.#configure(command);
      case 'restore':
        return this.#restore(command);
      default:
        return this.#change(command);
    }
  }

  async observe(): Promise<Observation> {
    const { reader, site, connection, startMs } = this.#scene;
    const { nowMs, sharedData, sql } = await patiently(async () => {
      if (this.#outage !== undefined) return reader.lookWhileDown(site.clock() - startMs);
      const wire = await connection.open();
      await site.homes.sign(wire, site.clock() / 1000);
      return reader.look(wire);
    });
    this.#folders = sharedData.bucket.folders;
    this.#recycled = sql.recycled;
    this.#view = this.#hidden.without(sharedData);
    return withoutTablets(nowMs, this.#view);
  }

  async close(): Promise<void> {
    const { connection, databases } = this.#scene;
    await this.#heal();
    if (this.#isOn) await mustDo(await connection.open(), 'ADMIN SET AUTOMATED CLUSTER SNAPSHOT OFF');
    this.#isOn = false;
    await connection.leave(async (wire) => {
      await this.#rest(LAST_JOB_MS, ({ jobs }) => !jobs.some(isUnderWay));
      for (const name of await askTexts(wire, 'SHOW DATABASES')) {
        if (databases.own(name) !== undefined) await mustDo(wire, `DROP DATABASE ${quoted(name)} FORCE`);
      }
    });
  }

  /** Waits until nothing will change any more by itself, and at most so long: after OFF every snapshot goes. */
  async #letPass(seconds: number): Promise<Outcome> {
    await this.#rest(seconds * 1000, ({ jobs, snapshots, bucket }) => {
      return !this.#isOn && !jobs.some(isUnderWay) && snapshots.length + bucket.folders.length === 0;
    });
    return { kind: 'done' };
  }

  async #rest(limitMs: number, isAtRest: (view: SharedDataView) => boolean): Promise<void> {
    await eventually(limitMs, async () => {
      await this.observe();
      return this.#view !== undefined && isAtRest(this.#view) ? 'rest' : undefined;
    });
  }

  async #crash(command: Command): Promise<Outcome> {
    const { site, connection } = this.#scene;
    const wire = await connection.open();
    this.#outage = await beforeOutage(site, wire);
    await site.faults?.inject(command, undefined);
    wire.close();
    return { kind: 'done' };
  }

  /** An FE that is down is the only fault that there can be. */
  async #heal(): Promise<Outcome> {
    const outcome = await this.#scene.connection.heal();
    if (this.#outage !== undefined) await this.#goOnWith(await this.#outage());
    this.#outage = undefined;
    return outcome;
  }

  /** A frontend that was started anew has the configuration of its file. */
  async #goOnWith(wire: Wire): Promise<void> {
    const { site, connection } = this.#scene;
    connection.replace(wire);
    await site.journal?.renew(wire);
    await connection.configureAgain();
  }

  #configure(command: Extract<Command, { do: 'setConfig' }>): Promise<Outcome> {
    return this.#scene.connection.configure(command, () => this.#change(command));
  }

  /** Without a snapshot of which everything is certain the cluster is left alone, and the scenario ends. */
  async #restore(command: Restore): Promise<Outcome> {
    const view = this.#view;
    const folder = view === undefined ? undefined : restoreSource(command, view, this.#folders);
    if (view === undefined || folder === undefined) {
      return { kind: 'indefinite', message: 'there is no snapshot that could be restored for certain' };
    }
    if (!keepsFrontends(command, view))
      throw new TargetError('unable', 'the restore has other frontends than there are');
    const { site, bucket, connection } = this.#scene;
    const wire = await connection.open();
    const facts = await restoreFactsOf(wire, view, folder, bucket, site.homes.prefix);
    const restored = await restoreCluster(site, wire, command, facts);
    this.#isOn = true;
    await this.#goOnWith(restored);
    if (this.#intervalSeconds !== undefined) {
      await this.#configure({ do: 'setConfig', name: INTERVAL, value: String(this.#intervalSeconds) });
    }
    return { kind: 'done' };
  }

  async #change(command: Command): Promise<Outcome> {
    const statement = isSnapshotCommand(command)
      ? sharedDataStatement(placed(command, this.#scene.databases), this.#places())
      : sharedPlainStatement(command);
    if (statement === undefined) throw new TargetError('unable', `${command.do} is for clusters with backends`);
    this.#scene.reader.note(command);
    let isAnswered = false;
    const outcome = await this.#scene.connection.change(async (wire) => {
      const answer = await wire.ask(statement);
      isAnswered = true;
      return sharedOutcome(command, statement, answer, this.#scene.locations);
    });
    // Whoever has asked for snapshots may get them, even when the answer got lost.
    if (command.do === 'enableSnapshots' && (outcome.kind === 'done' || !isAnswered)) this.#isOn = true;
    if (command.do === 'disableSnapshots' && outcome.kind === 'done') this.#isOn = false;
    return outcome;
  }

  #places(): SharedPlaces {
    const { databases } = this.#scene;
    const catalog = this.#view?.catalog;
    return {
      databaseOf: (name) => {
        const isMeant = (known: Home): boolean => known.name === name;
        const table = catalog?.tables.find(isMeant) ?? this.#recycled.findLast(isMeant);
        return databases.real(table?.database ?? SCENARIO_DATABASE);
      },
      location: (location) => location,
      snapshotName: (job) => `no-job-${job}`,
      restore: () => ({ file: '', command: '' }),
    };
  }
}

function isUnderWay({ STATE }: SharedDataView['jobs'][number]): boolean {
  return /^(INITIALIZING|SNAPSHOTING|UPLOADING)$/.test(STATE);
}

/** The file of a restore is written from what the FE tells, so that the kit cannot make one meanwhile, and the scenario ends. */
function whileDown({ do: kind }: Command): Outcome {
  return { kind: kind === 'restore' ? 'indefinite' : 'refused', message: 'the leader FE is down' };
}
