import { newRecall } from '../recall.ts';
import { referenceSnapshotRules, type SnapshotRules } from './rules.ts';
import { initialSharedDataState, sharedDataStep } from './step.ts';

/** Runs of shared-data clusters that work by these rules. */
export function sharedDataRunsBy(rules: SnapshotRules, isForgetful?: boolean) {
  return newRecall(initialSharedDataState, sharedDataStep.bind(undefined, rules), isForgetful);
}

/** Those of the reference. */
export const sharedDataRuns = sharedDataRunsBy(referenceSnapshotRules);
