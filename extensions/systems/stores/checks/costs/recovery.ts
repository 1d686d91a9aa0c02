/** Says for the table when and how a cluster came back to normal after its faults, or which nodes did not. */

import type { CheckContext, Follower } from '../../../history/checker.ts';
import { seconds } from '../../../history/run.ts';
import { asReplicated, asSharded } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { CatchUps } from '../../state/catchUps.ts';
import { Data } from '../../state/data.ts';
import { type Readout, someOf, type Write } from '../../state/dataset.ts';
import { Outages } from '../../state/outages.ts';
import { isLazy } from '../../state/quorum.ts';
import { type Moment, Stalls } from '../../state/stalls.ts';
import { type Cell, cell, harms, timeCell, UNBOUNDED } from './cells.ts';
import { type Episode, Episodes } from './episodes.ts';

/** The methods by which a driver does an operator's work. */
const operatorMethods = new Set(['repair', 'restoreQuorum', 'replace', 'forget', 'runRecovery']);

/** What one reader has shown since the faults ended. */
interface Progress {
  /** The writes from before that it lacks, and the line of the read that has last shown that. */
  readonly lacking: readonly Write[];
  readonly line: number;
  /** The first read that lacked so many. */
  readonly since: Moment;
  /** Whether an earlier read had another result. */
  readonly hasChanged: boolean;
  /** When the latest read was sent. */
  readonly askedMs: number;
}

/** How the kit's wait for the cluster has ended. */
export type WaitOutcome = 'level' | 'late' | 'no service' | 'cut short';

/** A procedure without a fault has no end of its own, so its time counts from its beginning. */
function endOf(episode: Episode | undefined): Moment | undefined {
  return episode?.ended ?? (episode?.procedure && episode.faults.size === 0 ? episode.began : undefined);
}

/** A server that outlives its full disk recovers from the moment at which it has room, and not only once the kit has seen that. */
function recoveryFrom(episode: Episode | undefined): Moment | undefined {
  return (episode?.starts.size === 0 ? episode.relieved : undefined) ?? endOf(episode);
}

