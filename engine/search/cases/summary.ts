/** What a target that records histories tells of its runs, as plain JSON. Sums stay small however long a search takes. */
import { distinctBy, grouped, sumOf } from '../../../model/util/lists.ts';
import type { GridCell } from './grid.ts';

/** Why a case is run. To `confirm` a failure that must recur, or to `replay` any other, it starts on a fresh target. */
export const purposes = ['search', 'shrink', 'confirm', 'replay'] as const;

/** One of {@link purposes}. */
export type Purpose = (typeof purposes)[number];

/** Events of a history. */
export interface Citation {
  /** Within the report. */
  readonly file: string;
  readonly lines: readonly number[];
}

/** A line of a history as a reader sees it. */
export interface EventInWords {
  readonly line: number;
  /** The time since its scenario began. */
  readonly atMs: number;
  readonly text: string;
}

/** The events that show a situation. */
export interface Evidence extends Citation {
  readonly situation: string;
  /** Only a situation that a goal can ask for has one. */
  readonly situationId?: string | undefined;
  /** The cited lines in words. Reports of the first release lack them. */
  readonly events?: readonly EventInWords[] | undefined;
}

/** How often something has happened. */
export interface Counted {
  readonly name: string;
  readonly count: number;
}

/** How often a fault has hit one sort of target on a single system. */
export interface Hit {
  readonly fault: string;
  /** Such as `the leader` or `all nodes`. */
  readonly target: string;
  /** Whether no write was under way when the fault began. */
  readonly isIdle: boolean;
  readonly times: number;
}

/** What is known of a figure. */
export interface Bounds {
  readonly atLeast: number;
  /** Absent if only the lower bound is known. */
  readonly atMost?: number;
}

/** One cost of an incident, such as the writes that were lost. It is a cell of the table with which a report begins. */
export interface Cost<Proof = Evidence> {
  /** The id of its column, which is also its head. Stored reports name it, so it must stay, as the `kind` of a failure must. */
  readonly column: string;
  readonly text: string;
  /** Of several costs in one cell the greatest is shown. 0 is no harm, and less says that it was not measured. */
  readonly harm: number;
  /** The time that the cell states. For lost writes it is the span in which they were made. Absent if it is unknown. */
  readonly ms?: Bounds;
  /** The number of writes that the cell states. */
  readonly writes?: Bounds;
  /** Whether the writes that it counts were lost within a budget. */
  readonly isWithinBudget?: boolean;
  /** Whether the loss would be greater with an older store, so that no budget covers it. */
  readonly isUnbounded?: boolean;
  /** Whether a server stayed down until the kit started it, since the target has no restart policy for that. */
  readonly needsRestart?: boolean;
  /** The events that show it. */
  readonly evidence: Proof;
}

/** Something that has happened to the target, such as `the leader crashed`, with the worst that it has cost. */
export interface Incident<Proof = Evidence> {
  /** Such as `leader/crash`. It stays the same when the row is reworded. Older reports lack it; see {@link rowId}. */
  readonly id?: string;
  /** The part of the target that it has happened to, if that has several with names. */
  readonly part?: string;
  readonly happened: string;
  /** 0 if its costs follow from the design, and it was not tried. */
  readonly times: number;
  /** The name under which a budget knows it. */
  readonly fault?: string;
  /** The title of the fixed scenario that has shown its gravest cost. */
  readonly scenario?: string | undefined;
  /** The id of that scenario, with which it can be repeated. */
  readonly scenarioId?: string | undefined;
  /** The gravest column comes first. */
  readonly costs: readonly Cost<Proof>[];
}

/** The figures of one run, or of many. */
export interface Totals {
  /** As ISO 8601 writes them. */
  readonly began: string;
  readonly ended: string;
  readonly scenarios: number;
  readonly attempted: number;
  readonly acknowledged: number;
  readonly lost: number;
  /** Those that were answered. */
  readonly reads: number;
  /** For which a node was stopped, frozen or cut off. */
  readonly longestOutageMs: number;
  /** Of the outages in which writes went on: the longest time up to their last write, and the most writes in one. */
  readonly missed?: { readonly ms: number; readonly writes: number };
  readonly faults: readonly Counted[];
  /** What the driver has thrown. */
  readonly errors: readonly Counted[];
  /** The acknowledged writes that were read after the faults of their scenario had ended. */
  readonly readBack?: number;
  /** The forms of crash states and failed calls that the fixed scenarios had, and those of them that were not tried. */
  readonly forms?: number;
  readonly untriedForms?: number;
  /** Of the scenarios that have passed. Each has the highest count that any one system has reached. */
  readonly hits?: readonly Hit[];
  /** The ids of the pairs of an operation and a fault that have met in the search, such as `compaction/crash`. */
  readonly pairs?: readonly string[];
  /** Of the search itself, without the runs that repeat or shrink a finding. */
  readonly incidents?: readonly Incident[];
}

