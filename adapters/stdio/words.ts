import { parse } from 'shell-quote';

/** Splits a command as a shell would, and marks variables. On Windows a backslash is part of a path, and escapes nothing. */
export function wordsOf(command: string) {
  return parse(command, (variable) => ({ variable }), { escape: process.platform === 'win32' ? '\0' : '\\' });
}
