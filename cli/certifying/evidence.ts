import type { CampaignResult } from '../../engine/index.ts';
import { DataError } from '../../fixtures/errors.ts';
import type { Recording } from '../../fixtures/runs/read.ts';
import type { Io } from '../context.ts';
import type { OpenTarget } from '../targets/target.ts';
import type { Recorder } from './recorder.ts';

/** The recording by which the findings of a run are told: the one that was judged, or the one just made of a running cluster. */
export async function evidenceOf(
  result: CampaignResult,
  target: OpenTarget,
  recorder: Recorder | undefined,
  { stderr }: Io,
): Promise<Recording | undefined> {
  if (recorder === undefined) return target.recording;
  if (result.counterexamples.length === 0 || target.adapter.capabilities.has('virtualTime')) return undefined;
  const { readRecording } = await import('../../extensions/operators/pasted/recording.ts');
  try {
    return readRecording(recorder.path);
  } catch (error) {
    // Removing a password that is also an ordinary word can spoil a recording. That must not cost the verdict.
    if (!(error instanceof DataError)) throw error;
    stderr.write(`no bug reports were written: ${error.message}\n`);
    return undefined;
  }
}