/** What became of a call, in the order in which a plot draws them. */
export const callOutcomes = ['read', 'ok', 'failed', 'unknown', 'lost'] as const;

/** Calls with one outcome. One point stands for all that a picture could not tell from it. */
export interface CallSeries {
  readonly outcome: (typeof callOutcomes)[number];
  readonly atMs: readonly number[];
  readonly latencyMs: readonly number[];
}

/** The time for which a fault was in force on a node. */
export interface FaultBand {
  readonly node: string;
  readonly fault: string;
  readonly fromMs: number;
  readonly toMs: number;
}

/** The calls and faults of a run. Times count from its beginning. */
export interface RunPlot {
  readonly ms: number;
  readonly series: readonly CallSeries[];
  readonly bands: readonly FaultBand[];
}

/** How a run can end. */
export const runOutcomes = ['pass', 'fail', 'late', 'cut short'] as const;

/** One run of a case. It cites its first and its last event. */
export interface RunSummary extends Citation {
  /** Only a fixed case has one. */
  readonly caseId?: string | undefined;
  readonly name: string;
  readonly isFixed: boolean;
  readonly purpose: Purpose;
  readonly outcome: (typeof runOutcomes)[number];
  readonly totals: Totals;
  readonly plot: RunPlot;
  /** If it tries faults at single requests. */
  readonly cells?: readonly GridCell[];
  /** What happened in a fixed case, as sentences with their events. */
  readonly facts?: readonly Evidence[];
}

const MOST_NAMES = 50;
const OTHERS = 'others';

/** Adds up the counts of each name, the most frequent first. The rarest of very many are counted together. */
export function sumCounted(all: readonly Counted[]): readonly Counted[] {
  const sums = new Map<string, number>();
  for (const { name, count } of all) sums.set(name, (sums.get(name) ?? 0) + count);
  const named = [...sums].flatMap(([name, count]) => (name === OTHERS ? [] : { name, count }));
  const rare = named
    .sort((one, other) => other.count - one.count || (one.name < other.name ? -1 : 1))
    .splice(MOST_NAMES);
  const count = rare.reduce((sum, each) => sum + each.count, sums.get(OTHERS) ?? 0);
  return count === 0 ? named : [...named, { name: OTHERS, count }];
}

/** A flaw that needs a fault several times needs it on one system, so the counts of two systems do not add up. */
export function highestHits(hits: readonly Hit[]): readonly Hit[] {
  const mostFirst = hits.toSorted((one, other) => other.times - one.times);
  const keyOf = ({ fault, target, isIdle }: Hit): string => `${fault} ${target} ${isIdle}`;
  return distinctBy(mostFirst, keyOf).sort((one, other) => (keyOf(one) < keyOf(other) ? -1 : 1));
}

/** Runs are added up in any order, so of two equal costs the choice must not depend on it. */
function isWorse<Proof>(one: Cost<Proof>, other: Cost<Proof>): boolean {
  return one.harm === other.harm ? JSON.stringify(one) < JSON.stringify(other) : one.harm > other.harm;
}

/** The worst cost of a cell, with bounds that hold for the greatest of all. Two costs may be worst in different respects. */
function covering<Proof>(worst: Cost<Proof>, all: readonly Cost<Proof>[]): Cost<Proof> {
  const widened = (key: 'ms' | 'writes'): Bounds | undefined => {
    const known = all.flatMap((each) => each[key] ?? []);
    const atLeast = Math.max(...known.map((each) => each.atLeast));
    const atMost = Math.max(...known.map((each) => each.atMost ?? each.atLeast));
    return worst[key] && { atLeast, ...(worst[key].atMost !== undefined && { atMost }) };
  };
  const ms = widened('ms');
  const writes = widened('writes');
  return { ...worst, ...(ms && { ms }), ...(writes && { writes }) };
}

