import type { Command, Outcome } from '../../../model/scenario.ts';
import { TargetError, UnreliableError } from '../../adapter.ts';
import { spread } from '../connection/spread.ts';
import type { Wire } from '../connection/wire.ts';
import { ConfigKeeper } from './configKeeper.ts';
import { patiently } from './patience.ts';
import type { Site } from './site.ts';
import { put, settingOf, spelled } from './undo/items.ts';

/** So many connections are used beside the first one to read. */
const BESIDE = 3;

/** The connection of a scenario to a running system, and what has to be put back there. */
export class LiveConnection {
  readonly config: ConfigKeeper;
  readonly #site: Site;
  #wire: Wire;
  #beside: Wire[] = [];

  constructor(site: Site, wire: Wire, config = new ConfigKeeper(site)) {
    this.config = config;
    this.#site = site;
    this.#wire = wire;
  }

  /** The open connection, or another one to the leader of now. */
  async open(): Promise<Wire> {
    if (!this.#wire.isOpen()) this.#wire = await patiently(() => this.#site.pool.take());
    return this.#wire;
  }

  /** Several connections as one, over which views are read at once. */
  async openForReading(isCrowded = false): Promise<Wire> {
    const wire = await this.open();
    this.#beside = this.#beside.filter((each) => each.isOpen());
    while (this.#beside.length < BESIDE) this.#beside.push(await this.#site.pool.take());
    return this.#site.shareViews(spread([wire, ...this.#beside]), isCrowded);
  }

  /** The system was started anew: this connection takes the place of the one before. */
  replace(wire: Wire): void {
    this.#wire = wire;
  }

  /** Ends all faults. */
  async heal(): Promise<Outcome> {
    await this.#site.owner?.reconnect?.();
    await this.#site.faults?.heal();
    return { kind: 'done' };
  }

  /** Sends a change. One whose answer got lost may have taken effect, or do so later. */
  async change(send: (wire: Wire) => Promise<Outcome>): Promise<Outcome> {
    try {
      return await send(await this.open());
    } catch (error) {
      const isLost = error instanceof TargetError && (error.fault === 'disconnected' || error.fault === 'timeout');
      if (!isLost) throw error;
      return { kind: 'indefinite', message: error.message };
    }
  }

  /** Sets an item of the configuration so that it can be put back. */
  async configure(command: Extract<Command, { do: 'setConfig' }>, set: () => Promise<Outcome>): Promise<Outcome> {
    await this.config.remember(await this.open(), command);
    const outcome = await set();
    await this.config.confirm(await this.open(), command);
    return outcome;
  }

  /** Gives the leader the settings of the run and of the scenario once more: one that was started anew has forgotten them. */
  configureAgain(): Promise<void> {
    return patiently(async () => {
      for (const [name, value] of this.#settings()) await put(await this.open(), { name }, value);
    });
  }

  /**
   * Deadlines follow from those settings, so nothing is held against a cluster that has lost one.
   * @throws UnreliableError when it has
   */
  async expectConfigured(): Promise<void> {
    for (const [name, value] of this.#settings()) {
      const shown = await patiently(async () => settingOf(await this.open(), { name }));
      if (shown === undefined || spelled(shown) === spelled(value)) continue;
      throw new UnreliableError(
        `${name} is ${shown}, and the kit had set it to ${value}: the leader has restarted, or somebody has changed it`,
      );
    }
  }

  #settings(): ReadonlyMap<string, string> {
    return new Map([...(this.#site.tuned ?? []), ...this.config.now]);
  }

  /**
   * Leaves the connection to the next scenario.
   * @param isLast whether nobody else goes by the configuration, so that it is put back
   */
  async leave(clean: (wire: Wire) => Promise<void>, isLast = true): Promise<void> {
    for (const each of this.#beside.splice(0)) this.#site.pool.give(each);
    const wire = await this.open();
    if (isLast) await this.config.restore(wire);
    await clean(wire);
    this.#site.pool.give(wire);
  }
}
