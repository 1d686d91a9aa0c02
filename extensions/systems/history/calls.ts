/**
 * Indexes the driver calls and answers of one history, so that reports can quote them, count them and plot their
 * latencies. There can be millions, so they are kept in arrays by their line numbers, and not as objects.
 */

import { type CallSeries, callOutcomes, sumCounted, type Totals } from '../../../engine/search/index.ts';
import { amount } from '../../../reports/cases/figures.ts';
import { clip } from '../../../reports/text.ts';
import type { Call, HistoryEvent, Reply } from './events.ts';

const writeMethods = new Set(['write', 'putKey', 'deleteKey', 'deleteId', 'writeExpiring', 'transact']);
const readMethods = new Set([
  'read',
  'readNode',
  'readKeys',
  'readExpiring',
  'readRows',
  'readValue',
  'readNodeValue',
  'list',
]);
/** Calls that are closer than this make one point of a plot. */
const GRID = { columns: 300, rowsPerDecade: 8, leastMs: 0.1 };

/** An error, the number of items that a read has returned, or the value of any other answer in words. */
type Result = { readonly error: string } | number | string;

const inWords = (value: unknown): string =>
  typeof value === 'string' ? value : clip(JSON.stringify(value) ?? '', 200);

/** Errors that differ only in ids, ports or offsets are counted together. */
function errorName(method: string, error: string): string {
  const [first = ''] = error.split('\n', 1);
  return `${method}(): ${clip(first, 200).replace(/\b[wkvxtu]\d+\b|\b(?=[a-f]*\d)[\da-f]{8,}\b|\d{5,}/g, '…')}`;
}

/** Follows one history. */
export class Calls {
  readonly #atMs: number[] = [0];
  /** For a call the line of its answer, and the reverse; otherwise 0. */
  readonly #partner: number[] = [0];
  /** Only a call has one. */
  readonly #method: (string | undefined)[] = [undefined];
  /** The arguments of a call, or the result of an answer. */
  readonly #detail: Result[] = [''];
  readonly #itemsRead = new Map<string, number>();

  take(event: HistoryEvent): void {
    if (event.type === 'answer') this.#partner[event.call] = this.#atMs.length;
    this.#atMs.push(event.atMs);
    this.#partner.push(event.type === 'answer' ? event.call : 0);
    this.#method.push(event.type === 'call' ? event.method : undefined);
    this.#detail.push(
      event.type === 'call' ? argumentsOf(event) : event.type === 'answer' ? this.#resultOf(event) : '',
    );
  }

  methodAt(line: number): string {
    return this.#method[line] ?? '';
  }

  timeOf(line: number): number {
    return this.#atMs[line] ?? 0;
  }

  /** @param lacking a write that this line does not show, if it is the answer of a read. */
  wordsFor(line: number, lacking?: string): string {
    if (this.#method[line] !== undefined) return `${this.#callAt(line)} is called`;
    const [called, result] = [this.#partner[line] ?? 0, this.#detail[line]];
    const call = this.#callAt(called);
    if (typeof result === 'object') return `${call} throws: ${result.error}`;
    if (typeof result === 'number')
      return `${call} returns ${amount(result, 'item')}${lacking ? `, and lacks ${lacking}` : ''}`;
    return result === 'ok' ? `${call} is acknowledged` : `${call} returns ${result}`.trim();
  }

  /** Of the events from this line on. */
  totals(first: number): Pick<Totals, 'attempted' | 'acknowledged' | 'reads' | 'errors'> {
    const sums = { attempted: 0, acknowledged: 0, reads: 0 };
    const errors: string[] = [];
    for (let line = first; line < this.#atMs.length; line += 1) {
      const [answered, result] = [this.#method[this.#partner[line] ?? 0], this.#detail[line]];
      if (answered === undefined) sums.attempted += Number(writeMethods.has(this.#method[line] ?? ''));
      else if (typeof result === 'object') errors.push(errorName(answered, result.error));
      else if (readMethods.has(answered)) sums.reads += 1;
      else if (writeMethods.has(answered) && result === 'ok') sums.acknowledged += 1;
    }
    return { ...sums, errors: sumCounted(errors.map((name) => ({ name, count: 1 }))) };
  }

  /** The writes that were sent and acknowledged between two times, with the time of the last answer. */
  acknowledgedWithin(first: number, fromMs: number, toMs: number): { writes: number; lastMs: number } {
    const found = { writes: 0, lastMs: fromMs };
    for (let line = first; line < this.#atMs.length && this.timeOf(line) <= toMs; line += 1) {
      const called = this.#partner[line] ?? 0;
      if (this.#detail[line] !== 'ok' || !writeMethods.has(this.methodAt(called)) || this.timeOf(called) < fromMs)
        continue;
      found.writes += 1;
      found.lastMs = this.timeOf(line);
    }
    return found;
  }

  /** The clients' calls from this line on. One without an answer has lasted until the latest event. */
  series(first: number, lost: ReadonlySet<string>): readonly CallSeries[] {
    const last = this.#atMs.length - 1;
    const columnMs = Math.max(1, (this.timeOf(last) - this.timeOf(first)) / GRID.columns);
    const points = new Map(callOutcomes.map((outcome) => [outcome, new Map<number, readonly [number, number]>()]));
    for (let line = first; line <= last; line += 1) {
      const outcome = this.#outcomeAt(line, lost);
      if (outcome === undefined) continue;
      const atMs = this.timeOf(line) - this.timeOf(first);
      const ms = Math.max(GRID.leastMs, this.timeOf(this.#partner[line] || last) - this.timeOf(line));
      const row = Math.round(GRID.rowsPerDecade * Math.log10(ms));
      points.get(outcome)?.set(row * (GRID.columns + 1) + Math.floor(atMs / columnMs), [atMs, ms]);
    }
    return [...points]
      .filter(([, cells]) => cells.size > 0)
      .map(([outcome, cells]) => ({
        outcome,
        atMs: [...cells.values()].map(([atMs]) => Math.round(atMs)),
        latencyMs: [...cells.values()].map(([, ms]) => Number(ms.toPrecision(2))),
      }));
  }

  #outcomeAt(line: number, lost: ReadonlySet<string>): CallSeries['outcome'] | undefined {
    const [method = '', answer] = [this.#method[line], this.#partner[line]];
    if (!writeMethods.has(method) && !readMethods.has(method) && method !== 'backup') return undefined;
    const result = answer ? this.#detail[answer] : 'unknown';
    if (typeof result === 'object' || result === 'unknown') return 'unknown';
    if (readMethods.has(method)) return 'read';
    if (result === 'failed') return 'failed';
    return lost.size > 0 && lost.has(writeName(method, String(this.#detail[line]))) ? 'lost' : 'ok';
  }

  #callAt(line: number): string {
    return `${this.#method[line]}(${this.#detail[line]})`;
  }

  #resultOf({ call, error, value, added, removed }: Reply): Result {
    if (error !== undefined) return { error };
    if (added === undefined && removed === undefined) return inWords(value);
    const reader = this.#callAt(call);
    const items = (this.#itemsRead.get(reader) ?? 0) + (added?.length ?? 0) - (removed?.length ?? 0);
    this.#itemsRead.set(reader, items);
    return items;
  }
}

function argumentsOf({ node, args = [] }: Call): string {
  return (node === undefined ? args : [node, ...args]).map(inWords).join(', ');
}

/** As a violation names a lost write. */
function writeName(method: string, args: string): string {
  if (method === 'putKey') return args.replace(', ', '=');
  return method.startsWith('delete') ? `the deletion of ${args}` : args.replace(/, .*/, '');
}
