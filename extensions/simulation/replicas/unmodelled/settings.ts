import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { doubleQuoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { ask } from '../../../../adapters/starrocks/unmodelled/ask.ts';
import type { Outcome, SetConfig } from '../../../../model/scenario.ts';

/** What a scenario has configured. */
export class Settings {
  readonly #wire: Wire;
  readonly #initial: ReadonlyMap<string, string>;
  #made: SetConfig[] = [];

  /** @param initial the configuration with which each scenario begins */
  constructor(wire: Wire, initial: ReadonlyMap<string, string>) {
    this.#wire = wire;
    this.#initial = initial;
  }

  /** Sets an item. */
  set(command: SetConfig): Promise<Outcome> {
    this.#made.push(command);
    return this.#send(command.name, command.value);
  }

  /** What was configured has reached all frontends of a cluster, so a new leader gets it again. */
  async repeat(): Promise<void> {
    for (const { name, value } of this.#made) await this.#send(name, value);
  }

  /** Takes all of it back. */
  async undo(): Promise<void> {
    const names = new Set(this.#made.splice(0).map(({ name }) => name));
    for (const [name, value] of this.#initial) if (names.has(name)) await this.#send(name, value);
  }

  #send(name: string, value: string): Promise<Outcome> {
    return ask(this.#wire, `ADMIN SET FRONTEND CONFIG (${doubleQuoted(name)} = ${doubleQuoted(value)})`);
  }
}
