/** Requests of which each is sent after the answer to the one before, until an answer must be read first. */
export interface Series {
  readonly lines: readonly string[];
  /** After so many answers with changes, the whole observation is due. */
  readonly changesLeft: number;
}

/** The line by which the relay says that it has not sent the rest of a series. */
export const WITHHELD = '\0';

/** For so long commands are sent before their answers are judged. A time limit may be passed by as much. */
const MOST_AHEAD_MS = 250;

/** Is given each answer of a series that begins now, and says whether the next request may follow. */
export function seriesGate(changesLeft: number): (answer: string) => boolean {
  const endMs = performance.now() + MOST_AHEAD_MS;
  let changes = 0;
  return (answer) => {
    if (answer.includes('changes"')) changes += 1;
    return leavesNothingToAsk(answer) && changes < changesLeft && performance.now() <= endMs;
  };
}

/**
 * Whether the next command follows this answer, as far as a glance at the text tells: it shows the cluster, and the scenario can go on.
 * Where in doubt, the next command waits until the answer is read.
 */
function leavesNothingToAsk(line: string): boolean {
  return /"(?:observation|changes)" ?: ?\{/.test(line) && !line.includes('indefinite"');
}
