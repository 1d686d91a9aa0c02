import { isSnapshotCommand } from '../../../model/commands/definitions.ts';
import type { Command, Outcome } from '../../../model/scenario.ts';
import type { SharedDataSpec } from '../../../model/snapshot/commands.ts';
import type { AsyncSession, Observation } from '../../adapter.ts';
import type { ObjectStore } from '../../objects/store.ts';
import { withoutTablets } from '../../withoutTablets.ts';
import { mustDo } from '../connection/ask.ts';
import { closingOnError, type Pool } from '../connection/pool.ts';
import { sharedOutcome } from '../outcomes/sharedData.ts';
import { createBucketReader } from '../sharedData/bucket.ts';
import { createLocations, type Locations } from '../sharedData/locations.ts';
import { SharedReader } from '../sharedData/look.ts';
import { SharedNames } from '../sharedData/names.ts';
import { sharedPlainStatement } from '../statements/script.ts';
import { sharedDataStatement } from '../statements/sharedData.ts';
import { makeCluster, type PrivateCluster } from './cluster.ts';

/** The bucket of a target, as this kit reaches it. */
export interface TargetBucket {
  readonly store: ObjectStore;
  /** With which the locations of the target's volumes begin: `s3://name/`. */
  readonly name: string;
  /** With what it is opened; a cluster that is restored needs keys, and shows nobody its own. */
  readonly keys?: {
    readonly accessKey: string;
    readonly secretKey: string;
    readonly sessionToken?: string | undefined;
  };
}

/**
 * Opens a session on a private cluster with shared data, which is made anew. Its volumes lie in a folder of the run's own.
 * @throws TargetError when the conversation breaks or the target cannot make such a cluster
 */
export async function openSharedSession(
  pool: Pool,
  name: string,
  spec: SharedDataSpec,
  bucket: TargetBucket,
): Promise<AsyncSession> {
  const locations = createLocations(bucket.name, name);
  const volumes = spec.volumes.map((volume) => ({ ...volume, location: locations.real(volume.location) }));
  const cluster = await makeCluster(pool, name, { backends: [], sharedData: { ...spec, volumes } });
  return closingOnError(cluster.wire, async () => {
    const reader = new SharedReader(locations, createBucketReader(bucket.store, locations));
    const session = new SharedDataSession(cluster, reader, new SharedNames(spec, locations), locations);
    await session.observe();
    return session;
  });
}

/** One scenario on a private cluster with shared data. */
class SharedDataSession implements AsyncSession {
  readonly #cluster: PrivateCluster;
  readonly #reader: SharedReader;
  readonly #names: SharedNames;
  readonly #locations: Locations;
  /** Something was sent since the names were last looked up. */
  #isStale = false;

  constructor(cluster: PrivateCluster, reader: SharedReader, names: SharedNames, locations: Locations) {
    this.#cluster = cluster;
    this.#reader = reader;
    this.#names = names;
    this.#locations = locations;
  }

  async apply(command: Command, choices: readonly number[]): Promise<Outcome> {
    if (this.#isStale) await this.observe();
    this.#isStale = true;
    this.#reader.note(command);
    return this.#cluster.command(choices, (prelude) => this.#ask(command, prelude));
  }

  async observe(): Promise<Observation> {
    const { nowMs, sharedData, sql } = await this.#reader.look(this.#cluster.wire);
    this.#names.update(sql);
    this.#names.updateBucket(sharedData);
    this.#isStale = false;
    return withoutTablets(nowMs, sharedData);
  }

  close(): Promise<void> {
    return this.#cluster.drop();
  }

  async #ask(command: Command, prelude: readonly string[]): Promise<Outcome> {
    const { wire } = this.#cluster;
    const statement = isSnapshotCommand(command)
      ? sharedDataStatement(command, this.#names)
      : sharedPlainStatement(command);
    if (statement === undefined) {
      return { kind: 'refused', message: `${command.do} is for clusters that keep replicated tablets` };
    }
    for (const each of prelude) await mustDo(wire, each);
    if (command.do === 'createObject' && command.object.kind === 'table') {
      this.#names.creating(command.object.name, command.object.database);
    }
    const outcome = sharedOutcome(command, statement, await wire.ask(statement), this.#locations);
    if (command.do === 'enableSnapshots' && outcome.kind === 'done') this.#names.enabled(command.volume);
    if (command.do === 'restore' && outcome.kind !== 'refused') this.#names.restored();
    return outcome;
  }
}
