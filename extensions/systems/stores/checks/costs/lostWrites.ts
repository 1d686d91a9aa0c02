/** Finds the acknowledged writes that the application cannot read, and gives each to only one occurrence of the table. */

import type { CheckContext } from '../../../history/checker.ts';
import { asReplicated } from '../../driver/design.ts';
import type { Store } from '../../driver/store.ts';
import { lostIn } from '../../state/copies.ts';
import { Data } from '../../state/data.ts';
import type { Write } from '../../state/dataset.ts';
import { isWithinBudget, type Loss, Losses } from '../../state/losses.ts';
import { Outages } from '../../state/outages.ts';
import type { Moment } from '../../state/stalls.ts';

/** The losses of one scenario. */
export class LostWrites {
  private readonly driver: Store;
  /** Those that an occurrence has counted. */
  readonly #counted = new Set<Write>();
  /** The losses within the budget since the last occurrence. Reads need no longer show their writes. */
  #allowed: readonly Loss[] = [];
  readonly #data: Data;
  readonly #outages: Outages;
  readonly #losses: Losses;

  constructor(driver: Store, context: CheckContext) {
    this.driver = driver;
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
    this.#losses = context.view(Losses);
  }

  /** Whether an occurrence of this scenario has lost writes. */
  get hasCounted(): boolean {
    return this.#counted.size > 0;
  }

  /** Called when a scenario begins. */
  forget(): void {
    this.#counted.clear();
  }

  /** Called when the kit has counted what the budget allows. */
  takeAllowed(): void {
    this.#allowed = [...this.#allowed, ...this.#losses.counted.filter(isWithinBudget)];
  }

  /** Called when an occurrence has got these losses. */
  count(losses: readonly Loss[]): void {
    this.#allowed = [];
    for (const { writes } of losses) for (const write of writes) this.#counted.add(write);
  }

  /**
   * What the reads since a line lack, within the budget or not. If the application gets no answer, the nodes can prove a
   * loss, but not that there is none, so the result may be undefined.
   */
  since(line: number): readonly Loss[] | undefined {
    const data = this.#data;
    const witnesses = asReplicated(this.driver) ? this.#outages.members.length : Number.POSITIVE_INFINITY;
    const unlisted = data.sets.flatMap((set) => lostIn(data, set, line, witnesses));
    const losses = this.#withAllowed([...unlisted, ...data.lostValues(line).map(({ write }) => write)]);
    return data.ids.copy().called > line || losses.length > 0 ? losses : undefined;
  }

  /**
   * What the application's latest reads lack, for a scenario that has ended before its check; undefined if that is
   * nothing so far. A read that may lag counts only if it shows a write from after the fault.
   */
  soFar(began: Moment): readonly Loss[] | undefined {
    const { sets, ids } = this.#data;
    const mayLag = this.driver.staleReads === true;
    const isCurrent = !mayLag || ids.due.some((write) => write.called > began.line && ids.copy().shows(write));
    const copies = sets.map((set) => set.copy()).filter(({ called }) => isCurrent && called > began.line);
    const losses = this.#withAllowed(copies.flatMap((copy) => copy.misses(mayLag ? began.line : copy.called)));
    return losses.length > 0 ? losses : undefined;
  }

  /** Where reads may lag, a write that a round has missed may be readable by the end of the scenario, and is then not lost. */
  withoutReturned(losses: readonly Loss[]): readonly Loss[] {
    if (this.driver.staleReads !== true) return losses;
    const { sets, fetches } = this.#data;
    const withoutValue = new Set(fetches.failing(0).map(({ write }) => write));
    const isGone = (write: Write): boolean =>
      withoutValue.has(write) || sets.every((set) => set.copy().held.get(write.key) !== write);
    return losses.flatMap((loss) => {
      const writes = loss.writes.filter(isGone);
      const [oldest] = writes;
      return oldest ? { ...loss, writes, spanMs: loss.spanMs - (oldest.dueMs - (loss.writes[0]?.dueMs ?? 0)) } : [];
    });
  }

  #withAllowed(writes: readonly Write[]): readonly Loss[] {
    const fresh = [...new Set(writes)].filter((write) => write.answer === 'ok' && !this.#counted.has(write));
    return [...this.#allowed, ...this.#losses.of(fresh)];
  }
}
