/**
 * Plays the steps of a scenario on one open backup job, and afterwards ends all faults and lets the job recover. It
 * judges nothing: the checkers in `checks/` do that from the recorded history.
 */

import type { Run } from '../history/run.ts';
import type { Session } from '../scenarios/kind.ts';
import { Calendar } from './calendar.ts';
import { CalledJob, type Job } from './calledJob.ts';
import { Runs } from './checks/runs.ts';
import { type NightlyChanges, type SourceChange, traitOf } from './data.ts';
import type { Backups } from './driver.ts';
import { isOrdinary } from './goals.ts';
import { isFatal } from './interception.ts';
import { observed } from './observations.ts';
import { RestoreSweeps } from './restoreSweeps.ts';
import { ScheduledJob } from './scheduledJob.ts';
import { type BackupStep, type Disturbance, type FirstFault, isSourceFault, type NightlyFault } from './steps.ts';
import { WatchedStore } from './store.ts';
import { notInjected } from './strikes.ts';
import { RequestSweeps, sweepObjects } from './sweeps.ts';
import type { RunTimes, Zone } from './times.ts';

/** The steps after which the job has nothing to recover from. */
const harmless: readonly BackupStep['do'][] = [
  'backup',
  'allow',
  'neighbour',
  'nights',
  'calendar',
  'nightsAround',
  'setTimes',
  'change',
  'changeData',
  'loseMachine',
];

/** Whether a step does so much for each file that it would take hours with thousands of them. */
function growsWithEachFile(step: BackupStep): boolean {
  if (step.do === 'interruptAfter') return step.of === 'programs' || ['power', 'full-disk'].includes(step.fault);
  return step.do === 'shortPages' || step.do === 'interruptRestore';
}

/** The days between the runs that fill the store for a step; as retention has it when absent. */
function daysOf(step: BackupStep): number | undefined {
  return step.do === 'nights' || (step.do !== 'failingNights' && 'days' in step && step.days === 1) ? 1 : undefined;
}

/**
 * Plays scenarios on a backup job. Each step but `once`, `setTimes` and `changeData` finds a store that holds all the
 * snapshots that the job keeps, since only then does a run also delete, and a fault can cost an older backup.
 */
export class BackupSession implements Session<BackupStep> {
  private readonly driver: Backups;
  private readonly run: Run;
  readonly #store: WatchedStore;
  readonly #job: Job;
  readonly #sweeps: RequestSweeps | undefined;
  readonly #calendar: Calendar;
  /** Whether there was a fault since the last undisturbed run. */
  #isRecovering = false;
  /** Whether the latest step was `once`. */
  #isFirstTry = false;
  #hasNeighbour = false;
  #hasManyFiles = false;
  #zone: Zone | undefined;

