import { EventEmitter, once } from 'node:events';
import type { UniqueId } from '../wire/messages/common.ts';
import type { Slot } from '../wire/messages/plans.ts';
import type { Clock } from './clock.ts';
import type { Tuple } from './evaluate.ts';
import { NotOffered, type Refusal } from './refusal.ts';

/** No statement of the kit takes so long. */
const FORGOTTEN_MS = 120_000;
/** Nor are there so many within that time. */
const MOST = 100_000;

/** Things of queries by their ids, each forgotten after a while. */
export class ById<T> {
  readonly #kept = new Map<string, T>();
  readonly #clock: Clock;

  constructor(clock: Clock) {
    this.#clock = clock;
  }

  /** What is kept under an id. */
  get(id: UniqueId): T | undefined {
    return this.#kept.get(textOf(id));
  }

  /** Keeps something. */
  keep(id: UniqueId, value: T): T {
    if (this.#kept.size >= MOST) throw new NotOffered(`more than ${MOST} queries at a time`);
    this.#kept.set(textOf(id), value);
    this.#clock.after(FORGOTTEN_MS, () => this.#kept.delete(textOf(id)));
    return value;
  }
}

/** What the instances of one query share. They hand each other their rows in memory (runtime/data_stream_mgr.cpp). */
export class Exchange {
  /** Only the first fragment that a backend gets of a query describes them. */
  slots: readonly Slot[] = [];
  readonly #parcels = new Map<string, (readonly Tuple[])[]>();
  readonly #news = new EventEmitter().setMaxListeners(0);
  #failure: Refusal | undefined;

  /** Hands over all rows of one sender. */
  send(receiver: UniqueId, nodeId: number, tuples: readonly Tuple[]): void {
    this.#parcelsFor(receiver, nodeId).push(tuples);
    this.#news.emit('news');
  }

  /** Ends the query: whoever waits for rows fails. */
  fail(failure: Refusal): void {
    this.#failure ??= failure;
    this.#news.emit('news');
  }

  /** Waits for the rows of all senders. */
  async receive(receiver: UniqueId, nodeId: number, senders: number): Promise<readonly Tuple[]> {
    const parcels = this.#parcelsFor(receiver, nodeId);
    while (this.#failure === undefined && parcels.length < senders) await once(this.#news, 'news');
    if (this.#failure !== undefined) throw this.#failure;
    return parcels.flat();
  }

  #parcelsFor(receiver: UniqueId, nodeId: number): (readonly Tuple[])[] {
    const address = `${textOf(receiver)}/${nodeId}`;
    const parcels = this.#parcels.get(address) ?? [];
    this.#parcels.set(address, parcels);
    return parcels;
  }
}

/** An id as a text, so that equal ones are the same. */
export function textOf({ hi, lo }: UniqueId): string {
  return `${hi}:${lo}`;
}
