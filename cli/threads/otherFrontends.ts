import type { CampaignOptions, Pool } from '../../engine/index.ts';
import { coresForTwo } from './affinity.ts';
import { type CampaignOrder, running } from './jobs.ts';
import { startThreads } from './threads.ts';

/** The stepped frontends of a campaign beside its first. A frontend and its backends take turns, so each gets a thread of its own. */
export interface OtherFrontends {
  /** Those that all frontends divide among themselves; none if they are not pinned. */
  readonly cores: readonly number[];
  /** Starts one before its first job. If that fails, so does the job. */
  startEarly(): void;
  runWith(known: CampaignOptions['known']): Pool['run'];
  /** May be called twice. */
  end(): Promise<void>;
}

/** Starts their threads, which the caller must end. */
export async function otherFrontends(count: number, order: CampaignOrder): Promise<OtherFrontends> {
  const [threads, cores] = [await startThreads(count), count === 1 ? coresForTwo() : []];
  const runWith: OtherFrontends['runWith'] = (known) => running(threads, { ...order, known, cores: cores.slice(1) });
  let started: Promise<unknown> = Promise.resolve();
  let ended: Promise<void> | undefined;
  return {
    cores,
    runWith,
    startEarly: () => {
      started = Promise.allSettled([runWith(undefined)({ do: 'scenarios', first: 1, last: 0 }, 0)]);
    },
    end: () => (ended ??= started.then(threads.end)),
  };
}
