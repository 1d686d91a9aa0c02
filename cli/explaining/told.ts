import { bytesOf } from '../../fixtures/input.ts';
import { textLinesOf } from '../../fixtures/pasted/decode.ts';
import { NoAnswerError, pastedSession } from '../../fixtures/pasted/session.ts';
import type { Session } from '../../fixtures/runs/session.ts';
import type { Told } from '../../reports/explaining/evidence/evidence.ts';
import { tuneForLargeText } from '../compiling.ts';
import { UsageError } from '../errors.ts';

const LARGE_BYTES = 2_000_000;

/**
 * What a file tells of a cluster, in any shape that `certify` reads as a session. A text without any answer tells little, but is no error.
 *
 * @param path the file; `-` is standard input.
 */
export async function readTold(path: string): Promise<Told> {
  const bytes = bytesOf(path);
  if (bytes.length > LARGE_BYTES) tuneForLargeText();
  try {
    const { answers, remarks, isCopied = false } = await sessionIn(path, bytes);
    const texts = isCopied && remarks.length > 0 ? textLinesOf(bytes) : [];
    return { answers, isCopied, loose: remarks.map(({ line }) => ({ line, text: texts[line - 1] ?? '' })) };
  } catch (error) {
    if (!(error instanceof NoAnswerError)) throw error;
    return { answers: [], loose: textLinesOf(bytes).map((text, nth) => ({ line: nth + 1, text })) };
  }
}

/** The answer to a stream load is JSON, but no session. */
const mayBeJson = /^\s*(?:$|\[|\{(?!\s*"(?:TxnId|Status)"))/;

async function sessionIn(path: string, bytes: Buffer): Promise<Session> {
  if (!mayBeJson.test(textLinesOf(bytes.subarray(0, 4_096)).join(' '))) return copiedIn(path, bytes);
  const recording = (await import('../../fixtures/runs/read.ts')).recordingIn(path, bytes);
  if (recording.form === 'session') return recording;
  throw new UsageError(`${path} is a run of the kit; certify --target recording:${path} judges it`);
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
    return (await import('../../fixtures/pasted/read.ts')).readPasted(path, bytes);
  }
}