/** What tells a row from the others. A row of an older report has only its words. */
export function rowId({ id, happened }: Pick<Incident, 'id' | 'happened'>): string {
  return id ?? happened;
}

/** One incident for each thing that has happened, with the worst cost in each column. */
export function worstIncidents<Proof>(all: readonly Incident<Proof>[]): readonly Incident<Proof>[] {
  const rows = [...grouped(all, rowId).values()].sort(([one], [other]) => (one.happened < other.happened ? -1 : 1));
  return rows.map((same) => {
    const [{ id, part, happened }] = same;
    const columns = grouped(
      same.flatMap(({ costs }) => costs),
      ({ column }) => column,
    );
    const worst = [...columns.values()].map((own) => own.reduce((one, other) => (isWorse(other, one) ? other : one)));
    const showing = worst.flatMap((cost) => same.filter((each) => each.costs.includes(cost)));
    const { scenario, scenarioId } = showing.find((each) => each.scenario !== undefined) ?? {};
    const fault = showing.find((each) => each.fault !== undefined)?.fault;
    const costs = worst.map((cost) => covering(cost, columns.get(cost.column) ?? []));
    const times = sumOf(same.map((each) => each.times));
    return {
      ...(id && { id }),
      ...(part && { part }),
      happened,
      times,
      ...(scenario && { scenario, scenarioId }),
      ...(fault && { fault }),
      costs,
    };
  });
}

/** The figures of both. */
export function sumTotals(one: Totals | undefined, other: Totals): Totals {
  if (one === undefined) return other;
  return {
    // biome-ignore-start lint/complexity/useMathMinMax: these times are text.
    began: one.began < other.began ? one.began : other.began,
    ended: one.ended > other.ended ? one.ended : other.ended,
    // biome-ignore-end lint/complexity/useMathMinMax: these times are text.
    scenarios: one.scenarios + other.scenarios,
    attempted: one.attempted + other.attempted,
    acknowledged: one.acknowledged + other.acknowledged,
    lost: one.lost + other.lost,
    reads: one.reads + other.reads,
    longestOutageMs: Math.max(one.longestOutageMs, other.longestOutageMs),
    ...((one.missed ?? other.missed) && {
      missed: {
        ms: Math.max(one.missed?.ms ?? 0, other.missed?.ms ?? 0),
        writes: Math.max(one.missed?.writes ?? 0, other.missed?.writes ?? 0),
      },
    }),
    faults: sumCounted([...one.faults, ...other.faults]),
    errors: sumCounted([...one.errors, ...other.errors]),
    ...((one.readBack ?? other.readBack) !== undefined && { readBack: (one.readBack ?? 0) + (other.readBack ?? 0) }),
    ...((one.forms ?? other.forms) !== undefined && {
      forms: (one.forms ?? 0) + (other.forms ?? 0),
      untriedForms: (one.untriedForms ?? 0) + (other.untriedForms ?? 0),
    }),
    ...((one.hits ?? other.hits) && { hits: highestHits([...(one.hits ?? []), ...(other.hits ?? [])]) }),
    ...((one.pairs ?? other.pairs) && { pairs: [...new Set([...(one.pairs ?? []), ...(other.pairs ?? [])])].sort() }),
    ...((one.incidents ?? other.incidents) && {
      incidents: worstIncidents([...(one.incidents ?? []), ...(other.incidents ?? [])]),
    }),
  };
}

const MOST_LISTED = { fixed: 500, passed: 50, others: 50 };

/** The runs that a report lists: the fixed cases, and the first of the others that have passed and that have not. */
export function listedRuns(all: readonly RunSummary[]): readonly RunSummary[] {
  const left = { ...MOST_LISTED };
  const inOrder = all.toSorted((one, other) => Date.parse(one.totals.began) - Date.parse(other.totals.began));
  return inOrder.filter(({ isFixed, purpose, outcome }) => {
    const sort = isFixed && purpose === 'search' ? 'fixed' : outcome === 'pass' ? 'passed' : 'others';
    left[sort] -= 1;
    return left[sort] >= 0;
  });
}
