/**
 * Tells whether a store has answered the faults in force, by a new leader or by serving again. A fault of the table lasts
 * until then, and a row says so if its fault was ended sooner.
 */

import { durations } from '../../../host/durations.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Data } from './data.ts';
import { Membership } from './membership.ts';
import { Outages } from './outages.ts';
import { Stalls } from './stalls.ts';

/** Follows what has happened since the faults last changed. */
export class Reaction implements View {
  private readonly context: CheckContext;
  /** Whether the latest faults were at some time {@link isComplete}. It outlives them. */
  wasComplete = false;
  #changed = { line: 0, atMs: 0 };
  /** The node that led before the first of these faults. */
  #formerLeader: unknown;
  /** The line at which the driver has first named another leader. */
  #successorLine: number | undefined;
  #hasServedAgain = false;
  #wasFaultless = true;
  #nowMs = 0;
  readonly #lastingMs: number;
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #membership: Membership;
  readonly #stalls: Stalls;

  constructor(context: CheckContext) {
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#membership = context.view(Membership);
    this.#stalls = context.view(Stalls);
    const { outageMs, settleMs } = context.header.driver;
    this.#lastingMs = Number(outageMs ?? settleMs);
  }

  readonly follow: Follower = (event, line) => {
    const { ended } = this.#stalls;
    const { named, leader } = this.#membership;
    const isBeginning = event.type === 'fault' && event.edge === 'begins';
    this.#nowMs = event.atMs;
    if (event.type === 'fault') {
      this.#changed = { line, atMs: event.atMs };
      this.#successorLine = undefined;
      this.#hasServedAgain = false;
    } else if (this.#outages.isFaultless) {
      if (named.line === line && named.node) this.#formerLeader = named.node;
      else if (event.type === 'observed' && event.what === 'leader') this.#formerLeader = leader;
    } else if (named.line === line && named.node && !this.#isHit(named.node)) this.#successorLine ??= line;
    else if (ended?.isOver && ended.atLeastMs >= durations.table.noticeableStallMs) this.#hasServedAgain = true;
    const isCall = event.type === 'call' || event.type === 'answer';
    if (isCall) return;
    if (isBeginning && this.#wasFaultless) this.wasComplete = false;
    this.#wasFaultless = this.#outages.isFaultless;
    if (!this.#wasFaultless) this.wasComplete ||= this.isComplete;
  };

  /** Whether the store has answered the faults, cannot answer them, or has had all the time for that. */
  get isComplete(): boolean {
    return this.isAnswered || this.isHopeless || this.leftMs <= 0;
  }

  /** For how long the faults have been as they are. */
  get lastedMs(): number {
    return this.#nowMs - this.#changed.atMs;
  }

  /** For how much longer the faults must last if nothing answers them. */
  get leftMs(): number {
    return this.#lastingMs - this.lastedMs;
  }

  /** Whether the faults have hit a leader that the others may replace. */
  get awaitsElection(): boolean {
    return this.context.header.methods.includes('leader') && this.#isHit(this.#formerLeader);
  }

  /**
   * A store that has never stalled has not answered: its timers may still be running. Nor has one whose leader goes on
   * alone, since the others may yet replace that leader.
   */
  get isAnswered(): boolean {
    if (!this.awaitsElection) return this.#hasServedAgain && !this.isStalled;
    const isLeaderDown = this.#outages.nodes('stopped', 'frozen').some((node) => node === this.#formerLeader);
    const since = isLeaderDown ? this.#changed.line : this.#successorLine;
    return since !== undefined && this.#data.hasWrittenSince(since) && !this.isStalled;
  }

  /** Whether no node is left that could take a write, so that only the end of the faults can help. */
  get isHopeless(): boolean {
    const outages = this.#outages;
    const { fixedLeader } = this.context.header.driver;
    const writers = outages.members.filter((node) => (fixedLeader ?? node) === node);
    const areAll = (nodes: readonly string[]): boolean => writers.every((node) => nodes.includes(node));
    const down = [...outages.nodes('stopped', 'frozen'), ...outages.exited.keys()];
    return areAll(down) || (areAll([...down, ...outages.nodes('unreliable')]) && this.isStalled);
  }

  /** Whether writes stall for longer than a busy machine would explain. */
  get isStalled(): boolean {
    return (this.#stalls.current?.atLeastMs ?? 0) >= durations.table.noticeableStallMs;
  }

  #isHit(node: unknown): boolean {
    const { all, links } = this.#outages;
    return all.some((each) => each.node === node) || links.some(({ nodes }) => nodes.some((each) => each === node));
  }
}
