/**
 * Runs a backup job that the kit starts itself, by the driver's `backup()`: once with or without a fault, until it has
 * made a snapshot, or until it has cleaned up. The job's store is listed after each run, for the checks to judge.
 * `scheduledJob.ts` implements the same interface `Job` for a job that runs on a schedule of its own.
 */

import { AsyncResource } from 'node:async_hooks';
import { durations } from '../../host/durations.ts';
import { Scope } from '../../host/processes/scope.ts';
import { DriverError, type Run, Stopped, seconds, THREW } from '../history/run.ts';
import { Runs } from './checks/runs.ts';
import type { Backups, FaultName, SourceFault } from './driver.ts';
import { Interception } from './interception.ts';
import { observed, type SeenRequest, waits } from './observations.ts';
import { type BackupStep, type Disturbance, faultNameOf, type Interrupt, isAtPrograms } from './steps.ts';
import type { WatchedStore } from './store.ts';
import { lastingFaults, notInjected, waitedOut } from './strikes.ts';

/** Lets a job run, and has its store listed. */
export interface Job {
  /** One whole run, which may fail. `days` pass before it. */
  runOnce(disturbance?: Disturbance, days?: number): Promise<void>;
  /** Runs until there is a new snapshot. `days` pass before each run. */
  runToSuccess(days?: number): Promise<void>;
  /** Gives the clean-up its time. `days` pass before each further run. */
  awaitCleanUp(days?: number): Promise<void>;
}

/** What a run leaves behind may be collected by this many later ones, as with mark and sweep. */
export const CLEAN_UP_RUNS = 2;

/** The least time without a run before a late restore. */
const IDLE_DAYS = 100;

/** A job that the kit runs by `backup`. Between two runs the store is at rest, so few checks need a deadline. */
export class CalledJob implements Job {
  readonly store: WatchedStore;
  readonly runs: Runs;
  /** Whether its requests come from a process that the kit can kill. */
  isProcess: boolean;
  /** Those of the last run that met no fault. */
  cleanRequests: readonly SeenRequest[] = [];
  /** Whether runs without a fault show the starts of their programs. */
  showsPrograms = false;
  readonly #run: Run;
  readonly #driver: Backups;
  #cleanRunMs = 0;
  #started: Promise<unknown>[] = [];
  /** The faults that the job has waited out. */
  readonly #waitedOut = new Set<string>();

  constructor(store: WatchedStore) {
    this.store = store;
    this.#run = store.run;
    this.#driver = store.driver;
    this.runs = store.run.view(Runs);
    this.isProcess = store.driver.killRun !== undefined;
  }

  async runOnce(disturbance?: Disturbance, days = this.#daysBefore(disturbance)): Promise<void> {
    const run = this.#run;
    const driver = this.#driver;
    await this.#beginDay(days, disturbance);
    await this.#withLocalFaults(disturbance, () => this.#intercepted(disturbance));
    await this.store.countRefusals();
    const { hit, crash, wasDenied, failure } = this.runs.latest;
    if (failure !== undefined && this.store.repository.finished === 0 && !driver.judgesFirstRun)
      throw new DriverError('backup', `${THREW} ${failure}`);
    if (driver.sourceDamage) observed.source.record(run, (await driver.sourceDamage()) ?? '');
    if (driver.unlock && (hit || crash || wasDenied || failure)) await run.attempt('unlock', () => driver.unlock?.());
    await this.store.listAtRest();
    if (disturbance?.do === 'breakSource') this.#expectEffectOf(disturbance.fault);
    // The proxy of a driver cannot shorten a listing that it cannot sign.
    const hasLongPage = driver.faults && this.runs.latest.requests.some(({ objects = 0 }) => objects > 1);
    if (disturbance?.do === 'shortPages' && hasLongPage)
      this.noteNotInjected('short-pages', 'a page had several objects');
  }

  /** Records that a fault has not struck, which leaves the promises of its scenario without a verdict. */
  noteNotInjected(fault: FaultName, why: string): void {
    observed.notInjected.record(this.#run, notInjected(fault, why));
  }

  /**
   * Only a source that changes, or that lies behind a link, can still be saved whole. A service may also copy the files
   * of its database.
   */
  #expectEffectOf(fault: SourceFault): void {
    if (this.runs.latest.hasWaitedOut) return;
    if (this.runs.latest.wasSpared)
      this.noteNotInjected(fault, 'it saw no moment at which the job had read only a part');
    else if (fault === 'uploading' && this.runs.latest.failure !== undefined && !this.store.repository.hasLatest)
      this.noteNotInjected(fault, 'the run has failed, and has left no backup whose files and rows could be compared');
    else if (
      fault !== 'changing' &&
      fault !== 'linked-source' &&
      !this.#driver.service &&
      this.store.repository.hasLatest
    )
      this.noteNotInjected(fault, 'the job has saved all of its source nevertheless');
  }

