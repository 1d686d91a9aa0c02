import type { Run } from '../model/recall.ts';
import type { Command, Outcome } from '../model/scenario.ts';
import { type Looked, lookAt } from '../model/snapshot/look.ts';
import type { SnapshotRules } from '../model/snapshot/rules.ts';
import type { SharedDataState } from '../model/snapshot/state.ts';
import type { SharedDataStepResult } from '../model/snapshot/step.ts';
import type { Observation, SyncSession } from './adapter.ts';
import { withoutTablets } from './withoutTablets.ts';

/** A shared-data cluster of the model. */
export function sharedDataSession(rules: SnapshotRules, run: Run<SharedDataState, SharedDataStepResult>): SyncSession {
  let state = run.start;
  let looked: Looked | undefined;
  return {
    apply: (command: Command, choices: readonly number[]): Outcome => {
      const result = run.keep(run.attempt(command, choices));
      state = result.state;
      return result.outcome;
    },
    observe: (): Observation => {
      if (looked?.state !== state) looked = { state, look: lookAt(rules, state, looked) };
      return withoutTablets(state.nowMs, looked.look);
    },
  };
}
