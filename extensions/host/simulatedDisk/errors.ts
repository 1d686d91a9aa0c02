/** The errors of system calls, as Node.js words them. */

import { getSystemErrorMap } from 'node:util';

const errorsByCode = new Map([...getSystemErrorMap()].map(([errno, [code, message]]) => [code, { errno, message }]));

/** What a simulated system call throws. It is no `Error`, since the stack that counts is taken later, by `naming`. */
export class Errno {
  readonly code: string;

  constructor(code: string) {
    this.code = code;
  }
}

/** Ends a system call with an error such as `ENOENT`. */
export function fail(code: string): never {
  throw new Errno(code);
}

/** The negative number by which libuv knows an error. */
export const numberOf = (code: string): number => errorsByCode.get(code)?.errno ?? -1;

/** The call and the paths that an error names. */
export type Naming = readonly [syscall: string, path?: string, dest?: string];

/** Runs a system call, and turns its `Errno` into the error that Node.js would throw. */
export function naming<Result>([syscall, path, dest]: Naming, call: () => Result): Result {
  try {
    return call();
  } catch (thrown) {
    if (!(thrown instanceof Errno)) throw thrown;
    const { code } = thrown;
    const paths = `${path === undefined ? '' : ` '${path}'`}${dest === undefined ? '' : ` -> '${dest}'`}`;
    const error = new Error(`${code}: ${errorsByCode.get(code)?.message}, ${syscall}${paths}`);
    throw Object.assign(
      error,
      { errno: numberOf(code), code, syscall },
      path !== undefined && { path },
      dest !== undefined && { dest },
    );
  }
}

/** Gives undefined if a system call fails with one of these errors, or with any if none is named. */
export function unlessFailing<Result>(call: () => Result, ...codes: readonly string[]): Result | undefined {
  try {
    return call();
  } catch (thrown) {
    if (thrown instanceof Errno && (codes.length === 0 || codes.includes(thrown.code))) return undefined;
    throw thrown;
  }
}