  /** Lets all backups get too old while no run comes, and restores one. */
  async restoreLate(): Promise<void> {
    const { retention } = this.store.repository;
    await this.#beginDay(Math.max(IDLE_DAYS, retention.outageDays(this.runs.today)), { do: 'restoreLate' });
    if (this.#driver.restoreAgain?.() === false) this.noteNotInjected('late-restore', 'no backup was restored');
    await this.store.listAtRest();
  }

  /** Lists and restores all backups on a new machine. */
  async loseMachine(): Promise<void> {
    const run = this.#run;
    const step = { do: 'loseMachine' } as const;
    observed.run.record(run, { days: 0, version: this.runs.today, disturbance: step });
    this.#mark('begins', step);
    const ms = durations.backups.newMachine(this.store.commandMs, this.store.repository.restorable.length);
    observed.newMachine.record(run, (await run.call('loseMachine', () => this.#driver.loseMachine?.(), ms)) === true);
    this.#mark('ends', step);
    await this.store.listAtRest();
  }

  async runToSuccess(days = this.#daysBefore()): Promise<void> {
    const { repository } = this.store;
    let tries = 0;
    await this.#run.waitFor(waits.snapshot, async () => {
      // The lock of a failed run may have to expire first, also by the times that the store tells.
      await this.runOnce(undefined, tries++ === 0 ? days : Math.max(2, days));
      return this.runs.latest.failure === undefined || repository.hasLatest;
    });
    if (!repository.hasLatest) throw new Stopped('no new snapshot is finished');
  }

  async awaitCleanUp(days?: number): Promise<void> {
    const { repository } = this.store;
    await this.#run.waitFor(waits.cleanUp, async () => {
      for (let runs = 0; runs < CLEAN_UP_RUNS && repository.needsCleanUp; runs += 1) await this.runToSuccess(days);
      return !repository.needsCleanUp || this.runs.latest.failure === undefined;
    });
  }

