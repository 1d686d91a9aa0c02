import { done, refused } from '../../model/replication/outcomes.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { addWork, type Choose, type SharedDataDraft } from '../../model/snapshot/draft.ts';
import type { SnapshotEffects } from '../../model/snapshot/faultPoints.ts';
import { failJob, startJob } from '../../model/snapshot/jobs.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../model/snapshot/rules.ts';
import type { SharedDataState } from '../../model/snapshot/state.ts';
import { sharedDataStep as modelStep, type SharedDataStepResult } from '../../model/snapshot/step.ts';
import { memoized } from '../../model/util/memo.ts';

const effects: SnapshotEffects<SharedDataDraft> = {
  answerInstead(draft, command) {
    const rejection = draft.planted.rejection(command, draft.state.nextSerial);
    if (rejection !== undefined) return refused(rejection);
    if (draft.planted.skips(command)) return done;
    return command.do === 'createSnapshot' ? createSnapshot(draft) : undefined;
  },
  ignoresFailedPut: ({ planted }) => planted.goesOnAfterFailedPut(),
  afterFinish(draft, jobId) {
    if (draft.planted.rewritesFinished()) addWork(draft, [{ do: 'upload', jobId, parts: ['ROLE'] }]);
  },
  afterFailedDelete(draft, jobId, dir) {
    if (jobId !== undefined && draft.planted.failedDeleteEndsJob()) failJob(draft, jobId, `failed to delete ${dir}`);
  },
  refusalOfOff: ({ planted }) => planted.incompleteOffRefusal(),
};

/** The rules about snapshots together with the code that their switches turn on. The reference stays the same object. */
export const withSnapshotEffects = memoized(
  (rules: SnapshotRules): SnapshotRules =>
    rules === referenceSnapshotRules || 'answerInstead' in rules ? rules : { ...rules, ...effects },
);

/** A statement that makes a snapshot by hand (S01). */
function createSnapshot(draft: SharedDataDraft): Outcome {
  const { rules, state } = draft;
  const refusal = draft.planted.manualRefusal();
  if (refusal !== undefined) return refused(refusal);
  const volume = rules.volumeForOn(undefined, state.meta.volumes, state.builtinVolume, state.profile);
  if (volume !== undefined) startJob(draft, state.meta.manager.volume ?? volume);
  return done;
}

/** One step of the model of snapshots under any rules: pure; `choose` decides what the specification leaves open. */
export function sharedDataStep(
  rules: SnapshotRules,
  state: SharedDataState,
  command: Command,
  choose: Choose,
): SharedDataStepResult {
  return modelStep(withSnapshotEffects(rules), state, command, choose);
}
