/**
 * Controls and observes the store (the bucket or folder) of a backup job through its driver. It makes the store deny
 * uploads or deletions, and records the denied requests and the listings of snapshots in the history.
 */

import { flag, listOf, natural, open, optional, words } from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { answerOf } from '../history/answers.ts';
import { DriverError, type Run, Stopped } from '../history/run.ts';
import { Repository } from './checks/repository.ts';
import { Runs } from './checks/runs.ts';
import type { Backups, Snapshot, StoreRequest } from './driver.ts';
import { observed, waits } from './observations.ts';
import type { Denial } from './steps.ts';
import { describeStep } from './stepWords.ts';

const asListing = answerOf('list', listOf(open<Snapshot>({ id: words, restorable: flag, partial: optional(flag) })));
const asCount = answerOf('denied', natural);

/** The store of a backup job: sets what it denies, and records its listings. */
export class WatchedStore {
  readonly driver: Backups;
  readonly run: Run;
  readonly repository: Repository;
  /** How many requests of the job were denied so far. */
  refusals = 0;
  readonly #denying = new Map<StoreRequest, Denial>();
  #denied = 0;

  constructor(driver: Backups, run: Run) {
    this.driver = driver;
    this.run = run;
    this.repository = run.view(Repository);
  }

  get isFaulty(): boolean {
    return this.#denying.size > 0;
  }

  /** The deadline of one command. */
  get commandMs(): number {
    const { settleMs } = this.run;
    return this.run.view(Runs).traits.has('large') ? durations.backups.withLargeData(settleMs) : settleMs;
  }

  async change(step: Denial): Promise<void> {
    const { driver, run } = this;
    const fault = { type: 'fault', fault: step.request, nodes: ['store'], text: describeStep(step) } as const;
    await this.countRefusals();
    if (this.#denying.delete(step.request)) run.record({ ...fault, edge: 'ends' });
    if (step.do !== 'denySome') await run.call('deny', () => driver.deny(step.request, step.do === 'deny'));
    else await run.call('denySome', () => driver.denySome?.(step.request, step.after, step.count));
    if (step.do === 'allow') return;
    this.#denying.set(step.request, step);
    run.record({ ...fault, edge: 'begins' });
  }

  async allowAll(): Promise<void> {
    for (const request of [...this.#denying.keys()]) await this.change({ do: 'allow', request });
  }

  /** Records and gives how many requests were denied since the last call. */
  async countRefusals(): Promise<number> {
    const count = await this.#newRefusals();
    if (count > 0) observed.refusals.record(this.run, count);
    this.refusals += count;
    return count;
  }

  /** Lists the store while no job runs. If the listing itself meets a fault, as by taking a lock, it is made without the faults. */
  async listAtRest(): Promise<void> {
    const listing = this.isFaulty ? await this.#tryToList(1) : undefined;
    if ((await this.#newRefusals()) === 0 && listing !== undefined) return this.#record(listing, true);
    const faults = [...this.#denying.values()];
    await this.allowAll();
    this.#record(await this.#list(), true);
    for (const fault of faults) await this.change(fault);
  }

  /** Lists the store beside a job. A listing is not atomic, so damage must last, though not until the next run repairs it. */
  async listInMotion(): Promise<void> {
    const broken = async (): Promise<readonly string[]> => {
      this.#record(await this.#list(), false);
      return this.repository.violations().map(({ property }) => property);
    };
    let lasting = await broken();
    const isOver = async (): Promise<boolean> => {
      lasting = (await broken()).filter((property) => lasting.includes(property));
      return lasting.length === 0;
    };
    if (lasting.length > 0)
      await this.run.waitFor(
        waits.soundListing,
        isOver,
        durations.backups.tornListing(this.driver.intervalMs ?? this.driver.settleMs),
      );
  }

  async #newRefusals(): Promise<number> {
    const before = this.#denied;
    this.#denied = asCount(await this.run.call('denied', () => this.driver.denied()));
    return Math.max(0, this.#denied - before);
  }

  /** The deadline of a job file is for one command, and each snapshot needs one. */
  #tryToList(slack = 2): Promise<readonly Snapshot[] | undefined> {
    const ms = slack * this.commandMs * (this.driver.renewSource ? this.repository.restorable.length + 2 : 1);
    return this.run.attempt('list', async () => asListing(await this.driver.list()), ms);
  }

  /** A store that has never had a snapshot, or whose fault may hinder the listing, is not to blame. */
  async #list(): Promise<readonly Snapshot[]> {
    const { run } = this;
    let listing = await this.#tryToList();
    const isListed = async (): Promise<boolean> => {
      listing = await this.#tryToList();
      return listing !== undefined;
    };
    if (listing === undefined && this.isFaulty && !(await run.until(isListed))) {
      const problem = run.problemWith('list');
      await this.allowAll();
      if (await isListed()) throw new DriverError('list', `must work while requests are denied, but ${problem}`);
    }
    if (listing === undefined) await run.waitFor(waits.listing, isListed);
    if (listing !== undefined) return listing;
    if (this.repository.finished > 0) throw new Stopped('the store can no longer be listed');
    throw new DriverError('list', run.problemWith('list') ?? 'failed');
  }

  /** Other members of a driver's snapshots are its own, whatever their names. */
  #record(listing: readonly Snapshot[], isAtRest: boolean): void {
    const plain = ({ id, restorable, partial }: Snapshot) => ({ id, restorable, ...(partial && { partial }) });
    const deleted = this.driver.deletedByRestores?.() ?? [];
    if (deleted.length > 0) observed.deletedByRestores.record(this.run, deleted.slice(0, 3));
    observed.listing.record(this.run, { snapshots: this.driver.renewSource ? listing : listing.map(plain), isAtRest });
  }
}
