import { Stopped } from '../history/run.ts';
import { CLEAN_UP_RUNS, type Job } from './calledJob.ts';
import { waits } from './observations.ts';
import type { WatchedStore } from './store.ts';

/** A job that runs by itself. The kit watches its store. */
export class ScheduledJob implements Job {
  readonly store: WatchedStore;
  readonly intervalMs: number;

  constructor(store: WatchedStore, intervalMs: number) {
    this.store = store;
    this.intervalMs = intervalMs;
  }

  async runOnce(): Promise<void> {
    const { store, intervalMs } = this;
    const { run, repository } = store;
    // The first sign may come from a run that was half done when the fault began.
    for (let signs = 0; signs < 2; signs += 1) {
      const before = repository.finished;
      await store.countRefusals();
      const hasRun = async () => (await store.countRefusals()) > 0 || repository.finished > before;
      await run.until(this.#listed(hasRun), intervalMs + run.settleMs);
      await run.until(
        this.#listed(() => false),
        intervalMs,
      );
    }
  }

  async runToSuccess(): Promise<void> {
    const { run, repository } = this.store;
    await this.store.listInMotion();
    const before = repository.finished;
    const hasNew = this.#listed(() => repository.finished > before);
    if (!(await run.waitFor(waits.snapshot, hasNew, this.intervalMs + run.settleMs)))
      throw new Stopped('no new snapshot is finished');
  }

  async awaitCleanUp(): Promise<void> {
    const { run, repository } = this.store;
    const isClean = this.#listed(() => !repository.needsCleanUp);
    await run.waitFor(waits.cleanUp, isClean, CLEAN_UP_RUNS * this.intervalMs + run.settleMs);
  }

  #listed(holds: () => boolean | Promise<boolean>): () => Promise<boolean> {
    return () => this.store.listInMotion().then(holds);
  }
}
