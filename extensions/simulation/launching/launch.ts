import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { supervisorEnvironment } from './environment.ts';

/** What a supervisor is started with. */
export interface SupervisorFiles {
  /** For its sockets. */
  readonly folder: string;
  /** Of the frontend, and of the backends. */
  readonly logFiles: readonly [frontend: string, backends: string];
}

/** A supervisor that was started. */
export interface Launched {
  /** Nothing on this machine or beyond can reach its ports. */
  readonly isConfined: boolean;
  /** Settles when it has ended, with what is known of the cause. */
  readonly ended: Promise<string>;
}

/** Starts a supervisor somewhere. */
export interface Launch {
  /** Where the supervisor's folder is made. */
  readonly temporary: string;
  /** Gives up the start, and ends the supervisors. */
  readonly signal?: AbortSignal;
  start(supervisorFiles: SupervisorFiles): Promise<Launched>;
}

/** The program of the supervisor, beside this file. */
export const supervisorProgram = fileURLToPath(
  new URL(`../supervisor/main${extname(import.meta.url)}`, import.meta.url),
);

/**
 * Starts a supervisor on this machine.
 * @param confinement the words before its command that give it a network of its own; none for the network of this machine
 * @param env names its temporary folder and its Java
 */
export function launchHere(confinement: readonly string[], env = process.env): Launch {
  return { temporary: env.TMPDIR || tmpdir(), start: (supervisorFiles) => launchBy(confinement, env, supervisorFiles) };
}

async function launchBy(
  confinement: readonly string[],
  env: NodeJS.ProcessEnv,
  { folder, logFiles }: SupervisorFiles,
): Promise<Launched> {
  // With the frontend's home in the same folder, the kit removes it even if the supervisor is killed.
  const paths = [folder, ...logFiles, folder];
  const [program = '', ...words] = [...confinement, process.execPath, supervisorProgram, ...paths];
  const log = openSync(logFiles[1], 'a');
  // Detached, since an interrupt from the keyboard goes to all processes of the terminal's group, and the kit still needs it then.
  const child = spawn(program, words, {
    detached: true,
    env: supervisorEnvironment(env),
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  const ended = new Promise<string>((resolve) =>
    child.on('exit', () => resolve('')).on('error', ({ message }) => resolve(message)),
  );
  return { isConfined: confinement.length > 0, ended };
}
