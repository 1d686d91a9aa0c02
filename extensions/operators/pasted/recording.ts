import { bytesOf } from '../../../fixtures/input.ts';
import { type Recording, readRecordedLines } from '../../../fixtures/runs/read.ts';
import { largestTextBytes } from '../../../fixtures/runs/text.ts';
import { textLinesOf } from './decode.ts';
import { exportedSession } from './exported.ts';
import { readPasted } from './read.ts';

/**
 * Reads a recording.
 *
 * @param path the file, gzip or not; `-` is standard input.
 * @throws MissingInputError when it cannot be read.
 * @throws DataError when it holds something else; the message names the line.
 */
export function readRecording(path: string): Recording {
  return recordingIn(path, bytesOf(path, largestTextBytes));
}

/** The first line of a recording of the kit, or of a session in JSON Lines. */
const isOwnLine = /^\{.*"(?:kind|sql|ctl)" *:/;

/** Reads the bytes of a recording, or of what somebody has pasted or exported. */
export function recordingIn(path: string, bytes: Buffer): Recording {
  const start = textLinesOf(bytes.subarray(0, 4_096)).join('\n').trimStart();
  const exported = /^[[{]/.test(start) && !isOwnLine.test(start) ? exportedSession(textLinesOf(bytes)) : undefined;
  if (exported !== undefined) return { form: 'session', path, ...exported };
  return /^\{ *["'}]/.test(start)
    ? readRecordedLines(path, bytes)
    : { form: 'session', path, ...readPasted(path, bytes) };
}
