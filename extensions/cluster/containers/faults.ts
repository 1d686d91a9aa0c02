import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import { TargetError } from '../../../adapters/adapter.ts';
import type { FaultInjector } from '../../../adapters/starrocks/live/faultInjector.ts';
import { type Machines, NodeFaults, type Outage } from '../../../adapters/starrocks/nodes/faults.ts';
import type { CommandKind } from '../../../model/scenario.ts';
import { archiveOf } from './archive.ts';
import type { EngineCalls } from './engineCalls.ts';
import { endpointOf, type Member } from './member.ts';
import type { ClusterNetwork } from './network.ts';
import { expectRunning } from './running.ts';

/** A node that can be taken away, and how. */
interface Mortal {
  readonly member: Member;
  readonly outage: Outage;
}

/** The nodes of a cluster with shared data, whose FE can crash and be restored. */
export interface SharedDataNodes {
  readonly frontend: Member;
  readonly computeNodes: readonly Member[];
  /** Where the FE looks for the file of a restore; undefined when it does not. */
  readonly restoreFile: string | undefined;
  /** Waits until an FE that was started answers. */
  frontendAnswers(): Promise<void>;
  /** Waits, not for ever, until the FE has noticed that its compute nodes are away. */
  computeNodesMissed(): Promise<void>;
}

const cloneFaults = ['stallClones', 'failClones'] as const;
export type CloneFault = (typeof cloneFaults)[number];

/** Gives a backend that runs exactly these faults. */
export type FilterClones = (member: Member, faults: readonly CloneFault[]) => Promise<void>;

/** Whom faults may come over. */
export interface FaultyCluster {
  readonly network: ClusterNetwork;
  /** All nodes; each must run unless a fault has taken it away. */
  readonly members: readonly Member[];
  readonly backends: readonly Member[];
  /** What a crash does to them, in turn; all are killed when absent. */
  readonly outages?: readonly Outage[];
  /** Absent where the network does not allow it. */
  readonly filterClones?: FilterClones | undefined;
  /** Scenarios know a crash of the FE only on clusters with shared data. */
  readonly sharedData: SharedDataNodes | undefined;
}

/** The faults of a cluster in containers: those of any backends that the kit starts, and with shared data those of its frontend. */
export function containerFaults(client: EngineCalls, cluster: FaultyCluster): FaultInjector {
  const { network, members, backends, sharedData, outages = ['kill'] } = cluster;
  const away = new Set<Member>();
  const crash = async (mortal: Mortal): Promise<void> => {
    if (away.has(mortal.member)) return;
    away.add(mortal.member);
    await takeAway(client, network, mortal);
  };
  const restart = async (mortal: Mortal): Promise<void> => {
    if (!away.has(mortal.member)) return;
    await bringBack(client, network, mortal);
    away.delete(mortal.member);
  };
  const confirm = (): Promise<void> =>
    expectRunning(
      client,
      members.filter((member) => !away.has(member)),
    );
  const means = 'the definition of the containers';
  const ofBackends = new NodeFaults(machinesOf(cluster, { away, crash, restart, confirm }), {
    outages,
    injectorName: means,
  });
  const startFrontend = async ({ frontend, frontendAnswers }: SharedDataNodes): Promise<void> => {
    if (!away.has(frontend)) return;
    await restart(killed(frontend));
    await frontendAnswers();
  };
  const heal = async (): Promise<void> => {
    if (sharedData !== undefined) await startFrontend(sharedData);
    await Promise.all((sharedData?.computeNodes ?? []).map(killed).map(restart));
    await ofBackends.heal();
  };
  // In the order of the documentation: the leader with the file, then the compute nodes.
  const restore = async (file: string): Promise<void> => {
    const nodes = known(sharedData, 'the FE');
    if (nodes.restoreFile === undefined) throw new TargetError('unable', 'the frontend has no restoreFile');
    await Promise.all([nodes.frontend, ...nodes.computeNodes].map(killed).map(crash));
    await putFile(client, nodes.frontend, nodes.restoreFile, readFileSync(file));
    await startFrontend(nodes);
    // The snapshot says that they are alive, and nobody could tell when that has become true again.
    await nodes.computeNodesMissed();
    await heal();
  };
  return {
    commands: new Set<CommandKind>([
      ...(backends.length === 0 ? [] : ofBackends.commands),
      ...(sharedData === undefined ? [] : (['crashFrontend', 'restartFrontend'] as const)),
      ...(sharedData?.restoreFile === undefined ? [] : (['restore'] as const)),
      'heal',
    ]),
    inject: async (command, backend) => {
      switch (command.do) {
        case 'crashFrontend':
          return crash(killed(known(sharedData, 'the FE').frontend));
        case 'restartFrontend':
          return startFrontend(known(sharedData, 'the FE'));
        case 'heal':
          return heal();
        default:
          return ofBackends.inject(command, backend);
      }
    },
    nameOfInjector: () => means,
    restore,
    confirm,
    heal,
  };
}

