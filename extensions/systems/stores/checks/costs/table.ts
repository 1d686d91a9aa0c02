/**
 * Fills the table with which the report on a store begins. The faults between two rests of the cluster make one
 * occurrence of one row, so all its cells come from the same faults: how many acknowledged writes were lost, for how long
 * writes stalled, and how the cluster came back to normal.
 */

import { figure } from '../../../../../reports/cases/figures.ts';
import type { CheckContext, Follower, RowName } from '../../../history/checker.ts';
import type { ScenarioBegins, Waited } from '../../../history/events.ts';
import { MACHINE_LOSS } from '../../driver/budget.ts';
import { replicationOf } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import type { StoreCheck } from '../../goals/shorthands.ts';
import { situations } from '../../goals/situations.ts';
import { Data } from '../../state/data.ts';
import { fixedLeaderEmptied } from '../../state/emptiedLeader.ts';
import { isWithinBudget, type Loss, Losses, NEXT_ROUND } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import { isLeaderless, outlook, toleratedOutages } from '../../state/quorum.ts';
import { Reaction } from '../../state/reaction.ts';
import { Rounds } from '../../state/rounds.ts';
import { type Moment, type Stall, Stalls } from '../../state/stalls.ts';
import { Survivors } from '../../state/survivors.ts';
import type { LossBound } from '../../state/worstLoss.ts';
import {
  type Cell,
  cell,
  costsOf,
  harms,
  lossCell,
  mixedStallCells,
  type RowCells,
  stallCell,
  UNBOUNDED,
} from './cells.ts';
import { type Episode, Episodes } from './episodes.ts';
import { beyondBudgetOfLeader, beyondBudgetOfOneNode, tellEmptiedLeader, tellLostDisk } from './lostDisk.ts';
import { LostWrites } from './lostWrites.ts';
import { RecoveryTimer, type WaitOutcome } from './recovery.ts';
import { StallBudget } from './stallBudget.ts';
import { StallParts } from './stallParts.ts';

/** One occurrence of a row. Which bound its loss is may depend on later rounds, so it is worded when the scenario ends. */
interface Occurrence extends Omit<RowCells, 'lost'> {
  readonly row: RowName;
  readonly fault: string | undefined;
  /** Undefined if nothing could be read. */
  readonly losses: readonly Loss[] | undefined;
  /** Undefined if the rounds of the scenario decide it. */
  readonly bound: LossBound | undefined;
  /** Whether its scenario is there to fill this row. */
  readonly isOwn: boolean;
  readonly ending: WaitOutcome;
  /** Says which data went with the containers, if any did. */
  readonly unheld: string | undefined;
  readonly lines: readonly number[];
}

const lengthOf = ({ from, to }: Stall): number => to.atMs - from.atMs;

function withoutStall({ began }: Episode, hadLoad: boolean): Cell {
  return hadLoad ? cell('unknown', harms.unknown, began.line) : cell('no load ran', harms.idle, began.line);
}

/** A full disk is over once it has room, unless the stall lasts until a restart, whose time the kit has chosen. */
function endFor({ knownLine }: Stall, { relieved, ended, starts }: Episode): Moment | undefined {
  const needsRestart = starts.size > 0 && ended !== undefined && ended.line < knownLine;
  return needsRestart ? ended : (relieved ?? ended);
}

