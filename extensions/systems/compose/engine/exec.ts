/** Runs one command in a container, as `docker exec` does. */

import { buffer } from 'node:stream/consumers';
import { persistently } from './attempts.ts';
import type { Container } from './connection.ts';

/** A command, in the terms of a lifecycle hook of Compose. */
export interface Execution {
  readonly command: readonly string[];
  readonly user?: string;
  readonly working_dir?: string;
  readonly environment?: Readonly<Record<string, string | null>>;
}

/** The text of what the engine has framed by streams. */
export async function textOf(frames: Buffer): Promise<string> {
  const { outputText } = await import('../../../host/containers/runtime.ts');
  return outputText(frames);
}

/** Waits until the command has ended. It is started only once, since it may not bear being repeated. */
export async function execute(
  container: Container,
  { command, user = '', working_dir = '', environment = {} }: Execution,
): Promise<{ readonly exitCode: number | null; readonly output: string }> {
  const Env = Object.entries(environment).map(([name, value]) => `${name}=${value ?? ''}`);
  const options = {
    Cmd: [...command],
    User: user,
    WorkingDir: working_dir,
    Env,
    AttachStdout: true,
    AttachStderr: true,
  };
  const exec = await persistently(() => container.exec(options));
  const output = await textOf(await buffer(await exec.start({})));
  return { exitCode: (await persistently(() => exec.inspect())).ExitCode, output };
}
