/** Compares each cell of the kit's table with the account that a generated store has kept, and with its timers. */

import type { Bounds, Cost, Incident } from '../../../../engine/search/index.ts';
import { grouped, sumOf } from '../../../../model/util/lists.ts';
import type { Acknowledged, FaultKind, Role, TrueOutage } from './account.ts';
import type { Worst } from './timed/design.ts';

/** No client can tell two instants apart that are closer than its calls take. */
const RESOLUTION_MS = 200;

/** The rows that one scenario has given, and the outages that the store has had in it. */
export interface ScenarioRows {
  readonly name: string;
  readonly rows: readonly Incident[];
  readonly outages: readonly TrueOutage[];
}

/** What the comparison must know of the store. */
export interface Known {
  readonly size: number;
  /** Whether a former leader brings writes back later. A row may count that time as a part of the recovery, or not. */
  readonly merges?: boolean;
  /** Without it, the store has no timers, and only the numbers of lost writes are judged. */
  worstOf?(fault: FaultKind, role: Role): Worst;
}

/** One cell beside the truth. */
export interface JudgedCell {
  readonly row: string;
  readonly column: string;
  readonly text: string;
  /** What the timers can do at worst if that is finite, and otherwise what the faults of the row have done. */
  readonly truthMs: number;
  /** Whether it states a time within a tenth or 200 ms of that. */
  readonly isClose: boolean;
  /** Each says how it excludes the truth. */
  readonly errors: readonly string[];
}

