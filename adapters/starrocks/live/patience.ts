import { GoneError, TargetError } from '../../adapter.ts';

/** How long an FE may need until it answers again, after it broke off or lost the leadership. */
const ABSENCE_MS = 60_000;
const FIRST_PAUSE_MS = 50;
const LONGEST_PAUSE_MS = 1_000;

/**
 * Does again what failed, until it works or the target was away for too long; then the last failure is thrown.
 * @param act what must only read, or may safely happen twice
 */
export async function patiently<T>(
  act: () => Promise<T>,
  limitMs: number = ABSENCE_MS,
  longestPauseMs: number = LONGEST_PAUSE_MS,
): Promise<T> {
  let failure: TargetError | undefined;
  const done = await eventually(
    limitMs,
    async () => {
      try {
        return { value: await act() };
      } catch (error) {
        if (!(error instanceof TargetError) || error instanceof GoneError) throw error;
        failure = error;
        return undefined;
      }
    },
    FIRST_PAUSE_MS,
    longestPauseMs,
  );
  if (done !== undefined) return done.value;
  throw failure;
}

/** Looks again and again, ever more seldom, until there is an answer or the time is over; at least once. */
export async function eventually<T>(
  limitMs: number,
  look: () => Promise<T | undefined>,
  firstPauseMs: number = FIRST_PAUSE_MS,
  longestPauseMs: number = LONGEST_PAUSE_MS,
): Promise<T | undefined> {
  const endMs = performance.now() + limitMs;
  for (let pauseMs = firstPauseMs; ; pauseMs = Math.min(1.5 * pauseMs, longestPauseMs)) {
    const found = await look();
    const leftMs = endMs - performance.now();
    if (found !== undefined || leftMs <= 0) return found;
    await new Promise((resolve) => setTimeout(resolve, Math.min(pauseMs, leftMs)));
  }
}
