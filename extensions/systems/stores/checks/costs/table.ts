/**
 * Fills the table with which the report on a store begins. For each episode it says how many acknowledged writes were
 * lost, for how long writes stalled, and how the cluster came back to normal. It also judges the loss of the leader's
 * machine by the budget.
 */

import type { Cost } from '../../../../../engine/search/index.ts';
import { amount, figure } from '../../../../../reports/cases/figures.ts';
import type { CheckContext, CostProof, Follower } from '../../../history/checker.ts';
import type { Waited } from '../../../history/events.ts';
import { seconds } from '../../../history/run.ts';
import { allowanceFor, MACHINE_LOSS } from '../../driver/budget.ts';
import { asReplicated, quorumOf, replicationOf } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import type { StoreCheck } from '../../goals/shorthands.ts';
import { lostIn } from '../../state/copies.ts';
import { Data } from '../../state/data.ts';
import { type Dataset, nameOf, someOf, type Write } from '../../state/dataset.ts';
import { isWithinBudget, type Loss, Losses } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { outlook, toleratedOutages } from '../../state/quorum.ts';
import { type Episode, Episodes, type Moment } from './episodes.ts';
import { Recovery } from './recovery.ts';
import { type Stall, Stalls } from './stalls.ts';

type Cell = Omit<Cost<CostProof>, 'column'>;

/** More than any time in milliseconds. What does not end by itself is worse than what takes long. */
const UNBOUNDED = 1e9;

/** Data that nobody can read ranks between no loss and the loss of one write. */
const UNREADABLE = 0.5;

/** A stall across the end of a briefer fault may be an ordinary pause between two acknowledgements. */
const BRIEF_MS = 500;

/** The methods by which a driver does an operator's work. */
const operatorMethods = new Set(['repair', 'restoreQuorum', 'replace', 'forget', 'runRecovery']);

function cell(text: string, harm: number, ...lines: readonly number[]): Cell {
  return { text, harm, evidence: { lines } };
}

function lossCell(losses: readonly Loss[], ...lines: readonly number[]): Cell {
  const writes = losses.flatMap((loss) => loss.writes);
  const [oldest, newest] = [writes[0], writes.at(-1)];
  if (oldest === undefined || newest === undefined) return cell('none', 0, ...lines);
  const span = seconds(Math.max(...losses.map(({ spanMs }) => spanMs)));
  const when = losses.some(({ strike }) => strike) ? `, the last ${span}` : writes.length > 1 ? `, over ${span}` : '';
  const text = `${figure(writes.length)}${when}${losses.every(isWithinBudget) ? ' (within the budget)' : ''}`;
  // A loss beyond the budget must not hide behind a larger count within it.
  const harm = writes.length + (losses.every(isWithinBudget) ? 0 : UNBOUNDED);
  const sentence = `${amount(writes.length, 'acknowledged write')} could not be read: ${someOf(writes.map(nameOf))}`;
  return { text, harm, evidence: { lines: [oldest.due, newest.due, ...lines], sentence } };
}

function stallCell({ ms, endMs, lines, wasHopeless, end }: Stall, { began, ended = began }: Episode): Cell {
  if (end === 'never') return cell(`more than ${seconds(ms)}`, UNBOUNDED + ms, ...lines);
  if (end === 'with the fault' && wasHopeless) {
    const afterMs = endMs - ended.atMs;
    return cell(`until ${seconds(afterMs)} after the fault ended`, UNBOUNDED / 2 + afterMs, ...lines);
  }
  // A fault that was ended at once has not made the clients wait for its end.
  const wasCutShort =
    end === 'unseen' || (end === 'with the fault' && ended.atMs - began.atMs > Math.max(ms / 2, BRIEF_MS));
  return cell(`${wasCutShort ? 'at least' : 'up to'} ${seconds(ms)}`, ms, ...lines);
}

class Table {
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #losses: Losses;
  readonly #episodes: Episodes;
  readonly #stalls: Stalls;
  readonly #recovery: Recovery;
  /** The losses within the budget since the cluster last came to rest. */
  #allowed: readonly Loss[] = [];
  /** What was gone while the leader's machine was away, and the line of the last read that shows it. */
  #withoutLeader: { readonly losses: readonly Loss[]; readonly line: number } | undefined;
  #operatorLine = 0;
  #stoppedLine = 0;
  #steps = 0;
  #isTold = false;
  /** Whether the load has run in this scenario. */
  #hadLoad = false;

