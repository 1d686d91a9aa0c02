/**
 * Runs a backup job again and again, each time with the same fault at another of its requests to the store, and lets
 * the job recover in between. Such a sweep finds the request at which a failure or a kill costs a backup.
 */

import type { CalledJob } from './calledJob.ts';
import type { JobRun } from './checks/runs.ts';
import { type Backups, type RequestFault, requestFaults, type StoreRequest } from './driver.ts';
import { formOf } from './interception.ts';
import { observed, type SeenRequest } from './observations.ts';
import { byPriority, mostTelling, type Point, pointsFor, pointsOf, requiredTries, withoutTimes } from './points.ts';
import { daysToExpiry } from './retention.ts';
import { type BackupStep, END, type Interrupt, isOffered, START, type Sweep } from './steps.ts';
import { nouns } from './stepWords.ts';
import type { WatchedStore } from './store.ts';
import { hasStruck } from './strikes.ts';

const MOST_OBJECTS = 100_000;
/** Each try costs a scheduled job several intervals, so its sweep ends at this object. */
const MOST_OBJECTS_OF_SCHEDULED = 4;
/** The recording of a run that was killed may lack its last calls, so a point gets further chances. */
const RECORDINGS = 3;
/** A shell starts just after its script, or just before the script's first program, so those points stand for its own. */
const SHELLS = ['sh', 'bash', 'dash', 'env'].map((name) => `${START}${name}`);
const failingOneRequest: readonly RequestFault[] = ['refuse', 'refuse-retries', 'lose-answer'];

/** Gives a test of whether a sweep that begins now may still try more than it must. Only the user grants time for that. */
export function surplusOf({ sweepMs }: Backups): () => boolean {
  const beganMs = performance.now();
  return () => sweepMs !== undefined && performance.now() - beganMs < sweepMs;
}

/** Faults at the requests of a job that the kit calls and intercepts. */
export class RequestSweeps {
  private readonly job: CalledJob;
  private readonly recover: () => Promise<void>;
  #points: readonly Point[] | undefined;
  /** A job with chains makes other requests in a full run than in an incremental one. */
  readonly #period: number;

  /** @param recover runs the job without faults until its store is clean. */
  constructor(job: CalledJob, recover: () => Promise<void>) {
    this.job = job;
    this.recover = recover;
    const { keep, keepAtMost = keep } = job.store.driver;
    this.#period = Math.min(7, keepAtMost - keep + 1);
  }

  /** Whether a request of a clean run deletes several objects. */
  get hasBatches(): boolean {
    return this.job.cleanRequests.some(({ kind, changed }) => kind === 'delete' && changed.length > 1);
  }

  /** Runs the job until it has met the fault, and says whether it has. */
  async interrupt(step: Interrupt): Promise<boolean> {
    const { job } = this;
    if (step.fault === 'kill' && !job.isProcess) return false;
    for (let runs = 0; runs < this.#period; runs += 1) {
      await job.runOnce(step);
      if (job.runs.latest.hit || step.like === END) return true;
    }
    return false;
  }

