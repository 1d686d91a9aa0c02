import type { AsyncAdapter, AsyncSession, Capability, SyncAdapter, SyncSession } from '../adapter.ts';
import { asAsync } from './doubles.ts';

/** What a system whose time nobody holds cannot promise. */
const timeless: readonly Capability[] = ['virtualTime', 'laws', 'choices'];

/** One in so many looks and commands that meet a second which passes by itself. */
export interface Drift {
  /** Between two looks: as often as one likes, since the second one sees it. */
  readonly looks: number;
  /** Between a look and the effect of a command, or between that and the next look: rare on a real system. */
  readonly commands: number;
  /** Up to so many seconds pass then, as on a busy machine; one when absent. */
  readonly mostSeconds?: number;
}

/** The same target in real time; the same seconds pass every time. */
export function drifting(adapter: SyncAdapter, drift: Drift): AsyncAdapter {
  const capabilities = new Set([...adapter.capabilities].filter((capability) => !timeless.includes(capability)));
  return asAsync({ ...adapter, capabilities }, (session) => driftingSession(session, drift));
}

function driftingSession(session: SyncSession, { looks, commands, mostSeconds = 1 }: Drift): AsyncSession {
  let draws = 0;
  const drift = (oneIn: number): void => {
    draws += 1;
    const seconds = 1 + (hashOf(hashOf(draws)) % mostSeconds);
    if (hashOf(draws) % oneIn === 0) session.apply({ do: 'advance', seconds }, []);
  };
  let hasLooked = false;
  return {
    apply: async (command, choices) => {
      hasLooked = false;
      drift(commands);
      return session.apply(command, choices);
    },
    observe: async () => {
      drift(hasLooked ? looks : commands);
      hasLooked = true;
      return session.observe();
    },
    close: async () => undefined,
  };
}

/** Spreads consecutive numbers evenly and without a pattern. */
function hashOf(value: number): number {
  return Math.imul(value ^ (value >>> 3), 0x9e3779b1) >>> 8;
}
