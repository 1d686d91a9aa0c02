/** Time limits for closing, so that a `close` that never returns cannot keep a verdict from its caller. */

const VARIABLE = 'TABLETPROOF_CLOSE_TIMEOUT_MS';
/** A timer that is set for longer fires at once. */
export const LONGEST_TIMER_MS = 2 ** 31 - 1;

/** For code of the user's. */
export const USER_CLOSE_MS = 8_000;
/** For the kit's own targets, which may have to heal a cluster and restore its configuration. */
export const OWN_CLOSE_MS = 900_000;

/** What the user can do about a limit that is too short. */
export const closingAdvice = `${VARIABLE} allows more`;

/**
 * Waits for `closing`, and passes on its error. Past the limit it warns instead.
 *
 * @param what is being closed, for the warning.
 * @returns whether it has closed in time.
 */
export async function closeInTime(what: string, closing: Promise<unknown>, usualMs: number): Promise<boolean> {
  const givenMs = Number(process.env[VARIABLE]);
  const limitMs = givenMs > usualMs ? Math.min(givenMs, LONGEST_TIMER_MS) : usualMs;
  let timer: NodeJS.Timeout | undefined;
  const late = new Promise<boolean>((resolve) => {
    timer = setTimeout(resolve, limitMs, false);
  });
  const isClosed = await Promise.race([closing.then(() => true), late]).finally(() => clearTimeout(timer));
  if (!isClosed) process.stderr.write(`warning: ${what} did not close within ${limitMs / 1000} s (${closingAdvice})\n`);
  return isClosed;
}
