/**
 * Tracks, from the history of a store, every write with its answer and what the latest reads have returned. The
 * checkers use this state to find lost, stale and invented data, and scenarios use it to know how much has been
 * written.
 */

import type { CheckContext, Follower, View } from '../../history/checker.ts';
import type { Call, HistoryEvent, Reply } from '../../history/events.ts';
import type { Answer } from '../driver/store.ts';
import { ids } from '../workloads/ids.ts';
import { workloads } from '../workloads/index.ts';
import type { Workload } from '../workloads/workload.ts';
import { Dataset, type Readout, type Write } from './dataset.ts';
import { type Fetch, Fetches } from './fetches.ts';

/** All that a write may answer. */
export const answers: readonly Answer[] = ['ok', 'failed', 'unknown'];

/** A read that lacks writes. That is a violation, but only later reads tell whether they are lost or it was stale. */
export interface Gap {
  readonly copy: Readout;
  readonly writes: readonly Write[];
  readonly line: number;
  readonly step: number;
}

/** The writes and reads of a history, in all workloads of its driver. */
export class Data implements View {
  private readonly context: CheckContext;
  readonly ids = new Dataset(ids);
  readonly sets: readonly Dataset[];
  /** The values that the application has fetched. */
  readonly fetches = new Fetches(this.ids);
  acknowledged = 0;
  /** The acknowledged write of an id that was sent last. */
  newest: Write | undefined;
  /** The write that the current event sends. */
  sent: Write | undefined;
  /** The write that the current event answers. */
  written: Write | undefined;
  /** The read that the current event answers, with the writes that are new in it. */
  read: { readonly copy: Readout; readonly added: readonly Write[] } | undefined;
  /** The value that the current event answers. */
  fetched: Fetch | undefined;
  /** The first one, where DU-1 is checked. */
  gap: Gap | undefined;
  /** What each method has thrown since it last answered. */
  readonly errors = new Map<string, string>();
  /** The methods that have acknowledged a write. */
  readonly working = new Set<string>();
  readonly #pending = new Map<number, readonly [Dataset, Write]>();
  readonly #nodeFetches = new Map<string, Fetches>();

  constructor(context: CheckContext) {
    this.context = context;
    const offered = workloads.filter(({ needs }) => needs.every((name) => context.header.methods.includes(name)));
    this.sets = offered.map((workload) => (workload === ids ? this.ids : new Dataset(workload)));
  }

  readonly follow: Follower = (event, line, call) => {
    this.sent = undefined;
    this.written = undefined;
    this.read = undefined;
    this.fetched = undefined;
    if (event.type === 'call') this.#send(event, line);
    if (event.type !== 'answer' || call === undefined) return;
    const caller = call.node === undefined ? call.method : `${call.method} ${call.node}`;
    if (event.error === undefined) this.errors.delete(caller);
    else this.errors.set(caller, event.error);
    if (event.value === 'ok') this.working.add(call.method);
    if (call.method === 'readValue') this.#answerFetch(this.fetches.answer(call, event, line));
    else if (call.method === 'readNodeValue') this.fetchesFrom(call.node).answer(call, event, line);
    else if (!this.#answerWrite(event, line) && event.error === undefined) this.#answerRead(event, line, call);
  };

  /** The values that fetches since a line have not brought. A call that fails proves nothing while no read is answered either. */
  lostValues(since: number): readonly Fetch[] {
    const isServing = this.ids.copy().called > since;
    return this.fetches.failing(since).filter(({ state }) => isServing || state !== 'unreadable');
  }

  /** The values that were fetched from a node, or without one by the application. */
  fetchesFrom(node: string | undefined): Fetches {
    if (node === undefined) return this.fetches;
    const fetches = this.#nodeFetches.get(node) ?? new Fetches(this.ids);
    this.#nodeFetches.set(node, fetches);
    return fetches;
  }

  /** The data of a workload, if the driver has its methods. */
  setOf(workload: Workload): Dataset | undefined {
    return this.sets.find((set) => set.workload === workload);
  }

  /** Whether an id that was sent after a line is acknowledged. */
  hasWrittenSince(line: number): boolean {
    return (this.newest?.called ?? 0) > line;
  }

  /** What the last call of a method has thrown, to be appended to a sentence. */
  thrownBy(method: string, node?: string): string {
    const error = this.errors.get(node === undefined ? method : `${method} ${node}`);
    return error === undefined ? '' : `; ${method}() threw: ${error}`;
  }

  #send(call: Call & HistoryEvent, line: number): void {
    if (call.method === 'readValue' || call.method === 'readNodeValue') this.fetchesFrom(call.node).ask(call, line);
    for (const set of this.sets) {
      const change = set.workload.changeOf(call);
      if (change === undefined) continue;
      this.sent = set.send(change, line, call.atMs);
      this.#pending.set(line, [set, this.sent]);
    }
  }

