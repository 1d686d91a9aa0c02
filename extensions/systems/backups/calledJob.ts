import { AsyncResource } from 'node:async_hooks';
import { DriverError, type Run, Stopped, seconds } from '../run.ts';
import { Scope } from '../support/scope.ts';
import { Runs } from './checks/runs.ts';
import type { Backups } from './driver.ts';
import { Interception } from './interception.ts';
import { observed, type SeenRequest, waits } from './observations.ts';
import type { Disturbance } from './steps.ts';
import type { WatchedStore } from './store.ts';

/** Lets a job run, and has its store listed. */
export interface Job {
  /** One whole run, which may fail. */
  runOnce(disturbance?: Disturbance): Promise<void>;
  /** Runs until there is a new snapshot. `days` pass before each run. */
  runToSuccess(days?: number): Promise<void>;
  /** Gives the clean-up its time. */
  awaitCleanUp(): Promise<void>;
}

/** What a run leaves behind may be collected by this many later ones, as with mark and sweep. */
export const CLEAN_UP_RUNS = 2;

/** A job that the kit runs by `backup`. Between two runs the store is at rest, so few checks need a deadline. */
export class CalledJob implements Job {
  readonly runs: Runs;
  /** Whether its requests come from a process that the kit can kill. */
  isProcess: boolean;
  /** Those of the last run that met no fault. */
  cleanRequests: readonly SeenRequest[] = [];
  readonly #run: Run;
  readonly #driver: Backups;
  /** A job that expires by age is in most danger when all its snapshots are too old, so that much time passes between runs. */
  readonly #usualDays: number;
  #cleanRunMs = 0;
  #started: Promise<unknown>[] = [];

  constructor(readonly store: WatchedStore) {
    [this.#run, this.#driver] = [store.run, store.driver];
    const { killRun, keepDays } = store.driver;
    this.runs = store.run.view(Runs);
    this.isProcess = killRun !== undefined;
    this.#usualDays = keepDays ? keepDays + 2 : 1;
  }

  async runOnce(disturbance?: Disturbance, days = this.#usualDays): Promise<void> {
    const [run, driver, { store }] = [this.#run, this.#driver, this];
    const sourceFault = disturbance?.do === 'breakSource' ? disturbance.fault : undefined;
    const version =
      driver.renewSource && (await run.call('renewSource', () => driver.renewSource?.(days, sourceFault)));
    observed.run.record(run, { days, ...(version !== undefined && { version }), ...(disturbance && { disturbance }) });
    await this.#intercepted(disturbance);
    await store.countRefusals();
    const { hit, wasDenied, failure } = this.runs.latest;
    if (failure !== undefined && store.repository.finished === 0) throw new DriverError('backup', `threw: ${failure}`);
    if (driver.sourceDamage) observed.source.record(run, driver.sourceDamage() ?? '');
    if (driver.unlock && (hit || wasDenied || failure)) await run.attempt('unlock', () => driver.unlock?.());
    await store.listAtRest();
  }

  async runToSuccess(days = this.#usualDays): Promise<void> {
    const { repository } = this.store;
    let tries = 0;
    await this.#run.waitFor(waits.snapshot, async () => {
      // The lock of a failed run may have to expire first, also by the times that the store tells.
      await this.runOnce(undefined, tries++ === 0 ? days : Math.max(2, days));
      return this.runs.latest.failure === undefined || repository.hasLatest;
    });
    if (!repository.hasLatest) throw new Stopped('no new snapshot is finished');
  }

  async awaitCleanUp(): Promise<void> {
    const { repository } = this.store;
    await this.#run.waitFor(waits.cleanUp, async () => {
      for (let runs = 0; runs < CLEAN_UP_RUNS && repository.needsCleanUp; runs += 1) await this.runToSuccess();
      return !repository.needsCleanUp || this.runs.latest.failure === undefined;
    });
  }

  async #intercepted(disturbance: Disturbance | undefined): Promise<void> {
    const [driver, beganMs] = [this.#driver, performance.now()];
    const isDisturbed = disturbance !== undefined || this.store.isFaulty;
    const kill = () => driver.killRun?.() ?? Promise.all(Scope.commands().map((command) => command.kill()));
    const requests: Interception = new Interception(
      this.#run,
      { kill, overlap: () => this.#overlap(requests) },
      disturbance,
    );
    // Requests arrive outside the driver's scope.
    const take: Interception['take'] = AsyncResource.bind((request) => {
      this.isProcess ||= Scope.commands().length > 0;
      return requests.take(request);
    });
    driver.intercept?.(take);
    this.#started = [this.#start()];
    if (isDisturbed && !(await this.#ends(requests, this.#run.settleMs))) await this.#relent(requests);
    await this.#awaitEnd(requests);
    requests.lift();
    driver.intercept?.();
    if (isDisturbed || this.runs.latest.failure !== undefined) return;
    [this.#cleanRunMs, this.cleanRequests] = [performance.now() - beganMs, this.runs.latest.requests];
  }

  /** A job may retry for as long as the fault lasts. Where its requests are seen, kills show what the store holds meanwhile. */
  async #relent(requests: Interception): Promise<void> {
    if (!this.#driver.intercept || (!this.isProcess && !this.runs.latest.disturbance)) await this.store.listInMotion();
    requests.lift();
    await this.store.allowAll();
  }

  async #awaitEnd(requests: Interception): Promise<void> {
    const ms = 2 * this.#run.settleMs;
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
    for (let [rounds, seen] = [0, 0]; rounds < 3 && seen < requests.count; rounds += 1) {
      seen = requests.count;
      await this.#run.within(500 + 1.5 * this.#cleanRunMs, () => second);
    }
  }

  /** Resolves with the error of a run that fails. */
  #start(): Promise<unknown> {
    return this.#run.invoke('backup', () => this.#driver.backup?.()).catch((error: unknown) => error);
  }
}
