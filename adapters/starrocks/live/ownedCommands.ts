import type { BeginLoad, Command, Outcome } from '../../../model/scenario.ts';
import type { Sighting } from '../../adapter.ts';
import type { Names } from '../names.ts';
import type { Owner } from './owner.ts';

type Backends = Omit<Owner, 'shape' | 'enlist'>;

/** The part of one scenario that falls to the owner of the backends. */
export class OwnedCommands {
  /** Throws an `UnreliableError` if the backends have failed during the scenario where real ones would not. */
  readonly expectNoLapse: () => void;
  readonly #owner: Backends;
  readonly #names: Names;
  /** Labels of the loads that were begun and have not ended. */
  readonly #open = new Set<string>();
  #witnessed: readonly Sighting[] = [];

  constructor(owner: Backends, names: Names) {
    this.expectNoLapse = owner.vouch();
    this.#owner = owner;
    this.#names = names;
  }

  /** Does what no statement can. Undefined when the statement of the command is still to be sent. */
  async carryOut(command: Command): Promise<Outcome | undefined> {
    switch (command.do) {
      case 'beginLoad':
        return this.#begin(command);
      case 'prepareLoad':
        return this.#owner.prepareLoad(this.#names.home, command.load);
      case 'commitLoad':
      case 'abortLoad':
        this.#open.delete(command.load);
        return this.#owner.endLoad(this.#names.home, command.load, command.do);
      case 'addBackend':
        if (!this.#names.hasBackend(command.backend))
          this.#names.adding(command.backend, await this.#owner.startBackend());
        return undefined;
      default:
        return undefined;
    }
  }

  /** What the backends have seen of these tablets since the last time; the same object as then if that is nothing. */
  async witnessed(tablets: ReadonlySet<string>): Promise<readonly Sighting[]> {
    const news = await this.#owner.sightings([...tablets]);
    if (news.length > 0) this.#witnessed = news;
    return this.#witnessed;
  }

  /** A load that stays open would keep every later scenario from removing a replica. */
  async abortLoads(): Promise<void> {
    for (const load of this.#open) await this.carryOut({ do: 'abortLoad', load });
  }

  async #begin({ load: label, table, partitions }: BeginLoad): Promise<Outcome> {
    const rows = this.#names.keys(table, partitions).map((key) => [...key, label]);
    const outcome = await this.#owner.beginLoad({ database: this.#names.home, table, label, partitions, rows });
    if (outcome.kind === 'done') this.#open.add(label);
    return outcome;
  }
}
