/**
 * Follows the events of a history, and gives reports an account of each scenario: its totals, its faults, and the
 * events that prove each violation, in words. It uses only the events, so a stored history gives the same report.
 */

import type { EventInWords, Incident, RunPlot, RunSummary, Totals } from '../../../engine/search/index.ts';
import { highestHits, sumCounted, worstIncidents } from '../../../engine/search/index.ts';
import { figure } from '../../../reports/cases/figures.ts';
import type { FailureProof } from '../../../reports/cases/kind.ts';
import { clip } from '../../../reports/text.ts';
import { Calls } from './calls.ts';
import type { Violation } from './checker.ts';
import type { Observations } from './checking.ts';
import type { Call, FaultEvent, HistoryEvent, Reply, ScenarioBegins } from './events.ts';

/** The events since the last scenario ended, in words and figures. */
export interface ScenarioAccount {
  readonly summary: RunSummary;
  /** Absent if no scenario has begun among them. */
  readonly scenario: ScenarioBegins | undefined;
  /** The steps that were begun, with the names of their nodes. */
  readonly stepTexts: readonly string[];
  /** One for each violation. */
  readonly proofs: readonly FailureProof[];
}

type Entry = Exclude<HistoryEvent, Call | Reply> & { readonly line: number };

/** Of the faults between the events that prove a violation, the last are shown. */
const MOST_FAULTS = 8;
/** A fixed scenario states a few facts. One from a file could state any number. */
const MOST_FACTS = 50;
/** So many of the lines that a fact cites are put into words. */
const MOST_EVENTS = 12;

function wordsFor(event: Entry): string {
  if (event.type === 'fault') return `${event.nodes.join(', ')}: ${event.text}`;
  if (event.type === 'exited') return `${event.node}: ${event.text}`;
  if (event.type === 'step') return `step ${event.step + 1}: ${event.text}`;
  if (event.type === 'observed') return clip(event.text ?? `${event.what}: ${JSON.stringify(event.value)}`, 200);
  if (event.type === 'waited') return `the wait for ${event.for} ends after ${figure(event.ms)} ms`;
  return event.type;
}

/** What happens to several nodes in a row, without a step or a wait between, is told once. */
function faultRows(entries: readonly Entry[]): readonly { readonly line: number; readonly text: string }[] {
  const joined: Entry[] = [];
  for (const entry of entries) {
    const last = joined.at(-1);
    if (entry.type === 'fault' && last?.type === 'fault' && last.text === entry.text)
      joined[joined.length - 1] = { ...last, nodes: [...last.nodes, ...entry.nodes] };
    else joined.push(entry);
  }
  const rows = joined.flatMap((each) =>
    each.type === 'fault' || each.type === 'exited' ? { line: each.line, text: wordsFor(each) } : [],
  );
  const [first] = rows;
  if (first === undefined || rows.length <= MOST_FAULTS + 1) return rows;
  return [
    { line: first.line, text: `${rows.length - MOST_FAULTS} events of faults are left out here` },
    ...rows.slice(-MOST_FAULTS),
  ];
}

/** A fault lasts on a node until the next event of its name there. */
function spansOf(entries: readonly Entry[], endMs: number) {
  const faults = entries.filter((each) => each.type === 'fault');
  const next = new Map<string, number>();
  const spans = faults.toReversed().flatMap((event) =>
    event.nodes.flatMap((node) => {
      const key = `${event.fault} ${node}`;
      const toMs = next.get(key) ?? endMs;
      next.set(key, event.atMs);
      return event.edge === 'begins' ? { node, event, toMs } : [];
    }),
  );
  return spans.reverse();
}

/** During a search of crash states no node is left that could miss the others. */
const isOutage = ({ fault, effect, links, linkEffect }: FaultEvent): boolean =>
  fault !== 'crash-points' &&
  (effect === 'stopped' || effect === 'frozen' || (Boolean(links?.length) && linkEffect !== 'delayed'));

