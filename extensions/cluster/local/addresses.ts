/** The addresses of a cluster's private network. Each node has its own, so all use the default ports of StarRocks. */

export const ports = {
  query: 9030,
  frontendHttp: 8030,
  frontendRpc: 9020,
  editLog: 9010,
  heartbeat: 9050,
  agent: 9060,
  backendHttp: 8040,
  brpc: 8060,
} as const;

export const SUBNET = '10.77.0.0/24';
/** The supervisor, through which all packets go. */
export const ROUTER = '10.77.0.1';
/** The relay answers for each node on the address with the same last number here. */
export const RELAY_SUBNET = '10.77.1.0/24';

/** The address of the nth frontend, from 1. */
export function frontendHost(nth: number): string {
  return `10.77.0.${1 + nth}`;
}

/** The address of the nth backend that was started, from 1. A long run comes back to those of backends that have left. */
export function backendHost(nth: number): string {
  return `10.77.0.${11 + ((nth - 1) % 240)}`;
}

/** Where the relay takes the connections that are meant for a node. */
export function relayHostOf(host: string): string {
  return host.replace('10.77.0.', '10.77.1.');
}

/** The node for which the relay has taken a connection. */
export function hostBehind(relayHost: string): string {
  return relayHost.replace('10.77.1.', '10.77.0.');
}