  /** Tries a fault at one point of the last clean run. */
  async once(fault: RequestFault): Promise<void> {
    const point = mostTelling(this.#open(pointsOf(this.job.cleanRequests), fault));
    if (point === undefined) return;
    for (const step of stepsAt(point, fault)) {
      observed.standsFor.record(this.job.store.run, [step]);
      if (await this.interrupt(step)) return;
    }
  }

  async interruptAfter(fault: RequestFault, percent: number, of?: 'programs'): Promise<void> {
    const points = of ? await this.#programs(0) : this.#open(this.#points ?? pointsOf(this.job.cleanRequests), fault);
    const point = points[Math.floor((points.length * percent) / 100)];
    if (point === undefined) return;
    await this.job.runOnce({
      do: 'interrupt',
      fault,
      ...(of ? { like: point.like, at: point.at } : { at: point.row }),
    });
  }

  async sweep({ fault, times = 1, of }: Sweep): Promise<void> {
    const { run, driver } = this.job.store;
    this.#points ??= await this.#record();
    this.#announce(this.#points, fault);
    const points = of === 'programs' ? await this.#programs(this.#points.length) : this.#open(this.#points, fault);
    if (of === 'programs')
      observed.points.record(
        run,
        points.map((point) => cellOf(point, fault)),
      );
    const isPlain = times === 1 && of === undefined;
    // No other fault comes at the start of a program.
    const sharing = of === 'programs' ? [fault] : sharingForms(driver);
    const { certain, share, all } = byPriority(points, fault, times === 1 ? sharing : []);
    const hasTimeForMore = surplusOf(driver);
    const count = requiredTries(points.length, driver.storesFiles) / (isPlain ? 1 : 2);
    const tries = [...all].map((point) => ({ point, state: 0 }));
    // The further states of a disk have a count of their own.
    const done = { points: 0, states: 0 };
    let hasEverStruck = false;
    for (const { point, state } of tries) {
      const isRequired =
        state === 0 ? certain.has(point) || share.has(point) || done.points < count : done.states < count;
      if (!isRequired && !hasTimeForMore()) continue;
      done[state === 0 ? 'points' : 'states'] += 1;
      let tried = await this.#try(point, fault, state, times);
      for (let tries = 1; tries < RECORDINGS && tried.crash?.states === 0; tries += 1)
        tried = await this.#try(point, fault, state, times);
      if (tried.crash?.states === 0) return this.job.noteNotInjected(fault, tried.crash.text);
      hasEverStruck ||= hasStruck(tried, this.job.cleanRequests, driver);
      if (state + 1 < (tried.crash?.states ?? 1)) tries.push({ point, state: state + 1 });
    }
    if (hasEverStruck) observed.swept.record(run, fault);
    else if (tries.length > 0) this.job.noteNotInjected(fault, 'no run has shown its effect');
  }

  /** The starts of the programs of a clean run, without those of shells. Their rows follow those of the requests. */
  async #programs(requests: number): Promise<readonly Point[]> {
    const { job } = this;
    const { cleanRequests } = job;
    job.showsPrograms = true;
    await this.recover();
    job.showsPrograms = false;
    const starts = pointsOf(job.cleanRequests.filter(({ kind, text }) => kind === 'start' && !SHELLS.includes(text)));
    job.cleanRequests = cleanRequests;
    // The row after the last request is that of the end of the run.
    return starts.map((point, nth) => ({ ...point, row: requests + 2 + nth }));
  }

  /** Records the points of all faults, so that a run that ends early does not count only those of its own sweeps. */
  #announce(points: readonly Point[], own: RequestFault): void {
    const { run, driver } = this.job.store;
    // Retries are refused only where the job has made some.
    const isSwept = (fault: RequestFault) => fault !== 'refuse-retries' && isOffered({ do: 'sweep', fault }, driver);
    const cells = requestFaults
      .filter((fault) => fault === own || isSwept(fault))
      .flatMap((fault) => pointsFor(fault, points).map((point) => cellOf(point, fault)));
    observed.points.record(run, cells);
  }

  /** The longest clean run of a period. */
  async #record(): Promise<readonly Point[]> {
    let longest: readonly SeenRequest[] = [];
    for (let runs = 0; runs < this.#period; runs += 1) {
      await this.recover();
      if (this.job.cleanRequests.length >= longest.length) longest = this.job.cleanRequests;
    }
    return pointsOf(longest);
  }

  /** The `backup` of a driver also changes the data, so a second one starts only when the first has begun to upload. */
  #open(all: readonly Point[], fault: RequestFault): readonly Point[] {
    const { isProcess, store } = this.job;
    const points = pointsFor(fault, all);
    if (fault === 'kill') return isProcess ? points : [];
    if (failingOneRequest.includes(fault) && daysToExpiry(store.driver) > 0) return withoutTimes(points);
    if (fault !== 'overlap' || store.driver.overlaps) return points;
    return isProcess ? points.slice(points.findIndex(({ kind }) => kind === 'put') + 1) : [];
  }

  /** Gives the last run that was to meet the fault. */
  async #try(point: Point, fault: RequestFault, state = 0, times = 1): Promise<JobRun> {
    const { like } = point;
    const { run, repository, driver } = this.job.store;
    for (const step of stepsAt(point, fault, state)) {
      const steps = Array.from({ length: times }, () => step);
      observed.point.record(run, { point: cellOf(point, fault), steps });
      if (!(await this.interrupt(step))) continue;
      for (const again of steps.slice(1)) await this.interrupt(again);
      break;
    }
    const disturbed = this.job.runs.latest;
    const { hit, requests, failure } = disturbed;
    const countOf = (all: readonly SeenRequest[]) => all.filter(({ text }) => formOf(text) === like).length;
    const isRepeated = hit && requests.some(({ text, number }) => text === hit.text && number > hit.number);
    const isRetried = isRepeated && countOf(requests) > countOf(this.job.cleanRequests);
    const isAbsorbed = isRetried && failure === undefined && !repository.needsCleanUp && fault !== 'overlap';
    if (!isAbsorbed) await this.recover();
    if (fault === 'refuse' && isRetried && isOffered({ do: 'sweep', fault: 'refuse-retries' }, driver))
      await this.#try(point, 'refuse-retries');
    return disturbed;
  }
}

