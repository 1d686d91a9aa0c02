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

/**
 * A wait of at most so many seconds that ends close to one of the system's next changes.
 *
 * @param commandMs how long a command takes, if that is known. To take effect just before a change, it must begin about so long before.
 */
export function untilChange(random: Random, seconds: number, most: number, commandMs = 0): Command {
  const change = 1 + random.below(1 + random.below(most));
  const anyMs = 1 + random.below(oneOf(random, [4, 12, 40, 200]));
  const wholeMs = Math.min(LONGEST_LEAD_MS, commandMs || anyMs);
  const partMs = 1 + random.below(wholeMs);
  // The command then ends just before the change, a little earlier, or after it.
  const leadsMs = [wholeMs + 1, wholeMs + 1, wholeMs + partMs, partMs];
  const offsetMs = oneOf(random, [0, 0, -1, -1, ...leadsMs.map((ms) => -ms), -anyMs, anyMs]);
  return timed({ do: 'advance', seconds }, { change, offsetMs: offsetMs || undefined, shuffle: drawShuffle(random) });
}

/** A wait in which each of the next changes is judged, so that a promise which is broken only for a moment is seen. */
export function watching(seconds: number, changes: number): Command {
  return timed({ do: 'advance', seconds }, { change: changes });
}

function drawShuffle(random: Random): number | undefined {
  return oneIn(random, 2) ? 1 + random.below(1000) : undefined;
}
