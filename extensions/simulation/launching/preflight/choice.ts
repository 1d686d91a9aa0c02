/** Something of which a machine may have several. */
export interface Choice {
  /** As a message names it: `temporary folder`. */
  readonly what: string;
  /** Their paths, that of the user's choice first. */
  readonly candidates: readonly string[];
  /** Why one cannot be used, as the rest of a sentence about it; undefined when it can. */
  readonly flawOf: (candidate: string) => string | undefined;
  /** What helps when none can. */
  readonly cure: string;
}

/**
 * The first candidate without a flaw. If it is not the first of all, the user is told why.
 * @throws Error with every flaw and the cure when there is none
 */
export function firstUsable({ what, candidates, flawOf, cure }: Choice, tell: (line: string) => void): string {
  const flaws: string[] = [];
  for (const candidate of new Set(candidates)) {
    const flaw = flawOf(candidate);
    if (flaw === undefined && flaws.length > 0) tell(`using the ${what} ${candidate}, since ${flaws[0]}`);
    if (flaw === undefined) return candidate;
    flaws.push(`${candidate} ${flaw}`);
  }
  throw new Error([`there is no usable ${what}: ${cure}`, ...flaws].join('. '));
}