  #answerWrite({ call, value, error, atMs }: Reply & HistoryEvent, line: number): boolean {
    const pending = this.#pending.get(call);
    if (pending === undefined) return false;
    const [set, write] = pending;
    this.#pending.delete(call);
    write.answer = error === undefined ? answers.find((each) => each === value) : 'unknown';
    if (write.answer === undefined) throw new RangeError(`a write must answer one of ${answers.join(', ')}`);
    this.written = write;
    if (write.answer !== 'ok') return true;
    this.acknowledged += 1;
    set.markDue(write, line, atMs);
    if (set === this.ids && !this.hasWrittenSince(call)) this.newest = write;
    return true;
  }

  #answerRead(reply: Reply & HistoryEvent, line: number, { method, node }: Call): void {
    const set = this.sets.find(({ workload }) => workload.readMethod(node) === method);
    if (set === undefined) return;
    const [copy, added] = [set.copy(node), set.read(node, reply, line)];
    copy.atMs = reply.atMs;
    this.read = { copy, added };
    if (node !== undefined) return;
    const { header, step } = this.context;
    if (header.driver.monotonicReads === true)
      for (const write of [...added, ...deletionsIn(copy, reply)]) set.markDue(write, line, reply.atMs);
    // On one of several nodes, a write that was read may still lose to an older one, or win against a newer one.
    if (this.hasOneNode) for (const write of added) write.applied = Math.min(write.applied, line);
    if (header.driver.staleReads !== true) set.orderBy(copy);
    if (!this.#looksForGap) return;
    const writes = copy.lacks();
    if (writes.length > 0) this.gap = { copy, writes, line, step };
  }

  #answerFetch(fetch: Fetch): void {
    const { write, state, called, answered } = fetch;
    // A driver may wrap the `write` of a built-in client, and drop the value. The kit then goes on without values.
    if (this.context.step < 0 && this.context.header.driver.valueEvery !== undefined) return;
    this.fetched = fetch;
    if (this.#looksForGap && state === 'absent' && write.due < called && write.excuse === undefined)
      this.gap = { copy: this.ids.copy(), writes: [write], line: answered, step: this.context.step };
  }

  get hasOneNode(): boolean {
    const { driver, methods } = this.context.header;
    return Array.isArray(driver.nodes) && driver.nodes.length === 1 && !methods.includes('addNode');
  }

  get #looksForGap(): boolean {
    return this.gap === undefined && this.context.header.driver.staleReads !== true && this.context.isChecked('DU-1');
  }
}

/** The deletions that a read shows for the first time. A read that began before the key had its value shows none. */
function deletionsIn({ dataset, held }: Readout, { removed = [], call }: Reply): readonly Write[] {
  return removed.flatMap((item) => {
    const last = dataset.latest.get(dataset.workload.keyOf(item));
    if (last === undefined || last.item !== undefined || last.answer === 'failed' || held.has(last.key)) return [];
    return (last.previous?.due ?? call) < call ? last : [];
  });
}
