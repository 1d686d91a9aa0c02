import { counted } from '../../../model/util/words.ts';
import type { Session } from '../kind.ts';
import type { Run } from '../run.ts';
import { situations } from './bugs.ts';
import type { Backups } from './driver.ts';
import { CalledJob, type Job, ScheduledJob } from './jobs.ts';
import type { BackupStep } from './steps.ts';
import { WatchedStore } from './store.ts';

/** Plays scenarios on a backup job. Each begins with a store that holds all the snapshots that it keeps. */
export class BackupSession implements Session<BackupStep> {
  readonly #store: WatchedStore;
  readonly #job: Job;
  /** Whether there was a fault since the last undisturbed run. */
  #isRecovering = false;
  /** False once a fault has left something that no clean-up was demanded for. */
  #wasClean = true;

  constructor(driver: Backups, run: Run) {
    this.#store = new WatchedStore(driver, run);
    const { intervalMs } = driver;
    this.#job = intervalMs === undefined ? new CalledJob(this.#store) : new ScheduledJob(this.#store, intervalMs);
  }

  async apply(step: BackupStep): Promise<void> {
    if (step.do === 'backup') return this.#store.isFaulty ? this.#job.runUnderFault() : this.#rotate();
    await this.#store.change(step);
    this.#isRecovering ||= this.#store.isFaulty;
  }

  async heal(): Promise<void> {
    const { history } = this.#store;
    await this.#store.allowAll();
    if (this.#isRecovering) await this.#rotate();
    while (history.finished < history.keepAtMost) await this.#job.runToSuccess();
  }

  async #rotate(): Promise<void> {
    const { history, run } = this.#store;
    const [property, kind] =
      this.#isRecovering || !this.#wasClean ? ['SN-5', 'no clean-up after a fault'] : ['SN-4', 'old snapshots stay'];
    await this.#job.runToSuccess();
    if (history.finished > history.keepAtMost) run.saw(situations.rotation);
    if (run.isChecked(property)) {
      const wanted = counted(history.keepAtMost, 'snapshot');
      await this.#job.awaitCleanUp(() => ({
        property,
        kind,
        message: `the job should keep at most ${wanted}, but the store still holds ${history.contents}`,
      }));
      run.checked(property);
    }
    this.#isRecovering = false;
    this.#wasClean = history.isClean;
  }
}
