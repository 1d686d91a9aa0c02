import { newRecall } from '../recall.ts';
import { type Rules, referenceRules } from './rules.ts';
import { initialState, step } from './step.ts';

/** Runs of clusters that keep replicated tablets by these rules. */
export function tabletRunsBy(rules: Rules, isForgetful?: boolean) {
  return newRecall(initialState, step.bind(undefined, rules), isForgetful);
}

/** Those of the reference. */
export const tabletRuns = tabletRunsBy(referenceRules);