function outcomeOf(violations: readonly Violation[], last: Entry | undefined): RunSummary['outcome'] {
  if (violations.length > 0) return violations.every(({ isLate }) => isLate) ? 'late' : 'fail';
  return last?.type === 'ended' && last.obstacle !== undefined ? 'cut short' : 'pass';
}

function nameOf(scenario: ScenarioBegins | undefined, isFirst: boolean): string {
  if (scenario === undefined) return isFirst ? 'start of a new system' : 'after a scenario';
  return scenario.name ?? (scenario.run === undefined ? 'scenario of a finding' : `random scenario ${scenario.run}`);
}

/** Follows one history. */
export class Journal {
  readonly file: string;
  /** That of the latest event. */
  line = 0;
  readonly #calls = new Calls();
  /** All events but calls and answers. */
  readonly #entries: Entry[] = [];
  #told = { line: 0, entries: 0 };
  #openedMs = 0;

  /** @param file the path of the history within a report. */
  constructor(file: string) {
    this.file = file;
  }

  take(event: HistoryEvent): void {
    this.line += 1;
    this.#calls.take(event);
    if (event.type === 'opened') this.#openedMs = Date.parse(event.date);
    if (event.type !== 'call' && event.type !== 'answer') this.#entries.push({ ...event, line: this.line });
  }

  /** The method that was called at a line. */
  methodAt(line: number): string {
    return this.#calls.methodAt(line);
  }

  /** Tells the events that were not told yet. */
  account(seen: Observations): ScenarioAccount {
    const account = this.accountSoFar(seen);
    this.#told = { line: this.line, entries: this.#entries.length };
    return account;
  }

