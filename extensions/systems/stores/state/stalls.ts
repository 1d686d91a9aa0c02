/**
 * Measures the times in which a store takes no write from the load. A store that may have shards stalls for as long as
 * any of them refuses or holds writes.
 */

import { countOf } from '../../../../model/util/lists.ts';
import { durations } from '../../../host/durations.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Data } from './data.ts';
import type { Write } from './dataset.ts';
import { HangingWrites } from './hangingWrites.ts';
import { Outages } from './outages.ts';

/** So many acknowledgements in a row for each node are all but certain to include one of every shard. */
const IN_A_ROW_PER_NODE = 20;
/** So many between two refusals already make it doubtful that one shard has stalled all that time. */
const DOUBTFUL_PER_NODE = 8;

/** Observed just before a load that begins under a fault. The store has served until that fault, but was hardly asked. */
export const LOAD_AFTER_FAULT = 'load after the fault';

/** An event by its place and its time. */
export interface Moment {
  readonly line: number;
  readonly atMs: number;
}

/** The time between two acknowledgements, or since the last one. */
export interface Stall {
  readonly from: Moment;
  readonly to: Moment;
  /** The part for which the store is certainly to blame. For the rest of the time the kit may not have asked it. */
  readonly atLeastMs: number;
  /** The line by which the kit knew all this. The end of a partial stall is certain only after many further writes. */
  readonly knownLine: number;
  /** Whether its end was seen. */
  readonly isOver: boolean;
  /** Whether other shards may have taken writes meanwhile. */
  readonly isPartial: boolean;
}

/** The stall of some shards. */
interface PartialStall {
  /** The latest time at which a shard is known to have stalled. */
  readonly troubleMs: number;
  /** Since when the refusals have followed each other closely, and the longest that they have done so. */
  readonly steadyFromMs: number;
  readonly atLeastMs: number;
  /** The acknowledgements of the writes that were sent after that. */
  readonly row: (Moment & { readonly sentMs: number })[];
}

