import type { Outcome } from '../../../model/scenario.ts';
import { type AsyncSession, GoneError } from '../../adapter.ts';
import { inspectAll } from './inspectors.ts';
import { stepAt } from './listing.ts';
import type { Simulation } from './simulation.ts';

const hanging: Outcome = { kind: 'refused', message: 'threads of the frontend wait for each other for good' };

/**
 * The session with what the agent says of exceptions and locks. After a deadlock it does nothing more.
 * @param leading gives the simulation of the process that leads now
 */
export function watched(session: AsyncSession, leading: () => Simulation): AsyncSession {
  const ends = new Map([[leading(), [leading().turns]]]);
  const hasHung = (): boolean => [...ends.keys(), leading()].some(({ notices }) => notices.hasHung);
  let steps = 0;
  const endStep = (): void => {
    steps += 1;
    if (!ends.has(leading())) ends.set(leading(), new Array<number>(steps).fill(0));
    for (const [{ turns }, own] of ends) own.push(turns);
  };
  /** The views may contradict each other once the agent has thrown a thread out of its work. */
  const unlessHung = (error: unknown): Outcome => {
    if (hasHung() && !(error instanceof GoneError)) return hanging;
    throw error;
  };
  return {
    ...session,
    apply: async (command, choices) =>
      hasHung() ? hanging : session.apply(command, choices).catch(unlessHung).finally(endStep),
    observe: async () => {
      const seen = await session.observe();
      if (!hasHung() && !leading().notices.blocksViews) return seen;
      const { parts: _, ...whole } = seen;
      return { ...whole, isStale: true };
    },
    inspect: (isLast) => {
      const own = [...ends].map(
        ([{ notices }, turns]) =>
          async () =>
            notices.take((turn) => stepAt(turn, turns), isLast),
      );
      return inspectAll(hasHung() || session.inspect === undefined ? own : [...own, session.inspect], isLast);
    },
  };
}
