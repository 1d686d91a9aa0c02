import { flag, listOf, natural, open, optional, words } from '../../../model/util/schema.ts';
import { counted } from '../../../model/util/words.ts';
import { answerOf } from '../answers.ts';
import type { Run, Violation } from '../run.ts';
import { situations } from './bugs.ts';
import type { Backups, Snapshot, StoreRequest } from './driver.ts';
import { SnapshotHistory } from './history.ts';
import { type BackupStep, describeStep } from './steps.ts';

const asListing = answerOf('list', listOf(open<Snapshot>({ id: words, restorable: flag, partial: optional(flag) })));
const asCount = answerOf('denied', natural);

type Change = Exclude<BackupStep, { do: 'backup' }>;

/** The store of a backup job: its faults, and its listings, each of which is checked. */
export class WatchedStore {
  readonly history: SnapshotHistory;
  readonly #denying = new Map<StoreRequest, Change>();
  #denied = 0;

  constructor(
    readonly driver: Backups,
    readonly run: Run,
  ) {
    this.history = new SnapshotHistory(driver.keep, driver.keepAtMost);
  }

  get isFaulty(): boolean {
    return this.#denying.size > 0;
  }

  async change(step: Change): Promise<void> {
    const { driver, run } = this;
    const [wasFaulty, isOn] = [this.isFaulty, step.do !== 'allow'];
    await this.refusals();
    if (step.do !== 'denySome') await run.call('deny', () => driver.deny(step.request, isOn));
    else await run.call('denySome', () => driver.denySome?.(step.request, step.after, step.count));
    if (isOn) this.#denying.set(step.request, step);
    else this.#denying.delete(step.request);
    const edge = isOn ? 'begins' : 'ends';
    run.log('store', describeStep(step), wasFaulty === this.isFaulty ? undefined : edge);
  }

  async allowAll(): Promise<void> {
    for (const request of [...this.#denying.keys()]) await this.change({ do: 'allow', request });
  }

  /** How many requests were refused since the last call. */
  async refusals(): Promise<number> {
    const count = await this.#newRefusals();
    if (count === 0) return 0;
    this.run.log('store', `refused ${counted(count, 'request')}`);
    const [request, other] = this.#denying.keys();
    if (request && !other && this.history.finished >= this.driver.keep) this.run.saw(situations[request]);
    return count;
  }

  /** Checks the store while no job runs. If the listing itself meets a fault, as by taking a lock, it is made without the faults. */
  async checkAtRest(): Promise<void> {
    const listing = await this.run.attempt('list', () => this.driver.list());
    if ((await this.#newRefusals()) === 0 && listing !== undefined) return this.run.fail(...this.#check(listing));
    const faults = [...this.#denying.values()];
    await this.allowAll();
    this.run.fail(...(await this.#list()));
    for (const fault of faults) await this.change(fault);
  }

  /** Checks the store beside a job. A listing is not atomic, so a violation must last, though not until the next run repairs it. */
  async checkInMotion(): Promise<void> {
    let lasting = await this.#list();
    if (lasting.length === 0) return;
    await this.run.until(
      async () => {
        const now = await this.#list();
        lasting = now.filter(({ property }) => lasting.some((earlier) => earlier.property === property));
        return lasting.length === 0;
      },
      (this.driver.intervalMs ?? this.driver.settleMs) / 4,
    );
    this.run.fail(...lasting.map((violation) => ({ ...violation, isLate: true })));
  }

  async #newRefusals(): Promise<number> {
    const before = this.#denied;
    this.#denied = asCount(await this.run.call('denied', () => this.driver.denied()));
    return Math.max(0, this.#denied - before);
  }

  async #list(): Promise<readonly Violation[]> {
    return this.#check(await this.run.retry('list', () => this.driver.list()));
  }

  #check(listing: unknown): readonly Violation[] {
    const { history, run } = this;
    const before = history.contents;
    history.add(asListing(listing));
    if (history.contents !== before) run.log('store', `holds ${history.contents}`);
    if (history.finished > 0) for (const property of ['SN-2', 'SP-3']) run.checked(property);
    return history.violations().filter(({ property }) => run.isChecked(property));
  }
}
