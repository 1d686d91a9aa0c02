import type { Command } from '../../../model/scenario.ts';
import type { Wire } from '../connection/wire.ts';
import { cell, rows } from '../sharedData/catalog.ts';
import { quotedText } from '../statements/quoting.ts';
import type { Site } from './site.ts';
import { put } from './undo/items.ts';

type SetConfig = Extract<Command, { do: 'setConfig' }>;

/** Remembers what items of the configuration were before a scenario set them, and puts them back. */
export class ConfigKeeper {
  readonly #before = new Map<string, string>();
  /** What the scenario has made of them. */
  readonly #now = new Map<string, string>();
  readonly #site: Pick<Site, 'journal' | 'tell'>;

  /** @param site with a journal, the next run can put back what a killed one has left */
  constructor(site: Pick<Site, 'journal' | 'tell'>) {
    this.#site = site;
  }

  /** Remembers an item as it is before it is set; an unknown one cannot be set either. */
  async remember(wire: Wire, { name: item, value }: SetConfig): Promise<void> {
    for (const [name, present] of await shown(wire, item)) {
      if (!this.#before.has(name)) this.#before.set(name, present);
      await this.#note(wire, name, value);
    }
  }

  /** Remembers what has become of an item, which may be another value than the one that was asked for. */
  async confirm(wire: Wire, { name: item }: SetConfig): Promise<void> {
    for (const [name, present] of await shown(wire, item)) {
      this.#now.set(name, present);
      if (await this.#note(wire, name, present)) continue;
      this.#site.tell(`a scenario has changed ${name}, which no later run would put back if this one were killed now`);
    }
  }

  /** What the scenario has set. */
  get now(): ReadonlyMap<string, string> {
    return this.#now;
  }

  /** Puts everything back, each item whatever becomes of the others. */
  async restore(wire: Wire): Promise<void> {
    const failures: unknown[] = [];
    for (const [name, value] of this.#before) {
      await put(wire, { name }, value).then(
        () => this.#before.delete(name),
        (error: unknown) => failures.push(error),
      );
    }
    this.#now.clear();
    if (failures.length > 0) throw failures[0];
  }

  async #note(wire: Wire, name: string, next: string): Promise<boolean> {
    return (await this.#site.journal?.note(wire, { name }, this.#before.get(name) ?? next, next)) ?? true;
  }
}

/** Names and values; an item may be asked for by its older name. */
async function shown(wire: Wire, item: string): Promise<readonly (readonly [string, string])[]> {
  const found = await rows(wire, `ADMIN SHOW FRONTEND CONFIG LIKE ${quotedText(item)}`);
  return found.map((row) => [cell(row, 'Key'), cell(row, 'Value')]);
}
