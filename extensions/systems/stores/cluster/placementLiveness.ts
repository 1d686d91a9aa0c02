/**
 * Polls a sharded store until it has completed and balanced its replicas, or shows all its data, or until
 * a deadline passes. The waits are recorded in the history, where the checkers judge them.
 */

import { durations } from '../../../host/durations.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { Readout } from '../state/dataset.ts';
import { asAnswer, Layout } from '../state/layout.ts';
import { isWholeOnShards } from '../state/level.ts';
import { Liveness } from './liveness.ts';

/** The waits on one open store that shows its placement. */
export class PlacementLiveness extends Liveness<Sharded> {
  readonly layout = this.run.view(Layout);
  readonly #lastListing = new Map<string, string>();
  #polls = 0;

  /** @throws DriverError for a method that does not work before any fault. */
  override async ready(): Promise<void> {
    await this.expect('placement', (ms) => this.#list('placement', ms));
    await this.expect('copies', (ms) => this.#list('copies', ms));
    await super.ready();
  }

  /** Lists the replicas and the copies. False if the driver has not answered, as during an election. */
  async poll(ms?: number): Promise<boolean> {
    return (await this.#list('placement', ms)) && this.#list('copies', ms);
  }

  /** Polls until `holds`, and says whether it did in time. Nothing is demanded. */
  until(holds: () => boolean, ms?: number): Promise<boolean> {
    return this.run.until(async () => (await this.poll()) && holds(), ms);
  }

  /**
   * Polls until `holds`. The deadline starts anew whenever `progress` is greater than ever, since the time for all
   * copies grows with what the kit has written.
   */
  async copying(what: 'replicas' | 'balance', holds: () => boolean, progress: () => number): Promise<boolean> {
    let best = Number.NEGATIVE_INFINITY;
    while (
      await this.run.waitFor(what, async () => (await this.poll()) && (holds() || progress() > best), this.deadlineMs)
    ) {
      if (holds()) return true;
      best = progress();
    }
    return false;
  }

  /** Without load, reads everything until the application and enough replicas have it. Says whether they do. */
  override async contents(): Promise<boolean> {
    const { driver, run, client, layout, demands } = this;
    const since = run.line;
    const isRead = (copy: Readout): boolean => copy.called > since;
    const verifyValues = this.verifyingValues();
    let areValuesIntact = false;
    const isWhole = (): boolean =>
      areValuesIntact &&
      !this.awaitsUpdate &&
      isWholeOnShards(client.data, driver, layout, demands, this.nodeCopies(), since);
    const tries = async (ms: number, spentMs: number): Promise<boolean> => {
      await this.poll();
      await client.readAll(this.nodeCopies(), ms);
      await client.readAll(this.ownCopies(), ms);
      areValuesIntact = await verifyValues(ms);
      // Once a read has lacked a write, the wait only tells whether that is lost.
      const isDecided =
        areValuesIntact &&
        client.data.gap !== undefined &&
        layout.isAtRest &&
        spentMs > durations.waits.lossIsCertainMs(driver.settleMs);
      return isWhole() || (isDecided && [...this.ownCopies(), ...this.nodeCopies()].every(isRead));
    };
    await (this.outages.isFaultless
      ? this.waitFor('contents', tries)
      : run.waitFor('rebuilt contents', this.patient(tries)));
    return isWhole();
  }

  protected override nodeCopies(): readonly Readout[] {
    const holders = this.driver.readNode ? this.layout.holders : [];
    return this.client.data.sets.flatMap((set) => holders.map((node) => set.copy(node)));
  }

  async #list(method: 'placement' | 'copies', ms?: number): Promise<boolean> {
    if (this.driver[method] === undefined) return true;
    const nth = ++this.#polls;
    const ask = async (): Promise<string> => {
      const listing = asAnswer[method](await this.driver[method]?.());
      if (nth < this.#polls) throw new Error('the listing was overtaken by a later one');
      return JSON.stringify(listing, ['shard', 'node', 'complete', 'from', 'to', 'full', 'startMs', 'endMs']);
    };
    const kept = (text: string) => {
      const isNew = text !== this.#lastListing.get(method);
      this.#lastListing.set(method, text);
      return isNew ? { value: JSON.parse(text) } : {};
    };
    return (await this.run.attempt({ method, kept }, ask, ms)) !== undefined;
  }
}