const cellOf = ({ row, like, text }: Point, fault: RequestFault) => ({ row, request: like, example: text, fault });

/** The faults that fit every point, and that share the forms among them. */
function sharingForms(driver: Backups): readonly RequestFault[] {
  return (['kill', 'refuse', 'refuse-rest'] as const).filter((fault) => isOffered({ do: 'sweep', fault }, driver));
}

/** The ways to find a point again. Keys with random letters have no form that lasts, so its row comes second. */
function stepsAt({ row, like, at }: Point, fault: RequestFault, state = 0): readonly Interrupt[] {
  return [{ like, at }, ...(like.startsWith(START) ? [] : [{ at: row }])].map((place) => ({
    do: 'interrupt',
    fault,
    ...place,
    ...(state > 0 && { state }),
  }));
}

/**
 * For a driver that has only `denySome`. How many objects a run has shows only by whether it meets a denial, so the last one is
 * found by doubling and halving.
 *
 * @param play takes the steps, ends their fault and lets the job recover.
 */
export async function sweepObjects(
  store: WatchedStore,
  request: StoreRequest,
  play: (steps: readonly BackupStep[]) => Promise<void>,
): Promise<void> {
  const { run, driver } = store;
  const hasTimeForMore = surplusOf(driver);
  const faults = ['refuse-retries', 'refuse-rest'];
  const pointAt = (row: number, fault: string) => ({ row, request, example: nouns[request], fault });
  const tried = new Set<number>();
  const isMet = async (row: number): Promise<boolean> => {
    const before = store.refusals;
    tried.add(row);
    for (const fault of faults) {
      const denial = { do: 'denySome', request, after: row - 1, ...(fault === faults[0] && { count: 1 }) } as const;
      // A job need not delete in every run.
      const steps = [denial, { do: 'backup', times: request === 'delete' && driver.backup ? 2 : 1 } as const];
      observed.point.record(run, { point: pointAt(row, fault), steps });
      await play(steps);
      if (store.refusals === before) return false;
    }
    return true;
  };
  let [last, beyond] = [0, MOST_OBJECTS];
  while (last + 1 < beyond) {
    if (!driver.backup && last >= MOST_OBJECTS_OF_SCHEDULED && !hasTimeForMore()) return;
    const row = Math.min(Math.max(1, 2 * last), Math.floor((last + beyond) / 2));
    [last, beyond] = (await isMet(row)) ? [row, beyond] : [last, row];
  }
  const rest = Array.from({ length: last }, (_, nth) => last - nth).filter((row) => !tried.has(row));
  observed.points.record(
    run,
    rest.flatMap((row) => faults.map((fault) => pointAt(row, fault))),
  );
  for (const [nth, row] of rest.entries()) if (nth < requiredTries(last) || hasTimeForMore()) await isMet(row);
  observed.swept.record(run, `deny ${request}`);
}
