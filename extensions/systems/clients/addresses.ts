/** Looks up the host and port of a server in the option `addresses` of a built-in client. */

import type { Address, ClientOptions } from './client.ts';

/** Where a server listens for TCP. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** Undefined for a socket, and for whatever is no address. */
export function endpointIn(address: Address | undefined): Endpoint | undefined {
  if (typeof address === 'number') return { host: '127.0.0.1', port: address };
  const [, host, port] = /^([\w.-]+):(\d+)$/.exec(address ?? '') ?? [];
  return host === undefined ? undefined : { host, port: Number(port) };
}

/** @throws Error if the options have no usable address for this server. */
export function endpointOf({ addresses }: Pick<ClientOptions, 'addresses'>, server: string): Endpoint {
  const endpoint = endpointIn(addresses[server]);
  if (endpoint === undefined) throw new Error(`addresses must have a port or host:port for ${server}`);
  return endpoint;
}

/** The address of a server as `host:port`. */
export function authorityOf(options: Pick<ClientOptions, 'addresses'>, server: string): string {
  const { host, port } = endpointOf(options, server);
  return `${host}:${port}`;
}
