/** What reports tell of a history. It comes from the events alone, so a stored history gives the same report. */
import type { RunSummary, Totals } from '../../../engine/search/index.ts';
import { sumCounted } from '../../../engine/search/index.ts';
import { figure } from '../../../reports/cases/figures.ts';
import type { FailureProof } from '../../../reports/cases/kind.ts';
import { clip } from '../../../reports/text.ts';
import { Calls } from './calls.ts';
import type { Violation } from './checker.ts';
import type { Observations } from './checking.ts';
import type { Call, FaultEvent, HistoryEvent, Reply, ScenarioBegins } from './events.ts';

/** The events since the last scenario ended, in words and figures. */
export interface Account {
  readonly summary: RunSummary;
  /** Absent if no scenario has begun among them. */
  readonly scenario: ScenarioBegins | undefined;
  /** The steps that were begun, with the names of their nodes. */
  readonly stepTexts: readonly string[];
  /** One for each violation. */
  readonly proofs: readonly FailureProof[];
}

type Entry = Exclude<HistoryEvent, Call | Reply> & { readonly line: number };
type Fault = Entry & FaultEvent;

/** Of the faults between the events that prove a violation, the last are shown. */
const MOST_FAULTS = 12;

function wordsFor(event: Entry): string {
  if (event.type === 'fault') return `${event.nodes.join(', ')}: ${event.text}`;
  if (event.type === 'exited') return `${event.node}: ${event.text}`;
  if (event.type === 'step') return `step ${event.step + 1}: ${event.text}`;
  if (event.type === 'observed') return clip(`${event.what}: ${JSON.stringify(event.value)}`, 200);
  if (event.type === 'waited') return `the wait for ${event.for} ends after ${figure(event.ms)} ms`;
  return event.type;
}

/** A fault lasts on a node until the next event of its name there. */
function spansOf(faults: readonly Fault[], endMs: number) {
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

const isOutage = ({ effect, links }: FaultEvent): boolean =>
  effect === 'stopped' || effect === 'frozen' || Boolean(links?.length);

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
  /** That of the latest event. */
  line = 0;
  readonly #calls = new Calls();
  /** All events but calls and answers. */
  readonly #entries: Entry[] = [];
  #told = { line: 0, entries: 0 };
  #openedMs = 0;

  /** @param file the path of the history within a report. */
  constructor(readonly file: string) {}

  take(event: HistoryEvent): void {
    this.line += 1;
    this.#calls.take(event);
    if (event.type === 'opened') this.#openedMs = Date.parse(event.date);
    if (event.type !== 'call' && event.type !== 'answer') this.#entries.push({ ...event, line: this.line });
  }

  /** Tells the events that were not told yet. */
  account({ violations, cells }: Observations): Account {
    const [entries, first] = [this.#entries.slice(this.#told.entries), this.#told.line + 1];
    this.#told = { line: this.line, entries: this.#entries.length };
    const scenario = entries.find((each) => each.type === 'scenario');
    const [fromMs, toMs] = [scenario?.atMs ?? this.#calls.timeOf(first), this.#calls.timeOf(this.line)];
    const faults = entries.filter((each) => each.type === 'fault');
    const spans = spansOf(faults, toMs);
    const lost = new Set(violations.flatMap((each) => each.lost ?? []));
    const since = (ms: number): number => Math.round(ms - fromMs);
    const bands = spans.map((each) => ({
      node: each.node,
      fault: each.event.fault,
      fromMs: since(each.event.atMs),
      toMs: since(each.toMs),
    }));
    const plot = { ms: since(toMs), bands, series: this.#calls.series(scenario?.line ?? first, lost) };
    const totals: Totals = {
      ...{ began: this.#dateOf(this.#calls.timeOf(first)), ended: this.#dateOf(toMs) },
      ...{ scenarios: scenario ? 1 : 0, ...this.#calls.totals(first), lost: lost.size },
      longestOutageMs: spans.reduce(
        (most, each) => (isOutage(each.event) ? Math.max(most, Math.round(each.toMs - each.event.atMs)) : most),
        0,
      ),
      faults: sumCounted(faults.flatMap(({ edge, fault }) => (edge === 'begins' ? { name: fault, count: 1 } : []))),
    };
    const summary = {
      ...{
        name: nameOf(scenario, first === 1),
        isFixed: scenario?.name !== undefined,
        purpose: scenario?.purpose ?? 'search',
      },
      ...{ outcome: outcomeOf(violations, entries.at(-1)), file: this.file, lines: [first, this.line], totals, plot },
      ...(cells.size > 0 && { cells: [...cells.values()] }),
    };
    const stepTexts = entries.flatMap((each) => (each.type === 'step' ? each.text : []));
    const proofs = violations.map((each) => ({
      file: this.file,
      plot,
      events: this.#proofOf(each, since),
      lost: each.lost,
    }));
    return { summary, scenario, stepTexts, proofs };
  }

  #dateOf(atMs: number): string {
    return new Date(this.#openedMs + atMs).toISOString();
  }

  /** The events that a violation cites, and the faults between them. */
  #proofOf({ lines = [], lost: [gone] = [] }: Violation, since: (ms: number) => number): FailureProof['events'] {
    const cited = lines.filter((line) => line >= 1 && line <= this.line);
    const [first, last] = [Math.min(...cited), Math.max(...cited)];
    const among = this.#entries.filter(({ line }) => line >= first && line <= last);
    const faults = among.filter(({ type }) => type === 'fault' || type === 'exited').slice(-MOST_FAULTS);
    const shown = [...new Set([...cited, ...faults.map(({ line }) => line)])].sort((one, other) => one - other);
    return shown.map((line) => {
      const entry = among.find((each) => each.line === line);
      const text = entry ? wordsFor(entry) : this.#calls.wordsFor(line, line === last ? gone : undefined);
      return { line, atMs: since(this.#calls.timeOf(line)), text, isCited: cited.includes(line) };
    });
  }
}
