/** Tries a fault at one request of the job after the other. */
import { daysToExpiry } from './bugs.ts';
import type { CalledJob } from './calledJob.ts';
import type { StoreRequest } from './driver.ts';
import { formOf } from './interception.ts';
import { observed, type SeenRequest } from './observations.ts';
import { type BackupStep, type Interrupt, isOffered, nouns, type RequestFault } from './steps.ts';
import type { WatchedStore } from './store.ts';

/** A request of a clean run. */
interface Point {
  readonly row: number;
  readonly text: string;
  readonly like: string;
  /** Its number among those of its form, which changes less from run to run than its row. */
  readonly at: number;
  readonly kind: SeenRequest['kind'];
}

const MOST_OBJECTS = 100_000;
const failingOneRequest: readonly RequestFault[] = ['refuse', 'refuse-retries', 'lose-answer'];

/** A job with few requests gets more time for each fault, since that may suffice for all of them. */
const usualMs = (points: number): number => (points <= 30 ? 40_000 : 20_000);

/** The requests of a run as points, in their order. */
function pointsOf(requests: readonly SeenRequest[]): readonly Point[] {
  const counts = new Map<string, number>();
  return requests
    .toSorted((one, other) => one.number - other.number)
    .map(({ number: row, text, kind }) => {
      const like = formOf(text);
      const at = (counts.get(like) ?? 0) + 1;
      counts.set(like, at);
      return { row, text, like, at, kind };
    });
}

/**
 * The order in which points are tried. Those that are `certain` are tried however slow the job is: the last two, and those
 * where a flaw most likely shows. Then comes one request of each form, then the rest; changes before reads, and late before early.
 */
function byPriority(points: readonly Point[], fault: RequestFault) {
  const isChange = ({ kind }: Point): boolean => kind === 'put' || kind === 'delete';
  const ordered = points.toReversed().sort((one, other) => Number(isChange(other)) - Number(isChange(one)));
  const lastOfForm = new Map(points.map((point) => [point.like, point]));
  const forms = ordered.filter((point) => lastOfForm.get(point.like) === point);
  const changes = forms.filter(isChange);
  const likely =
    fault === 'refuse'
      ? forms.slice(0, 8)
      : changes.filter(({ kind }) => kind === 'put').slice(0, fault === 'kill' ? 2 : 1);
  const certain = new Set([...points.slice(-2), ...likely]);
  return { certain, all: new Set([...certain, ...forms, ...ordered]) };
}

/**
 * Without the requests for the times of listed objects. A tool such as rclone takes the real time for one that it cannot read.
 * That is harmless in production, but by the job's moved clock a new backup would look old.
 */
function withoutTimes(points: readonly Point[]): readonly Point[] {
  const listing = points.findIndex(({ kind }) => kind === 'list');
  return points.filter(({ text }, nth) => listing < 0 || nth < listing || !text.startsWith('HEAD'));
}

/** Faults at the requests of a job that the kit calls and intercepts. */
export class RequestSweeps {
  #points: readonly Point[] | undefined;
  /** A job with chains makes other requests in a full run than in an incremental one. */
  readonly #period: number;

  /** @param recover runs the job without faults until its store is clean. */
  constructor(
    private readonly job: CalledJob,
    private readonly recover: () => Promise<void>,
  ) {
    const { keep, keepAtMost } = job.store.repository;
    this.#period = Math.min(7, keepAtMost - keep + 1);
  }

  /** Runs the job until it has met the fault, and says whether it has. */
  async interrupt(step: Interrupt): Promise<boolean> {
    const { job } = this;
    if (step.fault === 'kill' && !job.isProcess) return false;
    for (let runs = 0; runs < this.#period; runs += 1) {
      await job.runOnce(step);
      if (job.runs.latest.hit) return true;
    }
    return false;
  }

  async interruptAfter(fault: RequestFault, percent: number): Promise<void> {
    const points = this.#open(this.#points ?? pointsOf(this.job.cleanRequests), fault);
    const point = points[Math.floor((points.length * percent) / 100)];
    if (point) await this.job.runOnce({ do: 'interrupt', fault, at: point.row });
  }

  async sweep(fault: RequestFault): Promise<void> {
    const { run, driver } = this.job.store;
    this.#points ??= await this.#record();
    observed.points.record(
      run,
      this.#points.map(({ row, like, text }) => ({ row, request: like, example: text, fault })),
    );
    const { certain, all } = byPriority(this.#open(this.#points, fault), fault);
    const endMs = performance.now() + (driver.sweepMs ?? usualMs(all.size));
    for (const point of all) if (certain.has(point) || performance.now() < endMs) await this.#try(point, fault);
    observed.swept.record(run, fault);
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
  #open(points: readonly Point[], fault: RequestFault): readonly Point[] {
    const { isProcess, store } = this.job;
    if (fault === 'kill') return isProcess ? points : [];
    if (failingOneRequest.includes(fault) && daysToExpiry(store.driver) > 0) return withoutTimes(points);
    if (fault !== 'overlap' || store.driver.overlaps) return points;
    return isProcess ? points.slice(points.findIndex(({ kind }) => kind === 'put') + 1) : [];
  }

  async #try(point: Point, fault: RequestFault): Promise<void> {
    const { row, like, at } = point;
    const { run, repository, driver } = this.job.store;
    // Keys with random letters have no form that lasts.
    for (const place of [{ like, at }, { at: row }]) {
      const step: Interrupt = { do: 'interrupt', fault, ...place };
      observed.point.record(run, { point: { row, request: like, example: point.text, fault }, steps: [step] });
      if (await this.interrupt(step)) break;
    }
    const { hit, requests, failure } = this.job.runs.latest;
    const countOf = (all: readonly SeenRequest[]) => all.filter(({ text }) => formOf(text) === like).length;
    const isRepeated = hit && requests.some(({ text, number }) => text === hit.text && number > hit.number);
    const isRetried = isRepeated && countOf(requests) > countOf(this.job.cleanRequests);
    const isAbsorbed = isRetried && failure === undefined && !repository.needsCleanUp && fault !== 'overlap';
    if (!isAbsorbed) await this.recover();
    if (fault === 'refuse' && isRetried && isOffered({ do: 'sweep', fault: 'refuse-retries' }, driver))
      await this.#try(point, 'refuse-retries');
  }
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
  const endMs = performance.now() + (driver.sweepMs ?? usualMs(0));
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
    // Each try costs a scheduled job several intervals.
    if (!driver.backup && last >= 2 && performance.now() > endMs) return;
    const row = Math.min(Math.max(1, 2 * last), Math.floor((last + beyond) / 2));
    [last, beyond] = (await isMet(row)) ? [row, beyond] : [last, row];
  }
  const rest = Array.from({ length: last }, (_, nth) => last - nth).filter((row) => !tried.has(row));
  observed.points.record(
    run,
    rest.flatMap((row) => faults.map((fault) => pointAt(row, fault))),
  );
  for (const row of rest) if (performance.now() < endMs) await isMet(row);
  observed.swept.record(run, `deny ${request}`);
}
