import type { CommandKind } from '../../../model/scenario.ts';

/** A list of which some entries concern only certain kinds of commands. The list of each kind is kept ready. */
export class ByCommand<Entry> {
  /** The entries that concern every command. */
  readonly general: Entry[] = [];
  readonly #byKind = new Map<CommandKind, Entry[]>();

  /** Appends an entry for these kinds, or else for all. */
  add(entry: Entry, kinds?: readonly CommandKind[]): void {
    if (kinds === undefined) this.general.push(entry);
    for (const kind of kinds ?? this.#byKind.keys()) this.#listOf(kind).push(entry);
  }

  /** Puts entries for all kinds before the others. */
  putFirst(entries: readonly Entry[]): void {
    for (const list of [this.general, ...this.#byKind.values()]) list.unshift(...entries);
  }

  /** The entries that concern a kind, in their order. */
  of(kind: CommandKind): readonly Entry[] {
    return this.#byKind.get(kind) ?? this.general;
  }

  #listOf(kind: CommandKind): Entry[] {
    const known = this.#byKind.get(kind);
    if (known !== undefined) return known;
    const list = this.general.slice();
    this.#byKind.set(kind, list);
    return list;
  }
}
