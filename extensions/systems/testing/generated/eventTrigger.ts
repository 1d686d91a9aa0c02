/** Turns the calls to a generated store's driver into the events of `events.ts`, and sets off a flaw that waits for them. */

import type { Link } from '../../history/events.ts';
import type { Answer } from '../../stores/driver/store.ts';
import { cutOffBy } from './account.ts';
import type { Design } from './design.ts';
import type { Boundary, DriverEvent, EventCondition, Relation } from './events.ts';
import type { GeneratedDriver } from './soundStore.ts';
import { REFILL_MS, type Trigger } from './trigger.ts';

/** The store no longer works on a call that has hung for so long. */
const LONGEST_CALL_MS = 5000;

/** What an event concerns. */
interface Subject {
  readonly nodes?: readonly string[];
  readonly key?: string;
  readonly bytes?: number | undefined;
}

/** One event, from its beginning on. */
interface Occurrence extends Subject {
  readonly event: DriverEvent;
  /** When it is over at the latest. */
  readonly untilMs: number;
  /** How many writes were acknowledged since it began. */
  writes: number;
}

function meet(on: Relation['on'], first: Subject, second: Subject): boolean {
  if (on === 'the same key') return first.key !== undefined && first.key === second.key;
  return on === 'any' || (first.nodes ?? []).some((node) => second.nodes?.includes(node));
}

/** A flaw stays active once it has struck. It hits one node: that of its event, or else the last. */
export class EventTrigger implements Trigger {
  isActive = false;
  readonly hit = new Set<string>();
  readonly down = new Set<string>();
  readonly leader = undefined;
  key: string | undefined;
  onStrike = (): void => {};
  readonly #condition: EventCondition;
  readonly #nodes: readonly string[];
  readonly #startMs: number;
  /** The events that are under way or in force. */
  readonly #current = new Set<Occurrence>();
  /** The events since the last acknowledged write, and that write. */
  #recent: Occurrence[] = [{ event: 'setup', untilMs: 0, writes: 0 }];
  readonly #keys = new Set<string>();
  #times = 0;
  #writtenMs = performance.now();

  constructor(condition: EventCondition, nodes: readonly string[], { recoveryMs, callMs }: Design) {
    this.#condition = condition;
    this.#nodes = nodes;
    this.#startMs = Math.max(recoveryMs, callMs);
  }

