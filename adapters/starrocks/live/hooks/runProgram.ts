import { spawn } from 'node:child_process';
import { killTree } from '../../../processes.ts';

/** How a program ended: well, or why not, with the last that it printed. */
export type Ending =
  { readonly kind: 'done' } | { readonly kind: 'failed'; readonly why: string; readonly printed: string };

/** How much of its output is kept, in UTF-16 units. */
const PRINTED_LENGTH = 500;
/** What a program has left in the background may hold its output open for ever. */
const LAST_WORDS_MS = 200;

/**
 * Runs a program, without a shell. It is killed with all that it has started when it takes too long. An interrupt from the keyboard
 * does not reach it, so that healing goes on.
 * @param env all that it sees of the environment
 */
export function runProgram(
  [program = '', ...args]: readonly string[],
  timeoutMs: number,
  env: Readonly<Record<string, string>>,
): Promise<Ending> {
  return new Promise((resolve) => {
    const child = spawn(program, args, { env, detached: true, stdio: ['ignore', 'pipe', 'pipe'] });
    let printed = '';
    for (const stream of [child.stdout, child.stderr]) {
      stream.setEncoding('utf8');
      stream.on('data', (text: string) => {
        printed = (printed + text).slice(-PRINTED_LENGTH);
      });
    }
    let late = false;
    const timer = setTimeout(() => {
      late = true;
      killTree(child);
    }, timeoutMs);
    const settle = (why: string | undefined): void => {
      clearTimeout(timer);
      child.stdout.destroy();
      child.stderr.destroy();
      resolve(why === undefined ? { kind: 'done' } : { kind: 'failed', why, printed: printed.trim() });
    };
    child.on('error', (error) => settle(error.message));
    child.on('exit', (code, signal) => {
      const ended = signal === null ? `ended with ${code}` : `was ended by ${signal}`;
      const why = late ? `took more than ${timeoutMs / 1000} s` : code === 0 ? undefined : ended;
      const waiting = setTimeout(() => settle(why), LAST_WORDS_MS);
      child.on('close', () => {
        clearTimeout(waiting);
        settle(why);
      });
    });
  });
}
