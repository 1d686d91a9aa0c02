/** The two ways in which a backup job runs: called by the kit, or by its own schedule. */
import { messageOf } from '../../../fixtures/errors.ts';
import { DriverError, Stopped, type Violation } from '../run.ts';
import type { WatchedStore } from './store.ts';

/** Lets a job run, and has its store checked. */
export interface Job {
  /** One whole run, which may fail. */
  runUnderFault(): Promise<void>;
  /** Runs until there is a new snapshot. */
  runToSuccess(): Promise<void>;
  /** Gives the clean-up its time, and fails with `unclean` if that does not suffice. */
  awaitCleanUp(unclean: () => Violation): Promise<void>;
}

const noSnapshot: Violation = {
  property: 'SN-1',
  kind: 'no new snapshot',
  message: 'no new snapshot is finished although the store works',
};

/** What a run leaves behind may be collected by this many later ones, as with mark and sweep. */
const CLEAN_UP_RUNS = 2;

/** A job that the kit runs by `backup`. Between two runs the store is at rest, so few checks need a deadline. */
export class CalledJob implements Job {
  constructor(readonly store: WatchedStore) {}

  async runUnderFault(): Promise<void> {
    const { store } = this;
    const running = this.#start();
    if ((await store.run.attempt('backup', () => running)) === undefined) {
      // A job may retry for as long as the fault lasts.
      await store.checkInMotion();
      await store.allowAll();
      await store.run.call('backup', () => running);
    }
    await store.refusals();
    await store.checkAtRest();
  }

  async runToSuccess(): Promise<void> {
    const { run, history } = this.store;
    const before = history.finished;
    let failure: string | undefined;
    // A lock of a failed run may have to expire first.
    await run.until(async () => {
      ({ failure } = await run.call('backup', () => this.#start()));
      await this.store.checkAtRest();
      if (failure !== undefined && before === 0) throw new DriverError('backup', `threw: ${failure}`);
      return failure === undefined || history.finished > before;
    });
    if (history.finished > before) return run.checked('SN-1');
    const message = `${noSnapshot.message}; the job ${failure === undefined ? 'reports success' : `fails: ${failure}`}`;
    run.fail({ ...noSnapshot, message, isLate: failure !== undefined });
    throw new Stopped(message);
  }

  async awaitCleanUp(unclean: () => Violation): Promise<void> {
    const { run, history } = this.store;
    for (let runs = 0; runs < CLEAN_UP_RUNS && !history.isClean; runs += 1) await this.runToSuccess();
    if (!history.isClean) run.fail(unclean());
  }

  async #start(): Promise<{ readonly failure?: string }> {
    const { driver, run } = this.store;
    try {
      await driver.backup?.();
      run.log('client', 'the job reports success');
      return {};
    } catch (error) {
      if (error instanceof DriverError) throw error;
      run.log('client', `the job fails: ${messageOf(error)}`);
      return { failure: messageOf(error) };
    }
  }
}

/** A job that runs by itself. The kit watches its store. */
export class ScheduledJob implements Job {
  constructor(
    readonly store: WatchedStore,
    readonly intervalMs: number,
  ) {}

  async runUnderFault(): Promise<void> {
    const { store } = this;
    // The first sign may come from a run that was half done when the fault began.
    for (let signs = 0; signs < 2; signs += 1) {
      const before = store.history.finished;
      await store.refusals();
      await this.#watch(async () => (await store.refusals()) > 0 || store.history.finished > before);
      await this.#watch(() => false, this.intervalMs);
    }
  }

  async runToSuccess(): Promise<void> {
    const { run, history } = this.store;
    await this.store.checkInMotion();
    const before = history.finished;
    const hasNew = () => this.store.checkInMotion().then(() => history.finished > before);
    await run.eventually(noSnapshot, hasNew, this.intervalMs + run.settleMs);
  }

  async awaitCleanUp(unclean: () => Violation): Promise<void> {
    const { run, history } = this.store;
    const isClean = await this.#watch(() => history.isClean, CLEAN_UP_RUNS * this.intervalMs + run.settleMs);
    if (!isClean) run.fail({ ...unclean(), isLate: true });
  }

  #watch(holds: () => boolean | Promise<boolean>, ms = this.intervalMs + this.store.run.settleMs): Promise<boolean> {
    return this.store.run.until(() => this.store.checkInMotion().then(holds), ms);
  }
}
