import type { Wire } from '../../connection/wire.ts';
import type { FaultInjector } from '../faultInjector.ts';
import { faultyBackends } from '../faults/backends.ts';
import { createDatabase, prefixOf, runOf } from '../homes.ts';
import { seatOf } from '../presence.ts';

/** Notes in the cluster that a run has programs make faults. Which of them are in force only its own machine knows. */
export async function noteFaults(wire: Wire, run: string, faults: FaultInjector | undefined): Promise<void> {
  if (faults?.sweep !== undefined) await createDatabase(wire, noteOf(run));
}

/** The faults that killed runs may have left in force. */
export class LeftFaults {
  /** The databases that say so, as long as nobody has ended the faults. */
  #notes: readonly string[];
  readonly #isOtherAtWork: boolean;

  /**
   * @param names all databases
   * @param living the ids of the runs that are alive
   */
  constructor(names: readonly string[], living: ReadonlySet<string>) {
    const all = names.filter((name) => name === noteOf(runOf(name) ?? ''));
    this.#notes = all.filter((name) => !living.has(runOf(name) ?? ''));
    this.#isOtherAtWork = this.#notes.length < all.length;
  }

  /** The databases that must stay for a later run. Without its empty seat, a killed run would pass for alive again. */
  get kept(): readonly string[] {
    return this.#notes.flatMap((note) => [note, seatOf(runOf(note) ?? '')]);
  }

  /** Ends them, unless there are no programs for that, or it would end the faults of a living run too. Tells which it was. */
  async end(wire: Wire, faults: FaultInjector | undefined, tell: (line: string) => void): Promise<void> {
    if (this.#notes.length === 0 || this.#isOtherAtWork) return;
    if (faults?.sweep === undefined) {
      const remedy = `run doctor with its --faults, or end them yourself and drop ${this.#notes.join(', ')}`;
      return tell(`a killed run may have left faults in force, which would look like bugs; ${remedy}`);
    }
    const ended = await faults.sweep(await faultyBackends(wire));
    tell(`ended on every backend what a killed run may have left: ${ended.join(', ')}`);
    this.#notes = [];
  }
}

function noteOf(run: string): string {
  return `${prefixOf(run)}0_faults`;
}
