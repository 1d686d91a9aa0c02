import type { Scenario } from '../../model/scenario.ts';
import { failsAgain, minimize } from './minimize.ts';
import { cutAfter } from './shrinker/scenarios.ts';
import { isOver, never } from './timeLimit.ts';
import type { Counterexample, Found, MinimizeOptions, Repetition } from './types.ts';

/** Where time passes by itself, one run proves little: so often a failure is given the chance to show again. */
const REPETITIONS = 3;

/**
 * Runs a failure again until it shows in the same way, three times at the most, unless it has come again already; only then it is
 * shrunk, and run three times more to tell how often it fails.
 *
 * @param unshrunk the failure as it was met.
 * @param learn told whenever more is known, so that a target that breaks off leaves what was known of it.
 */
export async function minimizeIfRepeated(
  unshrunk: Counterexample,
  found: Found,
  options: MinimizeOptions,
  learn: (counterexample: Counterexample) => void,
): Promise<void> {
  learn({ repetition: { runs: 0, failures: 0 }, ...unshrunk });
  const first = found.repetition ?? (await repeatedUntilFailure(found, options));
  learn({ ...unshrunk, repetition: first });
  if (first.failures === 0 || options.executions === 0) return;
  const shrunk = await minimize(found, options);
  learn({ ...shrunk, repetition: first });
  const last = await repeated(shrunk, found, options);
  if (last.runs === 0) return;
  // A scenario that could not be shortened is the one that was run again at first, so all of its runs count.
  learn({ ...shrunk, repetition: shrunk.shrinkExecutions === 0 ? sumOf(first, last) : last });
}

function repeatedUntilFailure(found: Found, options: MinimizeOptions): Promise<Repetition> {
  const scenario = cutAfter(found.scenario, found.failure.index);
  return repeatUntil(1, scenario, found, options);
}

async function repeated({ evidence }: Counterexample, found: Found, options: MinimizeOptions): Promise<Repetition> {
  if (evidence.form === 'law') return { runs: 0, failures: 0 };
  return repeatUntil(REPETITIONS, evidence.scenario, found, options);
}

/** Runs a scenario until it has failed so often, three times at the most, and only as long as there is time. */
async function repeatUntil(
  enough: number,
  scenario: Scenario,
  found: Found,
  options: MinimizeOptions,
): Promise<Repetition> {
  const { endMs = never } = options;
  let runs = 0;
  let failures = 0;
  while (runs < REPETITIONS && failures < enough && !isOver(endMs)) {
    const hasFailed = await failsAgain(scenario, found, options);
    // A run that the end of the time has cut short says nothing.
    if (!hasFailed && isOver(endMs)) break;
    runs += 1;
    if (hasFailed) failures += 1;
  }
  return { runs, failures };
}

function sumOf(one: Repetition, other: Repetition): Repetition {
  return { runs: one.runs + other.runs, failures: one.failures + other.failures };
}

/** What a failure says, with how seldom it showed where it did not show again. */
export function reasonOf({ message, repetition, shrinkExecutions }: Counterexample): string {
  if (repetition === undefined || repetition.failures > 0 || shrinkExecutions > 0) return message;
  const { runs } = repetition;
  return runs === 0 ? `seen once, and not run again: ${message}` : `seen in 1 of ${runs + 1} runs: ${message}`;
}
