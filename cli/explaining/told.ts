import { bytesOf } from '../../fixtures/input.ts';
import { textLinesOf } from '../../fixtures/pasted/decode.ts';
import { NoAnswerError, readPasted } from '../../fixtures/pasted/read.ts';
import { recordingIn } from '../../fixtures/runs/read.ts';
import type { Told } from '../../reports/explaining/evidence/evidence.ts';
import { UsageError } from '../errors.ts';

/**
 * What a file tells of a cluster, in any shape that `certify` reads as a session. A text without any answer tells little, but is no error.
 *
 * @param path the file; `-` is standard input.
 */
export function readTold(path: string): Told {
  const bytes = bytesOf(path);
  try {
    const recording = isOfStreamLoad(bytes)
      ? { form: 'session' as const, ...readPasted(path, bytes) }
      : recordingIn(path, bytes);
    if (recording.form === 'campaign')
      throw new UsageError(`${path} is a run of the kit; certify --target recording:${path} judges it`);
    const texts = recording.isCopied === true && recording.remarks.length > 0 ? textLinesOf(bytes) : [];
    return {
      answers: recording.answers,
      isCopied: recording.isCopied === true,
      loose: recording.remarks.map(({ line }) => ({ line, text: texts[line - 1] ?? '' })),
    };
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    return { answers: [], loose: textLinesOf(bytes).map((text, nth) => ({ line: nth + 1, text })) };
  }
}

/** The answer to a stream load is JSON, but no session. */
function isOfStreamLoad(bytes: Buffer): boolean {
  return /^\s*\{\s*"(?:TxnId|Status)"/.test(textLinesOf(bytes.subarray(0, 200)).join(' '));
}
