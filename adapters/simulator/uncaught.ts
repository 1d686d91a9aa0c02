/** Hands an error that nothing has caught to the simulated process that made it, before any listener of the real process sees it. */
import { intercept } from './intercept.ts';
import { leaveProcess } from './process.ts';

export function interceptUncaughtErrors(): void {
  intercept(process, 'emit', (simulated, args, real, self) => {
    const [event, error, origin] = args;
    if (event === 'uncaughtExceptionMonitor') return true;
    if (event !== 'uncaughtException' && event !== 'unhandledRejection') return real.apply(self, args);
    // Node.js leaves the ticks after one that has thrown for the next turn.
    simulated.world.whenSettled(() => undefined);
    simulated.raise(error, event);
    // Node.js stays in the context of a tick that has thrown, and the native callbacks of the real process would inherit it.
    if (origin === 'uncaughtException') leaveProcess();
    return true;
  });
}
