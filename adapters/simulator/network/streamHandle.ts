/** What a `net.Socket` has in place of libuv's handle. Node.js calls its methods by these names, and expects libuv's error numbers. */
import type { AsyncResource } from 'node:async_hooks';
import type { Socket } from 'node:net';
import { resolve } from 'node:path';
import type { TLSSocket } from 'node:tls';
import { currentContext, type SimulatedProcess } from '../process.ts';
import { type Address, addressInfo, destination, isLocal, isWildcard, sourceFor, UNIX } from './addresses.ts';
import { binding, errno, ownerKey, type Request } from './bindings.ts';
import type { Endpoint, EndpointOwner } from './endpoint.ts';
import { networkOf } from './network.ts';

type ConnectRequest = Request<[handle: StreamHandle, request: object, isReadable: boolean, isWritable: boolean]>;

const HTTP2_FRAMES = Buffer.from('HTTP/2 frames');

const { JSStream } = binding('js_stream');
const { streamBaseState, kLastWriteWasAsync } = binding('stream_wrap');

/** A name that begins with a zero byte is abstract, and no file. */
export function unixAddress(path: string): Address {
  return { host: path.startsWith('\0') ? path : resolve(path), port: UNIX };
}

/** A chunk of a stream, which is bytes already or a text in this encoding. */
export function bytesOf(chunk: unknown, encoding: unknown): Uint8Array {
  if (chunk instanceof Uint8Array) return chunk;
  return Buffer.from(String(chunk), typeof encoding === 'string' && Buffer.isEncoding(encoding) ? encoding : 'utf8');
}

export class StreamHandle extends JSStream implements EndpointOwner {
  readonly #process: SimulatedProcess;
  readonly #context: AsyncResource = currentContext();
  #endpoint: Endpoint | undefined;
  #secureSocket: TLSSocket | undefined;
  #bound: Address | undefined;
  #connecting: ConnectRequest | undefined;
  #writing: Request | undefined;
  #shutdownAfterWrite: Request | undefined;
  #bytesWritten = 0;
  #isScriptWriting = false;
  #isReading = false;
  #isReadPlanned = false;
  #isDrained = false;
  #isReferenced = true;
  #isCounted = false;
  #isClosed = false;

  /** Call it within the process. */
  constructor(process: SimulatedProcess, accepted?: Endpoint) {
    super();
    this.#process = process;
    if (accepted !== undefined) this.#attach(accepted);
  }

  get bytesWritten(): number {
    return this.#bytesWritten;
  }

  get endpoint(): Endpoint | undefined {
    return this.#endpoint;
  }

