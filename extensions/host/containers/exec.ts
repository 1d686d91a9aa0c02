/** Runs one command in a container, as `docker exec` does. */

import { randomUUID } from 'node:crypto';
import { PassThrough } from 'node:stream';
import { finished } from 'node:stream/promises';
import { messageOf } from '../../../fixtures/errors.ts';
import { CommandFailure, endOfOutput, LONGEST_TAIL, lastLines, type Running } from '../processes/output.ts';
import { persistently } from './attempts.ts';
import type { Container } from './connection.ts';

/** A command, in the terms of a lifecycle hook of Compose. */
export interface Execution {
  readonly command: readonly string[];
  readonly user?: string;
  readonly working_dir?: string;
  readonly environment?: Readonly<Record<string, string | null>>;
}

/** The engine puts eight bytes before each piece: which stream it is of, and its length. */
export function outputText(output: Buffer): string {
  const pieces: Buffer[] = [];
  for (let at = 0; at + 8 <= output.length;) {
    const end = at + 8 + output.readUInt32BE(at + 4);
    pieces.push(output.subarray(at + 8, end));
    at = end;
  }
  return Buffer.concat(pieces).toString('utf8');
}

function optionsOf({ command, user = '', working_dir = '', environment = {} }: Execution) {
  const Env = Object.entries(environment).map(([name, value]) => `${name}=${value ?? ''}`);
  return { Cmd: [...command], User: user, WorkingDir: working_dir, Env, AttachStdout: true, AttachStderr: true };
}

/** Waits until the command has ended, and gives the end of its output. It is started only once, since it may not bear being repeated. */
export async function execute(
  container: Container,
  execution: Execution,
): Promise<{ readonly exitCode: number | null; readonly output: string }> {
  const exec = await persistently(() => container.exec(optionsOf(execution)));
  const stream = await exec.start({});
  const printed = new PassThrough();
  container.modem.demuxStream(stream, printed, printed);
  const ending = finished(stream, { writable: false }).finally(() => printed.end());
  const [output] = await Promise.all([endOfOutput(printed), ending]);
  return { exitCode: (await persistently(() => exec.inspect())).ExitCode, output };
}

/** The engine cannot end a command, so a shell beside it kills each process that has inherited a variable. */
const KILL_MARKED = `for process in /proc/[0-9]*; do
  while IFS= read -r line || [ -n "$line" ]; do
    case $line in *"$1"*) kill -9 "\${process#/proc/}" ;; esac
  done <"$process/environ"
  line=
done 2>/dev/null`;

/** The same for a command that `signal` kills with all its processes. In an image without a shell, it runs on. */
export async function executeUntil(signal: AbortSignal, container: Container, command: readonly string[]) {
  const mark = randomUUID();
  const kill = () => void execute(container, { command: ['sh', '-c', KILL_MARKED, 'sh', mark] }).catch(() => undefined);
  signal.throwIfAborted();
  signal.addEventListener('abort', kill);
  const running = execute(container, { command, environment: { TABLETPROOF_COMMAND: mark } });
  return running.finally(() => signal.removeEventListener('abort', kill));
}

/** Starts a command with pipes for its input and output. Its errors end the sentence that tells how it has failed. */
export function launchIn(found: Promise<Container>, execution: Execution): Running {
  const [input, output, errors] = [new PassThrough(), new PassThrough(), new PassThrough()];
  let said = '';
  errors.on('data', (chunk) => {
    said = `${said}${chunk}`.slice(-LONGEST_TAIL);
  });
  async function run(): Promise<CommandFailure | undefined> {
    const container = await found;
    const exec = await container.exec({ ...optionsOf(execution), AttachStdin: true });
    const stream = await exec.start({ hijack: true, stdin: true });
    container.modem.demuxStream(stream, output, errors);
    input.pipe(stream);
    await finished(stream, { writable: false });
    const { ExitCode } = await persistently(() => exec.inspect());
    if (ExitCode === 0) return undefined;
    const lastWords = lastLines(said);
    return new CommandFailure(`ended with exit code ${ExitCode}${lastWords}`, ExitCode, lastWords);
  }
  const ended = run()
    .catch((error: unknown) => new CommandFailure(`could not be run: ${messageOf(error)}`))
    .then((failure) =>
      finished(output.end()).then(
        () => failure,
        () => failure,
      ),
    );
  return { input, output, ended };
}
