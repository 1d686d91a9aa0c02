import { TargetError } from '../../../adapters/adapter.ts';
import { joinNodes } from '../../../adapters/starrocks/nodes/registration.ts';
import type { Topology } from '../../../model/scenario.ts';
import { BOOT_MS } from '../../simulation/launching/started.ts';
import { ports } from './addresses.ts';
import { Backends } from './backends.ts';
import { backendConfiguration, durabilitySettings, frontendConfiguration, type Timings } from './configuration.ts';
import { expectFaultyDisks } from './diskFaults.ts';
import { Frontends } from './frontends.ts';
import { Partitions } from './partitions.ts';
import { type Launch, launchFor } from './preflight.ts';
import type { SupervisorFiles } from './supervisor/orders.ts';
import { Supervisor } from './supervisor.ts';

/** What cluster is started. */
export interface ClusterPlan {
  /** An unpacked release, or the `output` of a build. It is only read. */
  readonly folder: string;
  readonly frontends: number;
  readonly topology: Topology;
  readonly timings: Timings;
  /** The least time that a clone takes. */
  readonly cloneMs: number;
  readonly logFiles?: SupervisorFiles['logFiles'];
  /** Its nodes can lose power, and their disks can run full. */
  readonly hasDiskFaults?: boolean | undefined;
  /** Ends it, also while it starts. */
  readonly signal?: AbortSignal | undefined;
  /** Receives warnings for the user. */
  readonly tell?: ((line: string) => void) | undefined;
}

/** A cluster in namespaces of its own. Nothing of it outlives its supervisor, or this process. */
export interface Cluster {
  readonly supervisor: Supervisor;
  readonly frontends: Frontends;
  readonly backends: Backends;
  readonly partitions: Partitions;
}

/**
 * Starts a complete cluster, and waits until all of its nodes are alive.
 * @throws TargetError with the cause when it cannot run here, or a node does not come up
 */
export async function startCluster(plan: ClusterPlan): Promise<Cluster> {
  const { timings, cloneMs, logFiles, hasDiskFaults, signal } = plan;
  const launch = launchOf(plan);
  if (hasDiskFaults === true) await expectFaultyDisks();
  const supervisor = new Supervisor(launch, { logFiles, cloneMs, hasDiskFaults });
  signal?.addEventListener('abort', () => void supervisor.close());
  const partitions = new Partitions(supervisor);
  const frontends = new Frontends(
    supervisor,
    partitions,
    plan.frontends,
    frontendConfiguration(launch.folder, timings),
  );
  const backends = new Backends(supervisor, partitions, [
    ...backendConfiguration(timings),
    ...durabilitySettings(launch.folder, 'be'),
  ]);
  const cluster = { supervisor, frontends, backends, partitions };
  try {
    await startNodes(cluster, plan.topology);
    return cluster;
  } catch (error) {
    await supervisor.close();
    throw error;
  }
}

async function startNodes({ supervisor, frontends, backends }: Cluster, topology: Topology): Promise<void> {
  const [, ...started] = await Promise.all([
    frontends.startLeader(),
    ...topology.backends.map(({ disks }) => backends.start(disks)),
  ]);
  const frontend = frontends.targetOn();
  await joinNodes({
    frontend,
    backends: { members: started.map(({ host }) => ({ name: host, address: host })), heartbeatPort: ports.heartbeat },
    computeNodes: { members: [], heartbeatPort: ports.heartbeat },
    limitMs: BOOT_MS,
    expectHope: () => backends.expectRunning(),
    lastWords: () => supervisor.order('lastWords', frontend.host),
  });
  await frontends.startFollowers();
}

/**
 * How the processes of this cluster are started.
 * @throws TargetError with the cause when they cannot run here
 */
export function launchOf({
  folder,
  frontends,
  topology,
  logFiles,
  tell = () => {},
}: Omit<ClusterPlan, 'timings' | 'cloneMs'>): Launch {
  try {
    return launchFor(folder, { frontends, backends: topology.backends.length }, logFiles ?? [], tell);
  } catch (error) {
    throw error instanceof Error ? new TargetError('unable', error.message, error) : error;
  }
}
