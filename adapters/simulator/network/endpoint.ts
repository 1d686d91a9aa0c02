/** One end of a connection, as a kernel keeps it. It outlives its process until the other end has been told. */
import type { SimulatedProcess } from '../process.ts';
import { contentOf } from '../trace.ts';
import type { World } from '../world.ts';
import { type Address, UNIX } from './addresses.ts';
import { type LinkState, type Links, soundLink } from './links.ts';
import { describeMessage } from './messages.ts';
import { placesOfMessage } from './origins.ts';

/** Node.js reads at most so many bytes at once. */
const READ_BYTES = 65_536;
/** What the buffers of both kernels hold together. A writer must wait while more than this is unread. */
const WINDOW_BYTES = 2 ** 21;
/** A reset on the way reaches the receiver of the request so much later at most. It may have answered by then, in vain. */
const RESET_SPREAD_MS = 100;

/** A write, as the trace shows it. */
interface Message {
  readonly id: number;
  readonly text: string;
}

interface Packet {
  readonly kind: 'data' | 'end' | 'reset';
  readonly sentMs: number;
  readonly dueMs: number;
  readonly chunks: Buffer[];
  /** The messages whose last byte is in this packet. Empty unless the world is traced. */
  readonly messages: Message[];
}

/** The handle in the process. Its methods are called from events of the world. */
export interface EndpointOwner {
  onReadable(): void;
  onWritable(): void;
}

export interface Side {
  readonly process: SimulatedProcess;
  readonly local: Address;
  readonly remote: Address;
}

export class Endpoint {
  readonly local: Address;
  readonly remote: Address;
  owner: EndpointOwner | undefined;
  /**
   * The bytes of TLS and HTTP/2 hold real randomness or real dates, so even their number may differ from run to run.
   * They are neither shown nor split.
   */
  isOpaque = false;
  /** After how much silence the kernel asks whether the other end is still there. */
  keepAliveMs: number | undefined;
  readonly #node: string;
  readonly #world: World;
  readonly #links: Links;
  /** The direction from this end to the other. */
  readonly #link: LinkState;
  readonly #forget: () => void;
  #peer: Endpoint = this;
  #inFlight: Packet[] = [];
  #inbox: Buffer[] = [];
  /** Bytes that were written here, and that the other process has not read. */
  #unread = 0;
  #isCarrying = false;
  #hasSentEnd = false;
  #hasReceivedEnd = false;
  #isReset = false;
  #isClosed = false;
  #hasDied = false;

