import type { Session } from '../../../fixtures/runs/session.ts';
import { mayAnswer } from '../sessions/statements.ts';
import { pastedSession } from './session.ts';

/** Reads what somebody has copied, as `pastedSession` does. The parser of SQL tells which statement an answer belongs to. */
export function readPasted(path: string, bytes: Buffer): Session {
  return pastedSession(path, bytes, mayAnswer);
}