  constructor(
    private readonly driver: Store,
    private readonly context: CheckContext,
  ) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#losses = context.view(Losses);
    this.#episodes = context.view(Episodes);
    this.#stalls = new Stalls(driver, context);
    this.#recovery = new Recovery(driver, context);
  }

  readonly follow: Follower = (event, line, call) => {
    this.#stalls.take(event, line, call?.method);
    if (this.#episodes.current?.began.line === line) this.#isTold = false;
    if (event.type === 'call' && operatorMethods.has(event.method)) this.#operatorLine = line;
    else if (event.type === 'fault' && event.edge === 'begins') [this.#stoppedLine, this.#isTold] = [line, false];
    else if (event.type === 'scenario') [this.#steps, this.#hadLoad] = [event.steps.length, false];
    else if (event.type === 'observed' && event.what === 'load') this.#hadLoad = true;
    else if (event.type === 'step' && event.step === this.#steps && this.#losses.losesMachine) this.#countSurvivors();
    else if (event.type === 'ended') this.#tell(undefined, { line, atMs: event.atMs });
    else if (event.type === 'waited') this.#waited(event, { line, atMs: event.atMs });
  };

  #waited(wait: Waited, now: Moment): void {
    if (wait.for === 'losses') this.#allowed = [...this.#allowed, ...this.#losses.counted.filter(isWithinBudget)];
    const hasGivenUp = wait.for === 'service' && !this.#data.hasWrittenSince(wait.since);
    if (wait.for === 'contents' || hasGivenUp) this.#tell(wait, now);
  }

  #tell(wait: Waited | undefined, now: Moment): void {
    if (this.#isTold) return;
    const lost = wait && this.#lostSince(wait.since);
    if (wait?.isLate === false && lost?.length === 0 && this.#episodes.isAmidProcedure) return;
    for (const episode of this.#episodes.all) {
      const title = this.#episodes.titleOf(episode);
      if (title === undefined) continue;
      const unknown = cell('not measured', -1, episode.began.line);
      const stall = this.#stalls.of(episode);
      const isLast = episode === this.#episodes.current;
      const unreadable = wait && cell('unknown: nothing can be read', UNREADABLE, now.line);
      const idle = wait && !this.#hadLoad ? cell('no load ran', -0.5, episode.began.line) : undefined;
      const overtaken = cell('another fault came first', -0.5, episode.began.line);
      const usual = {
        lost: lost ? lossCell(this.#lossesOf(episode, lost), episode.began.line, now.line) : unreadable,
        stalled: stall ? stallCell(stall, episode) : idle,
        back: isLast ? wait && this.#backToNormal(episode, wait, now, Boolean(lost?.length)) : overtaken,
      };
      const cells = this.#losses.losesMachine ? this.#withMachineLost(episode, stall) : usual;
      this.context.incident(title, [
        { column: 'acknowledged writes lost', ...(cells.lost ?? unknown) },
        { column: 'writes stalled', ...(cells.stalled ?? unknown) },
        { column: 'back to normal', ...(cells.back ?? unknown) },
      ]);
    }
    [this.#isTold, this.#allowed, this.#withoutLeader] = [true, [], undefined];
  }

  /** The losses that the budget does not allow; undefined if nothing could be read. */
  #lostSince(since: number): readonly Loss[] | undefined {
    const { sets, ids, fetches } = this.#data;
    const witnesses = asReplicated(this.driver) ? this.#outages.members.length : Number.POSITIVE_INFINITY;
    if (ids.copy().called <= since && ids.nodeCopies(since).length < witnesses) return undefined;
    const values = fetches.failing(since).map(({ write }) => write);
    const writes = new Set([...sets.flatMap((set) => lostIn(set, since, witnesses)), ...values]);
    return this.#losses.of([...writes].filter(({ answer }) => answer === 'ok'));
  }

  #lossesOf(episode: Episode, lost: readonly Loss[]): readonly Loss[] {
    const isOwn = ({ strike }: Loss): boolean =>
      this.#episodes.all.findLast(({ began }) => began.line <= (strike?.line ?? Number.POSITIVE_INFINITY)) === episode;
    return [...this.#allowed, ...lost].filter(isOwn);
  }

  /** The time runs from the end of the faults until the kit has read all data, so it is an upper bound. */
  #backToNormal({ began, ended = began }: Episode, wait: Waited, now: Moment, hasLost: boolean): Cell {
    const ms = now.atMs - ended.atMs;
    const lines = [ended.line, now.line];
    if (wait.for === 'service' || (wait.isLate && !hasLost)) {
      const behind = wait.for === 'contents' ? this.#recovery.behind(wait) : [];
      const text = behind.length > 0 ? `${someOf(behind)} did not catch up in` : 'not within';
      return cell(`${text} ${seconds(ms)}`, UNBOUNDED + ms, ...lines);
    }
    const hadHelp = this.#operatorLine > began.line;
    const how = hadHelp ? 'with an operator' : 'by itself';
    // After a loss the kit has waited for the lost writes, which says nothing of the recovery.
    if (hasLost) return cell(`${how}, without those writes`, UNBOUNDED / 2, ...lines);
    const way = this.#recovery.wayIn(this.#episodes.all);
    const copy = way === undefined ? '' : way.isFull ? ', by a full copy' : ', incrementally';
    // A full copy grows with the data, so it outweighs the quicker catch-ups in its row.
    const harm = ms + (hadHelp ? UNBOUNDED / 4 : 0) + (way?.isFull ? UNBOUNDED / 8 : 0);
    return cell(`${how}, within ${seconds(ms)}${copy}`, harm, ...lines, ...(way?.lines ?? []));
  }

  #withMachineLost(episode: Episode, stall: Stall | undefined) {
    const [gone, { line }] = [this.#withoutLeader, episode.began];
    const lost = gone && lossCell(gone.losses, line, gone.line);
    const operator = cell('needs an operator', UNBOUNDED / 2, line);
    if (replicationOf(this.driver).fixedLeader !== undefined || toleratedOutages(this.driver) === 0)
      return { lost, stalled: cell('no failover', UNBOUNDED, line), back: operator };
    if (stall === undefined || stall.end === 'unseen')
      return { lost, stalled: stall && stallCell(stall, episode), back: undefined };
    const back = stall.end === 'by itself' ? cell('needs a new node', UNBOUNDED / 4, line) : operator;
    return { lost, stalled: stallCell(stall, episode), back };
  }

  /** Counts by the application's read if the others can serve, and else by their copies. The healing then brings the leader back. */
  #countSurvivors(): void {
    const { ids, sets } = this.#data;
    const stopped = this.#outages.nodes('stopped');
    const others = this.#outages.members.filter((node) => !stopped.includes(node));
    const isFresh = (node: string | undefined): boolean =>
      sets.every((set) => set.copy(node).called > this.#stoppedLine);
    const readers = outlook(this.driver, this.#outages) === 'need not' ? others : [undefined];
    if (stopped.length === 0 || !readers.every(isFresh)) return;
    // A follower may hide the latest writes until the next one tells it that a quorum has them.
    const before = quorumOf(this.driver) > 1 ? (this.#lastBefore(ids) ?? 0) : this.#stoppedLine;
    const isGone = (set: Dataset, write: Write): boolean => readers.every((node) => !set.copy(node).shows(write));
    const gone = sets.flatMap((set) =>
      set
        .copy(readers[0])
        .misses(before)
        .filter((write) => isGone(set, write)),
    );
    const losses = this.#losses.of(gone);
    this.#withoutLeader = { losses, line: ids.copy(readers[0]).answered };
    if (readers === others) this.#judgeMachineLoss(losses);
  }

  #lastBefore({ due }: Dataset): number | undefined {
    return due.findLast((write) => write.due < this.#stoppedLine)?.called;
  }

  /** Without a failover no read of the application can show this loss, and only a budget makes it a violation. */
  #judgeMachineLoss(losses: readonly Loss[]): void {
    const { lostMs } = allowanceFor(this.driver.budget, MACHINE_LOSS);
    const beyond = losses.find((loss) => !isWithinBudget(loss));
    if (lostMs === undefined || beyond === undefined) return;
    const { writes, spanMs, strike } = beyond;
    this.context.suspect({
      property: 'DU-1',
      kind: 'machine loss beyond the budget',
      message: `no other node holds ${amount(writes.length, 'write')} that the leader acknowledged in its last ${seconds(spanMs)}, and the budget for ${MACHINE_LOSS} is ${seconds(lostMs)}`,
      lost: writes.map(nameOf),
      lines: [writes[0]?.due ?? 0, strike?.line ?? 0, this.#withoutLeader?.line ?? 0],
    });
  }
}

/** It has no property of its own. What exceeds the budget breaks the promise that the budget loosens. */
export const costs: StoreCheck = {
  properties: [],
  checker: (driver) => (context) => new Table(driver, context).follow,
};
