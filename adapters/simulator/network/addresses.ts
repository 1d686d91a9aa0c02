/** All nodes of a world share one machine's addresses and ports, as the real processes of a driver do. */
import { isIPv4 } from 'node:net';
import { networkInterfaces } from 'node:os';
import type { Draws } from '../random/draws.ts';

/** An IP address and a port, or the path of a Unix socket with the port `UNIX`. */
export interface Address {
  readonly host: string;
  readonly port: number;
}

export const UNIX = -1;

/** Linux hands out these ports. Those of clients are even and those of servers odd, so a client never takes a server's port. */
const FIRST_PORT = 32_768;
const PORTS = 28_232;

let ownAddresses: ReadonlySet<string> | undefined;

export function isWildcard(host: string): boolean {
  return host === '0.0.0.0' || host === '::';
}

/** Whether this is an address of the machine. No other can be reached. */
export function isLocal(host: string): boolean {
  if (host.startsWith('127.') || host === '::1' || isWildcard(host)) return true;
  ownAddresses ??= new Set(Object.values(networkInterfaces()).flatMap((all = []) => all.map(({ address }) => address)));
  return ownAddresses.has(host);
}

/** The address that a packet for this host reaches. */
export function destination(host: string): string {
  if (host === '0.0.0.0') return '127.0.0.1';
  return host === '::' ? '::1' : host.replace(/^::ffff:(?=\d+\.)/i, '');
}

/** The address from which a packet to this host is sent. */
export function sourceFor(host: string): string {
  return host.startsWith('127.') ? '127.0.0.1' : host;
}

/** A socket that is bound to `::` sees the addresses of IPv4 in the form of IPv6. */
export function seenFrom(bound: Address, { host, port }: Address): Address {
  return { host: bound.host === '::' && isIPv4(host) ? `::ffff:${host}` : host, port };
}

/** The form in which Node.js gives an address to the user. */
export function addressInfo({ host, port }: Address): { address: string; family: string; port: number } {
  return { address: host, family: host.includes(':') ? 'IPv6' : 'IPv4', port };
}

export interface Bound {
  readonly address: Address;
  readonly isIpv6Only: boolean;
}

function covers({ address: { host: own }, isIpv6Only }: Bound, host: string): boolean {
  if (own === '::') return !isIpv6Only || !isIPv4(host);
  return own === host || (own === '0.0.0.0' && isIPv4(host));
}

/** Who has bound which address, for one protocol. */
export class PortTable<Owner extends Bound> {
  readonly #owners = new Map<number, Owner[]>();
  #next: number;

  constructor(draws: Draws) {
    this.#next = draws.integer(0, PORTS / 2 - 1);
  }

  /** Ports are given in turn, so one that was asked for and closed is not soon given again. */
  freePort(use: 'client' | 'server'): number {
    for (let tries = 0; tries < PORTS / 2; tries += 1) {
      this.#next = (this.#next + 1) % (PORTS / 2);
      const port = FIRST_PORT + 2 * this.#next + (use === 'server' ? 1 : 0);
      if (!this.#owners.has(port)) return port;
    }
    throw new Error('every port of the simulated network is in use');
  }

  find({ host, port }: Address): Owner | undefined {
    return this.#owners.get(port)?.find((owner) => covers(owner, host));
  }

  /** Returns false if the address is in use. */
  add(owner: Owner): boolean {
    const { host, port } = owner.address;
    const others = this.#owners.get(port) ?? [];
    if (others.some((other) => covers(other, host) || covers(owner, other.address.host))) return false;
    this.#owners.set(port, [...others, owner]);
    return true;
  }

  remove(owner: Owner): void {
    const { port } = owner.address;
    const others = this.#owners.get(port)?.filter((other) => other !== owner) ?? [];
    if (others.length === 0) this.#owners.delete(port);
    else this.#owners.set(port, others);
  }
}
