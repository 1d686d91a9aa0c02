import type { Scenario } from '../../model/scenario.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { cutAfter } from '../scenarios/edits.ts';
import type { Repetition } from '../search/finding.ts';
import { isOver, never } from '../search/pacing/timeLimit.ts';
import { repeat } from '../search/repeat.ts';
import { failsAgain, minimize } from './minimize.ts';
import type { MinimizeOptions } from './options.ts';

/** Where time passes by itself, one run proves little: so often a failure is given the chance to show again. */
export const RETRIES = 5;

/** So many runs tell how often a shrunk scenario fails. */
const RUNS_FOR_RATE = 3;

/**
 * Retries a failure unless it has come again already. Only one that has is shrunk, and then run some more to tell how often it fails.
 *
 * @param unshrunk the failure as it was met.
 * @param learn told whenever more is known, so that a target that breaks off leaves what was known of it.
 */
export async function minimizeIfRepeated(
  unshrunk: Counterexample,
  found: ScenarioFinding,
  options: MinimizeOptions,
  learn: (counterexample: Counterexample) => void,
): Promise<void> {
  const repeated = (scenario: Scenario, runs: number, untilFailure: boolean): Promise<Repetition> =>
    repeat(() => failsAgain(scenario, found, options), {
      runs,
      untilFailure,
      isOver: () => isOver(options.endMs ?? never),
    });
  learn({ repetition: { runs: 0, failures: 0 }, ...unshrunk });
  const met = cutAfter(found.scenario, found.failure.index);
  const first = found.repetition ?? (await repeated(met, RETRIES, true));
  learn({ ...unshrunk, repetition: first });
  if (first.failures === 0 || options.executions === 0) return;
  const shrunk = await minimize(found, options);
  learn({ ...shrunk, repetition: first });
  if (shrunk.evidence.form === 'law') return;
  const last = await repeated(shrunk.evidence.scenario, RUNS_FOR_RATE, false);
  if (last.runs === 0) return;
  // A scenario that could not be shortened is the one that was run again at first, so all of its runs count.
  learn({ ...shrunk, repetition: shrunk.shrinkExecutions === 0 ? sumOf(first, last) : last });
}

function sumOf(one: Repetition, other: Repetition): Repetition {
  return { runs: one.runs + other.runs, failures: one.failures + other.failures };
}