/** Only the load tries without a pause, so an idle cluster has no stalls. */
export class Stalls implements View {
  /** The stall that the current event has ended. */
  ended: Stall | undefined;
  /** The line at which the load began; undefined while it is off. */
  #loadLine: number | undefined;
  /** The last acknowledgement under this load. */
  #since: Moment | undefined;
  /** When the writes since then were sent. */
  #sentMs: number[] = [];
  #partial: PartialStall | undefined;
  #isAfterFault = false;
  /** Whether the latest write of a new id was refused. */
  #refusesIds = false;
  /** How long a healthy write takes. It follows quick answers at once, and slow ones only gradually. */
  #latencyMs = Number.POSITIVE_INFINITY;
  #now: Moment = { line: 0, atMs: 0 };
  readonly #hanging = new HangingWrites();
  readonly #isOneShard: boolean;
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    const { driver, methods } = context.header;
    this.#isOneShard = typeof driver.quorum === 'number' && !methods.includes('placement');
  }

  readonly follow: Follower = (event, line, call) => {
    const { sent, written } = this.#data;
    this.#now = { line, atMs: event.atMs };
    this.ended = undefined;
    if (written && call?.method === 'write') this.#refusesIds = written.answer === 'failed';
    if (sent) this.#send(sent);
    else if (written) this.#answer(written);
    else if (event.type === 'observed' && event.what === 'load') this.#restart(event.value === true ? line : undefined);
    else if (event.type === 'observed' && event.what === LOAD_AFTER_FAULT) this.#isAfterFault = true;
    else if (event.type === 'ended') this.#restart(this.#loadLine);
  };

  /** The stall that is under way, as far as it has been seen. There is none between two prompt acknowledgements. */
  get current(): Stall | undefined {
    const from = this.#since;
    if (from === undefined) return undefined;
    const stall = { from, to: this.#now, knownLine: this.#now.line, isOver: false };
    if (this.#partial) return { ...stall, atLeastMs: this.#partial.atLeastMs, isPartial: true };
    const lastTryMs = this.#lastSentBefore(this.#now.atMs - this.#marginMs);
    return lastTryMs === undefined ? undefined : { ...stall, atLeastMs: lastTryMs - from.atMs, isPartial: false };
  }

  /** A write that is answered within this time has not been held. */
  get #marginMs(): number {
    return durations.table.promptMs(this.#latencyMs);
  }

  get #mayHaveShards(): boolean {
    return !this.#isOneShard && this.#outages.members.length > 1;
  }

  /** On a full disk, a database may change rows in place for a long time while it refuses new ones. That is a stall too. */
  get #takesOnlyUpdates(): boolean {
    return this.#refusesIds && this.#partial === undefined && this.#outages.nodes('unreliable').length > 0;
  }

  #lastSentBefore(atMs: number): number | undefined {
    return this.#sentMs.findLast((sentMs) => sentMs <= atMs);
  }

  #restart(loadLine: number | undefined): void {
    this.ended = this.current;
    this.#loadLine = loadLine;
    this.#since = this.#isAfterFault ? this.#now : undefined;
    this.#isAfterFault = false;
    this.#sentMs = [];
    this.#partial = undefined;
  }

  #send(write: Write): void {
    if (this.#since !== undefined && this.#partial === undefined) this.#sentMs.push(write.sentMs);
    if (this.#mayHaveShards) this.#hanging.send(write);
  }

  #answer(write: Write): void {
    const { atMs } = this.#now;
    const hasHung = this.#hanging.hasHung(write);
    for (const overtaken of this.#hanging.answer(write, atMs)) this.#trouble(overtaken, overtaken.sentMs);
    if (write.answer !== 'ok') {
      if (this.#mayHaveShards && !hasHung && !write.isContended) this.#trouble(write, write.sentMs);
      return;
    }
    if (this.#takesOnlyUpdates) return;
    if (this.#partial === undefined) this.#serve(write);
    else if (hasHung) this.#trouble(write, atMs - this.#marginMs);
    else this.#extendRow(this.#partial, write);
    this.#latencyMs = Math.min(atMs - write.sentMs, durations.table.slowerLatencyMs(this.#latencyMs));
  }

  /** Takes note that the shard of a write has stalled from its call until some time. */
  #trouble({ called, sentMs }: Write, untilMs: number): void {
    if (this.#since === undefined || called < (this.#loadLine ?? 0)) return;
    // The other shards have gone on until the kit could tell that this write hangs.
    if (sentMs < this.#since.atMs) this.#since = { line: called, atMs: sentMs };
    const former = this.#partial ?? { troubleMs: 0, steadyFromMs: this.#since.atMs, atLeastMs: 0, row: [] };
    const troubleMs = Math.max(untilMs, former.troubleMs);
    const between = countOf(former.row, (each) => each.sentMs < sentMs);
    const steadyFromMs = between < DOUBTFUL_PER_NODE * this.#outages.members.length ? former.steadyFromMs : sentMs;
    const atLeastMs = Math.max(former.atLeastMs, troubleMs - steadyFromMs);
    this.#partial = { troubleMs, steadyFromMs, atLeastMs, row: former.row.filter((each) => each.sentMs >= troubleMs) };
  }

  /** The row must also be so old that a hanging write in it would have been noticed. */
  #extendRow({ row, troubleMs, atLeastMs }: PartialStall, { sentMs }: Write): void {
    if (sentMs >= troubleMs) row.push({ ...this.#now, sentMs });
    const [first] = row;
    const from = this.#since;
    if (first === undefined || from === undefined) return;
    const isLong = row.length >= IN_A_ROW_PER_NODE * this.#outages.members.length;
    if (!isLong || sentMs - first.sentMs < durations.table.hangMs(this.#now.atMs - sentMs)) return;
    // The first acknowledgements of the row may all be those of other shards.
    const { line, atMs } = row[this.#outages.members.length - 1] ?? first;
    const to = { line, atMs };
    this.ended = {
      from,
      to,
      knownLine: this.#now.line,
      atLeastMs,
      isOver: true,
      isPartial: true,
    };
    this.#partial = undefined;
    this.#goOn();
  }

  /** A write that was held shows a stall until its answer. A prompt one shows only that the try before it was in vain. */
  #serve({ sentMs }: Write): void {
    const from = this.#since;
    const to = this.#now;
    if (from !== undefined) {
      const marginMs = this.#marginMs;
      // Healthy writes differ in how long they take, so one that is only a little late has not been held.
      const wasHeld = to.atMs - sentMs > Math.max(marginMs, durations.table.precisionMs(0));
      const untilMs = wasHeld ? to.atMs - marginMs : this.#lastSentBefore(sentMs - marginMs);
      this.ended = {
        from,
        to,
        knownLine: this.#now.line,
        atLeastMs: Math.max(0, (untilMs ?? 0) - from.atMs),
        isOver: true,
        isPartial: false,
      };
    }
    if (this.#loadLine !== undefined) this.#goOn();
  }

  #goOn(): void {
    this.#since = this.#now;
    if (this.#sentMs.length > 0) this.#sentMs = [];
  }
}
