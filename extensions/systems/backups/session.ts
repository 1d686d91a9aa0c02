import type { Session } from '../kind.ts';
import type { Run } from '../run.ts';
import { daysToExpiry } from './bugs.ts';
import { CalledJob, type Job } from './calledJob.ts';
import { hasGainedDigit, runsToNextDigit } from './checks/counter.ts';
import { Runs } from './checks/runs.ts';
import type { Backups } from './driver.ts';
import { observed } from './observations.ts';
import { ScheduledJob } from './scheduledJob.ts';
import type { BackupStep, Disturbance } from './steps.ts';
import { WatchedStore } from './store.ts';
import { RequestSweeps, sweepObjects } from './sweeps.ts';

/** The most that is spent to let a counter gain a digit. */
const forCounter = { runs: 100, ms: 240_000 };

/** Plays scenarios on a backup job. Each begins with a store that holds all the snapshots that it keeps. */
export class BackupSession implements Session<BackupStep> {
  readonly #store: WatchedStore;
  readonly #job: Job;
  readonly #sweeps: RequestSweeps | undefined;
  /** Whether there was a fault since the last undisturbed run. */
  #isRecovering = false;
  #hasNeighbour = false;

  constructor(
    private readonly driver: Backups,
    private readonly run: Run,
  ) {
    this.#store = new WatchedStore(driver, run);
    const { intervalMs } = driver;
    this.#job = intervalMs === undefined ? new CalledJob(this.#store) : new ScheduledJob(this.#store, intervalMs);
    this.#sweeps = this.#job instanceof CalledJob ? new RequestSweeps(this.#job, () => this.#recover()) : undefined;
  }

  async apply(step: BackupStep): Promise<void> {
    this.#isRecovering ||= !['backup', 'allow', 'neighbour', 'nights'].includes(step.do);
    switch (step.do) {
      case 'backup':
        return this.#repeat(step.times);
      case 'breakSource':
      case 'shortPages':
        return this.#repeat(step.times, step);
      case 'interrupt':
        return void (await this.#sweeps?.interrupt(step));
      case 'interruptAfter':
        return this.#sweeps?.interruptAfter(step.fault, step.percent);
      case 'sweep':
        return this.#sweeps?.sweep(step.fault);
      case 'sweepObjects':
        return sweepObjects(this.#store, step.request, (steps) => this.#play(steps));
      case 'neighbour':
        return this.#setNeighbour(true);
      case 'nights':
        return this.#nights(step.until);
      default:
        return this.#store.change(step);
    }
  }

  async heal(): Promise<void> {
    const { repository } = this.#store;
    if (this.#isRecovering) await this.#recover();
    await this.#setNeighbour(false);
    while (repository.finished < repository.keepAtMost) await this.#job.runToSuccess();
    // Where nothing expires, each listing takes longer than the last.
    if (!repository.hasExpired && repository.finished > repository.keepAtMost + 5) this.run.isReusable = false;
  }

  async #play(steps: readonly BackupStep[]): Promise<void> {
    for (const step of steps) await this.apply(step);
    await this.#recover();
  }

  async #repeat(times = 1, disturbance?: Disturbance): Promise<void> {
    for (let runs = 0; runs < times; runs += 1)
      await (disturbance || this.#store.isFaulty ? this.#job.runOnce(disturbance) : this.#recover());
  }

  /** Runs the job without faults until it has made a snapshot and cleaned up. */
  async #recover(days?: number): Promise<void> {
    await this.#store.allowAll();
    await this.#job.runToSuccess(days);
    if (this.run.isChecked('SN-4') || this.run.isChecked('SN-5')) await this.#job.awaitCleanUp();
    this.#isRecovering = false;
  }

  async #nights(until: number): Promise<void> {
    const [runs, { ids }] = [this.run.view(Runs), this.#store.repository];
    const [first, beganMs] = [runs.count, performance.now()];
    // Days have passed between earlier runs, so only these show a snapshot at each age up to its expiry.
    const last = Math.max(until, first + 1 + daysToExpiry(this.driver));
    while (runs.count < last) await this.#recover(1);
    const isNear = (more = Number.POSITIVE_INFINITY): boolean =>
      more <= forCounter.runs && (more * (performance.now() - beganMs)) / (runs.count - first) <= forCounter.ms;
    // The day in a date passes for a counter until its month ends.
    while (!hasGainedDigit(ids) && isNear(runsToNextDigit(ids))) await this.#recover(1);
    await this.#recover(1);
  }

  async #setNeighbour(on: boolean): Promise<void> {
    if (on === this.#hasNeighbour) return;
    this.#hasNeighbour = on;
    observed.neighbour.record(this.run, (await this.run.call('neighbour', () => this.driver.neighbour?.(on))) ?? []);
  }
}
