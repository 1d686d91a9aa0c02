import type { Scenario } from '../../model/scenario.ts';
import type { Counterexample, Found, Repetition } from '../running/findings.ts';
import { isOver, never } from '../running/pacing/timeLimit.ts';
import { cutAfter } from '../scenarios/edits.ts';
import { failsAgain, minimize } from './minimize.ts';
import type { MinimizeOptions } from './options.ts';

/** Where time passes by itself, one run proves little: so often a failure is given the chance to show again. */
export const RETRIES = 5;

/** So many runs tell how often a shrunk scenario fails. */
const RUNS_FOR_RATE = 3;

/** Makes an attempt again and again while another is wanted, and there are retries left. */
export async function retryWhile(isWanted: () => boolean, attempt: () => Promise<void>): Promise<void> {
  for (let nth = 0; nth < RETRIES && isWanted(); nth += 1) await attempt();
}

/**
 * Retries a failure unless it has come again already. Only one that has is shrunk, and then run some more to tell how often it fails.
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
  const met = cutAfter(found.scenario, found.failure.index);
  const first = found.repetition ?? (await repeated(met, found, options, ({ failures }) => failures === 0));
  learn({ ...unshrunk, repetition: first });
  if (first.failures === 0 || options.executions === 0) return;
  const shrunk = await minimize(found, options);
  learn({ ...shrunk, repetition: first });
  if (shrunk.evidence.form === 'law') return;
  const last = await repeated(shrunk.evidence.scenario, found, options, ({ runs }) => runs < RUNS_FOR_RATE);
  if (last.runs === 0) return;
  // A scenario that could not be shortened is the one that was run again at first, so all of its runs count.
  learn({ ...shrunk, repetition: shrunk.shrinkExecutions === 0 ? sumOf(first, last) : last });
}

/** Counts the runs and failures of a scenario while more are wanted, and there is time. */
async function repeated(
  scenario: Scenario,
  found: Found,
  options: MinimizeOptions,
  isWanted: (soFar: Repetition) => boolean,
): Promise<Repetition> {
  const hasTime = (): boolean => !isOver(options.endMs ?? never);
  let soFar = { runs: 0, failures: 0 };
  const attempt = async (): Promise<void> => {
    const hasFailed = await failsAgain(scenario, found, options);
    // A run that the end of the time has cut short says nothing.
    if (hasFailed || hasTime()) soFar = sumOf(soFar, { runs: 1, failures: Number(hasFailed) });
  };
  await retryWhile(() => isWanted(soFar) && hasTime(), attempt);
  return soFar;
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
