/** Ends an endless loop of a simulation that runs in the user's own thread, which must live on. */

import { Breakdown, TargetError } from '../../../../adapters/adapter.ts';
import { Calls } from '../../../../adapters/module/calls.ts';
import { durations } from '../../../host/durations.ts';

/** @param place such as `/app/server.ts:12`. */
export function endlessLoop(place: string | undefined): string {
  const cause = 'keeps computing without letting the event loop turn, as in an endless loop';
  return `the driver or one of its programs ${cause}${place ? `, at ${place}` : ''}`;
}

/** The watchdog of adapters does the work. The world must be watched. */
export class LoopGuard {
  readonly #calls = new Calls(durations.simulation.endlessMs, true);

  /** @throws TargetError if the world fires no event for too long. */
  async around<T>(runWorld: () => Promise<T>): Promise<T> {
    // `Calls` would blame an adapter for the world's own errors, so those are handed through as a result.
    const settle = async () => {
      const running = runWorld();
      await Promise.allSettled([running]);
      return { running };
    };
    const { running } = await this.#calls.make('simulation', settle).catch((error: unknown) => {
      throw error instanceof Breakdown ? new TargetError('unable', endlessLoop(error.stacks[0]?.frames[0])) : error;
    });
    return running;
  }
}
