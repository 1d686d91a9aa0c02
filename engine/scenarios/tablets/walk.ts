import { tabletRuns } from '../../../model/replication/recall.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { State } from '../../../model/replication/state.ts';
import { initialState, step } from '../../../model/replication/step.ts';
import type { Command } from '../../../model/scenario.ts';
import type { Random } from '../random.ts';
import { type Drawn, follow } from '../walking/course.ts';
import type { Plan, PlanOptions } from '../walking/plan.ts';
import { overfills } from './overfilling.ts';
import { settling } from './settling.ts';

/**
 * Follows a plan through the model of replicated tablets.
 * @param end gives the commands with which it settles
 */
export function walkTablets(
  plan: Plan,
  options: PlanOptions,
  random: Random,
  end = (state: State, _soFar: readonly Command[]): readonly Command[] =>
    settling(state, plan.suite, options.capabilities),
): Drawn {
  const { profile } = options;
  const machine = {
    start: initialState(profile, plan.topology),
    step: step.bind(undefined, referenceRules),
    runs: tabletRuns,
    // The backends of a stepped frontend are simulated and take any write, and its fixed list of scenarios must stay as it is.
    ...(options.isDense !== true && { isImpossible: overfills }),
  };
  return follow(
    plan,
    options,
    machine,
    random,
    ({ state, commands, take }) => {
      for (const command of end(state, commands)) take(command);
    },
    hasNoBackend,
  );
}

/** The last backend may leave by itself once it is emptied; nothing is left to draw commands about. */
function hasNoBackend({ backends }: State): boolean {
  return backends.length === 0;
}
