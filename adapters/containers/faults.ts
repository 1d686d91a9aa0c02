import { readFileSync } from 'node:fs';
import { posix } from 'node:path';
import type { CommandKind } from '../../model/scenario.ts';
import { TargetError } from '../adapter.ts';
import type { FaultInjector, FaultyBackend } from '../starrocks/live/faultInjector.ts';
import { archiveOf } from './archive.ts';
import type { Outage } from './definition.ts';
import type { Engine } from './engine.ts';
import { endpointOf, type Member } from './member.ts';
import type { ClusterNetwork } from './network.ts';
import { expectRunning } from './runtime.ts';

/** A node that can be taken away, and how. */
export interface Mortal {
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
  readonly backends: readonly Mortal[];
  /** Absent where the network does not allow it. */
  readonly filterClones?: FilterClones | undefined;
  /** Scenarios know a crash of the FE only on clusters with shared data. */
  readonly sharedData: SharedDataNodes | undefined;
}

/**
 * Crashes nodes by what can happen to a machine: its processes are killed, it stands still, or it is cut off. Which of them
 * depends on the node only, so that a scenario that is run again sees the same.
 */
export function containerFaults(client: Engine, cluster: FaultyCluster): FaultInjector {
  const { network, members, backends, sharedData, filterClones } = cluster;
  const away = new Set<Member>();
  /** What each backend is to have, once any was made there. One that is away gets it when it is back. */
  const filters = new Map<Member, readonly CloneFault[]>();
  const filter = async (member: Member, faults = filters.get(member)): Promise<void> => {
    if (faults === undefined) return;
    filters.set(member, faults);
    if (away.has(member)) return;
    await filterClones?.(member, faults);
    if (faults.length === 0) filters.delete(member);
  };
  const turn = (member: Member, { do: kind, on }: { readonly do: CloneFault; readonly on: boolean }): Promise<void> =>
    filter(member, [...(filters.get(member) ?? []).filter((each) => each !== kind), ...(on ? [kind] : [])]);
  const crash = async (mortal: Mortal): Promise<void> => {
    if (away.has(mortal.member)) return;
    away.add(mortal.member);
    await takeAway(client, network, mortal);
  };
  const restart = async (mortal: Mortal): Promise<void> => {
    if (!away.has(mortal.member)) return;
    await bringBack(client, network, mortal);
    away.delete(mortal.member);
    await filter(mortal.member);
  };
  // A node that has ended by itself is not started again: the cluster would be blamed for what happened meanwhile.
  const confirm = (): Promise<void> =>
    expectRunning(
      client,
      members.filter((member) => !away.has(member)),
    );
  const startFrontend = async ({ frontend, frontendAnswers }: SharedDataNodes): Promise<void> => {
    if (!away.has(frontend)) return;
    await restart(killed(frontend));
    await frontendAnswers();
  };
  const heal = async (): Promise<void> => {
    if (sharedData !== undefined) await startFrontend(sharedData);
    await Promise.all([...filters.keys()].map((member) => filter(member, [])));
    await Promise.all([...backends, ...(sharedData?.computeNodes ?? []).map(killed)].map(restart));
    await confirm();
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
      ...(backends.length === 0 ? [] : (['crashBackend', 'restartBackend'] as const)),
      ...(filterClones === undefined ? [] : cloneFaults),
      ...(sharedData === undefined ? [] : (['crashFrontend', 'restartFrontend'] as const)),
      ...(sharedData?.restoreFile === undefined ? [] : (['restore'] as const)),
      'heal',
    ]),
    inject: async (command, backend) => {
      switch (command.do) {
        case 'stallClones':
        case 'failClones':
          return turn(backendIn(cluster, backend).member, command);
        case 'crashBackend':
          return crash(backendIn(cluster, backend));
        case 'restartBackend':
          return restart(backendIn(cluster, backend));
        case 'crashFrontend':
          return crash(killed(known(sharedData, 'the FE').frontend));
        case 'restartFrontend':
          return startFrontend(known(sharedData, 'the FE'));
        case 'heal':
          return heal();
        default:
          throw new TargetError('unable', `containers cannot do ${command.do}`);
      }
    },
    meansOf: () => 'the definition of the containers',
    restore,
    confirm,
    heal,
  };
}

/** The FE lists a backend by its name or by its address, whichever it prefers. */
function backendIn({ backends }: FaultyCluster, backend: FaultyBackend | undefined): Mortal {
  const found = backends.find(({ member: { name, address } }) => [name, address].includes(backend?.host ?? ''));
  return known(found, `the backend ${backend?.name} at ${backend?.host}`);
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
  { container: { dockerode } }: Engine,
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
  { container: { dockerode } }: Engine,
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
  { container: { dockerode } }: Engine,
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