/** Follows the reads after the faults, so that the time ends at the first complete one, and not with the kit's checks. */
export class RecoveryTimer {
  private readonly driver: Store;
  /** The end of the faults from which these count. */
  #ended: Moment | undefined;
  #readers = new Map<Readout, Progress>();
  /** The latest time at which something was certainly still amiss. */
  #amissMs = 0;
  /** When the store first took a write, or had all values, after that. */
  #servedMs: number | undefined;
  #wasValueAmiss = false;
  #operatorLine = 0;
  readonly #catchUps: CatchUps;
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #episodes: Episodes;
  readonly #stalls: Stalls;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.#catchUps = context.view(CatchUps);
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#episodes = context.view(Episodes);
    this.#stalls = context.view(Stalls);
  }

  readonly follow: Follower = (event, line, call) => {
    if (event.type === 'call' && operatorMethods.has(event.method)) this.#operatorLine = line;
    const ended = recoveryFrom(this.#episodes.current);
    if (ended !== this.#ended) this.#restart(ended);
    if (ended === undefined || call === undefined || call.atMs < ended.atMs || event.type !== 'answer') return;
    const { read, written } = this.#data;
    const stall = this.#stalls.ended;
    if (written?.answer === 'ok') this.#servedMs ??= event.atMs;
    if (stall?.isPartial) this.#servedMs = Math.max(this.#servedMs ?? 0, stall.to.atMs);
    if (read) this.#read(read.copy, ended, call.atMs, { line, atMs: event.atMs });
    else if (call.method.endsWith('Value') && event.value !== 'intact' && event.error === undefined)
      this.#wasValueAmiss = true;
    const isRefusal = event.error !== undefined && call.method.startsWith('read');
    const hasFailed = written?.answer === 'failed' && this.#servedMs === undefined;
    if (hasFailed || (isRefusal && !this.#hasAnswered(call.node))) this.#amissMs = Math.max(this.#amissMs, call.atMs);
  };

  /**
   * The cell for the episodes since the cluster last came to rest.
   * @param hasLost whether the scenario has lost writes, for which the kit has then waited in vain.
   */
  cellOf(episodes: readonly Episode[], ending: WaitOutcome, now: Moment, hasLost: boolean): Cell {
    const last = episodes.at(-1);
    const ended = recoveryFrom(last);
    if (last === undefined || ended === undefined) return cell('unknown', harms.unknown, now.line);
    const ms = now.atMs - ended.atMs;
    const lines = [ended.line, now.line];
    const behind = this.#behind();
    if (ending === 'no service' || (ending === 'late' && !hasLost && behind.length === 0))
      return timeCell(cell(`not within ${seconds(ms)}`, UNBOUNDED + ms, ...lines), ms);
    if (ending === 'cut short') {
      const amissMs = Math.max(0, this.#amissMs - ended.atMs);
      if (amissMs === 0) return cell('unknown', harms.unknown, ...lines);
      return timeCell(cell(`at least ${seconds(amissMs)}`, amissMs, ...lines), amissMs);
    }
    if (behind.length > 0)
      return timeCell(cell(`${someOf(behind)} did not catch up in ${seconds(ms)}`, UNBOUNDED + ms, ...lines), ms);
    const hadOperator = this.#operatorLine > (episodes[0]?.began.line ?? 0);
    const atMostMs =
      (hadOperator || episodes.some(({ procedure }) => procedure) ? now.atMs : this.#normalMs(now)) - ended.atMs;
    const help = hadOperator ? { words: 'with an operator' } : this.#helpIn(episodes);
    const way = hasLost ? undefined : this.#wayIn(episodes);
    const copy = way === undefined ? '' : way.isFull ? ', by a full copy' : ', incrementally';
    // A full copy grows with the data, so it outweighs the quicker catch-ups in its row.
    const harm = atMostMs + (hadOperator ? UNBOUNDED / 4 : 0) + (way?.isFull ? UNBOUNDED / 8 : 0);
    const text = `${help.words}, within ${seconds(atMostMs)}${copy}`;
    const base = cell(text, harm, ...lines, ...(way?.lines ?? []));
    return {
      ...timeCell(base, this.#amissMs - ended.atMs, atMostMs),
      ...(help.needsRestart && { needsRestart: true }),
    };
  }

  #restart(ended: Moment | undefined): void {
    this.#ended = ended;
    this.#readers = new Map();
    this.#amissMs = 0;
    this.#servedMs = undefined;
    this.#wasValueAmiss = false;
  }

  #hasAnswered(node: string | undefined): boolean {
    return this.#readers.has(this.#data.ids.copy(node));
  }

  #read(copy: Readout, ended: Moment, askedMs: number, now: Moment): void {
    const former = this.#readers.get(copy);
    // A list of ids that has only grown can lack no further one, which saves a long load from checking all at each read.
    const hasOnlyGrown = former !== undefined && copy.dataset === this.#data.ids && copy.shrunk <= former.line;
    const candidates = hasOnlyGrown ? former.lacking : copy.dataset.due;
    const lacking = candidates.filter((write) => write.due < ended.line && !copy.shows(write));
    const result =
      former?.lacking.length === lacking.length ? former : { since: now, hasChanged: former !== undefined };
    this.#readers.set(copy, { ...result, lacking, line: now.line, askedMs });
    if (former !== undefined && lacking.length < former.lacking.length && this.#mustHoldAll(copy.node))
      this.#amissMs = Math.max(this.#amissMs, former.askedMs);
  }

  /** Whether the application, or this node, is expected to have every write. */
  #mustHoldAll(node: string | undefined): boolean {
    return node === undefined || (asReplicated(this.driver)?.readNode !== undefined && !isLazy(this.driver));
  }

  /** The kit reads the other workloads only at the end, so they count only where they were seen catching up. */
  #normalMs(now: Moment): number {
    if (asSharded(this.driver) || this.#wasValueAmiss || this.#servedMs === undefined) return now.atMs;
    const times = [...this.#readers].flatMap(([{ node, dataset }, { since, hasChanged }]) =>
      this.#mustHoldAll(node) && (hasChanged || dataset === this.#data.ids) ? since.atMs : [],
    );
    return Math.max(this.#servedMs, ...times);
  }

  /** The nodes that do not answer, or lack writes that the application has. */
  #behind(): readonly string[] {
    const { sets, ids } = this.#data;
    if (!this.#readers.has(ids.copy())) return [];
    const isBehind = (node: string): boolean =>
      !this.#hasAnswered(node) ||
      sets.some((set) =>
        set
          .copy(node)
          .lacks(set.copy(node).called)
          .some((write) => write.due < (this.#ended?.line ?? 0) && set.copy().shows(write)),
      );
    return this.#outages.members.filter((node) => this.#mustHoldAll(node) && isBehind(node));
  }

  /** The kit starts every stopped node. That is the store's own doing only where the driver says that a supervisor would. */
  #helpIn(episodes: readonly Episode[]): { readonly words: string; readonly needsRestart?: boolean } {
    const { restarts } = this.driver;
    const starts = episodes.flatMap((episode) => [...episode.starts]);
    const isSupervised = ([node, why]: (typeof starts)[number]): boolean =>
      why !== 'by an operator' && restarts?.[why].includes(node) === true;
    const byHand = starts.filter((start) => !isSupervised(start));
    if (byHand.length === 0) return { words: 'by itself' };
    const lacksPolicy = restarts !== undefined && byHand.some(([, why]) => why !== 'by an operator');
    return lacksPolicy ? { words: 'after a restart by hand', needsRestart: true } : { words: 'after a restart' };
  }

  /**
   * Undefined unless the counts of full copies can be put down to the last of these episodes: it must be on one node, and
   * either be the only one or have left the count as it was.
   */
  #wayIn(episodes: readonly Episode[]): { readonly isFull: boolean; readonly lines: readonly number[] } | undefined {
    const episode = episodes.at(-1);
    const [node, ...others] = episode?.nodes ?? [];
    if (episode === undefined || node === undefined || others.length > 0) return undefined;
    const recount =
      node === asReplicated(this.driver)?.fixedLeader ? undefined : this.#catchUps.across(node, episode.began.line);
    if (recount === undefined || (recount.hasRisen && episodes.length > 1)) return undefined;
    return { isFull: recount.hasRisen, lines: recount.lines };
  }
}
