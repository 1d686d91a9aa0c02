import { TargetError } from '../contract/errors.ts';
import { areTimersFaked } from '../realTime.ts';
import { installer } from './intercept.ts';
import { interceptLocks } from './locks.ts';
import { interceptNetwork } from './network/install.ts';
import { installRandomness } from './random/install.ts';
import { interceptThreads } from './threads.ts';
import { interceptClocks } from './time/clocks.ts';
import { interceptImmediates } from './time/immediates.ts';
import { interceptTimeouts } from './time/timeouts.ts';
import { interceptUncaughtErrors } from './uncaught.ts';

/**
 * Intercepts time, randomness, the network and uncaught errors in this thread. Call it before any code is loaded that is to be simulated.
 *
 * @throws TargetError while a test runner fakes the timers. Simulated code would get those, and be blamed for waiting for ever.
 */
export function installSimulator(): void {
  if (areTimersFaked())
    throw new TargetError('unable', 'a simulation brings its own clock, so call useRealTimers() before it');
  installOnce();
}

const installOnce = installer(() => {
  interceptNetwork();
  interceptUncaughtErrors();
  interceptTimeouts();
  interceptImmediates();
  interceptClocks();
  interceptThreads();
  interceptLocks();
  installRandomness();
});