/** How containers are stopped and started. */
interface Power {
  readonly away: ReadonlySet<Member>;
  crash(mortal: Mortal): Promise<void>;
  restart(mortal: Mortal): Promise<void>;
  confirm(): Promise<void>;
}

function machinesOf({ backends, filterClones }: FaultyCluster, { away, crash, restart, confirm }: Power): Machines {
  // The FE lists a backend by its name or by its address, whichever it prefers.
  const on = (host: string): Member =>
    known(
      backends.find(({ name, address }) => [name, address].includes(host)),
      `the backend at ${host}`,
    );
  /** What each backend is to have, once any was made there. One that is away gets it when it is back. */
  const filters = new Map<Member, readonly CloneFault[]>();
  const filter = async (member: Member, faults = filters.get(member)): Promise<void> => {
    if (faults === undefined || (faults.length === 0 && !filters.has(member))) return;
    filters.set(member, faults);
    if (away.has(member)) return;
    await filterClones?.(member, faults);
    if (faults.length === 0) filters.delete(member);
  };
  return {
    switches: filterClones === undefined ? [] : cloneFaults,
    takeAway: (host, outage) => crash({ member: on(host), outage }),
    bringBack: (host, outage) => restart({ member: on(host), outage }).then(() => filter(on(host))),
    turn: ({ host, name, on: isOn }) =>
      filter(
        on(host),
        cloneFaults.filter((each) => (each === name ? isOn : filters.get(on(host))?.includes(each))),
      ),
    expectRunning: confirm,
  };
}

function killed(member: Member): Mortal {
  return { member, outage: 'kill' };
}

function known<T>(found: T | undefined, whom: string): T {
  if (found !== undefined) return found;
  throw new TargetError('unable', `${whom} is in no container that could be stopped`);
}

/** Works on a container that has ended as well. */
async function putFile(
  { container: { dockerode } }: EngineCalls,
  { name, containerId }: Member,
  path: string,
  content: Uint8Array,
): Promise<void> {
  try {
    const archive = archiveOf(posix.basename(path), content);
    await dockerode.getContainer(containerId).putArchive(archive, { path: posix.dirname(path) });
  } catch (error) {
    const why = error instanceof Error ? error.message : String(error);
    throw new TargetError(
      'unable',
      `${path} cannot be written in ${name}; correct restoreFile or leave it out: ${why}`,
      error,
    );
  }
}

async function takeAway(
  { container: { dockerode } }: EngineCalls,
  network: ClusterNetwork,
  { member: { containerId }, outage }: Mortal,
): Promise<void> {
  const container = dockerode.getContainer(containerId);
  switch (outage) {
    case 'kill':
      return void (await container.kill({ signal: 'SIGKILL' }));
    case 'pause':
      return void (await container.pause());
    case 'disconnect':
      return void (await dockerode.getNetwork(network.id).disconnect({ Container: containerId, Force: true }));
    default:
      return outage satisfies never;
  }
}

/** Ends whatever keeps a container from working. */
async function bringBack(
  { container: { dockerode } }: EngineCalls,
  network: ClusterNetwork,
  { member }: Mortal,
): Promise<void> {
  const container = dockerode.getContainer(member.containerId);
  const { State, NetworkSettings } = await container.inspect();
  if (State.Paused) await container.unpause();
  if (NetworkSettings.Networks[network.name] === undefined) {
    const joining = { Container: member.containerId, EndpointConfig: endpointOf(member) };
    await dockerode.getNetwork(network.id).connect(joining);
  }
  if (!State.Running) await container.start();
}