class Table {
  private readonly driver: Store;
  private readonly context: CheckContext;
  /** Those of this scenario. */
  #occurrences: Occurrence[] = [];
  #scenario: ScenarioBegins | undefined;
  #isLoaded = false;
  /** Whether a fault has come since the data was last given all its time to be read. */
  #isUnchecked = false;
  /** Whether the load has run during a fault since the last occurrence. */
  #hadLoad = false;
  /** The stalls since the last occurrence that are worth a look. */
  #stallsSeen: Stall[] = [];
  #longestMs = 0;
  /** The last episode of the last occurrence. */
  #told: Episode | undefined;
  /** The episodes that left too few nodes to take a write. */
  readonly #hopeless = new WeakSet<Episode>();
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #losses: Losses;
  readonly #episodes: Episodes;
  readonly #stalls: Stalls;
  readonly #reaction: Reaction;
  readonly #rounds: Rounds;
  readonly #survivors: Survivors;
  readonly #lost: LostWrites;
  readonly #recovery: RecoveryTimer;
  readonly #parts: StallParts;
  readonly #budget: StallBudget;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.context = context;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#losses = context.view(Losses);
    this.#episodes = context.view(Episodes);
    this.#stalls = context.view(Stalls);
    this.#reaction = context.view(Reaction);
    this.#rounds = context.view(Rounds);
    this.#survivors = context.view(Survivors);
    this.#lost = new LostWrites(driver, context);
    this.#recovery = new RecoveryTimer(driver, context);
    this.#parts = new StallParts(driver, context);
    this.#budget = new StallBudget(driver, context, this.#parts);
  }

  readonly follow: Follower = (event, line, call) => {
    this.#parts.follow(event, line, call);
    this.#recovery.follow(event, line, call);
    if (this.#stalls.ended) this.#takeStall(this.#stalls.ended);
    if (event.type === 'call' || event.type === 'answer') return;
    const now = { line, atMs: event.atMs };
    const { counted } = this.#survivors;
    if (counted?.line === line) this.context.suspect(...beyondBudgetOfLeader(this.driver, counted));
    this.#noteHopelessness();
    this.#isUnchecked ||= event.type === 'fault';
    const emptied = fixedLeaderEmptied.in(event);
    if (emptied) tellEmptiedLeader(emptied, this.context, line);
    if (event.type === 'scenario') this.#begin(event);
    else if (event.type === 'step' && !this.#rounds.isUnderWay) this.#fixBounds();
    else if (event.type === 'waited') this.#waited(event, now);
    else if (event.type === 'observed' && event.what === 'load') this.#isLoaded = event.value === true;
    else if (event.type === 'fault') this.#hadLoad ||= this.#isLoaded;
    else if (event.type === 'observed' && event.what === NEXT_ROUND) this.#close('level', this.#rounds.lastLosses, now);
    else if (event.type === 'ended') this.#end(now, event.obstacle !== undefined);
  };

  #begin(scenario: ScenarioBegins): void {
    this.#scenario = scenario;
    this.#lost.forget();
  }

  /** The rounds of a measurement are over, and those of the next must not decide its bounds. */
  #fixBounds(): void {
    const { bound } = this.#rounds;
    this.#occurrences = this.#occurrences.map((each) => ({ ...each, bound: each.bound ?? bound }));
  }

  #takeStall(stall: Stall): void {
    const episode = this.#episodes.current;
    if (episode === undefined || episode === this.#told || stall.to.line < (this.#episodes.all[0]?.began.line ?? 0))
      return;
    if (stall.atLeastMs > 0 || lengthOf(stall) >= this.#longestMs) this.#stallsSeen.push(stall);
    this.#longestMs = Math.max(this.#longestMs, lengthOf(stall) + 1);
  }

  #noteHopelessness(): void {
    const episode = this.#episodes.current;
    if (episode === undefined || this.#outages.isFaultless) return;
    if (outlook(this.driver, this.#outages) === 'need not' || this.#reaction.isHopeless) this.#hopeless.add(episode);
  }

  #waited(wait: Waited, now: Moment): void {
    if (wait.for === 'losses') {
      this.#lost.takeAllowed();
      if (this.#rounds.isUnderWay && this.#rounds.isBounded) this.context.saw(situations.lossIsBounded);
    } else if (wait.for === 'service' && !this.#data.hasWrittenSince(wait.since)) {
      this.#isUnchecked = false;
      this.#close('no service', this.#lost.since(wait.since), now);
    } else if (wait.for === 'contents') {
      this.#isUnchecked = false;
      const losses = this.#lost.since(wait.since);
      const goesOn = !wait.isLate && losses?.every(isWithinBudget) && this.#episodes.isAmidProcedure;
      if (!goesOn) this.#close(wait.isLate ? 'late' : 'level', losses, now);
    }
  }

  /** Makes an occurrence of the episodes since the last one. */
  #close(ending: WaitOutcome, losses: readonly Loss[] | undefined, now: Moment): void {
    const episodes = this.#episodes.all;
    const [first] = episodes;
    const { row } = this.#episodes;
    const { current } = this.#stalls;
    const stalls = [...this.#stallsSeen, ...(ending === 'no service' && current ? [current] : [])];
    const hadLoad = this.#hadLoad;
    const isNew = first !== undefined && episodes.at(-1) !== this.#told;
    this.#told = episodes.at(-1);
    this.#lost.count(losses ?? []);
    this.#stallsSeen = [];
    this.#longestMs = 0;
    this.#hadLoad = false;
    if (!isNew) return;
    const stalled = this.#stallCell(stalls, ending, row?.happened) ?? withoutStall(first, hadLoad);
    if (row === undefined) return;
    const back = this.#recovery.cellOf(episodes, ending, now, this.#lost.hasCounted);
    const isExact = ending !== 'cut short' && losses?.every(({ strike }) => strike === undefined);
    const isMeasured = this.#rounds.isUnderWay || (ending !== 'level' && this.#rounds.includes(this.context.step));
    const bound = this.#rounds.isUnderWay && ending !== 'cut short' ? undefined : isExact ? 'known' : 'at least';
    const isOwn = isMeasured || this.#episodes.fault === 'procedure';
    const usual = {
      row,
      fault: this.#episodes.fault,
      losses,
      stalled,
      back,
      ending,
      bound,
      isOwn,
      unheld: this.#losses.strikes.at(-1)?.unheld,
      lines: [first.began.line, now.line],
    } as const;
    this.#occurrences.push(this.#losses.losesMachine ? this.#withMachineLost(usual, first) : usual);
  }

  /** Each stall is judged, and put down to the first episode that had not ended when it began. */
  #stallCell(stalls: readonly Stall[], ending: WaitOutcome, title: string | undefined): Cell | undefined {
    const episodes = this.#episodes.all;
    const cells = stalls.flatMap((stall) => {
      const begun = episodes.filter(({ began }) => began.line < stall.to.line);
      const episode = begun.find(({ ended }) => ended === undefined || ended.line > stall.from.line) ?? begun.at(-1);
      if (episode === undefined) return [];
      const next = episodes[episodes.indexOf(episode) + 1];
      this.#budget.judge(stall, episode, title ?? 'a fault came', next?.began.atMs ?? Number.POSITIVE_INFINITY);
      const last = begun.at(-1) ?? episode;
      // The loss of a machine takes two faults, but is one incident.
      if ((this.#episodes.isMixed && !this.#losses.losesMachine) || last !== episode) {
        const { from, to, isOver } = stall;
        const parts = isOver ? this.#parts.untilServed(from.atMs, to.atMs) : this.#parts.between(from.atMs, to.atMs);
        const changes = [episode.began, ...(last.ended ? [last.ended] : [])];
        return mixedStallCells(stall, parts, changes, ending === 'no service');
      }
      const fault = {
        began: episode.began,
        ended: endFor(stall, last),
        isLasting: last.isLasting === true,
        wasHopeless: this.#hopeless.has(last),
        hasHiddenRoles: isLeaderless(this.driver) && last.nodes.size < this.#outages.members.length,
      };
      return stallCell(stall, fault, ending === 'no service') ?? [];
    });
    return cells.reduce<Cell | undefined>(
      (worst, each) => (worst && worst.harm >= each.harm ? worst : each),
      undefined,
    );
  }

  /** The leader returns in the end, so the cells tell what was seen while it was away. */
  #withMachineLost(usual: Occurrence, { began, ended }: Episode): Occurrence {
    const { counted } = this.#survivors;
    const lost = {
      ...usual,
      fault: MACHINE_LOSS,
      losses: counted?.losses,
      lines: [began.line, counted?.readLine ?? began.line],
    };
    const operator = cell('needs an operator', UNBOUNDED / 2, began.line);
    if (replicationOf(this.driver).fixedLeader !== undefined || toleratedOutages(this.driver) === 0)
      return { ...lost, stalled: cell('no failover', UNBOUNDED, began.line), back: operator };
    if (ended === undefined) return { ...lost, back: cell('unknown', harms.unknown, began.line) };
    const hasFailedOver = usual.stalled.ms?.atMost !== undefined;
    return { ...lost, back: hasFailedOver ? cell('needs a new node', UNBOUNDED / 4, began.line) : operator };
  }

  #end(now: Moment, isCutShort: boolean): void {
    const { driver, context } = this;
    const first = this.#episodes.all[0];
    if (first !== undefined) this.#close('cut short', this.#lost.soFar(first.began), now);
    const occurrences = this.#occurrences.splice(0);
    for (const each of occurrences) this.#tell(each);
    if (context.step < 0) return;
    const title = this.#scenario?.name;
    if (isCutShort && occurrences.length === 0 && this.#rounds.isPlanned && title !== undefined) {
      const unknown = cell('unknown', harms.unknown, now.line);
      const lost = cell('unknown: the scenario ended before its fault', harms.unknown, now.line);
      const row = { id: `scenario/${this.#scenario?.id ?? title}`, happened: title };
      context.incident(row, costsOf({ lost, stalled: unknown, back: unknown }));
    }
    if (this.#rounds.isPlanned) context.suspect(...beyondBudgetOfOneNode(driver, context));
    tellLostDisk(driver, context, now.line);
  }

  #tell({ row, fault, losses, bound, isOwn, ending, unheld, stalled, back, lines }: Occurrence): void {
    // A scenario that only happened to have this fault, and has shown nothing yet, must not blot out those that have.
    if (ending === 'cut short' && losses === undefined && !isOwn) return;
    const unread = ending === 'cut short' ? 'the scenario ended first' : 'nothing can be read';
    const reason = unheld === undefined ? unread : `${unread}, and ${unheld}`;
    // A leader whose machine is lost returns in the scenario, but would not in production.
    const gone = fault === MACHINE_LOSS ? losses : losses && this.#lost.withoutReturned(losses);
    const known = gone && lossCell(gone, bound ?? this.#rounds.bound, ...lines);
    // The verdict does not call writes lost that a read which may lag has not had its time for, and so no cell may.
    const mayLag = this.driver.staleReads === true && this.#isUnchecked && fault !== MACHINE_LOSS;
    const awaited = mayLag && !known?.isWithinBudget ? (known?.writes?.atLeast ?? 0) : 0;
    const doubt = awaited > 0 ? `${figure(awaited)} could not be read yet, and reads may lag` : reason;
    const lost = known && awaited === 0 ? known : cell(`unknown: ${doubt}`, harms.unknownLoss, ...lines);
    this.context.incident(row, costsOf({ lost, stalled, back }), { fault });
  }
}

/** It has no property of its own. What exceeds the budget breaks the promise that the budget loosens. */
export const costs: StoreCheck = {
  properties: [],
  // The load of a simulation is too sparse to time anything, unless a budget asks for that.
  checker: (driver) => (context) =>
    driver.isSimulated && !driver.budget ? () => {} : new Table(driver, context).follow,
};
