/** Draws when commands begin. Nobody knows how long a system's code waits, so small and large distances are about equally likely. */
import { timed } from '../../../model/commands/timing.ts';
import type { Command } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';

const LONGEST_LEAD_MS = 10_000;

/** The commands, each of which begins while those before it still wait. */
export function together(random: Random, commands: readonly Command[]): readonly Command[] {
  return commands.map((command, nth) => {
    if (nth === 0) return timed(command, { shuffle: drawShuffle(random) });
    // The third mostly comes right after the second, so that both fall into the same gap of the first.
    const overlap = nth > 1 && oneIn(random, 2) ? 0 : oneOf(random, [0, 1, 1, 1, 2, 2, 3, 4, 2 + random.below(12)]);
    return timed(command, { overlap });
  });
}

/** A wait of at most so many seconds that ends close to one of the system's next few changes, which nobody has seen yet. */
export function untilChange(random: Random, seconds: number, commandMs: number): Command {
  const change = 1 + random.below(1 + random.below(6));
  return timed({ do: 'advance', seconds }, { change, offsetMs: drawOffsetMs(random, commandMs, 0) || undefined });
}

/**
 * How long after a change a command begins.
 *
 * @param commandMs how long the command takes. To take effect just before the change, it must begin about so long before.
 * @param calmMs how long it is from there to the next change.
 */
export function drawOffsetMs(random: Random, commandMs: number, calmMs: number): number {
  const anyMs = 1 + random.below(oneOf(random, [4, 12, 40, 200]));
  const wholeMs = Math.min(LONGEST_LEAD_MS, commandMs);
  const endsJustBefore = -wholeMs - 1;
  const endsEarlier = -wholeMs - anyMs;
  const spansIt = -1 - random.below(Math.max(1, wholeMs));
  const halfway = Math.floor(Math.min(LONGEST_LEAD_MS, calmMs / 2));
  return oneOf(random, [
    endsJustBefore,
    endsJustBefore,
    endsJustBefore,
    endsEarlier,
    spansIt,
    spansIt,
    0,
    0,
    anyMs,
    halfway,
  ]);
}

/** A wait in which each of the next changes is judged, so that a promise which is broken only for a moment is seen. */
export function watching(seconds: number, changes: number, shuffle?: number): Command {
  return timed({ do: 'advance', seconds }, { change: changes, shuffle });
}

export function drawShuffle(random: Random): number | undefined {
  return oneIn(random, 2) ? 1 + random.below(1000) : undefined;
}
