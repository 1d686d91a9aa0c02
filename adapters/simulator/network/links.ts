/** The links between the nodes of a world: how long a packet takes, and what goes wrong on its way. */
import type { Draws } from '../random/draws.ts';
import type { World } from '../world.ts';
import { Stalls } from './stalls.ts';

/** One direction between two nodes. */
export type Link = readonly [from: string, to: string];

export interface Lateness {
  /** The share of packets that are late, from 0 to 1. */
  readonly share: number;
  readonly maxMs: number;
}

export interface Resets {
  /** The share of packets with which the connection is reset, from 0 to 1. */
  readonly share: number;
  /** The share of those that do not arrive. The sender cannot tell them from the others. */
  readonly lostShare: number;
}

/** The state of one direction. Sockets keep it, so that a packet costs no search. */
export interface LinkState {
  isCut: boolean;
  /** Draws how late the next packet is. */
  lateMs: (() => number) | undefined;
  resets: Resets | undefined;
  /** How many packets with data have arrived. */
  arrivals: number;
  /** Told of each message, before its sender goes on. */
  onSent: (() => void) | undefined;
  /** What sends the packets that a cut holds back. */
  readonly held: Set<() => void>;
}

export function soundLink(): LinkState {
  return { isCut: false, lateMs: undefined, resets: undefined, arrivals: 0, onSent: undefined, held: new Set() };
}

/** TCP sends a lost packet again after a wait that grows. Under the kit's real partitions, Linux is told to wait this long at most. */
export const RETRANSMISSION_MS = 1000;

export class Links {
  /** How long a packet takes on a sound link. */
  latency = { leastMs: 1, mostMs: 3 };
  /** How many packets each fault has hit so far, which proves that it took effect. */
  readonly counts = { held: 0, delayed: 0, reset: 0 };
  readonly draws: Draws;
  readonly #world: World;
  readonly #states = new Map<string, LinkState>();

  constructor(world: World) {
    this.#world = world;
    this.draws = world.draws('network');
  }

  between(from: string, to: string): LinkState {
    const key = `${from}\n${to}`;
    const state = this.#states.get(key) ?? soundLink();
    this.#states.set(key, state);
    return state;
  }

  /** Cuts exactly these directions. TCP delivers what was sent meanwhile once its direction is whole again. */
  cut(links: readonly Link[]): void {
    for (const state of this.#states.values()) state.isCut = false;
    for (const [from, to] of links) this.between(from, to).isCut = true;
    for (const { isCut, held } of this.#states.values()) {
      if (isCut) continue;
      for (const send of held) this.#world.schedule(this.draws.integer(1, RETRANSMISSION_MS), send);
      held.clear();
    }
  }

  /**
   * Makes packets late in exactly these directions. A connection keeps its order, but may be overtaken by another. A late packet may also
   * arrive in two pieces.
   */
  delay(links: readonly Link[], { share, maxMs }: Lateness = { share: 0, maxMs: 0 }): void {
    this.#makeLate(links, () => (this.draws.chance(share) ? this.draws.integer(1, maxMs) : 0));
  }

  /** In place of a delay, lets exactly these directions stall again and again, for up to so long. */
  stall(links: readonly Link[], maxMs: number): void {
    const stalls = new Stalls(this.draws, links, maxMs);
    this.#makeLate(links, (link) => stalls.waitMs(link, this.#world.nowMs));
  }

  /** Resets connections in exactly these directions, just before or after a packet arrives. Either way the answer is lost. */
  reset(links: readonly Link[], resets?: Resets): void {
    for (const state of this.#states.values()) state.resets = undefined;
    for (const [from, to] of links) this.between(from, to).resets = resets;
  }

  /**
   * Calls `action` as soon as so many further messages have been sent in these directions. Gives a function that calls it off.
   * @param sort an `answer` counts only once something has arrived in the other direction.
   */
  afterMessages(
    links: readonly Link[],
    count: number,
    sort: 'message' | 'answer',
    action: (last: Link) => void,
  ): () => void {
    let left = count;
    const callOff = (): void => {
      for (const link of links) this.between(...link).onSent = undefined;
    };
    for (const [from, to] of links) {
      const back = this.between(to, from);
      const before = back.arrivals;
      this.between(from, to).onSent = () => {
        if (sort === 'message' || back.arrivals > before) left -= 1;
        if (left > 0) return;
        callOff();
        action([from, to]);
      };
    }
    return callOff;
  }

  drawLatencyMs(): number {
    return this.draws.integer(this.latency.leastMs, this.latency.mostMs);
  }

  /** What the next packet takes beyond the latency. */
  drawLatenessMs(link: LinkState): number {
    const lateMs = link.lateMs?.() ?? 0;
    if (lateMs > 0) this.counts.delayed += 1;
    return lateMs;
  }

  /** When the connection of the next packet is reset, if it is. */
  drawReset({ resets }: LinkState): 'before it' | 'after it' | undefined {
    if (resets === undefined || !this.draws.chance(resets.share)) return undefined;
    this.counts.reset += 1;
    return this.draws.chance(resets.lostShare) ? 'before it' : 'after it';
  }

  #makeLate(links: readonly Link[], lateMs: (link: Link) => number): void {
    for (const state of this.#states.values()) state.lateMs = undefined;
    for (const link of links) this.between(...link).lateMs = () => lateMs(link);
  }
}
