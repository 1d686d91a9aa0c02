import { TargetError } from '../../../adapter.ts';
import type { Pool } from '../../connection/pool.ts';
import type { Wire } from '../../connection/wire.ts';
import { createDatabase, dropDatabase } from '../homes.ts';
import { MAX_VERSIONS } from '../safeSettings.ts';
import { type Item, itemText, put, settingOf, spelled } from './items.ts';
import { type Note, noteOf } from './notes.ts';
import { dutiesOf, putBack, textsOf, undoAll } from './putBack.ts';

/**
 * What a run changes in the configuration of frontend and backends. Each change is noted in the cluster before it is made, so that a
 * run on any machine can undo it after a kill. A note stays until the run ends, and setting the same value again costs no statement.
 */
export class Journal {
  readonly #run: string;
  /** By the names of their databases; also those of which nobody knows whether they were made. */
  readonly #notes = new Map<string, Note>();
  readonly #written = new Set<string>();

  /** @param run the id of the run, as in the names of its databases */
  constructor(run: string) {
    this.#run = run;
  }

  /**
   * Notes that an item is about to get another value.
   * @returns whether a later run could put it back from that value
   */
  async note(wire: Wire, item: Item, present: string, next: string): Promise<boolean> {
    const [before, set] = [await this.#original(wire, item, spelled(present)), spelled(next)];
    if (before === set) return true;
    const note = noteOf(this.#run, { ...item, before, set });
    if (note === undefined) return false;
    this.#notes.set(note.database, note);
    if (!this.#written.has(note.database)) await createDatabase(wire, note.database);
    this.#written.add(note.database);
    return true;
  }

  /**
   * Notes an item and sets it.
   * @throws TargetError when that is refused or has no effect
   */
  async set(wire: Wire, item: Item, value: string): Promise<void> {
    const present = await settingOf(wire, item);
    if (present === undefined) throw new TargetError('unable', `the target does not show ${itemText(item)}`);
    if (await this.note(wire, item, present, value)) return put(wire, item, value);
    throw new TargetError('unable', `${itemText(item)} is ${present}, to which a later run could not put it back`);
  }

  /** Puts one item back that may be set again. */
  async reset(wire: Wire, item: Item): Promise<void> {
    for (const duty of dutiesOf(this.#notesOf(item), keep)) await putBack(wire, duty);
  }

  /** Writes all notes again: a cluster that was restored has only those of its snapshot. */
  async renew(wire: Wire): Promise<void> {
    for (const database of this.#notes.keys()) await createDatabase(wire, database);
  }

  /** Lets all backends take loads again. That cannot wait for the rest, because whoever has asked a run to end may soon kill it. */
  async allowWrites(pool: Pool): Promise<void> {
    const urgent = [...this.#notes.values()].filter(({ name }) => name === MAX_VERSIONS);
    await undoAll(pool, dutiesOf(urgent, keep));
  }

  /**
   * Puts everything back, and removes its notes.
   * @returns a line for each item that is not as it was: somebody else has changed it, or it stays noted for the next run
   */
  async restore(pool: Pool): Promise<readonly string[]> {
    const duties = dutiesOf([...this.#notes.values()], (wire, note) => this.#forget(wire, note));
    return textsOf(await undoAll(pool, duties), 'left', 'failed');
  }

  /** What an item was before the run. A value that the run has not given it is somebody's wish, and takes the place of that. */
  async #original(wire: Wire, item: Item, present: string): Promise<string> {
    const notes = this.#notesOf(item);
    const known = notes.find(({ before, set }) => before === present || set === present);
    if (known !== undefined) return known.before;
    for (const note of notes) await this.#forget(wire, note);
    return present;
  }

  #notesOf(item: Item): readonly Note[] {
    return [...this.#notes.values()].filter((note) => itemText(note) === itemText(item));
  }

  async #forget(wire: Wire, { database }: Note): Promise<void> {
    this.#written.delete(database);
    await dropDatabase(wire, database);
    this.#notes.delete(database);
  }
}

/** Forgets nothing. */
async function keep(): Promise<void> {}