  watching(driver: GeneratedDriver): GeneratedDriver {
    return Object.assign({ ...driver }, this.#writes(driver), this.#otherCalls(driver), this.#faults(driver));
  }

  #writes({ write, putKey, deleteKey, transact, writeExpiring }: GeneratedDriver): Partial<GeneratedDriver> {
    return {
      write: (id, value) => this.#write('write', { bytes: value?.length }, write(id, value)),
      ...(putKey && {
        putKey: (key: string, value: string) => {
          const event = this.#keys.has(key) ? 'overwrite' : 'write';
          this.#keys.add(key);
          return this.#write(event, { key, bytes: value.length }, putKey(key, value));
        },
      }),
      ...(deleteKey && { deleteKey: (key: string) => this.#write('deletion', { key }, deleteKey(key)) }),
      ...(transact && {
        transact: (id: string, rows: readonly string[]) => this.#write('transaction', {}, transact(id, rows)),
      }),
      ...(writeExpiring && {
        writeExpiring: (key: string, ttlMs: number) => this.#write('expiring write', {}, writeExpiring(key, ttlMs)),
      }),
    };
  }

  #otherCalls(driver: GeneratedDriver): Partial<GeneratedDriver> {
    const { read, readNode, readKeys, readRows, readExpiring, compact, repair } = driver;
    const reading = <Result>(node: string | undefined, call: Promise<Result>) =>
      node === undefined ? this.#call('read', {}, call) : this.#call('read of a node', { nodes: [node] }, call);
    return {
      read: () => reading(undefined, read()),
      ...(readNode && { readNode: (node: string) => reading(node, readNode(node)) }),
      ...(readKeys && { readKeys: (node?: string) => reading(node, readKeys(node)) }),
      ...(readRows && { readRows: (node?: string) => reading(node, readRows(node)) }),
      ...(readExpiring && { readExpiring: (node?: string) => reading(node, readExpiring(node)) }),
      ...(compact && { compact: () => this.#call('compaction', {}, compact()) }),
      ...(repair && { repair: () => this.#call('repair', {}, repair()) }),
    };
  }

  #faults(driver: GeneratedDriver): Partial<GeneratedDriver> {
    const { stop, start, replace, stopGracefully, cutPower, freeze, fillDisk, damageFile, cutLinks } = driver;
    const noting =
      <Args extends unknown[]>(call: (...args: Args) => Promise<unknown>, note: (...args: Args) => void) =>
      (...args: Args) => {
        note(...args);
        return call(...args);
      };
    return {
      stop: noting(stop, (node) => this.#stop('crash', [node])),
      start: noting(start, (node) => this.#start('start', node)),
      ...(replace && { replace: noting(replace, (node) => this.#start('replacement', node)) }),
      ...(stopGracefully && { stopGracefully: noting(stopGracefully, (node) => this.#stop('shutdown', [node])) }),
      ...(cutPower && { cutPower: noting(cutPower, (nodes) => this.#stop('power loss', nodes)) }),
      ...(freeze && { freeze: noting(freeze, (node, on) => this.#toggle('freeze', 'resumption', node, on)) }),
      ...(fillDisk && { fillDisk: noting(fillDisk, (node, on) => this.#toggle('full disk', 'freed disk', node, on)) }),
      ...(damageFile && { damageFile: noting(damageFile, (node, ..._) => this.#happen('damaged file', [node])) }),
      ...(cutLinks && { cutLinks: noting(cutLinks, (links) => this.#cut(links)) }),
    };
  }

  async #write(event: DriverEvent, subject: Subject, call: Promise<Answer>): Promise<Answer> {
    const occurrence = this.#begin(event, subject, LONGEST_CALL_MS);
    const answer = await call.finally(() => this.#current.delete(occurrence));
    if (answer !== 'ok') return answer;
    this.#recent = [occurrence];
    this.#writtenMs = performance.now();
    for (const fault of this.#current) if (++fault.writes === this.#bound('writes during', fault)) this.#strike(fault);
    return answer;
  }

  #call<Result>(event: DriverEvent, subject: Subject, call: Promise<Result>): Promise<Result> {
    const occurrence = this.#begin(event, subject, LONGEST_CALL_MS);
    return call.finally(() => {
      this.#current.delete(occurrence);
      this.#recent.push(occurrence);
    });
  }

  /** `stop` is also called for a node that has just shut down or lost power, which is no further fault. */
  #stop(event: DriverEvent, nodes: readonly string[]): void {
    for (const node of nodes.filter((each) => !this.down.has(each))) {
      this.down.add(node);
      this.#happen(event, [node]);
      this.#end(['freeze', 'start'], node);
    }
  }

  #start(event: 'start' | 'replacement', node: string): void {
    if (!this.down.delete(node) && event === 'start') return;
    this.#end(['crash', 'shutdown', 'power loss'], node);
    if (event === 'replacement') this.#end(['damaged file'], node);
    this.#happen(event, [node], event === 'start' ? this.#startMs : REFILL_MS);
  }

  #toggle(fault: DriverEvent, end: DriverEvent, node: string, on: boolean): void {
    const isInForce = this.#inForce([fault], node).length > 0;
    if (on === isInForce) return;
    this.#end([fault], node);
    if (on) this.#happen(fault, [node]);
    else this.#happen(end, [node], 0);
  }

  /** A partition concerns its smaller side, or both ends of the cut links if it has no such side. */
  #cut(links: readonly Link[]): void {
    const former = [...this.#current].find(({ event }) => event === 'partition');
    const cutOff = cutOffBy(links, this.#nodes);
    if (links.length > 0) this.#happen('partition', cutOff.length > 0 ? cutOff : links.flat());
    if (former === undefined) return;
    this.#current.delete(former);
    if (links.length === 0) this.#happen('healed partition', former.nodes ?? [], 0);
  }

  #happen(event: DriverEvent, nodes: readonly string[], ms = Number.POSITIVE_INFINITY): void {
    this.#recent.push(this.#begin(event, { nodes }, ms));
  }

  #inForce(events: readonly DriverEvent[], node: string): readonly Occurrence[] {
    return [...this.#current].filter(({ event, nodes }) => events.includes(event) && nodes?.includes(node));
  }

  #end(events: readonly DriverEvent[], node: string): void {
    for (const occurrence of this.#inForce(events, node)) this.#current.delete(occurrence);
  }

  #begin(event: DriverEvent, subject: Subject, ms: number): Occurrence {
    const nowMs = performance.now();
    for (const earlier of this.#current) if (earlier.untilMs <= nowMs) this.#current.delete(earlier);
    const occurrence = { ...subject, event, untilMs: nowMs + ms, writes: 0 };
    if (this.#isMetBy(occurrence)) this.#strike(occurrence);
    this.#current.add(occurrence);
    const timeoutMs = this.#bound('lasts ms', occurrence);
    if (timeoutMs !== undefined) setTimeout(() => this.#current.has(occurrence) && this.#strike(occurrence), timeoutMs);
    return occurrence;
  }

  /** Whether the condition holds as this event begins. */
  #isMetBy(next: Occurrence): boolean {
    const condition = this.#condition;
    if ('first' in condition) {
      const { kind, first, second, on } = condition;
      const earlier = kind === 'overlap' ? this.#current : this.#recent;
      return next.event === second && earlier.values().some((each) => each.event === first && meet(on, each, next));
    }
    const { kind, event, bound } = condition;
    if (next.event !== event) return false;
    if (kind === 'nth time') return ++this.#times === bound;
    if (kind === 'exactly bytes') return next.bytes === bound;
    if (kind === 'at least bytes') return (next.bytes ?? 0) >= bound;
    return kind === 'after idle ms' && performance.now() - this.#writtenMs >= bound;
  }

  #bound(kind: Boundary['kind'], { event }: Occurrence): number | undefined {
    const condition = this.#condition;
    return 'bound' in condition && condition.kind === kind && condition.event === event ? condition.bound : undefined;
  }

  #strike({ nodes = this.#nodes, key }: Occurrence): void {
    this.isActive = true;
    this.key = key;
    this.hit.clear();
    for (const node of nodes.slice(-1)) this.hit.add(node);
    this.onStrike();
  }
}
