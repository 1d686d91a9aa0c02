import { expect, test, vi } from 'vitest';
import { allCapabilities } from '../../adapters/adapter.ts';
import { profiles } from '../../model/profile.ts';
import { newRecall, type Recall } from '../../model/recall.ts';
import { tabletRunsBy } from '../../model/replication/recall.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import type { State } from '../../model/replication/state.ts';
import { initialState, type StepResult, step } from '../../model/replication/step.ts';
import type { Scenario } from '../../model/scenario.ts';
import { replaced } from '../scenarios/edits.ts';
import { seeded } from '../scenarios/seeded.ts';
import { walk } from '../scenarios/walk.ts';

const capabilities = new Set(allCapabilities);
const documented = profiles['documented-3.4'];

function endOf(runs: Recall<State, StepResult>, { topology, commands, choices }: Scenario, profile = documented) {
  const run = runs.begin(topology, profile);
  return commands.map((command, nth) => run.keep(run.attempt(command, choices[nth] ?? []))).at(-1)?.state;
}

test.each([0, 45_000])(
  'kept diagnoses change nothing where backends may be silent for %i ms',
  { tags: 'long' },
  (backendDownToleranceMs) => {
    const profile = { ...documented, backendDownToleranceMs, furtherRepairMs: 30_000 };
    const forgetful = tabletRunsBy({ ...referenceRules, diagnose: (...facts) => referenceRules.diagnose(...facts) });
    for (let seed = 1; seed <= 12; seed += 1) {
      const scenario = walk({ profile, suite: 'replication,balancing', length: 50, capabilities }, seeded(seed));
      expect(endOf(tabletRunsBy(referenceRules), scenario, profile)).toEqual(endOf(forgetful, scenario, profile));
    }
  },
);

test('a run takes only the steps after the place where it leaves the one before, and ends as if it had taken all', () => {
  const scenario = walk({ profile: documented, suite: 'replication', length: 30, capabilities }, seeded(1));
  // The later commands stay in their places, where they could be mistaken for steps that are known.
  const other = replaced(scenario, 4, { do: 'advance', seconds: 7 });
  const counted = vi.fn(step.bind(undefined, referenceRules));
  const runs = newRecall(initialState, counted);
  endOf(runs, scenario);
  counted.mockClear();
  expect(endOf(runs, other)).toEqual(endOf(tabletRunsBy(referenceRules), other));
  expect(counted).toHaveBeenCalledTimes(other.commands.length - 4);
});
