/**
 * The native layer underneath `node:net` and `node:dns`. The simulation takes its place, so that sockets, HTTP and TLS stay Node's own.
 * Node.js publishes no types for it, so this file declares the parts that are used.
 */
import { Socket } from 'node:net';
import { getSystemErrorMap } from 'node:util';

/** The status is 0, or a negative error number of libuv. */
export interface Request<Results extends unknown[] = []> {
  oncomplete?: ((status: number, ...results: Results) => void) | undefined;
}

/** A native stream whose bytes come from JavaScript and go to it. TLS and the HTTP parsers read it as they read a socket. */
export interface NativeStream {
  readBuffer(bytes: Uint8Array): void;
  emitEOF(): void;
  finishWrite(request: Request, status: number): void;
  finishShutdown(request: Request, status: number): void;
  writeBuffer(request: Request | null, bytes: Uint8Array): unknown;
}

interface HandleClass {
  readonly prototype: object;
}

interface Bindings {
  js_stream: { readonly JSStream: new () => NativeStream };
  stream_wrap: { readonly streamBaseState: Int32Array; readonly kLastWriteWasAsync: number };
  tcp_wrap: { readonly TCP: HandleClass };
  pipe_wrap: { readonly Pipe: HandleClass };
  udp_wrap: { readonly UDP: HandleClass };
  cares_wrap: { readonly ChannelWrap: HandleClass };
  natives: Readonly<Record<string, string>>;
}

export const binding: <Name extends keyof Bindings>(name: Name) => Bindings[Name] = Reflect.get(process, 'binding');

const numbers = new Map([...getSystemErrorMap()].map(([number, [code]]) => [code, number]));

/** The error number of libuv for a code such as `ECONNRESET`. */
export function errno(code: string): number {
  const number = numbers.get(code);
  if (number === undefined) throw new Error(`libuv has no error ${code}`);
  return number;
}

/** A key that Node.js keeps to itself, found on an object that has it. */
export function internalKey(owner: object, description: string): symbol {
  const key = Object.getOwnPropertySymbols(owner).find((symbol) => symbol.description === description);
  if (key === undefined) throw new Error(`this release of Node.js has no ${description} to simulate`);
  return key;
}

function findOwnerKey(): symbol {
  const handle = {};
  Reflect.construct(Socket, [{ handle, readable: false }]);
  return internalKey(handle, 'owner_symbol');
}

/** Under this key a handle has its socket. */
export const ownerKey = findOwnerKey();