  #daysBefore(disturbance?: Disturbance): number {
    const { retention } = this.store.repository;
    const isOutage = disturbance?.do === 'breakSource' || this.store.isFaulty;
    return isOutage ? retention.outageDays(this.runs.today) : retention.usualDays(this.runs.today);
  }

  async #beginDay(days: number, disturbance: BackupStep | undefined): Promise<void> {
    const driver = this.#driver;
    const fault = disturbance?.do === 'breakSource' ? disturbance.fault : undefined;
    const version =
      driver.renewSource && (await this.#run.call('renewSource', () => driver.renewSource?.(days, fault)));
    const at = driver.beganAt?.();
    observed.run.record(this.#run, {
      days,
      ...(at && { at }),
      ...(version !== undefined && { version }),
      ...(disturbance && { disturbance }),
    });
  }

  /** Applies the faults that lie outside the requests: those of the job's disks and of its source. */
  async #withLocalFaults(disturbance: Disturbance | undefined, work: () => Promise<void>): Promise<void> {
    if (disturbance === undefined) return work();
    if (disturbance.do === 'interrupt')
      return disturbance.fault === 'power' ? this.#withPowerCut(disturbance, work) : work();
    const run = this.#run;
    const driver = this.#driver;
    const limitTemp = (bytes?: number) => run.call('limitTemporaryFiles', () => driver.limitTemporaryFiles?.(bytes));
    if (disturbance.do === 'fillTemp') await limitTemp(disturbance.bytes);
    const isCertain = disturbance.do !== 'breakSource' || driver.hasSourceFaultStruck?.() !== false;
    if (isCertain) this.#mark('begins', disturbance);
    await work();
    const hasStruck = isCertain || driver.hasSourceFaultStruck?.() === true;
    if (hasStruck && !isCertain) this.#mark('begins', disturbance);
    if (hasStruck) this.#mark('ends', disturbance);
    else observed.spared.record(run, true);
    if (disturbance.do === 'fillTemp') await limitTemp();
  }

  async #withPowerCut(step: Interrupt, work: () => Promise<void>): Promise<void> {
    const run = this.#run;
    const driver = this.#driver;
    await run.call('recordDisk', () => driver.recordDisk?.());
    await work();
    const crash = await run.call('crashDisk', () => driver.crashDisk?.(step.state ?? 0));
    if (crash === undefined) return;
    if (crash.states > 0) for (const edge of ['begins', 'ends'] as const) this.#mark(edge, step);
    observed.crash.record(run, crash);
  }

  #mark(edge: 'begins' | 'ends', step: BackupStep): void {
    const fault = faultNameOf(step) ?? step.do;
    this.#run.record({
      type: 'fault',
      fault,
      edge,
      nodes: ['job'],
      text: edge === 'begins' ? fault : 'the fault is over',
    });
  }

  async #intercepted(disturbance: Disturbance | undefined): Promise<void> {
    const driver = this.#driver;
    const beganMs = performance.now();
    const isDisturbed = disturbance !== undefined || this.store.isFaulty;
    const kill = () => driver.killRun?.() ?? Promise.all(Scope.commands().map((command) => command.kill()));
    const requests: Interception = new Interception(
      this.#run,
      { kill, overlap: () => this.#overlap(requests), storesFiles: driver.storesFiles === true },
      disturbance,
    );
    // Requests arrive outside the driver's scope.
    const take: Interception['take'] = AsyncResource.bind((request) => {
      this.isProcess ||= Scope.commands().length > 0;
      return requests.take(request);
    });
    driver.intercept?.(take);
    if (this.showsPrograms || isAtPrograms(disturbance)) driver.interceptPrograms?.(take);
    this.#started = [this.#start()];
    if (isDisturbed) await this.#holdFault(requests, disturbance);
    await this.#awaitEnd(requests);
    requests.lift();
    driver.intercept?.();
    driver.interceptPrograms?.();
    if (isDisturbed || this.runs.latest.failure !== undefined) return;
    [this.#cleanRunMs, this.cleanRequests] = [performance.now() - beganMs, this.runs.latest.requests];
  }

  /** A fault lasts until the job ends, since only a job that gives up shows how it fails. */
  async #holdFault(requests: Interception, disturbance: Disturbance | undefined): Promise<void> {
    const { settleMs } = this.#run;
    const lasting = lastingFaults.find((each) => disturbance && each === faultNameOf(disturbance));
    const fault = lasting ?? (this.store.isFaulty ? 'denial' : undefined);
    if (fault === undefined) return (await this.#ends(requests, settleMs)) ? undefined : this.#relent(requests);
    // A job that is still busy with large data is not waiting.
    const ms = Math.max(durations.backups.lastingFault(settleMs), this.store.commandMs);
    // One that has waited a fault out will mostly do so again, but may give up if it strikes at another request.
    if (await this.#ends(requests, this.#waitedOut.has(fault) ? settleMs : ms)) return;
    this.#waitedOut.add(fault);
    observed.waitedOut.record(this.#run, Math.round(ms));
    // Files that came back beside a running job would be saved in part, through no flaw of the job.
    if (lasting && disturbance?.do === 'breakSource' && !this.#driver.endFault)
      throw new Stopped(waitedOut(ms, lasting));
    await this.#relent(requests);
  }

  /** A job may retry for as long as the fault lasts. Where its requests are seen, kills show what the store holds meanwhile. */
  async #relent(requests: Interception): Promise<void> {
    if (!this.#driver.intercept || (!this.isProcess && !this.runs.latest.disturbance)) await this.store.listInMotion();
    requests.lift();
    await this.store.allowAll();
    if (this.runs.latest.disturbance?.do === 'fillTemp') await this.#driver.limitTemporaryFiles?.();
    if (this.runs.latest.hasWaitedOut) await this.#driver.endFault?.();
  }

  async #awaitEnd(requests: Interception): Promise<void> {
    const ms = durations.backups.run(this.store.commandMs);
    if (await this.#ends(requests, ms)) return;
    if (this.store.repository.finished === 0) throw new DriverError('backup', `did not return within ${seconds(ms)}`);
    this.#run.record({ type: 'waited', for: waits.end, since: this.runs.latest.line, ms, isLate: true });
    throw new Stopped('the job does not end');
  }

  async #ends(requests: Interception, ms: number): Promise<boolean> {
    const outcome = await this.#run.within(ms, async () => {
      // The loop also meets a second run that starts meanwhile.
      for (const started of this.#started) {
        const error = await started;
        if (error instanceof DriverError) throw error;
      }
      await requests.drain();
    });
    if (outcome.is === 'rejected') throw outcome.error;
    return outcome.is === 'answered';
  }

  /** A second run that is silent for long, or polls without end, waits for a lock. */
  async #overlap(requests: Interception): Promise<void> {
    const second = this.#start();
    this.#started.push(second);
    const patienceMs = durations.backups.overlapPatience(this.#cleanRunMs);
    const endMs = performance.now() + durations.backups.longestOverlap(patienceMs);
    for (let ms = patienceMs; ms >= 1; ms = Math.min(requests.latestMs + patienceMs, endMs) - performance.now())
      if ((await this.#run.within(ms, () => second)).is !== 'pending') return;
  }

  /** Resolves with the error of a run that fails. */
  #start(): Promise<unknown> {
    return this.#run.invoke('backup', () => this.#driver.backup?.()).catch((error: unknown) => error);
  }
}
