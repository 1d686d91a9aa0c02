/**
 * Measures for how long no write was acknowledged in each episode, and judges that by the driver's budget. A store with
 * shards has stalled for as long as any of them has.
 */

import type { CheckContext } from '../../../history/checker.ts';
import type { HistoryEvent } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import { allowanceFor, MACHINE_LOSS } from '../../driver/budget.ts';
import { asReplicated, asSharded } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { Data } from '../../state/data.ts';
import type { Write } from '../../state/dataset.ts';
import { Losses } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { outlook } from '../../state/quorum.ts';
import { type Episode, Episodes, type Moment } from './episodes.ts';
import { HangingWrites } from './hangingWrites.ts';

/** So many acknowledgements in a row for each node are all but certain to include one of every shard. */
const IN_A_ROW_PER_NODE = 20;

/** The longest time without an acknowledgement. */
export interface Stall {
  readonly ms: number;
  readonly endMs: number;
  readonly lines: readonly number[];
  /** Whether the faults left too few nodes to take a write. The kit then decides how long the stall lasts. */
  readonly wasHopeless: boolean;
  /** Whether it was still going on when the faults were ended, when the kit gave up, or when the run was cut short. */
  readonly end: 'by itself' | 'with the fault' | 'never' | 'unseen';
}

/** Only the load tries without a pause, so an idle cluster has no stalls. */
export class Stalls {
  readonly #longest = new Map<Episode, Stall>();
  /** The last acknowledgement; undefined while nobody writes. */
  #since: Moment | undefined;
  #isLoaded = false;
  #wasHopeless = false;
  /** Since when the store has promised to serve, without a break. */
  #promisedMs: number | undefined = 0;
  /** The episode in which the stall that is under way has begun. */
  #episode: Episode | undefined;
  /** Since a store that may have shards has refused or held a write: the acknowledgements in a row, with the first of them. */
  #inARow: { count: number; first?: Moment } | undefined;
  readonly #hanging = new HangingWrites();
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #episodes: Episodes;
  readonly #losses: Losses;

  constructor(
    private readonly driver: Store,
    private readonly context: CheckContext,
  ) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#episodes = context.view(Episodes);
    this.#losses = context.view(Losses);
  }

  /** Undefined if no load ran in the episode. */
  of(episode: Episode): Stall | undefined {
    return this.#longest.get(episode);
  }

  take(event: HistoryEvent, line: number, method: string | undefined): void {
    const { atMs } = event;
    const { sent, written } = this.#data;
    if (sent && this.#mayHaveShards) this.#hanging.send(sent, atMs);
    else if (written) this.#answered(written, { line, atMs });
    else if (event.type === 'fault' || this.#episodes.current?.began.line === line) this.#changed({ line, atMs });
    else if (event.type === 'observed' && event.what === 'load') this.#load(event.value === true);
    else if (event.type === 'ended') this.#measure({ line, atMs }, 'unseen');
    else if (event.type === 'waited' && event.for === 'service' && !this.#data.hasWrittenSince(event.since))
      this.#measure({ line, atMs }, 'never');
    else if (method === 'restoreQuorum') this.#promisedMs = atMs;
  }

  get #mayHaveShards(): boolean {
    return asReplicated(this.driver) === undefined && this.#outages.members.length > 1;
  }

  /** The acknowledgements of the other shards must not end the stall of one. */
  #answered(write: Write, now: Moment): void {
    const [inARow, { length }] = [this.#inARow, this.#outages.members];
    const isHeld = this.#hanging.answer(write, now.atMs) && this.#isLoaded;
    if (isHeld || write.answer !== 'ok')
      this.#inARow = this.#mayHaveShards && this.#isLoaded ? { count: 0 } : undefined;
    else if (inARow === undefined) this.#served(now);
    else {
      inARow.first ??= now;
      inARow.count += 1;
      if (inARow.count < IN_A_ROW_PER_NODE * length) return;
      this.#endRefusals();
      this.#since &&= now;
    }
  }

  #endRefusals(): void {
    if (this.#inARow?.first) this.#served(this.#inARow.first);
    this.#inARow = undefined;
  }

  #load(isOn: boolean): void {
    this.#endRefusals();
    this.#isLoaded = isOn;
    this.#since = undefined;
  }

  #served(now: Moment): void {
    const ended = this.#episode?.ended;
    this.#judge(now);
    this.#measure(now, ended !== undefined && ended.line > (this.#since?.line ?? 0) ? 'with the fault' : 'by itself');
    // The load pauses once a read has lacked a write.
    this.#since = this.#isLoaded && this.#data.gap === undefined ? now : undefined;
    this.#episode = this.#episodes.current;
    this.#wasHopeless = false;
  }

  #changed(now: Moment): void {
    this.#judge(this.#inARow?.first ?? now);
    const { current } = this.#episodes;
    if (this.#episode !== current) {
      // A stall that one episode has begun and the next prolongs says nothing of either.
      const isCarriedOver = (this.#episode?.ended?.line ?? 0) > (this.#since?.line ?? 0);
      if (isCarriedOver) this.#since = undefined;
      this.#episode = current;
    }
    const promised = outlook(this.driver, this.#outages);
    this.#wasHopeless ||= promised === 'need not';
    this.#promisedMs = promised === 'must' ? (this.#promisedMs ?? now.atMs) : undefined;
  }

  #measure(now: Moment, end: Stall['end']): void {
    const [since, episode] = [this.#since, this.#episode];
    if (since === undefined || episode === undefined || !this.#episodes.all.includes(episode)) return;
    const ms = now.atMs - since.atMs;
    if (ms < (this.#longest.get(episode)?.ms ?? 0)) return;
    const lines = [since.line, episode.began.line, ...(episode.ended ? [episode.ended.line] : []), now.line];
    this.#longest.set(episode, { ms, endMs: now.atMs, lines, wasHopeless: this.#wasHopeless, end });
  }

  /** The budget counts only the time in which the store has promised to serve. Of several faults, the most generous counts. */
  #judge(now: Moment): void {
    const [since, episode, { budget }] = [this.#since, this.#episode, this.driver];
    if (budget === undefined || since === undefined || episode === undefined || this.#promisedMs === undefined) return;
    const ms = now.atMs - Math.max(since.atMs, this.#promisedMs);
    const names = this.#losses.losesMachine
      ? [MACHINE_LOSS]
      : [...episode.faults, ...(episode.procedure ? ['procedure'] : [])];
    const allowedMs = Math.max(
      ...names.map((name) => allowanceFor(budget, name).stalledMs ?? Number.POSITIVE_INFINITY),
    );
    if (ms <= allowedMs || !this.#episodes.all.includes(episode)) return;
    const cause = this.#episodes.titleOf(episode) ?? 'a fault came';
    this.context.suspect({
      property: asSharded(this.driver) ? 'SC-24' : 'WQ-12',
      kind: 'stall beyond the budget',
      message: `${this.#inARow ? 'some writes were refused or held' : 'no write was acknowledged'} for ${seconds(ms)} after ${cause}, and the budget is ${seconds(allowedMs)}`,
      isLate: true,
      lines: [since.line, episode.began.line, now.line],
    });
  }
}