const roles: readonly Role[] = ['the leader', 'a follower', 'one node', 'the node', 'a majority', 'all nodes'];
const verbs: readonly (readonly [RegExp, FaultKind])[] = [
  [/^'s machine was lost/, 'machine loss'],
  [/^ crashed/, 'crash'],
  [/^ lost power/, 'power'],
  [/^ froze/, 'freeze'],
  [/^ got cut off/, 'partition'],
  [/^ shut down/, 'shutdown'],
  [/^ ran out of disk/, 'full disk'],
];

/** What a reader takes from the title of a row; undefined for one such as "several faults overlapped". */
export function subjectOf(title: string): { readonly role: Role; readonly fault: FaultKind } | undefined {
  const role = roles.find((each) => title.startsWith(each));
  const fault = verbs.find(([verb]) => verb.test(title.slice(role?.length)))?.[1];
  return role && fault && { role, fault };
}

/** Whether a row says that the kit has ended its fault early, or has added something to it. The timers then tell nothing. */
export function isBrief(title: string): boolean {
  return / briefly|, and /.test(title);
}

function hasRole({ nodes, leaders }: TrueOutage, role: Role, size: number): boolean {
  if (nodes.size === size) return role === 'all nodes' || role === 'the node';
  if (2 * nodes.size > size) return role === 'a majority';
  if (leaders.length === 0) return role === 'one node' || role === 'the leader' || role === 'a follower';
  const hitsLeader = leaders.some((leader) => nodes.has(leader));
  return role === 'one node' || role === (hitsLeader ? 'the leader' : 'a follower');
}

/** Other rows say what follows from the design, such as that the only disk holds everything. */
const wasPlayed = ({ times }: Incident): boolean => times > 0;

/** Such cells say in words why no time applies. One that says "unknown" is not among them, and is never close. */
const hasNoTime = ({ text }: Cost): boolean => /^(needs |no failover|no load ran)/.test(text);

/** The titles under which a scenario may have shown an outage. Of several, the store cannot know which the kit has chosen. */
function titlesFor(outage: TrueOutage, { rows }: ScenarioRows, size: number): readonly string[] {
  const titles = rows.filter(wasPlayed).map(({ happened }) => happened);
  const fitting = titles.filter((title) => {
    const subject = subjectOf(title);
    if (subject === undefined) return true;
    if (subject.fault === 'machine loss') return outage.kinds.has('crash') && hasRole(outage, subject.role, size);
    // A row may name either side of a partition, and one that leaves every node some links has no sides.
    const mayBeOtherSide = subject.fault === 'partition' && (subject.role === 'a majority' || outage.nodes.size === 0);
    return outage.kinds.has(subject.fault) && (mayBeOtherSide || hasRole(outage, subject.role, size));
  });
  return fitting.length > 0 ? fitting : titles;
}

/** What an outage has cost, as one cell counts it. The two differ where the store cannot know how the kit has counted. */
interface Truth {
  readonly least: number;
  readonly most: number;
}

const exactly = (value: number): Truth => ({ least: value, most: value });
const longest = (values: readonly number[]): number => Math.max(0, ...values);

function lostIn(outage: TrueOutage, title: string): readonly Acknowledged[] {
  return subjectOf(title)?.fault === 'machine loss' ? (outage.lostWithMachines ?? outage.lost) : outage.lost;
}

function windowOf(outage: TrueOutage, title: string): Truth {
  const lost = lostIn(outage, title);
  const endMs = Math.max(outage.beganMs, lost.at(-1)?.atMs ?? 0);
  return exactly(endMs - (lost[0]?.atMs ?? endMs));
}

const countsFromEnd = ({ text }: Cost): boolean => text.includes('after the fault ended');

/** A row need not cover the stall of an idle store, which no client has met, nor one that began after its recovery. */
function stallOf({ stalls, beganMs, endedMs, normalMs, isLoaded }: TrueOutage, cost: Cost): Truth {
  const sinceMs = countsFromEnd(cost) ? (endedMs ?? Number.POSITIVE_INFINITY) : beganMs;
  const lengthSince = ({ fromMs, toMs }: TrueOutage['stalls'][number]): number => toMs - Math.max(fromMs, sinceMs);
  const own = longest(stalls.filter(({ fromMs }) => fromMs <= (normalMs ?? fromMs)).map(lengthSince));
  const whole = longest(stalls.map(({ fromMs, toMs }) => toMs - fromMs));
  return { least: isLoaded ? own : 0, most: countsFromEnd(cost) ? longest(stalls.map(lengthSince)) : whole };
}

/**
 * In a row for several faults, the kit decides for how long too few nodes run, and one stall may reach over several
 * outages. So only the time after the last fault is certainly the store's.
 */
function mixedStallOf({ stalls, endedMs, isLoaded }: TrueOutage): Truth {
  const stall = stalls.find(({ fromMs, toMs }) => endedMs !== undefined && fromMs <= endedMs && endedMs < toMs);
  return { least: stall && isLoaded ? stall.toMs - (endedMs ?? 0) : 0, most: Number.POSITIVE_INFINITY };
}

/** A store that was not back to normal when the next fault came, or the scenario ended, may have needed any time. */
function recoveryOf({ endedMs, normalMs }: TrueOutage): Truth {
  if (endedMs === undefined || normalMs === undefined) return { least: 0, most: Number.POSITIVE_INFINITY };
  return exactly(normalMs - endedMs);
}

/** One figure that cells state. */
interface Measure {
  readonly column: RegExp;
  readonly unit: 'ms' | 'writes';
  truthOf(outage: TrueOutage, title: string, cost: Cost): Truth;
  worstOf?(worst: Worst, cost: Cost): number;
}

const measures: readonly Measure[] = [
  { column: /lost/, unit: 'writes', truthOf: (outage, title) => exactly(lostIn(outage, title).length) },
  { column: /lost/, unit: 'ms', truthOf: windowOf, worstOf: ({ lostMs }) => lostMs },
  {
    column: /stalled/,
    unit: 'ms',
    truthOf: (outage, title, cost) => (subjectOf(title) ? stallOf(outage, cost) : mixedStallOf(outage)),
    worstOf: ({ stalledMs }, cost) => (countsFromEnd(cost) ? 0 : stalledMs),
  },
  { column: /normal/, unit: 'ms', truthOf: recoveryOf },
];

/** Whether a time is within a tenth or 200 ms of the truth. */
export function isNear(ms: number, truthMs: number): boolean {
  return Number.isFinite(truthMs) && Math.abs(ms - truthMs) <= Math.max(RESOLUTION_MS, truthMs / 10);
}

/** An outage with its scenario, and the rows that may show it. */
interface Placed {
  readonly outage: TrueOutage;
  readonly scenario: string;
  readonly titles: readonly string[];
}

class Comparison {
  private readonly table: readonly Incident[];
  private readonly known: Known;
  readonly #placed: readonly Placed[];

  constructor(table: readonly Incident[], played: readonly ScenarioRows[], known: Known) {
    this.table = table;
    this.known = known;
    this.#placed = played.flatMap((each) =>
      each.outages.map((outage) => ({ outage, scenario: each.name, titles: titlesFor(outage, each, known.size) })),
    );
  }

  judge(title: string, cost: Cost): JudgedCell | undefined {
    const isKnown = ({ unit }: Measure): boolean => unit === 'writes' || this.known.worstOf !== undefined;
    const own = measures.filter((measure) => measure.column.test(cost.column) && isKnown(measure));
    const timed = own.at(-1);
    const outages = this.#placed.filter(({ titles }) => titles.includes(title));
    if (timed === undefined) return undefined;
    const happenedMs = longest(outages.map(({ outage }) => timed.truthOf(outage, title, cost).least));
    const worstMs = this.#worstFor(title, cost, timed, outages);
    const truthMs = Number.isFinite(worstMs) ? Math.max(happenedMs, worstMs) : happenedMs;
    const errors = own.flatMap((measure) => this.#errorsOf(title, cost, measure, outages));
    const bounds = cost[timed.unit];
    const atMost = bounds?.atMost;
    if (atMost !== undefined && atMost < worstMs && !isNear(atMost, worstMs))
      errors.push(`it says at most ${atMost} ms, but the timers allow ${worstMs} ms`);
    const isClose = bounds !== undefined && isNear(atMost ?? bounds.atLeast, truthMs);
    return { row: title, column: cost.column, text: cost.text, truthMs, isClose, errors };
  }

  /**
   * A row that calls its fault brief says nothing of what the timers would do later. Before the kit takes a leader's
   * machine away it may cut its links: the writes of that time are lost as well, and the election is that much further.
   */
  #worstFor(title: string, cost: Cost, { worstOf }: Measure, outages: readonly Placed[]): number {
    const subject = subjectOf(title);
    if (subject === undefined || worstOf === undefined || isBrief(title)) return 0;
    const worst = this.known.worstOf?.(subject.fault, subject.role);
    if (worst === undefined) return 0;
    if (subject.fault !== 'machine loss' || worst.lostMs === 0) return worstOf(worst, cost);
    const aloneMs = longest(outages.map(({ outage }) => (lostIn(outage, title).at(-1)?.atMs ?? 0) - outage.beganMs));
    return worstOf({ lostMs: worst.lostMs + aloneMs, stalledMs: worst.stalledMs - aloneMs }, cost);
  }

  #errorsOf(title: string, cost: Cost, measure: Measure, outages: readonly Placed[]): string[] {
    const { unit, truthOf } = measure;
    const bounds: Bounds | undefined = cost[unit];
    if (bounds === undefined) return [];
    const mostOf = ({ outage }: Placed): number => truthOf(outage, title, cost).most;
    // A row such as that of a damaged file stands for several outages of one scenario, and counts the losses of all.
    const addsUp = unit === 'writes' && subjectOf(title) === undefined;
    const scenarios = [...grouped(outages, ({ scenario }) => scenario).values()];
    const most = longest(addsUp ? scenarios.map((all) => sumOf(all.map(mostOf))) : outages.map(mostOf));
    const hidden = outages.find(({ outage, titles }) => titles.every((each) => this.#hides(each, outage, measure)));
    const errors: string[] = [];
    const mayBeLater = this.known.merges === true && truthOf === recoveryOf;
    if (bounds.atLeast > most + slackOf(measure) && !mayBeLater)
      errors.push(`it says at least ${bounds.atLeast} ${unit}, but no fault has cost more than ${most} ${unit}`);
    if (hidden !== undefined) {
      const { least } = truthOf(hidden.outage, title, cost);
      errors.push(`it says at most ${bounds.atMost} ${unit}, but "${hidden.scenario}" has cost ${least} ${unit}`);
    }
    return errors;
  }

  /** Whether a row states an upper bound that an outage has exceeded. */
  #hides(title: string, outage: TrueOutage, measure: Measure): boolean {
    const row = this.table.find(({ happened }) => happened === title);
    const cost = row?.costs.find(({ column }) => measure.column.test(column));
    const atMost = cost?.[measure.unit]?.atMost;
    if (cost === undefined || atMost === undefined) return false;
    return measure.truthOf(outage, title, cost).least > atMost + slackOf(measure);
  }
}

const slackOf = ({ unit }: Measure): number => (unit === 'ms' ? RESOLUTION_MS : 0);

/** Judges each cell of a table that the kit has made of these scenarios. */
export function judgeCells(
  table: readonly Incident[],
  played: readonly ScenarioRows[],
  known: Known,
): readonly JudgedCell[] {
  const comparison = new Comparison(table, played, known);
  return table
    .filter(wasPlayed)
    .flatMap(({ happened, costs }) =>
      costs.flatMap((cost) => (!hasNoTime(cost) && comparison.judge(happened, cost)) || []),
    );
}
