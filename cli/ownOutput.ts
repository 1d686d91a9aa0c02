/** Keeps standard output for the result of a command, which scripts parse. Adapters and drivers run in the same process. */

import { Utf8Stream } from 'node:fs';
import { parseArgs } from 'node:util';
import type { Io } from './context.ts';

/** Set for the restarted program. It carries the variables whose names a shell would drop. */
const RESTARTED = 'TABLETPROOF_RESULT_ON_3';

type Output = Io['stdout'] & {
  on(event: 'error', listener: (error: NodeJS.ErrnoException) => void): unknown;
  /** Calls back once all that was written has left the process. */
  flush(done: () => void): void;
};

/** From now on, whatever else is written to standard output, as by `console.log`, goes to standard error. */
export function takeStandardOutput(args: readonly string[]): Output {
  const carried = process.env[RESTARTED];
  if (carried === undefined) {
    if (wantsJson(args)) restartWithResultOn3(args);
    return takeStream();
  }
  delete process.env[RESTARTED];
  Object.assign(process.env, Object.fromEntries(new URLSearchParams(carried)));
  takeStream();
  const stream = new Utf8Stream({ fd: 3, sync: true });
  return {
    write: (text) => stream.write(text),
    on: (event, listener) => stream.on(event, listener),
    flush: (done) => done(),
  };
}

function wantsJson(args: readonly string[]): boolean {
  return parseArgs({ args, strict: false, options: { format: { type: 'string' } } }).values.format === 'json';
}

/**
 * Loggers and child processes write to descriptor 1 without the stream, and Node.js cannot move a descriptor. So a shell
 * moves it, and becomes this program again, with the same process id. Windows cannot do that, and a file that is given
 * as `<(...)` would not survive it.
 */
function restartWithResultOn3(args: readonly string[]): void {
  if (process.platform === 'win32' || args.some((each) => /\/(dev|proc\/self)\/fd\//.test(each))) return;
  const odd = Object.entries(process.env).flatMap(([name, value = '']) =>
    /^[a-z_]\w*$/i.test(name) ? [] : [[name, value]],
  );
  const command = [process.execPath, ...process.execArgv, ...process.argv.slice(1)];
  const env = { ...process.env, [RESTARTED]: String(new URLSearchParams(odd)) };
  process.execve?.('/bin/sh', ['sh', '-c', 'exec "$@" 3>&1 1>&2', 'sh', ...command], env);
}

function takeStream(): Output {
  const { stdout, stderr } = process;
  const write = stdout.write.bind(stdout);
  // The method is looked up each time, since the one that removes secrets takes its place later.
  stdout.write = (...given: readonly unknown[]) => Reflect.apply(stderr.write, stderr, given);
  // A stream that is piped to standard output waits there for room.
  stderr.on('drain', () => stdout.emit('drain'));
  return {
    write,
    on: (event, listener) => stdout.on(event, listener),
    flush: (done) => write('', done),
    isTTY: stdout.isTTY,
    get columns() {
      return stdout.columns;
    },
  };
}
