/**
 * Restores the newest backup again and again, each time with a fault at another of its requests or file operations. Such
 * a sweep finds a restore that reports success although it has given less than the backup holds.
 */

import { eachFormFirst } from '../../../model/util/sampling.ts';
import { durations } from '../../host/durations.ts';
import { Stopped } from '../history/run.ts';
import type { ComparedSnapshot, Interceptor, JobRequest, TriedRestore } from './driver.ts';
import { formOf } from './interception.ts';
import { observed } from './observations.ts';
import { type Point, pointsOf, requiredTries } from './points.ts';
import type { FailRestore } from './steps.ts';
import type { WatchedStore } from './store.ts';
import { isRefused } from './strikes.ts';
import { surplusOf } from './sweeps.ts';

/** So many points are tried however many the restore has. */
const CERTAIN_POINTS = 6;

function stepAt({ like, at, needsRoom }: Point): FailRestore {
  return { do: 'failRestore', fault: needsRoom ? 'full-disk' : 'refuse-retries', like, at };
}

/** Faults in the restores of a job file. */
export class RestoreSweeps {
  private readonly store: WatchedStore;
  readonly #newest: ComparedSnapshot | undefined;

  constructor(store: WatchedStore) {
    this.store = store;
    this.#newest = store.repository.restorable.toSorted((one, other) => (other.version ?? 0) - (one.version ?? 0))[0];
  }

  async sweep(): Promise<void> {
    const { run, driver } = this.store;
    const points = await this.#points();
    const count = Math.max(CERTAIN_POINTS, requiredTries(points.length, true) / 2);
    const hasTimeForMore = surplusOf(driver);
    // A script more often overlooks a failure when most of the data is there already.
    for (const [nth, point] of eachFormFirst(points.toReversed(), ({ like }) => like).entries()) {
      if (nth >= count && !hasTimeForMore()) return;
      const step = stepAt(point);
      observed.standsFor.record(run, [step]);
      await this.interrupt(step);
    }
  }

  async interruptAfter(percent: number): Promise<void> {
    const points = await this.#points();
    const point = points[Math.floor((points.length * percent) / 100)];
    if (point) await this.interrupt(stepAt(point));
  }

  async interrupt({ fault, like, at }: FailRestore): Promise<void> {
    const { run, driver } = this.store;
    let alike = 0;
    let hit: { readonly text: string; readonly endMs: number } | undefined;
    let hasStruck = false;
    const result = await this.#restore(async ({ text, kind, needsRoom, serve }) => {
      if (!hit && formOf(text) === like && ++alike === at)
        hit = { text, endMs: performance.now() + durations.backups.restoreFaultMs };
      const fails = hit && performance.now() < hit.endMs && (fault === 'full-disk' ? needsRoom : text === hit.text);
      const served = await serve(fails ? (fault === 'full-disk' ? 'fill' : 'refuse') : 'pass');
      // The store may be a bucket, but the disk of the restore never gives a status of HTTP.
      hasStruck ||= fails === true && isRefused({ ...served, kind }, served.status < 200);
      return true;
    });
    if (hit === undefined || !hasStruck || result === undefined || this.#newest === undefined) return;
    const { id, version } = this.#newest;
    for (const edge of ['begins', 'ends'] as const) {
      const text = edge === 'begins' ? `${fault} at ${hit.text}` : 'the fault is over';
      run.record({ type: 'fault', fault: 'failed-restore', edge, nodes: ['restore'], text });
    }
    const hasFailed = 'failure' in result;
    const problem = hasFailed
      ? undefined
      : (result.problem ?? (result.version !== version && 'it gives another backup'));
    observed.restore.record(run, { id, fault, text: hit.text, hasFailed, ...(problem && { problem }) });
    if (driver.unlock) await run.attempt('unlock', () => driver.unlock?.());
  }

  /** Those of a restore without a fault. */
  async #points(): Promise<readonly Point[]> {
    const seen: JobRequest[] = [];
    await this.#restore((request) => request.serve('pass').then(() => seen.push(request) > 0));
    return pointsOf(seen.map((request, nth) => ({ ...request, number: nth + 1 })));
  }

  async #restore(interceptor: Interceptor): Promise<TriedRestore | undefined> {
    const { run, driver } = this.store;
    const id = this.#newest?.id;
    if (id === undefined) return undefined;
    const result = await run.attempt(
      'restoreThrough',
      () => driver.restoreThrough?.(id, interceptor),
      durations.backups.run(this.store.commandMs),
    );
    if (result === undefined) throw new Stopped('a restore does not end after a fault');
    return result;
  }
}
