import type { Frame } from './frames.ts';
import { type Line, SteppingError } from './line.ts';
import { Notices } from './notices.ts';
import { VirtualClock } from './virtualClock.ts';
import { VirtualNetwork } from './virtualNetwork.ts';

/** No request takes so much virtual time. */
const PATIENCE_MS = 600_000;
/** Nor do frontend and backends have so much to say in one moment. */
const MOST_TURNS_AT_ONCE = 100_000;
const LINE_FEED = 0x0a;
const empty = Buffer.alloc(0);

/** Steps a frontend and its backends in turn. Nothing happens, and no time passes, but during its methods. */
export class Simulation {
  readonly clock = new VirtualClock();
  readonly notices = new Notices();
  /** How many turns the frontend has had. */
  turns = 0;
  /** Called once a thread is held while a client waits. That client steps nothing until this resolves, so others can. */
  suspend: (() => Promise<void>) | undefined;
  /** Called for each call of the frontend, until the network is replaced. */
  onCall: ((request: Buffer) => void) | undefined;
  readonly #line: Line;
  readonly #outbox: Frame[] = [];
  /** What takes the answer to each request, by its id. */
  readonly #open = new Map<number, (answer: Frame) => unknown>();
  /** The answers to statements, by the ids of their requests. They come over the MySQL port, in real time. */
  readonly #arrivals = new Map<number, Promise<unknown>>();
  #network: VirtualNetwork | undefined;
  #requests = 0;
  #turnsAtOnce = 0;

  constructor(line: Line, nowMs: number) {
    this.#line = line;
    this.clock.nowMs = nowMs;
  }

  /** Forgets all backends, and gives the network for the next ones. */
  newNetwork(): VirtualNetwork {
    this.clock.clear();
    this.onCall = undefined;
    this.#open.clear();
    this.#arrivals.clear();
    this.#network = new VirtualNetwork((request) => this.#request('call', request));
    return this.#network;
  }

  /** Takes the calls that the frontend has made before the kit's first turn. */
  hear(frames: readonly Frame[]): void {
    for (const frame of frames) this.#take(frame);
  }

  /**
   * Has the agent carry out one of `Orders.java`.
   * @throws SteppingError when it cannot
   */
  async order(name: string, argument: string | number = ''): Promise<string> {
    return (await this.until(this.#request('order', Buffer.from(`${name}\n${argument}`)), false)).toString();
  }

  /** Lets in a statement that has just been sent to the MySQL port. Resolves when it has been answered, as time passes. */
  admit(answer: Promise<unknown>): Promise<unknown> {
    const arrived = Promise.allSettled([answer]);
    return new Promise((resolve) => this.#arrivals.set(this.#post('statement', empty, resolve), arrived));
  }

  /** Lets in a statement of another client, if one waits. */
  admitOthers(): void {
    this.#outbox.push({ kind: 'statement', id: 0, payload: empty });
  }

  /** Lets time pass up to a moment, and everything happen that is due then. */
  advanceTo(ms: number): Promise<void> {
    return this.#run(() => ms, false);
  }

  /** The same up to a moment that may come closer with each call of the frontend to a backend. */
  advanceUntil(ms: () => number): Promise<void> {
    return this.#run(ms, false);
  }

  /** Lets just so much time pass as some work of the backends needs. */
  async until<T>(work: Promise<T>, isClientWaiting = true): Promise<T> {
    const endMs = this.clock.nowMs + PATIENCE_MS;
    let isDone = false;
    const finish = (): void => {
      isDone = true;
    };
    work.then(finish, finish);
    await this.#run(() => (isDone ? this.clock.nowMs : endMs), isClientWaiting);
    if (isDone) return work;
    throw new SteppingError(`the frontend has not answered in ${PATIENCE_MS / 1000} s of virtual time`);
  }

  async #run(endMs: () => number, isClientWaiting: boolean): Promise<void> {
    const { clock } = this;
    for (;;) {
      clock.fire();
      // Backends wait for nothing but promises, timers and replies, so after this they are all quiet.
      await new Promise((resolve) => setImmediate(resolve));
      if (this.#outbox.length === 0 && clock.nowMs >= endMs()) return;
      if (isClientWaiting && this.suspend !== undefined && this.notices.isHolding) {
        await this.suspend();
        continue;
      }
      const turn = await this.#line.turn(this.#outbox.splice(0), Math.min(endMs(), clock.nextMs), isClientWaiting);
      // No backend may work while an answer is on its way, or real time would decide whether a call or a timer is first.
      await Promise.all(turn.frames.map(({ kind, id }) => kind === 'reply' && this.#arrivals.get(id)));
      this.#moveTo(turn.nowMs);
      // Replies reach the backends before their timers fire.
      await Promise.all(turn.frames.map((frame) => this.#take(frame)));
    }
  }

  #moveTo(nowMs: number): void {
    this.turns += 1;
    this.#turnsAtOnce = nowMs === this.clock.nowMs ? this.#turnsAtOnce + 1 : 0;
    if (this.#turnsAtOnce > MOST_TURNS_AT_ONCE)
      throw new SteppingError('the frontend calls its backends without end, and lets no time pass');
    this.clock.nowMs = nowMs;
  }

  #take(frame: Frame): unknown {
    if (frame.kind === 'call') return this.#deliver(frame);
    if (frame.kind === 'notice') return this.notices.hear(frame.payload.toString());
    const take = this.#open.get(frame.id);
    this.#open.delete(frame.id);
    this.#arrivals.delete(frame.id);
    return take?.(frame);
  }

  #deliver({ id, payload }: Frame): void {
    const end = payload.indexOf(LINE_FEED);
    this.onCall?.(payload.subarray(end + 1));
    const answer = (reply?: Buffer): void =>
      void this.#outbox.push({ kind: reply === undefined ? 'refusal' : 'reply', id, payload: reply ?? empty });
    if (this.#network === undefined) answer();
    else this.#network.deliver(payload.toString('latin1', 0, end), payload.subarray(end + 1), answer);
  }

  #request(kind: 'call' | 'order', request: Buffer): Promise<Buffer> {
    return new Promise((resolve, reject) =>
      this.#post(kind, request, ({ kind: how, payload }) =>
        how === 'reply' ? resolve(payload) : reject(new SteppingError(payload.toString('utf8', 0, 1_000))),
      ),
    );
  }

  #post(kind: Frame['kind'], payload: Buffer, take: (answer: Frame) => unknown): number {
    this.#requests = (this.#requests % 2 ** 30) + 1;
    this.#open.set(this.#requests, take);
    this.#outbox.push({ kind, id: this.#requests, payload });
    return this.#requests;
  }
}
