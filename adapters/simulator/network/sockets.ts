/** Gives each socket and server of a simulated process a simulated handle, at the places where Node.js would make a real one. */
import { Server, Socket } from 'node:net';
import { TLSSocket } from 'node:tls';
import { intercept } from '../intercept.ts';
import type { SimulatedProcess } from '../process.ts';
import { UNIX } from './addresses.ts';
import { binding, internalKey, ownerKey } from './bindings.ts';
import { ListenerHandle } from './listenerHandle.ts';
import { bytesOf, StreamHandle, unixAddress } from './streamHandle.ts';

/** The bit of libuv's flags for `ipv6Only`. */
const IPV6_ONLY = 1;

/** The simulated handle underneath a socket, also underneath TLS. */
function handleOf(socket: Socket): StreamHandle | undefined {
  const handle: { readonly _parent?: unknown } | null = Reflect.get(socket, '_handle');
  if (handle instanceof StreamHandle) return handle;
  return handle?._parent instanceof StreamHandle ? handle._parent : undefined;
}

function interceptClients(): void {
  const setHandle = internalKey(Socket.prototype, 'kReinitializeHandle');
  const { TCP } = binding('tcp_wrap');
  const ownSetHandle: (handle: StreamHandle) => void = Reflect.get(Socket.prototype, setHandle);

  intercept(Socket.prototype, 'connect', (process, args, real, socket) => {
    // Node.js would drop the handle of a destroyed socket, and make a real one.
    if (socket.destroyed) Object.assign(socket, { _handle: null, _peername: null });
    if (Reflect.get(socket, '_handle') === null) ownSetHandle.call(socket, new StreamHandle(process));
    return real.apply(socket, args);
  });

  // If a name has several addresses, Node.js tries each further one with a new handle.
  for (const prototype of [Socket.prototype, TLSSocket.prototype]) {
    intercept(prototype, setHandle, (process, [handle], real, socket) => {
      const isReal = handle instanceof Object && Object.getPrototypeOf(handle) === TCP.prototype;
      if (isReal) Reflect.apply(Reflect.get(handle, 'close'), handle, []);
      return real.call(socket, isReal ? new StreamHandle(process) : handle);
    });
  }

  // Node.js allows this only for handles of its own class.
  intercept(Socket.prototype, 'resetAndDestroy', (_process, args, real, socket) => {
    const handle: unknown = Reflect.get(socket, '_handle');
    if (!(handle instanceof StreamHandle) || handle.endpoint?.local.port === UNIX) return real.apply(socket, args);
    const reset = (): void => void Object.assign(socket, { resetAndClosing: true }).destroy();
    if (socket.connecting) socket.once('connect', reset);
    else reset();
    return socket;
  });
}

function interceptServers(): void {
  intercept(Server.prototype, '_listen2', (process, args, real, server) => {
    const [given, port, , backlog, descriptor, flags] = args;
    if (typeof descriptor === 'number' || Reflect.get(server, '_handle') !== null) {
      process.refuse('A server on a file descriptor or on the handle of another');
    }
    const host = typeof given === 'string' && given !== '' ? given : '::';
    const address = port === UNIX ? unixAddress(host) : { host, port: Number(port) };
    Reflect.set(server, '_handle', new ListenerHandle(process, address, (Number(flags) & IPV6_ONLY) !== 0));
    const family = host.includes(':') ? 6 : 4;
    return real.call(server, host, port, port === UNIX ? UNIX : family, backlog);
  });
}

function interceptTls(): void {
  intercept(TLSSocket.prototype, '_wrapHandle', (process, [wrapped, given, ...rest], real, socket) => {
    process.world.heedNativeWork();
    const handle = given ?? Object.assign(new StreamHandle(process), { [ownerKey]: socket });
    if (handle instanceof StreamHandle) handle.encryptFor(socket);
    return real.call(socket, wrapped, handle, ...rest);
  });

  // The trace shows what the program has written, in place of what TLS makes of it.
  intercept(TLSSocket.prototype, '_writeGeneric', (process, args, real, socket) => {
    if (process.world.trace === undefined || socket.connecting) return real.apply(socket, args);
    const [, chunk, encoding] = args;
    const writes: readonly { chunk: unknown; encoding: unknown }[] = Array.isArray(chunk)
      ? chunk
      : [{ chunk, encoding }];
    const bytes = Buffer.concat(writes.map((write) => bytesOf(write.chunk, write.encoding)));
    const endpoint = handleOf(socket)?.endpoint;
    const result = real.apply(socket, args);
    endpoint?.traceMessage(bytes);
    return result;
  });
}

/** Whatever has found another way to a real handle is stopped before that gets a real socket. */
function guardRealHandles(): void {
  const { TCP } = binding('tcp_wrap');
  const { Pipe } = binding('pipe_wrap');
  const refuse = (process: SimulatedProcess): never =>
    process.refuse('A socket from net.BoundSocket, from a file descriptor or from outside the simulation');
  for (const name of ['bind', 'bind6', 'connect', 'connect6', 'listen', 'open']) intercept(TCP.prototype, name, refuse);
  for (const name of ['bind', 'connect', 'listen']) intercept(Pipe.prototype, name, refuse);
}

export function interceptSockets(): void {
  interceptClients();
  interceptServers();
  interceptTls();
  guardRealHandles();
}
