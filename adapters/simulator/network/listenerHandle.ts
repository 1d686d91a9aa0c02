/** What a `net.Server` has in place of libuv's handle. Node.js calls its methods by these names. */
import type { AsyncResource } from 'node:async_hooks';
import { currentContext, type SimulatedProcess } from '../process.ts';
import { type Address, addressInfo, isLocal, UNIX } from './addresses.ts';
import { errno } from './bindings.ts';
import type { Endpoint } from './endpoint.ts';
import { type Listener, networkOf } from './network.ts';
import { StreamHandle } from './streamHandle.ts';

export class ListenerHandle implements Listener {
  readonly process: SimulatedProcess;
  readonly address: Address;
  readonly isIpv6Only: boolean;
  /** Set by Node.js. */
  onconnection: ((status: number, handle: StreamHandle) => void) | undefined;
  /** A server whose handle lacks this method gives its path as its address. */
  readonly getsockname: ((result: object) => number) | undefined;
  readonly #context: AsyncResource = currentContext();
  #stopWatching: (() => void) | undefined;
  #isReferenced = true;

  /** Call it within the process. */
  constructor(process: SimulatedProcess, { host, port }: Address, isIpv6Only: boolean) {
    this.process = process;
    this.address = { host, port: port || networkOf(process.world).listeners.freePort('server') };
    this.isIpv6Only = isIpv6Only;
    const getsockname = (result: object): number => {
      Object.assign(result, addressInfo(this.address));
      return 0;
    };
    this.getsockname = port === UNIX ? undefined : getsockname;
  }

  get #isListening(): boolean {
    return this.#stopWatching !== undefined;
  }

  listen(): number {
    if (!this.process.isAlive) return 0;
    if (this.address.port !== UNIX && !isLocal(this.address.host)) return errno('EADDRNOTAVAIL');
    if (!networkOf(this.process.world).listeners.add(this)) return errno('EADDRINUSE');
    this.#stopWatching = this.process.onEnd(() => this.close());
    if (this.#isReferenced) this.process.ref();
    return 0;
  }

  accept(endpoint: Endpoint): void {
    this.process.deliver(() => {
      if (this.#isListening) this.onconnection?.(0, new StreamHandle(this.process, endpoint));
      else endpoint.close('reset');
    }, this.#context);
  }

  fchmod(): number {
    return 0;
  }

  ref(): void {
    if (this.#isListening && !this.#isReferenced) this.process.ref();
    this.#isReferenced = true;
  }

  unref(): void {
    if (this.#isListening && this.#isReferenced) this.process.unref();
    this.#isReferenced = false;
  }

  close(): void {
    this.unref();
    this.#stopWatching?.();
    this.#stopWatching = undefined;
    networkOf(this.process.world).listeners.remove(this);
  }
}
