import { type Check, checks, type Incident, type Inspection } from '../../../adapters/adapter.ts';
import type { Point } from '../../../model/commands/pause.ts';

/** So many incidents are kept between two questions. Nobody asks in a run that is not judged. */
const MOST_INCIDENTS = 200;
const LONGEST_TEXT = 1_000;

interface Draft extends Pick<Incident, 'check' | 'kind' | 'message'> {
  readonly stacks: { readonly title: string; readonly frames: string[] }[];
  readonly facts: [name: string, value: string][];
  readonly aims: { readonly point: Point; readonly turn: number }[];
}

/** What the watchers of exceptions, locks and pauses have said since the last reset, from the rows of `Notices.java`. */
export class Notices {
  /** Threads have waited for each other for good. What the frontend does after that means nothing. */
  hasHung = false;
  /** A command was broken off at a statement that was held, so nobody knows what the views should have. */
  hasLeftStatement = false;
  /** A command waits to go on after a pause. */
  hasSuspendedCommand = false;
  #onStatementHeld = (): void => {};
  /** How many locks the thread has that a pause holds; undefined while it holds none. */
  #heldLocks: number | undefined;
  readonly #checked = new Set<string>();
  /** By their messages. */
  readonly #drafts = new Map<string, Draft>();
  readonly #cycles = new Map<string, Draft>();
  #latest: Draft | undefined;

  /** A pause holds a thread now. */
  get isHolding(): boolean {
    return this.#heldLocks !== undefined;
  }

  /** The views must not be read. One that waited for the lock of a held thread would sit out the pause. */
  get blocksViews(): boolean {
    return this.hasHung || this.hasLeftStatement || this.hasSuspendedCommand || (this.#heldLocks ?? 0) > 0;
  }

  /** Resolves when a pause next holds the thread of a statement, unless this is called again before. */
  statementHeld(): Promise<void> {
    return new Promise((resolve) => {
      this.#onStatementHeld = resolve;
    });
  }

  /** Takes the rows of one frame. */
  hear(text: string): void {
    for (const row of text.split('\n')) this.#add(row.split('\t').map((cell) => cell.slice(0, LONGEST_TEXT)));
  }

  /**
   * What has come since the last call.
   * @param stepOf the step, from 1, to which a turn of the frontend belongs
   * @param isLast cycles are kept until then, since a shorter one may still come
   */
  take(stepOf: (turn: number) => number, isLast = true): Inspection {
    const checked = checks.filter((check) => this.#checked.has(check));
    const cycles = isLast ? shortest([...this.#cycles.values()]) : [];
    if (isLast) this.#cycles.clear();
    const incidents = [...cycles, ...this.#drafts.values()].map(({ facts, aims, ...incident }) => ({
      ...incident,
      ...(facts.length > 0 && { facts: Object.fromEntries(facts) }),
      ...(aims.length > 0 && { aims: aims.map(({ point, turn }) => ({ point, step: stepOf(turn) })) }),
    }));
    this.#clear();
    return { checked, incidents };
  }

  #add([kind, ...cells]: readonly string[]): void {
    const [first = '', second = '', third = ''] = cells;
    const check = kind === 'incident' ? checks.find((each) => each === first) : undefined;
    if (check !== undefined) this.#begin(check, second, third);
    else if (kind === 'checked') for (const each of cells) this.#checked.add(each);
    else if (kind === 'held') this.#heldLocks = Number(first);
    else if (kind === 'statementHeld') this.#onStatementHeld();
    else if (kind === 'released') this.#heldLocks = undefined;
    else if (kind === 'reset') this.#reset();
    else if (this.#latest !== undefined) addDetail(this.#latest, kind, cells);
  }

  #begin(check: Check, kind: string, message: string): void {
    this.hasHung ||= check === 'deadlock';
    this.#latest = { check, kind, message, stacks: [], facts: [], aims: [] };
    const kept = check === 'cycle' ? this.#cycles : this.#drafts;
    const hasRoom = kept.size < MOST_INCIDENTS || [...kept.values()].every((each) => each.kind !== kind);
    if (hasRoom && !kept.has(message)) kept.set(message, this.#latest);
  }

  #reset(): void {
    this.hasHung = false;
    this.hasLeftStatement = false;
    this.#cycles.clear();
    this.#clear();
  }

  #clear(): void {
    this.#checked.clear();
    this.#drafts.clear();
  }
}

/** One wrong order of two locks is part of many cycles. */
function shortest(cycles: readonly Draft[]): readonly Draft[] {
  const ordersOf = ({ aims }: Draft): readonly string[] => aims.map(({ point }) => `${point.holding} ${point.lock}`);
  const isShortcut = (other: Draft, cycle: Draft): boolean =>
    other.aims.length < cycle.aims.length && ordersOf(other).some((order) => ordersOf(cycle).includes(order));
  return cycles.filter((cycle) => !cycles.some((other) => isShortcut(other, cycle)));
}

function addDetail({ stacks, facts, aims }: Draft, kind: string | undefined, cells: readonly string[]): void {
  const [first = '', second = '', holding = '', turn] = cells;
  if (kind === 'stack') stacks.push({ title: first, frames: [] });
  else if (kind === 'frame') stacks.at(-1)?.frames.push(first);
  else if (kind === 'fact') facts.push([first, second]);
  else if (kind === 'aim') aims.push({ point: { method: first, lock: second, holding }, turn: Number(turn) });
}
