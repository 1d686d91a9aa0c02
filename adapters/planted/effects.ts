import type { Choose, Draft } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import { done, refused } from '../../model/replication/outcomes.ts';
import { type Rules, referenceRules } from '../../model/replication/rules.ts';
import type { State } from '../../model/replication/state.ts';
import { step as modelStep, type StepResult } from '../../model/replication/step.ts';
import type { Command } from '../../model/scenario.ts';
import { memoized } from '../../model/util/memo.ts';
import { balancingEffects } from './balancing.ts';
import { cloneEffects } from './clones.ts';
import { loadEffects } from './loads.ts';
import { restartEffects } from './restarts.ts';
import { schedulingEffects } from './scheduling.ts';

const effects: Effects<Draft> = {
  ...loadEffects,
  ...cloneEffects,
  ...schedulingEffects,
  ...balancingEffects,
  ...restartEffects,
  answerInstead({ state, planted }, command) {
    const reason = planted.turnsAway(command, state.nextId, state);
    if (reason !== undefined) return refused(reason);
    return planted.ignores(command) ? done : undefined;
  },
};

/**
 * The rules together with the code that their switches turn on. The model has none of that code, so rules from outside pass
 * through here before it gets them. The reference stays the same object.
 */
export const withEffects = memoized(
  (rules: Rules): Rules => (rules === referenceRules || 'answerInstead' in rules ? rules : { ...rules, ...effects }),
);

/** One step of the model under any rules: pure; `choose` decides what the specification leaves open. */
export function step(rules: Rules, state: State, command: Command, choose: Choose): StepResult {
  return modelStep(withEffects(rules), state, command, choose);
}
