/** Looks up the host and port of a server in the option `addresses` of a built-in client. */

import type { ClientOptions } from './client.ts';

/** Where a server listens for TCP. */
export interface Endpoint {
  readonly host: string;
  readonly port: number;
}

/** @throws Error if the options have no usable address for this server. */
export function endpointOf({ addresses }: Pick<ClientOptions, 'addresses'>, server: string): Endpoint {
  const address = addresses[server];
  if (typeof address === 'number') return { host: '127.0.0.1', port: address };
  const [, host, port] = /^([\w.-]+):(\d+)$/.exec(address ?? '') ?? [];
  if (host === undefined) throw new Error(`addresses must have a port or host:port for ${server}`);
  return { host, port: Number(port) };
}

/** The address of a server as `host:port`. */
export function authorityOf(options: Pick<ClientOptions, 'addresses'>, server: string): string {
  const { host, port } = endpointOf(options, server);
  return `${host}:${port}`;
}
