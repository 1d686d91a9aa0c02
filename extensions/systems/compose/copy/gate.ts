/**
 * Declares the gate, a service of the kit's that relays ports on 127.0.0.1 to the services of a copy, since Docker
 * publishes no port of a closed network.
 */

import { networkInterfaces } from 'node:os';
import type { DeclaredCluster, ServicePort } from '../file/cluster.ts';
import type { Service } from '../file/project.ts';

export const GATE = 'tabletproof-gate';
const FIRST_PORT = 10_000;

/** Connects to the first of some hosts that accepts, and hands the connection to socat. It needs no module of Perl. */
const CONNECT = `$^F = 9; my ($port, @hosts) = @ARGV;
  for my $host (@hosts) {
    my $address = gethostbyname($host) or next;
    socket(S, 2, 1, 6) and connect(S, pack("S n a4 x8", 2, $port, $address)) or next;
    setsockopt(S, 6, 1, 1);
    exec "socat", "-b65536", "-", "FD:" . fileno(S);
  }`;

/** Each endpoint of the client, with the port of the gate that leads to it. */
export function gatePorts({
  nodeEndpoints,
  entry,
  locators,
}: DeclaredCluster): readonly (readonly [ServicePort, number])[] {
  return [...nodeEndpoints, ...entry, ...locators].map((endpoint, nth) => [endpoint, FIRST_PORT + nth]);
}

/** The gate's place in one network, as the engine tells it. */
interface Joined {
  readonly NetworkID: string;
  readonly Gateway: string;
  readonly IPAddress: string;
}

/**
 * The gate's own address, if this machine has an address on its bridge. A published port leads through a further relay
 * of Docker's, which takes processor time from the servers at each call. Where the engine is rootless or runs in a
 * virtual machine, that address could belong to another host, so only the published port will do.
 */
export function bridgedAddress(
  networks: readonly Joined[],
  interfaces: NodeJS.Dict<readonly { readonly address: string }[]> = networkInterfaces(),
): string | undefined {
  const isBridgedHere = ({ NetworkID, Gateway }: Joined) =>
    interfaces[`br-${NetworkID.slice(0, 12)}`]?.some(({ address }) => address === Gateway);
  return networks.find(isBridgedHere)?.IPAddress;
}

/** For a service in several networks, the name that stands for its address in each of them. */
export function namesByNetwork({ project }: DeclaredCluster, service: string): ReadonlyMap<string, string> {
  const networks = Object.keys(project.services[service]?.networks ?? {});
  return new Map(networks.length > 1 ? networks.map((each, nth) => [each, `${service}-tabletproof-${nth + 1}`]) : []);
}

/** A server may listen in only one of its networks, so each connection tries them all. */
function wayTo(cluster: DeclaredCluster, { service, port }: ServicePort): string {
  const { network_mode: mode = '' } = cluster.project.services[service] ?? {};
  const owner = mode.startsWith('service:') ? mode.slice('service:'.length) : service;
  const hosts = [...namesByNetwork(cluster, owner).values()];
  return hosts.length === 0
    ? `TCP4:${owner}:${port},nodelay`
    : `'EXEC:perl /tmp/connect ${port} ${hosts.join(' ')},nofork'`;
}

/** The settings of the gate, without its image. */
export function gate(cluster: DeclaredCluster, networks: readonly string[]): Service {
  const relays = gatePorts(cluster).map(
    ([endpoint, own]) =>
      `socat -b65536 TCP4-LISTEN:${own},fork,reuseaddr,nodelay,backlog=256 ${wayTo(cluster, endpoint)} &`,
  );
  return {
    command: ['sh', '-c', `printf %s "$0" >/tmp/connect; ${relays.join(' ') || 'sleep infinity &'} wait`, CONNECT],
    user: 'nobody',
    cap_drop: ['ALL'],
    sysctls: { 'net.ipv4.ip_forward': '0' },
    dns: ['127.0.0.1'],
    networks: Object.fromEntries(networks.map((network) => [network, null])),
    ports: gatePorts(cluster).map(([, target]) => ({ target, host_ip: '127.0.0.1' })),
  };
}
