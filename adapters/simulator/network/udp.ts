/** Datagrams. Node's own handle stays, but never gets a real socket. A cut loses a datagram, and a late one is overtaken. */
import type { AsyncResource } from 'node:async_hooks';
import { intercept } from '../intercept.ts';
import { currentContext, type SimulatedProcess } from '../process.ts';
import { currentPlaces } from '../trace.ts';
import { type Address, addressInfo, destination, isLocal, isWildcard, seenFrom, sourceFor } from './addresses.ts';
import { binding, errno } from './bindings.ts';
import { describeMessage } from './messages.ts';
import { type DatagramReceiver, networkOf } from './network.ts';

const LARGEST_DATAGRAM = 65_507;
/** The bit of libuv's flags for `ipv6Only`. */
const IPV6_ONLY = 1;

class DatagramSocket implements DatagramReceiver {
  readonly process: SimulatedProcess;
  address: Address = { host: '0.0.0.0', port: 0 };
  isIpv6Only = false;
  /** Set if the socket is connected. */
  remote: Address | undefined;
  readonly #handle: object;
  readonly #context: AsyncResource = currentContext();
  readonly #stopWatching: () => void;
  #isReading = false;
  #isReferenced = true;

  constructor(process: SimulatedProcess, handle: object) {
    this.process = process;
    this.#handle = handle;
    this.#stopWatching = process.onEnd(() => {
      networkOf(process.world).receivers.remove(this);
      Reflect.apply(Reflect.get(handle, 'close'), handle, []);
    });
  }

  bind(host: string, port: number, flags: number): number {
    if (!isLocal(host)) return errno('EADDRNOTAVAIL');
    const { receivers } = networkOf(this.process.world);
    this.address = { host, port: port || receivers.freePort('server') };
    this.isIpv6Only = (flags & IPV6_ONLY) !== 0;
    return !this.process.isAlive || receivers.add(this) ? 0 : errno('EADDRINUSE');
  }

  /** It keeps its process alive while it reads and is referenced. */
  set({ isReading = this.#isReading, isReferenced = this.#isReferenced }): number {
    if (isReading && isReferenced) this.process.ref();
    if (this.#isReading && this.#isReferenced) this.process.unref();
    this.#isReading = isReading;
    this.#isReferenced = isReferenced;
    return 0;
  }

  close(): void {
    this.set({ isReading: false });
    this.#stopWatching();
    networkOf(this.process.world).receivers.remove(this);
  }

  /** Like libuv's, a send that has finished at once returns one more than its length. */
  send(bytes: Buffer, to: Address): number {
    if (bytes.length > LARGEST_DATAGRAM) return errno('EMSGSIZE');
    if (!isLocal(to.host)) return errno('ENETUNREACH');
    const receiver = networkOf(this.process.world).receivers.find(to);
    if (receiver !== undefined && this.process.isAlive) this.#carry(bytes, to, receiver.process.node.name);
    return bytes.length + 1;
  }

  receive(bytes: Buffer, sender: Address): void {
    if (this.remote !== undefined && this.remote.port !== sender.port) return;
    const handle = this.#handle;
    const from = addressInfo(seenFrom(this.address, sender));
    this.process.deliver(() => {
      if (this.#isReading) Reflect.apply(Reflect.get(handle, 'onmessage'), handle, [bytes.length, handle, bytes, from]);
    }, this.#context);
  }

  #carry(bytes: Buffer, to: Address, peer: string): void {
    const { world, node } = this.process;
    const { links, receivers } = networkOf(world);
    const link = links.between(node.name, peer);
    const message = world.trace && { id: world.trace.events.length, text: describeMessage(bytes) };
    if (message) world.trace?.record({ node: node.name, peer, kind: 'send', ...message, places: currentPlaces() });
    const { host, port } = this.address;
    const sender = { host: isWildcard(host) ? sourceFor(to.host) : host, port };
    world.schedule(links.drawLatencyMs() + links.drawLatenessMs(link), () => {
      if (link.isCut) links.counts.held += 1;
      const receiver = link.isCut ? undefined : receivers.find(to);
      if (receiver === undefined) return;
      if (message) world.trace?.record({ node: peer, peer: node.name, kind: 'receive', ...message });
      link.arrivals += 1;
      receiver.receive(bytes, sender);
    });
    link.onSent?.();
  }
}

function describe(address: Address | undefined, result: unknown): number {
  if (address === undefined) return errno('ENOTCONN');
  Object.assign(Object(result), addressInfo(address));
  return 0;
}

type Method = (socket: DatagramSocket, args: readonly unknown[]) => unknown;

const bind: Method = (socket, [host, port, flags]) => socket.bind(String(host), Number(port), Number(flags));

const connect: Method = (socket, [host, port]) => {
  socket.remote = host === undefined ? undefined : { host: destination(String(host)), port: Number(port) };
  return 0;
};

const send: Method = (socket, [, chunks, , port, host]) => {
  const to = socket.remote ?? { host: destination(String(host)), port: Number(port) };
  return socket.send(Buffer.concat(Array.isArray(chunks) ? chunks : []), to);
};

const methods: Readonly<Record<string, Method>> = {
  bind,
  bind6: bind,
  connect,
  connect6: connect,
  disconnect: connect,
  send,
  send6: send,
  recvStart: (socket) => socket.set({ isReading: true }),
  recvStop: (socket) => socket.set({ isReading: false }),
  ref: (socket) => socket.set({ isReferenced: true }),
  unref: (socket) => socket.set({ isReferenced: false }),
  getsockname: (socket, [result]) => describe(socket.address, result),
  getpeername: (socket, [result]) => describe(socket.remote, result),
  bufferSize: (_socket, [size]) => size || 212_992,
  setTTL: () => 0,
  setBroadcast: ({ process }, [isOn]) => (isOn ? process.refuse('A UDP broadcast') : 0),
  open: ({ process }) => process.refuse('A UDP socket on a file descriptor'),
};

export function interceptUdp(): void {
  const { prototype } = binding('udp_wrap').UDP;
  const sockets = new WeakMap<object, DatagramSocket>();
  const socketOf = (process: SimulatedProcess, handle: object): DatagramSocket => {
    const socket = sockets.get(handle) ?? new DatagramSocket(process, handle);
    sockets.set(handle, socket);
    return socket;
  };
  for (const [name, method] of Object.entries(methods)) {
    intercept(prototype, name, (process, args, _real, handle) => method(socketOf(process, handle), args));
  }
  intercept(prototype, 'close', (_process, args, real, handle) => {
    sockets.get(handle)?.close();
    return real.apply(handle, args);
  });
  for (const name of Object.getOwnPropertyNames(prototype).filter((each) => /Multicast|Membership/.test(each))) {
    intercept(prototype, name, (process) => process.refuse('UDP multicast'));
  }
}
