import { createMemoryStore } from '../../adapters/objects/memoryStore.ts';
import type { Setting } from '../../model/replication/config.ts';
import { referenceRestoreFileRules } from '../../model/restore/file/rules.ts';
import { referenceSnapshotRules } from '../../model/snapshot/rules.ts';
import type { ObjectHome } from './bucket/mirror.ts';
import { wallClock } from './clusters/clock.ts';
import type { Cluster } from './clusters/cluster.ts';
import { type Clusters, newClusters } from './clusters/clusters.ts';
import { openJournal } from './clusters/journal.ts';
import { defaultTopology } from './clusters/topology.ts';
import { replay } from './journal/recovery.ts';
import type { ServeOptions } from './options.ts';
import { addProcesses } from './statements/backends.ts';
import { configureAtStart } from './statements/config.ts';
import { addStatisticsTables } from './statements/statisticsTables.ts';

/** The bucket that a server has when it is given none. */
export const defaultBucket = 'tabletproof';

/**
 * The clusters of a server that starts: as they were when the one before it ended, if it left a journal.
 * Rejects when the journal cannot be used, or the object store cannot be brought to what it says.
 */
export async function startClusters(options: ServeOptions): Promise<Clusters> {
  const { profile, rules, topology = defaultTopology, dataDirectory } = options;
  const { snapshotRules = referenceSnapshotRules, restoreFileRules = referenceRestoreFileRules } = options;
  const clock = options.clock === 'real' ? wallClock() : undefined;
  const objects: ObjectHome = options.objects ?? { store: createMemoryStore(), bucket: defaultBucket };
  const clusters = newClusters(profile, { rules, snapshotRules, restoreFileRules, objects }, topology, clock);
  addProcesses(clusters.main, options.processes ?? []);
  configure(clusters.main, options.settings ?? []);
  if (options.hasStatisticsTables === true) addStatisticsTables(clusters);
  if (dataDirectory === undefined) {
    await moveInFirst(clusters);
    return clusters;
  }
  const origin = JSON.stringify({ profile: profile.name, bucket: objects.bucket, topology });
  const journal = openJournal(dataDirectory, origin);
  try {
    const dropped = replay(clusters, journal.entries);
    // What was there before belongs to the clusters of the journal; without one it is somebody else's.
    if (journal.isNew) await moveInFirst(clusters);
    else await reconcileAll(clusters);
    journal.begin();
    for (const { name, shared } of dropped) {
      if (shared !== undefined) await shared.mirror.purge(shared.state);
      journal.append({ kind: 'cleared', cluster: name });
    }
  } catch (error) {
    journal.close();
    throw error;
  }
  clusters.journal = journal;
  return clusters;
}

function configure(cluster: Cluster, settings: readonly Setting[]): void {
  for (const setting of settings) {
    const outcome = configureAtStart(cluster, setting);
    if (outcome.kind === 'refused') throw new SettingError(outcome.message);
  }
}

/** The server cannot start with such a configuration. */
export class SettingError extends Error {
  override name = 'SettingError';
}

async function moveInFirst({ main: { shared } }: Clusters): Promise<void> {
  if (shared === undefined) return;
  const [first] = await shared.mirror.foreign(shared.state);
  if (first !== undefined) {
    throw new OccupiedBucketError(
      `the bucket holds '${first}' where the cluster would keep its own objects; start the server with the data directory ` +
        'that it had, with another bucket, or remove what is there',
    );
  }
  await shared.mirror.settle(shared.state);
}

/** Objects of somebody else are where a cluster would keep its own. */
export class OccupiedBucketError extends Error {
  override name = 'OccupiedBucketError';
}

async function reconcileAll({ main, privates }: Clusters): Promise<void> {
  for (const cluster of [main, ...privates.values()]) {
    if (cluster.shared !== undefined) await cluster.shared.mirror.reconcile(cluster.shared.state);
  }
}
