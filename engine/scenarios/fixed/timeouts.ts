/** The steps by which scripts let stalled clones run into their timeout. */

import { setting } from '../../../model/commands/script.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import { Limits, newLedger } from '../../../properties/questions/index.ts';
import type { Attempt } from './attempt.ts';
import type { Script } from './definition.ts';
import { expectTimeFor, ifSupported, waitFor } from './steps.ts';
import { repairStartMs } from './tabletSteps.ts';

const ITEM = 'tablet_sched_min_clone_task_timeout_sec';
const SHORT_SECONDS = 15;

/** Lowers the timeout of clones in real time, where the target allows that. */
export function* shortenTimeouts(attempt: Attempt): Script {
  if (attempt.isRealTime && attempt.profile.cloneTimeoutMinMs > 1000 * SHORT_SECONDS)
    yield* ifSupported(attempt, setting(ITEM, SHORT_SECONDS));
}

/** Whether a task that has ended was a clone, and brought nothing. */
export function hasFailed({ State, DestBe }: TaskRow): boolean {
  return State !== 'FINISHED' && DestBe !== '-1';
}

/** Waits for as long as the running clones say that they may take, and says whether one was given up. */
export function* awaitTimeout(attempt: Attempt): Script<boolean> {
  const { profile, seen, ended } = attempt;
  const timeouts = seen.running.map((task) => Limits.timeoutMsOf({ ledger: newLedger(), profile, isReal: true }, task));
  const [timeoutMs, earlier] = [Math.max(0, ...timeouts), ended.length];
  expectTimeFor(attempt, 'the timeout of a clone', timeoutMs, ITEM);
  const hasTimedOut = (): boolean =>
    ended.some((task, nth) => task.State === 'TIMEOUT' || (nth >= earlier && hasFailed(task) && task.Timeout > 0));
  return yield* waitFor(hasTimedOut, timeoutMs + repairStartMs(profile));
}
