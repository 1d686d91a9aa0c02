import type { JobState } from '../../../../model/snapshot/state.ts';

/** The store takes so long for one request, so no state in which a job works there is missed. */
const POLL_MS = 1_000;

/** A frontend whose snapshot jobs are watched. */
export interface WatchedJobs {
  advance(ms: number): Promise<void>;
  /** The ids of the jobs that are in a state now. */
  jobsIn(state: JobState): Promise<readonly string[]>;
}

/** Lets time pass until a job enters the state, and at most so long. One that is in it already does not count. */
export async function waitForJob(frontend: WatchedJobs, state: JobState, mostMs: number): Promise<void> {
  const earlier = new Set(await frontend.jobsIn(state));
  for (let leftMs = mostMs; leftMs > 0; leftMs -= POLL_MS) {
    await frontend.advance(Math.min(POLL_MS, leftMs));
    if ((await frontend.jobsIn(state)).some((id) => !earlier.has(id))) return;
  }
}