  constructor(driver: Backups, run: Run) {
    this.driver = driver;
    this.run = run;
    this.#store = new WatchedStore(driver, run);
    const { intervalMs } = driver;
    this.#job = intervalMs === undefined ? new CalledJob(this.#store) : new ScheduledJob(this.#store, intervalMs);
    this.#sweeps = this.#job instanceof CalledJob ? new RequestSweeps(this.#job, () => this.#recover()) : undefined;
    this.#calendar = new Calendar(
      this.#store,
      (days) => this.#recover(days),
      (days, fault) => this.#failAfter(days, fault),
    );
  }

  async apply(step: BackupStep): Promise<void> {
    this.#isFirstTry = step.do === 'once';
    if (this.#hasManyFiles && growsWithEachFile(step)) return;
    if (!['once', 'setTimes', 'changeData'].includes(step.do)) await this.#fill(daysOf(step));
    this.#isRecovering ||= !harmless.includes(step.do);
    switch (step.do) {
      case 'backup':
        return this.#repeat(step.times, undefined, step.days);
      case 'breakSource':
        return this.#repeat(step.times, step, step.days);
      case 'shortPages':
        return this.#repeat(step.times, step);
      case 'fillTemp':
        return this.#job.runOnce(step);
      case 'once':
        return this.#once(step.fault);
      case 'restoreLate':
        return this.#job instanceof CalledJob ? this.#job.restoreLate() : undefined;
      case 'interrupt':
        return void (await this.#sweeps?.interrupt(step));
      case 'interruptAfter':
        return this.#sweeps?.interruptAfter(step.fault, step.percent, step.of);
      case 'sweep':
        await this.#sweeps?.sweep(step);
        return step.fault === 'refuse' ? this.#failPartsOfBatches() : undefined;
      case 'sweepObjects':
        return sweepObjects(this.#store, step.request, (steps) => this.#play(steps));
      case 'failRestore':
        return void (await new RestoreSweeps(this.#store).interrupt(step));
      case 'interruptRestore':
        return new RestoreSweeps(this.#store).interruptAfter(step.percent);
      case 'change':
        return this.#change(step.changes);
      case 'setTimes':
        return this.#setTimes(step);
      case 'nightsAround':
        return this.#calendar.around(step.boundary, this.#zone, (days) => this.#repeat(1, undefined, days));
      case 'sweepRestore':
        return new RestoreSweeps(this.#store).sweep();
      case 'loseMachine':
        return this.#loseMachine();
      case 'changeData':
        return isOrdinary(step) ? this.#ordinaryNights(step.nights.length) : this.#changeData(step.nights);
      case 'neighbour':
        return this.#setNeighbour(true);
      case 'nights':
        // A job may promote a backup to its weekly tier on one day only, which the leaps of other scenarios would skip.
        if (this.#store.repository.retention.isTiered) this.run.isReusable = false;
        return this.#calendar.nights(step.until);
      case 'failingNights':
        await (step.days ? this.#calendar.failFor(step.days, step.fault) : this.#calendar.failingNights(step.fault));
        return this.#store.allowAll();
      case 'calendar':
        return this.#calendar.tiers();
      default:
        return this.#store.change(step);
    }
  }

  async heal(): Promise<void> {
    // What follows a fault that the job does not promise to survive would be held against it.
    if (this.run.view(Runs).isExcused) {
      this.run.isReusable = false;
      return;
    }
    if (this.#isRecovering && !this.#canSkipRecovery()) await this.#recover();
    await this.#store.allowAll();
    this.#isRecovering = false;
    await this.#setNeighbour(false);
    // A job file meets each fault once before its store is full.
    await (this.driver.renewSource ? this.#fill(1, 1) : this.#fill());
    if (!this.#isFitForMore()) this.run.isReusable = false;
  }

  /**
   * A run after a fault shows that the job goes on and cleans up. A job file is spared that run if its last run has shown
   * the same, or if a first try has changed nothing: a later scenario has that fault again.
   */
  #canSkipRecovery(): boolean {
    const { repository, isFaulty } = this.#store;
    const { latest, scenario } = this.run.view(Runs);
    const { disturbance, success, hit, crash } = latest;
    if (!this.driver.renewSource || repository.needsCleanUp) return false;
    if (this.#isFirstTry) return !isFatal(hit?.fault) && !crash && !repository.hasChanged;
    const hasWorked = success !== undefined && repository.hasLatest && !hit && !crash && !isFaulty;
    return hasWorked || (disturbance?.do === 'restoreLate' && scenario.length === 1);
  }

  #isFitForMore(): boolean {
    const { retention, finished, hasExpired, hasEmptySnapshots } = this.#store.repository;
    // Where nothing expires, each listing takes longer than the last. That of a job file restores only what is new.
    const isCrowded = !hasExpired && finished > retention.atMost + (this.driver.renewSource ? 100 : 5);
    return !isCrowded && !hasEmptySnapshots && !retention.isWornOut(this.run.view(Runs).today);
  }

  async #fill(days?: number, snapshots = this.#store.repository.retention.runsToFill): Promise<void> {
    while (this.#store.repository.finished < snapshots) await this.#job.runToSuccess(days);
  }

  /** Each night has only its own fault, so that the job gets as far as that. */
  async #failAfter(days: number, fault: NightlyFault): Promise<void> {
    await this.#store.allowAll();
    if (fault === 'outage') await this.#store.change({ do: 'deny', request: 'put' });
    await this.#job.runOnce(fault === 'outage' ? undefined : { do: 'breakSource', fault }, days);
  }

  async #once(fault: FirstFault): Promise<void> {
    if (fault === 'outage') {
      const denial = { do: 'deny', request: 'put' } as const;
      observed.standsFor.record(this.run, [denial, { do: 'backup' }]);
      await this.#store.change(denial);
      return this.#job.runOnce();
    }
    if (!isSourceFault(fault)) return this.#sweeps?.once(fault);
    observed.standsFor.record(this.run, [{ do: 'breakSource', fault }]);
    return this.#job.runOnce({ do: 'breakSource', fault });
  }

  /** Other scenarios count on a store that is not yet full. */
  async #ordinaryNights(count: number): Promise<void> {
    this.run.isReusable = false;
    for (let night = 0; night < count; night += 1) await this.#recover(1);
  }

  async #changeData(nights: NightlyChanges): Promise<void> {
    for (const changes of nights) {
      await this.#change(changes);
      await this.#recover(1);
    }
  }

  /** More data would make later sweeps longer, and a job that loses some would fail in all of them. So they get a fresh system. */
  async #change(changes: readonly SourceChange[]): Promise<void> {
    this.run.isReusable = false;
    const isVaried = await this.run.call('changeData', () => this.driver.changeData?.(changes));
    if (isVaried === false)
      observed.notInjected.record(this.run, notInjected('varied-data', 'the data has not changed'));
    observed.traits.record(this.run, [...new Set(changes.map((change) => traitOf(change) ?? 'other'))]);
    this.#hasManyFiles ||= changes.some(({ is }) => is === 'files');
  }

  /** A later scenario on this system would have these times without saying so, and its finding would not replay. */
  async #setTimes(times: RunTimes): Promise<void> {
    this.run.isReusable = false;
    this.#zone ??= times.zone;
    await this.run.call('setTimes', () => this.driver.setTimes?.(times));
  }

  /** A new machine cannot repair what a fault has left on the old one, so the job first recovers. */
  async #loseMachine(): Promise<void> {
    this.run.isReusable = false;
    if (this.#isRecovering) await this.#recover();
    if (this.#job instanceof CalledJob) await this.#job.loseMachine();
  }

  /** A sweep refuses a batch of deletions as a whole, but S3 may also fail some of its keys. */
  async #failPartsOfBatches(): Promise<void> {
    if (!this.driver.faults || !this.#sweeps?.hasBatches) return;
    for (const part of [{ after: 0, count: 1 }, { after: 1 }]) {
      const steps = [{ do: 'denySome', request: 'delete', ...part }, { do: 'backup' }] as const;
      observed.standsFor.record(this.run, steps);
      await this.#play(steps);
    }
  }

  async #play(steps: readonly BackupStep[]): Promise<void> {
    for (const step of steps) await this.apply(step);
    await this.#recover();
  }

  async #repeat(times = 1, disturbance?: Disturbance, days?: number): Promise<void> {
    for (let runs = 0; runs < times; runs += 1)
      await (disturbance || this.#store.isFaulty ? this.#job.runOnce(disturbance, days) : this.#recover(days));
  }

  /** Runs the job without faults until it has made a snapshot and cleaned up. */
  async #recover(days?: number): Promise<void> {
    await this.#store.allowAll();
    await this.#job.runToSuccess(days);
    // Tiers bound the number of snapshots, which a leap of the clock would bring down by itself.
    const daysOfCleanUp = this.#store.repository.retention.isTiered ? days : undefined;
    if (this.run.isChecked('SN-4') || this.run.isChecked('SN-5')) await this.#job.awaitCleanUp(daysOfCleanUp);
    this.#isRecovering = false;
  }

  async #setNeighbour(on: boolean): Promise<void> {
    if (on === this.#hasNeighbour) return;
    this.#hasNeighbour = on;
    observed.neighbour.record(this.run, (await this.run.call('neighbour', () => this.driver.neighbour?.(on))) ?? []);
  }
}
