import { isIP } from 'node:net';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { connectLive, type LiveOptions } from '../../../adapters/starrocks/live/adapter.ts';
import type { Owner } from '../../../adapters/starrocks/live/owner.ts';
import { NodeFaults, type Outage } from '../../../adapters/starrocks/nodes/faults.ts';
import { Shaper } from '../../../adapters/starrocks/nodes/shaper.ts';
import { plainDisk } from '../../../model/plainCluster.ts';
import { ports } from './addresses.ts';
import type { Cluster } from './cluster.ts';
import { ClusterDisks } from './clusterDisks.ts';
import { dropTablet } from './dropTablet.ts';

/** How a cluster is judged. */
export interface ClusterOptions extends LiveOptions {
  /** What `crashBackend` does to b1, b2, ... in turn. */
  readonly outages: readonly Outage[];
  /** Nothing is waited for after this moment of `performance.now()`. */
  readonly endMs?: number | undefined;
}

/**
 * The adapter for a cluster that the kit has started. The cluster ends when it is closed, or cannot be opened.
 * @throws TargetError when the cluster cannot be judged
 */
export async function adapterOn(cluster: Cluster, options: ClusterOptions): Promise<AsyncAdapter> {
  const { supervisor, frontends, backends } = cluster;
  const changeLeader = (): Promise<void> => frontends.changeLeader();
  const faults = new NodeFaults(backends, {
    outages: options.outages,
    injectorName: 'the build in the folder',
    changeLeader,
  });
  try {
    await frontends.warmUp();
    return await connectLive(frontends.targetOn(), {
      ...options,
      faults,
      owner: ownerOf(cluster, new ClusterDisks(cluster, (host) => faults.isAway(host)), options),
      httpEntrance: () => ({ host: frontends.running(), port: ports.frontendHttp }),
      mayConfigure: true,
      dispose: () => supervisor.close(),
    });
  } catch (error) {
    await supervisor.close();
    throw error;
  }
}

function ownerOf(
  { supervisor, backends, frontends, partitions }: Cluster,
  disks: ClusterDisks,
  { endMs, hasPrimaryKeys }: ClusterOptions,
): Owner {
  const shaper = new Shaper(backends, endMs);
  const cutOff = new Set<string>();
  const hostOf = (node: string): string => (isIP(node) === 0 ? frontends.exposedAs(node) : node);
  const hostsOf = (node: string) => (node === 'frontends' ? frontends.hosts : hostOf(node));
  return {
    shape: async (wire, topology, commands) => {
      await shaper.shape(wire, topology, commands);
      // In production a node has joined long before it loses power.
      await supervisor.order('syncDisks', null);
    },
    enlist: (wire, topology) => shaper.enlist(wire, topology),
    startBackend: () => backends.start([plainDisk]).then(({ host, port }) => `${host}:${port}`),
    cutOff: async (nodes) => {
      const [host, ...others] = nodes.map(hostOf);
      if (host === undefined) return;
      cutOff.add(host);
      await partitions.cut(host, others);
    },
    cutPower: (nodes) => disks.cutPower([...new Set(nodes.flatMap(hostsOf))]),
    fillDisks: (nodes) => disks.fill(nodes.filter((node) => isIP(node) !== 0)),
    reconnect: async () => {
      await disks.makeRoom();
      if (cutOff.size === 0) return;
      for (const host of cutOff) await partitions.cut(host, []);
      cutOff.clear();
      await frontends.recover();
    },
    ...(hasPrimaryKeys && { dropTablet: (host, tabletId) => dropTablet(supervisor, host, tabletId) }),
    holdAlters: (tabletIds, isOn) => backends.turnEverywhere('holdAlters', tabletIds, isOn),
    delayDrops: (tabletIds) => backends.turnEverywhere('delayDrops', tabletIds, true),
  };
}
