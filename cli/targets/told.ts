import type { ExplainInput } from '../../extensions/operators/explain/evidence/index.ts';
import { inputFrom } from '../../extensions/operators/explain/evidence/session.ts';
import { textLinesOf } from '../../extensions/operators/pasted/decode.ts';
import { exportedSession } from '../../extensions/operators/pasted/exported.ts';
import { NoAnswerError, pastedSession } from '../../extensions/operators/pasted/session.ts';
import { bytesOf } from '../../fixtures/input.ts';
import type { Session } from '../../fixtures/runs/session.ts';
import { tuneForLargeText } from '../compiling.ts';
import { UsageError } from '../errors.ts';

const LARGE_BYTES = 2_000_000;

/**
 * What a file tells of a cluster, in any shape that `certify` reads as a session. A text without any answer tells little, but is no error.
 *
 * @param path the file; `-` is standard input.
 */
export async function readTold(path: string): Promise<ExplainInput> {
  const bytes = bytesOf(path);
  if (bytes.length > LARGE_BYTES) tuneForLargeText();
  try {
    return inputFrom(bytes, await sessionIn(path, bytes));
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    return inputFrom(bytes, undefined);
  }
}

/** A session in JSON Lines, or a run of the kit. Other JSON may be an export, the answer to a stream load, or a line of a log. */
const isRecorded =
  /^\s*(?:$|\{(?:.*"(?:kind" *: *"tabletproof|ctl" *:)|(?=.*"sql" *:).*"(?:columns" *:|rows" *: *\[|ok" *: *[t{]|errno" *:)))/;

async function sessionIn(path: string, bytes: Buffer): Promise<Session> {
  const start = textLinesOf(bytes.subarray(0, 4_096)).join('\n');
  if (!isRecorded.test(start))
    return (/^\s*[[{]/.test(start) ? exportedSession(textLinesOf(bytes)) : undefined) ?? copiedIn(path, bytes);
  const recording = (await import('../../extensions/operators/pasted/recording.ts')).recordingIn(path, bytes);
  if (recording.form === 'session') return recording;
  throw new UsageError(`${path} is a run of the kit; certify --target recording:${path} checks it`);
}

class ParserNeeded extends Error {}

/** To load the parser of SQL takes longer than to explain most texts, and few of them need it. */
async function copiedIn(path: string, bytes: Buffer): Promise<Session> {
  try {
    return pastedSession(path, bytes, () => {
      throw new ParserNeeded();
    });
  } catch (error) {
    if (!(error instanceof ParserNeeded)) throw error;
    return (await import('../../extensions/operators/pasted/read.ts')).readPasted(path, bytes);
  }
}