  /** From now on this socket reads the handle, and gets its errors. */
  encryptFor(socket: TLSSocket): void {
    this.#secureSocket = socket;
    if (this.#endpoint !== undefined) this.#endpoint.isOpaque = true;
  }

  bind(host: string, port: number | undefined): number {
    if (!isLocal(host)) return errno('EADDRNOTAVAIL');
    this.#bound = { host, port: port || networkOf(this.#process.world).listeners.freePort('client') };
    return 0;
  }

  bind6(host: string, port: number | undefined): number {
    return this.bind(host, port);
  }

  /** A Unix socket has a path in place of the host, and no port. */
  connect(request: ConnectRequest, host: string, port?: number): number {
    if (this.#endpoint !== undefined) return errno('EISCONN');
    if (this.#connecting !== undefined) return errno('EALREADY');
    const remote = port === undefined ? unixAddress(host) : { host: destination(host), port };
    if (port !== undefined && !isLocal(remote.host)) return errno('ENETUNREACH');
    const network = networkOf(this.#process.world);
    const { host: boundHost = '::', port: boundPort } = this.#bound ?? {};
    const local = {
      host: isWildcard(boundHost) ? sourceFor(remote.host) : boundHost,
      port: port === undefined ? UNIX : (boundPort ?? network.listeners.freePort('client')),
    };
    this.#bound = local;
    this.#connecting = request;
    this.#count();
    const settle = (result: Endpoint | string): void => {
      if (typeof result !== 'string') this.#attach(result);
      this.#deliver(() => this.#finishConnecting(typeof result === 'string' ? errno(result) : 0));
    };
    network.connect({ process: this.#process, isWaiting: () => !this.#isClosed, settle }, local, remote);
    return 0;
  }

  connect6(request: ConnectRequest, host: string, port: number): number {
    return this.connect(request, host, port);
  }

  getsockname(result: object): number {
    return describe(this.#endpoint?.local ?? this.#bound, result);
  }

  getpeername(result: object): number {
    return describe(this.#endpoint?.remote, result);
  }

  setNoDelay(): number {
    return 0;
  }

  setKeepAlive(isOn: boolean, seconds: number): number {
    // Without a delay of its own, a socket has Linux's two hours.
    if (this.#endpoint !== undefined) this.#endpoint.keepAliveMs = isOn ? 1000 * (seconds || 7200) : undefined;
    return 0;
  }

  ref(): void {
    this.#isReferenced = true;
    this.#count();
  }

  unref(): void {
    this.#isReferenced = false;
    this.#count();
  }

  hasRef(): boolean {
    return this.#isReferenced;
  }

  readStart(): number {
    this.#isReading = true;
    this.#count();
    this.#planRead();
    return 0;
  }

  readStop(): number {
    this.#isReading = false;
    this.#count();
    return 0;
  }

  /** Like libuv, this ends a write at once if the kernel has room for it. Otherwise the native stream makes a request, for `onwrite`. */
  override writeBuffer(request: Request | null, bytes: Uint8Array): unknown {
    return this.#write(request, Buffer.from(bytes));
  }

  writeUtf8String(request: Request | null, text: string): unknown {
    return this.#write(request, Buffer.from(text));
  }

  writeLatin1String(request: Request | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'latin1'));
  }

  writeAsciiString(request: Request | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'ascii'));
  }

  writeUcs2String(request: Request | null, text: string): unknown {
    return this.#write(request, Buffer.from(text, 'ucs2'));
  }

  /** Unless all chunks are buffers, each is followed by its encoding. */
  writev(request: Request | null, chunks: readonly (Uint8Array | string)[], areBuffers: boolean): unknown {
    const parts: Uint8Array[] = [];
    for (let index = 0; index < chunks.length; index += areBuffers ? 1 : 2) {
      parts.push(bytesOf(chunks[index], chunks[index + 1]));
    }
    return this.#write(request, Buffer.concat(parts));
  }

  close(done?: () => void): void {
    this.#close('orderly', done);
  }

  reset(done?: () => void): number {
    this.#close('reset', done);
    return 0;
  }

  // Native code, such as TLS and HTTP/2, reaches the handle through the next five methods.

  isClosing(): boolean {
    return this.#isClosed;
  }

  onreadstart(): number {
    return this.readStart();
  }

  onreadstop(): number {
    return this.readStop();
  }

  onwrite(request: Request, chunks: readonly Buffer[]): number {
    const isNative = !this.#isScriptWriting;
    this.#isScriptWriting = false;
    const status = this.#writeStatus();
    if (status !== 0) return status;
    if (isNative && this.#endpoint !== undefined) this.#endpoint.isOpaque = true;
    const bytes = Buffer.concat(chunks);
    this.#bytesWritten += bytes.length;
    this.#endpoint?.write(bytes);
    if (isNative && this.#speaksHttp2) this.#endpoint?.traceMessage(HTTP2_FRAMES);
    this.#writing = request;
    this.#count();
    if (isNative) this.#process.world.heedNativeWork();
    // Native code must not be told within its own call.
    if (this.#endpoint?.hasRoomFor(0)) process.nextTick(() => this.#finishWriting(0));
    return 0;
  }

  onshutdown(request: Request): number {
    if (this.#endpoint === undefined || !this.#process.isAlive) return errno('ENOTCONN');
    if (this.#writing === undefined) this.#shutDown(request);
    else this.#shutdownAfterWrite = request;
    return 0;
  }

  onReadable(): void {
    if (!this.#isReadPlanned) this.#deliver(this.#read);
  }

  onWritable(): void {
    this.#deliver(() => this.#finishWriting(this.#writeStatus()));
  }

  #attach(endpoint: Endpoint): void {
    this.#endpoint = endpoint;
    endpoint.isOpaque = this.#secureSocket !== undefined;
    endpoint.owner = this;
    if (this.#isClosed) endpoint.close();
  }

  #deliver(callback: () => void): void {
    this.#process.deliver(callback, this.#context);
  }

  #later(callback: () => void, isReferenced = true): void {
    this.#process.schedule(0, callback, { context: this.#context, isReferenced });
  }

  /** As in libuv, a socket keeps its process alive while it reads, unless it is unreferenced, and while a request is under way. */
  #count(): void {
    const isWaitingForBytes = this.#isReferenced && this.#isReading && !this.#isDrained;
    const isActive = !this.#isClosed && (isWaitingForBytes || (this.#connecting ?? this.#writing) !== undefined);
    if (isActive === this.#isCounted) return;
    this.#isCounted = isActive;
    if (isActive) this.#process.ref();
    else this.#process.unref();
  }

  #finishConnecting(status: number): void {
    const request = this.#connecting;
    this.#connecting = undefined;
    this.#count();
    request?.oncomplete?.(status, this, request, status === 0, status === 0);
    this.#planRead();
  }

  get #canRead(): boolean {
    const isOpen = !this.#isDrained && !this.#isClosed && this.#connecting === undefined;
    return isOpen && this.#isReading && this.#endpoint?.isReadable === true;
  }

  #planRead(): void {
    if (this.#isReadPlanned || !this.#canRead) return;
    this.#isReadPlanned = true;
    this.#later(() => {
      this.#isReadPlanned = false;
      this.#read();
    }, false);
  }

  /** Each read is an event of its own, since Node.js runs ticks and promises between two reads. */
  readonly #read = (): void => {
    const result = this.#canRead ? this.#endpoint?.read() : undefined;
    if (result === undefined) return;
    this.#isDrained = typeof result === 'string';
    this.#count();
    this.#planRead();
    if (result === 'end') this.emitEOF();
    else if (result !== 'reset') this.readBuffer(result);
    else {
      const details = { errno: errno('ECONNRESET'), code: 'ECONNRESET', syscall: 'read' };
      const socket: Socket = this.#secureSocket ?? socketOf(this);
      socket.destroy(Object.assign(new Error('read ECONNRESET'), details));
    }
  };

  /** Apart from TLS, only HTTP/2 writes from native code. */
  get #speaksHttp2(): boolean {
    return this.#secureSocket === undefined || this.#secureSocket.alpnProtocol === 'h2';
  }

  #writeStatus(): number {
    const code = this.#endpoint === undefined ? 'EBADF' : this.#endpoint.writeError;
    return code === undefined ? 0 : errno(code);
  }

  #write(request: Request | null, bytes: Buffer): unknown {
    const status = this.#writeStatus();
    if (status === 0 && !this.#endpoint?.hasRoomFor(bytes.length)) {
      this.#isScriptWriting = true;
      return super.writeBuffer(request, bytes);
    }
    streamBaseState[kLastWriteWasAsync] = 0;
    if (status !== 0) return status;
    this.#bytesWritten += bytes.length;
    this.#endpoint?.write(bytes);
    return 0;
  }

  #finishWriting(status: number): void {
    const [request, shutdown] = [this.#writing, this.#shutdownAfterWrite];
    if (request === undefined) return;
    this.#writing = undefined;
    this.#shutdownAfterWrite = undefined;
    this.#count();
    if (shutdown !== undefined) this.#shutDown(shutdown);
    this.finishWrite(request, status);
  }

  #shutDown(request: Request): void {
    this.#endpoint?.end();
    // Node.js keeps a request, and with it the whole world, until it is finished. So it is finished for a dead process too, but silently.
    const stopWatching = this.#process.onEnd(() => {
      request.oncomplete = () => {};
      this.finishShutdown(request, 0);
    });
    this.#later(() => {
      stopWatching();
      this.finishShutdown(request, 0);
    });
  }

  #close(how: 'orderly' | 'reset', done: (() => void) | undefined): void {
    if (this.#isClosed) return;
    this.#isClosed = true;
    this.#endpoint?.close(how);
    this.#count();
    this.#later(() => {
      this.#finishConnecting(errno('ECANCELED'));
      this.#finishWriting(errno('ECANCELED'));
      done?.();
    });
  }
}

function socketOf(handle: object): Socket {
  return Reflect.get(handle, ownerKey);
}

/** Unix sockets have no address that Node.js would show. */
function describe(address: Address | undefined, result: object): number {
  if (address === undefined || address.port === UNIX) return errno('ENOTCONN');
  Object.assign(result, addressInfo(address));
  return 0;
}