  private constructor({ process, local, remote }: Side, peer: SimulatedProcess, links: Links, open: Set<Endpoint>) {
    this.local = local;
    this.remote = remote;
    this.#node = process.node.name;
    this.#world = process.world;
    this.#links = links;
    // A Unix socket does not use the network.
    this.#link = local.port === UNIX ? soundLink() : links.between(this.#node, peer.node.name);
    open.add(this);
    const stopWatching = process.onEnd(() => {
      this.#hasDied = true;
      this.close();
    });
    this.#forget = () => {
      open.delete(this);
      stopWatching();
    };
  }

  /** @param open Has both ends until they are closed. */
  static pair(one: Side, other: Side, links: Links, open: Set<Endpoint>): readonly [Endpoint, Endpoint] {
    const first = new Endpoint(one, other.process, links, open);
    const second = new Endpoint(other, one.process, links, open);
    first.#peer = second;
    second.#peer = first;
    return [first, second];
  }

  get node(): string {
    return this.#node;
  }

  get isReadable(): boolean {
    return this.#inbox.length > 0 || this.#hasReceivedEnd || this.#isReset;
  }

  /** The code of the error that a write gets now, if any. */
  get writeError(): string | undefined {
    if (this.#isClosed || this.#hasSentEnd) return 'EPIPE';
    if (!this.#isReset) return undefined;
    return this.#hasReceivedEnd ? 'EPIPE' : 'ECONNRESET';
  }

  hasRoomFor(bytes: number): boolean {
    return this.#unread + bytes <= WINDOW_BYTES;
  }

  /** Takes the bytes for good. It takes any number, so the writer must heed `hasRoomFor`. */
  write(bytes: Buffer): void {
    if (bytes.length === 0) return;
    this.#unread += bytes.length;
    const last = this.#inFlight.at(-1);
    // Writes of one moment share a packet, as they often do on a real socket.
    if (last?.kind === 'data' && last.sentMs === this.#world.nowMs) last.chunks.push(bytes);
    else this.#sendData(bytes);
    if (!this.isOpaque) this.traceMessage(bytes);
    this.#link.onSent?.();
  }

  /** Notes a message in the trace. It counts as received with the bytes that were last written. */
  traceMessage(bytes: Buffer): void {
    const { trace } = this.#world;
    if (trace === undefined || bytes.length === 0) return;
    const message = { id: trace.events.length, text: describeMessage(bytes) };
    const connection = [this.local.port, this.remote.port].sort().join();
    const details = {
      connection,
      content: `${message.text} ${contentOf(bytes)}`,
      places: placesOfMessage(message.text),
    };
    trace.record({ node: this.#node, peer: this.#peer.#node, kind: 'send', ...message, ...details });
    this.#inFlight.at(-1)?.messages.push(message);
  }

  /** The next bytes, or why there are no more. Call it only if `isReadable`. */
  read(): Buffer | 'end' | 'reset' {
    const [first] = this.#inbox;
    if (first === undefined) return this.#hasReceivedEnd ? 'end' : 'reset';
    const bytes = this.#takeUpTo(READ_BYTES, first);
    const peer = this.#peer;
    const wasFull = !peer.hasRoomFor(0);
    peer.#unread -= bytes.length;
    if (wasFull && peer.hasRoomFor(0)) this.#world.schedule(0, () => peer.owner?.onWritable());
    return bytes;
  }

  /** Ends the sending half. */
  end(): void {
    if (this.#hasSentEnd || this.#isReset || this.#isClosed) return;
    this.#hasSentEnd = true;
    this.#send('end');
  }

  /** As on Linux, a socket that is closed with unread bytes resets its connection. */
  close(how: 'orderly' | 'reset' = 'orderly'): void {
    if (this.#isClosed) return;
    if (how === 'orderly' && this.#inbox.length === 0) this.end();
    else if (!this.#isReset) this.#send('reset');
    this.#abandon();
  }

  /** The machine has lost its power. The other end learns of that only when it sends something. */
  vanish(): void {
    const peer = this.#peer;
    this.#hasDied = true;
    this.#abandon();
    if (peer.keepAliveMs !== undefined) this.#world.schedule(peer.keepAliveMs, () => peer.#send('data'));
  }

  #abandon(): void {
    this.#isClosed = true;
    this.#inbox = [];
    this.owner = undefined;
    this.#forget();
  }

  #takeUpTo(most: number, first: Buffer): Buffer {
    if (this.#inbox.length === 1 && first.length <= most) {
      this.#inbox.pop();
      return first;
    }
    let [count, length] = [0, 0];
    for (const chunk of this.#inbox) {
      if (length >= most) break;
      count += 1;
      length += chunk.length;
    }
    const chunks = this.#inbox.splice(0, count);
    const last = chunks.at(-1) ?? first;
    if (length > most) this.#inbox.unshift(last.subarray(last.length - (length - most)));
    return Buffer.concat(chunks, Math.min(length, most));
  }

  #sendData(bytes: Buffer): void {
    const { draws } = this.#links;
    const lateMs = this.#links.drawLatenessMs(this.#link);
    const isSplit = lateMs > 0 && !this.isOpaque && bytes.length > 1 && draws.chance(0.5);
    const early = isSplit ? draws.integer(1, bytes.length - 1) : 0;
    if (isSplit) this.#send('data', [bytes.subarray(0, early)]);
    this.#send('data', [isSplit ? bytes.subarray(early) : bytes], lateMs);
  }

  #send(kind: Packet['kind'], chunks: Buffer[] = [], lateMs = 0): void {
    if (this.#world.isEnded) return;
    const sentMs = this.#world.nowMs;
    const dueMs = Math.max(sentMs + this.#links.drawLatencyMs() + lateMs, this.#inFlight.at(-1)?.dueMs ?? 0);
    this.#inFlight.push({ kind, sentMs, dueMs, chunks, messages: [] });
    if (this.#link.isCut && kind === 'data') this.#links.counts.held += 1;
    if (this.#isCarrying) return;
    this.#isCarrying = true;
    this.#world.schedule(dueMs - sentMs, this.#carry);
  }

  readonly #carry = (): void => {
    if (this.#link.isCut) {
      this.#link.held.add(this.#retransmit);
      return;
    }
    const { nowMs } = this.#world;
    const peer = this.#peer;
    for (let packet = this.#inFlight[0]; packet !== undefined && packet.dueMs <= nowMs; packet = this.#inFlight[0]) {
      this.#inFlight.shift();
      peer.#receive(packet);
    }
    const [next] = this.#inFlight;
    this.#isCarrying = next !== undefined;
    if (next !== undefined) this.#world.schedule(next.dueMs - nowMs, this.#carry);
    if (peer.isReadable) peer.owner?.onReadable();
  };

  /** What a dead process has left in its socket is lost with it, as if its machine were gone. Real partitions of the kit do the same. */
  readonly #retransmit = (): void => {
    if (this.#hasDied) this.#inFlight = [{ kind: 'reset', sentMs: 0, dueMs: 0, chunks: [], messages: [] }];
    this.#carry();
  };

  #receive({ kind, chunks, messages }: Packet): void {
    if (this.#isReset) return;
    if (this.#isClosed) {
      if (kind === 'data') this.#send('reset');
    } else if (kind === 'reset') this.#reset();
    else if (kind === 'end') this.#hasReceivedEnd = true;
    else if (chunks.length > 0) {
      const reset = this.#links.drawReset(this.#peer.#link);
      if (reset !== 'before it') this.#take(chunks, messages);
      if (reset !== undefined) this.#breakOnTheWay();
    }
  }

  #take(chunks: readonly Buffer[], messages: readonly Message[]): void {
    for (const chunk of chunks) this.#inbox.push(chunk);
    this.#peer.#link.arrivals += 1;
    const [node, peer] = [this.#node, this.#peer.#node];
    for (const message of messages) this.#world.trace?.record({ node, peer, kind: 'receive', ...message });
  }

  #breakOnTheWay(): void {
    const sender = this.#peer;
    sender.#reset();
    this.#world.schedule(0, () => sender.owner?.onReadable());
    this.#world.schedule(this.#links.draws.integer(1, RESET_SPREAD_MS), () => {
      this.#reset();
      this.owner?.onReadable();
    });
  }

  #reset(): void {
    if (this.#isReset || this.#isClosed) return;
    this.#isReset = true;
    this.#inFlight = [];
    this.#world.trace?.record({ node: this.#node, peer: this.#peer.#node, kind: 'reset', text: 'connection reset' });
    if (!this.hasRoomFor(0)) this.#world.schedule(0, () => this.owner?.onWritable());
  }
}
