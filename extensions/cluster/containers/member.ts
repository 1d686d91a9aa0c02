import { type ContainerRuntimeClient, GenericContainer, RandomPortGenerator } from 'testcontainers';
import { isLoopback } from '../../../adapters/loopback.ts';
import { launch, noWait } from '../../host/containers/launch.ts';
import type { ContainerDefinition } from './definition.ts';
import type { ClusterNetwork } from './network.ts';

/** A container of a cluster. */
export interface Member {
  /** Its host name. */
  readonly name: string;
  readonly address: string;
  readonly containerId: string;
}

/** A container with a port that is reached from here. */
export interface PublishedMember extends Member {
  readonly published: { readonly host: string; readonly port: number };
}

/** What a member needs beside its definition. */
export interface MemberStart {
  readonly client: ContainerRuntimeClient;
  readonly network: ClusterNetwork;
  readonly labels: Readonly<Record<string, string>>;
  readonly name: string;
  /** Other names under which its neighbours reach it. */
  readonly aliases?: readonly string[];
}

/** Starts a container. Whether what runs in it works is for others to find out. */
export async function startMember(definition: ContainerDefinition, start: MemberStart): Promise<Member> {
  const address = start.network.nextAddress();
  const container = await launch(containerOf(definition, start, address), start.name);
  return { name: start.name, address, containerId: container.getId() };
}

/** Starts a container and publishes one of its ports, which stays the same when the container is started again. */
export async function startPublished(
  definition: ContainerDefinition,
  start: MemberStart & { readonly port: number },
): Promise<PublishedMember> {
  const address = start.network.nextAddress();
  const port = await new RandomPortGenerator().generatePort();
  const published = containerOf(definition, start, address).withExposedPorts({ container: start.port, host: port });
  const container = await launch(published, start.name);
  return {
    name: start.name,
    address,
    containerId: container.getId(),
    published: { host: container.getHost(), port },
  };
}

function containerOf(definition: ContainerDefinition, start: MemberStart, address: string): GenericContainer {
  const { image, command, environment, memoryGiB, mounts = {} } = definition;
  const { client, name, aliases = [], network, labels } = start;
  const isLocal = isLoopback(client.info.containerRuntime.host);
  const container = new MemberContainer(image, { network, name, aliases, address, isLocal })
    .withName(`${network.name}-${name}`)
    .withHostname(name)
    .withLabels(labels)
    .withEnvironment({ ...environment })
    .withBindMounts(Object.entries(mounts).map(([target, source]) => ({ source, target, mode: 'ro' })))
    .withResourcesQuota(memoryGiB === undefined ? {} : { memory: memoryGiB })
    // The library's own cleaner gets the socket of the engine and a port on all interfaces. The kit's guard does without both.
    .withAutoCleanup(false)
    .withWaitStrategy(noWait);
  return command === undefined ? container : container.withCommand([...command]);
}

interface Place {
  readonly network: ClusterNetwork;
  readonly name: string;
  readonly aliases?: readonly string[];
  readonly address: string;
  /** The engine runs on this machine. */
  readonly isLocal: boolean;
}

/** Where a member stands in a network, as the engine wants it. */
export function endpointOf({ name, aliases = [], address }: Pick<Place, 'name' | 'aliases' | 'address'>) {
  return { Aliases: [name, ...aliases], IPAMConfig: { IPv4Address: address } };
}

class MemberContainer extends GenericContainer {
  readonly #place: Place;

  constructor(image: string, place: Place) {
    super(image);
    this.#place = place;
    this.withNetworkMode(place.network.name);
  }

  protected override async beforeContainerCreated(): Promise<void> {
    const { network, isLocal } = this.#place;
    this.createOpts.NetworkingConfig = { EndpointsConfig: { [network.name]: endpointOf(this.#place) } };
    // A cluster that anybody may log in to is nobody's business outside.
    if (isLocal) this.hostConfig.PortBindings = onLoopback(this.hostConfig.PortBindings);
  }
}

function onLoopback(bindings: unknown): unknown {
  const ports = Object.entries<readonly object[]>({ ...(bindings ?? {}) });
  return Object.fromEntries(
    ports.map(([port, places]) => [port, places.map((place) => ({ ...place, HostIp: '127.0.0.1' }))]),
  );
}
