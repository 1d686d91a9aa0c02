/**
 * Tracks the calls of the driver's `readValue()` or `readNodeValue()` in a history, so that checkers know which ids have a value that is
 * wrong, absent or unreadable, and which calls were never answered.
 */

import type { Call, Reply } from '../../history/events.ts';
import { type ValueState, valueStates } from '../workloads/values.ts';
import type { Dataset, Write } from './dataset.ts';

/** The answer to one call of `readValue`, with the lines of its events. */
export interface Fetch {
  readonly write: Write;
  readonly state: ValueState | 'unreadable';
  readonly called: number;
  readonly answered: number;
}

/** Follows the fetches of one reader in one history. It keeps only the ids that are in trouble. */
export class Fetches {
  private readonly ids: Dataset;
  /** How many calls have brought the right value. */
  intact = 0;
  /** The ids whose latest answer was not their value. */
  readonly #failing = new Map<Write, Fetch>();
  /** For each id, the line of the latest call that has brought its value. */
  readonly #intactAt = new Map<Write, number>();
  /** For each id that was asked for and has had no answer since, the line of the latest call. */
  readonly #waiting = new Map<Write, number>();

  constructor(ids: Dataset) {
    this.ids = ids;
  }

  ask(call: Call, line: number): void {
    this.#waiting.set(this.#writeOf(call), line);
  }

  /** @throws RangeError if the answer is not one that the kit records. */
  answer(call: Call, reply: Reply, line: number): Fetch {
    const write = this.#writeOf(call);
    const state = reply.error === undefined ? valueStates.find((each) => each === reply.value) : 'unreadable';
    if (state === undefined) throw new RangeError(`readValue must answer one of ${valueStates.join(', ')}`);
    const fetch: Fetch = { write, state, called: reply.call, answered: line };
    this.#waiting.delete(write);
    this.intact += Number(state === 'intact');
    // A call that has hung may fail after a later one has brought the value.
    if (state === 'unreadable' && reply.call < (this.#intactAt.get(write) ?? 0)) return fetch;
    if (state === 'intact') this.#intactAt.set(write, Math.max(reply.call, this.#intactAt.get(write) ?? 0));
    if (state === 'intact') this.#failing.delete(write);
    else this.#failing.set(write, fetch);
    return fetch;
  }

  /** The last answers for the values that were due before a line, and have failed in a call after it. Those that count as lost are left out. */
  failing(since: number): readonly Fetch[] {
    const fetches = [...this.#failing.values()].filter(
      ({ write, called }) => write.due < since && called > since && write.excuse !== 'lost',
    );
    return fetches.sort((one, other) => one.write.due - other.write.due);
  }

  /** The values that were due before a line, and were asked for after it without any answer. */
  unanswered(since: number): readonly Write[] {
    return [...this.#waiting].flatMap(([write, called]) => (write.due < since && called > since ? write : []));
  }

  #writeOf({ args: [id] = [] }: Call): Write {
    const write = this.ids.writeOf(String(id));
    if (write === undefined) throw new RangeError(`readValue asks for ${id}, which was not written`);
    return write;
  }
}