  /** The same for a scenario that goes on, whose events will be told again. */
  accountSoFar({
    violations,
    cells,
    facts,
    hits,
    pairs,
    incidents,
    readBack,
    forms,
    untriedForms,
  }: Observations): ScenarioAccount {
    const entries = this.#entries.slice(this.#told.entries);
    const first = this.#told.line + 1;
    const scenario = entries.find((each) => each.type === 'scenario');
    const lost = new Set(violations.flatMap((each) => each.lost ?? []));
    const began = scenario?.line ?? first;
    const outcome = outcomeOf(violations, entries.at(-1));
    const isFixed = scenario?.name !== undefined;
    const hasPassed = outcome === 'pass';
    const stated = [...facts]
      .slice(0, MOST_FACTS)
      .map(([situation, lines]) => ({ situation, file: this.file, lines, events: this.#inWords(lines, began) }));
    const purpose = scenario?.purpose ?? 'search';
    const summary = {
      ...(scenario?.id && { caseId: scenario.id }),
      name: nameOf(scenario, first === 1),
      isFixed,
      purpose,
      outcome,
      file: this.file,
      lines: [first, this.line],
      totals: {
        ...this.#totalsFrom(first, entries),
        scenarios: scenario ? 1 : 0,
        lost: lost.size,
        ...(hasPassed && readBack > 0 && { readBack }),
        ...(hasPassed && isFixed && forms > 0 && { forms, untriedForms }),
        ...(hasPassed && hits.length > 0 && { hits: highestHits(hits) }),
        ...(purpose === 'search' && pairs.size > 0 && { pairs: [...pairs].sort() }),
        ...(purpose === 'search' && incidents.length > 0 && { incidents: this.#withEvidence(incidents, began) }),
      },
      plot: this.#plotFrom(began, entries, lost),
      ...(cells.size > 0 && { cells: [...cells.values()] }),
      ...(hasPassed && isFixed && stated.length > 0 && { facts: stated }),
    };
    const stepTexts = entries.flatMap((each) => (each.type === 'step' ? each.text : []));
    const proofs = violations.map((each) => this.#proofOf(each, began));
    return { summary, scenario, stepTexts, proofs };
  }

  #withEvidence(incidents: Observations['incidents'], began: number): readonly Incident[] {
    return worstIncidents(incidents).map(({ costs, ...incident }) => ({
      ...incident,
      costs: costs.map(({ evidence, ...cost }) => {
        const lines = [...new Set(evidence.lines)].sort((one, other) => one - other);
        const situation = evidence.sentence ?? `${cost.column}: ${cost.text}`;
        return { ...cost, evidence: { situation, file: this.file, lines, events: this.#inWords(lines, began) } };
      }),
    }));
  }

  /** Cited lines in words, with their times since the line at which the scenario began. */
  #inWords(lines: readonly number[], began: number): readonly EventInWords[] {
    return lines.slice(0, MOST_EVENTS).map((line) => {
      const entry = this.#entries.findLast((each) => each.line === line);
      const atMs = Math.round(this.#calls.timeOf(line) - this.#calls.timeOf(began));
      return { line, atMs, text: entry ? wordsFor(entry) : this.#calls.wordsFor(line) };
    });
  }

  #totalsFrom(first: number, entries: readonly Entry[]): Omit<Totals, 'scenarios' | 'lost'> {
    const dateOf = (line: number): string => new Date(this.#openedMs + this.#calls.timeOf(line)).toISOString();
    const spans = spansOf(entries, this.#calls.timeOf(this.line));
    const outages = spans
      .filter(({ event }) => isOutage(event))
      .map(({ event, toMs }) => Math.floor(toMs - event.atMs));
    const served = spans
      .filter(({ event }) => isOutage(event))
      .map(({ event, toMs }) => ({ fromMs: event.atMs, ...this.#calls.acknowledgedWithin(first, event.atMs, toMs) }));
    const missed = {
      ms: Math.floor(Math.max(0, ...served.map(({ fromMs, lastMs }) => lastMs - fromMs))),
      writes: Math.max(0, ...served.map(({ writes }) => writes)),
    };
    return {
      ...(missed.writes > 0 && { missed }),
      ...{ began: dateOf(first), ended: dateOf(this.line), ...this.#calls.totals(first) },
      longestOutageMs: outages.reduce((one, other) => Math.max(one, other), 0),
      faults: sumCounted(spans.map(({ event }) => ({ name: event.fault, count: 1 }))),
    };
  }

  #plotFrom(first: number, entries: readonly Entry[], lost: ReadonlySet<string>): RunPlot {
    const [fromMs, endMs] = [this.#calls.timeOf(first), this.#calls.timeOf(this.line)];
    const since = (ms: number): number => Math.max(0, Math.round(ms - fromMs));
    const bands = spansOf(entries, endMs)
      .filter(({ toMs }) => toMs >= fromMs)
      .map(({ node, event, toMs }) => ({ node, fault: event.fault, fromMs: since(event.atMs), toMs: since(toMs) }));
    return { ms: since(endMs), bands, series: this.#calls.series(first, lost) };
  }

  /** It reaches back to the first event that is cited, since a write may be lost long after its scenario. */
  #proofOf({ lines = [], lost }: Violation, began: number): FailureProof {
    const cited = new Set(lines.filter((line) => line >= 1 && line <= this.line));
    const [first, last] = [Math.min(...cited), Math.max(...cited)];
    const from = Math.min(first, began);
    const since = (line: number): number => Math.round(this.#calls.timeOf(line) - this.#calls.timeOf(from));
    const among = this.#entries.filter(({ line }) => line >= first && line <= last);
    const textAt = (line: number): string => {
      const entry = among.find((each) => each.line === line);
      return entry ? wordsFor(entry) : this.#calls.wordsFor(line, line === last ? lost?.[0] : undefined);
    };
    const events = [
      ...[...cited].map((line) => ({ line, text: textAt(line) })),
      ...faultRows(among.filter(({ line }) => !cited.has(line))),
    ]
      .sort((one, other) => one.line - other.line)
      .map(({ line, text }) => ({ line, atMs: since(line), text, isCited: cited.has(line) }));
    return {
      file: this.file,
      events,
      lost,
      beganMs: since(began),
      plot: this.#plotFrom(from, this.#entries, new Set(lost)),
    };
  }
}
