/**
 * Keeps passwords off the network. The clients have no TLS, and MySQL, PostgreSQL, Redis and etcd give the password to
 * whoever answers in the server's place. MongoDB and S3 only prove that they know it.
 */

import { BlockList, isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import { isLoopback } from '../../../adapters/loopback.ts';
import { endpointIn } from './addresses.ts';
import { type ClientOptions, Misfit } from './client.ts';

type Interfaces = NodeJS.Dict<readonly { readonly address: string; readonly cidr: string | null }[]>;

/** The names that Docker and Podman give to the bridges of their containers. */
const CONTAINER_BRIDGE = /^(docker\d+|br-[0-9a-f]{12}|(cni-)?podman\d+)$/;

/** Whether packets to a host never leave this machine. A name may stand for anything, so only `localhost` counts. */
export function isOnThisMachine(host: string, interfaces: Interfaces = networkInterfaces()): boolean {
  if (!isIPv4(host) || isLoopback(host)) return isLoopback(host);
  const own = new BlockList();
  for (const [name, addresses = []] of Object.entries(interfaces))
    for (const { address, cidr } of addresses.filter((each) => isIPv4(each.address))) {
      if (CONTAINER_BRIDGE.test(name) && cidr !== null) own.addSubnet(address, Number(cidr.split('/')[1]));
      else own.addAddress(address);
    }
  return own.check(host);
}

/**
 * @param servers those that get this password; the nodes and proxies when absent.
 * @throws Misfit if the password would travel to another machine.
 */
export function expectLocalLogin(
  { addresses, nodes, entry = [], password }: ClientOptions,
  servers: readonly string[] = [...nodes, ...entry],
): void {
  if (!password) return;
  for (const server of servers) {
    const host = endpointIn(addresses[server])?.host;
    if (host !== undefined && !isOnThisMachine(host))
      throw new Misfit(
        `the password would travel to ${server} (${host}) without TLS. Forward its port to 127.0.0.1, as with ssh -L, and give that port in addresses`,
      );
  }
}
