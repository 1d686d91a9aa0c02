import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import type { Switches } from '../../../simulation/backends/switches.ts';
import { opaque } from '../../../simulation/wire/thrift.ts';
import { callThrift, plainMethod } from '../../../simulation/wire/thriftCalls.ts';
import { hostBehind, ports } from '../addresses.ts';
import { BackendLink, type Send } from './backendLink.ts';
import { filterCalls } from './calls.ts';
import { admitDownload } from './downloads.ts';

/** A connection from one node to another, in its two halves. */
interface Passage {
  readonly near: Socket;
  readonly far: Socket;
  readonly from: BackendLink;
  readonly to: BackendLink;
  /** Calls the same node over another connection. */
  readonly send: Send;
}

/** Carries the tasks, reports and clones between the nodes, and holds, repeats or loses them as the switches of the backends say. */
export class Relay {
  readonly #cloneMs: number;
  readonly #links = new Map<string, BackendLink>();
  readonly #tabletsByPartition = new Map<number, number>();

  /** @param cloneMs the least time that a clone takes, and as in the simulation an alter task too */
  constructor(cloneMs: number) {
    this.#cloneMs = cloneMs;
  }

  /** Takes the connections that the router redirects. */
  async listen(): Promise<void> {
    await this.#serve(ports.agent, ({ near, far, to, send }) => {
      filterCalls(near, far, (method, body) => to.toBackend(method, body, send));
      filterCalls(far, near, (method, body) => to.fromBackend(method, body, send));
    });
    await this.#serve(ports.frontendRpc, ({ near, far, from, send }) => {
      filterCalls(near, far, (method, body) => from.fromBackend(method, body, send));
      far.pipe(near);
    });
    await this.#serve(ports.backendHttp, ({ near, far, from, to }) => {
      far.pipe(near);
      near.once('data', (request: Buffer) => {
        near.pause().unshift(request);
        admitDownload(request.toString('latin1'), from, to, this.#cloneMs).then(
          () => near.pipe(far),
          (error: Error) => near.destroy(error),
        );
      });
    });
  }

  /** The faults of the backend on a host. */
  switchesOf(host: string): Switches {
    return this.#linkOf(host).switches;
  }

  /** The node on a host was killed. */
  forget(host: string): void {
    this.#linkOf(host).forget();
  }

  async #serve(port: number, carry: (passage: Passage) => void): Promise<void> {
    const server = createServer({ noDelay: true }, (near) => {
      const { localAddress, remoteAddress } = near;
      if (localAddress === undefined || remoteAddress === undefined) return void near.destroy();
      const place = { host: hostBehind(localAddress), port, noDelay: true };
      const far = connect(place).on('error', () => near.destroy());
      near.on('error', () => far.destroy());
      const send: Send = (name, body) =>
        void callThrift(connect(place), { ...plainMethod(name, opaque), arguments: opaque }, body).catch(() => {});
      carry({ near, far, from: this.#linkOf(remoteAddress), to: this.#linkOf(place.host), send });
    });
    await once(server.listen(port, '0.0.0.0'), 'listening');
  }

  #linkOf(host: string): BackendLink {
    const link = this.#links.get(host) ?? new BackendLink(this.#tabletsByPartition, this.#cloneMs);
    this.#links.set(host, link);
    return link;
  }
}
