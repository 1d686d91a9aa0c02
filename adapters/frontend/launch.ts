import { spawn } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';
import { keeperEnvironment } from './environment.ts';

/** What a keeper is started with. */
export interface Belongings {
  /** For its sockets. */
  readonly folder: string;
  /** Of the frontend, and of the backends. */
  readonly logFiles: readonly [frontend: string, backends: string];
}

/** A keeper that was started. */
export interface Launched {
  /** Nothing on this machine or beyond can reach its ports. */
  readonly isConfined: boolean;
  /** Settles when it has ended, with what is known of the cause. */
  readonly ended: Promise<string>;
}

/** Starts a keeper somewhere. */
export type Launch = (belongings: Belongings) => Promise<Launched>;

/** The program of the keeper, beside this file. */
export const keeperProgram = fileURLToPath(new URL(`./keeper/main${extname(import.meta.url)}`, import.meta.url));

/**
 * Starts a keeper on this machine.
 * @param confinement the words before its command that give it a network of its own; none for the network of this machine
 */
export function launchHere(confinement: readonly string[]): Launch {
  return (belongings) => launchBy(confinement, belongings);
}

async function launchBy(confinement: readonly string[], { folder, logFiles }: Belongings): Promise<Launched> {
  // From the sources the process needs the same loader as this one.
  const loader = keeperProgram.endsWith('.ts') ? ['--import', 'tsx'] : [];
  const [program = '', ...words] = [...confinement, process.execPath, ...loader, keeperProgram, folder, ...logFiles];
  const log = openSync(logFiles[1], 'a');
  // Detached, since an interrupt from the keyboard goes to all processes of the terminal's group, and the kit still needs it then.
  const child = spawn(program, words, {
    detached: true,
    env: keeperEnvironment(process.env),
    stdio: ['ignore', log, log],
  });
  closeSync(log);
  const ended = new Promise<string>((resolve) =>
    child.on('exit', () => resolve('')).on('error', ({ message }) => resolve(message)),
  );
  return { isConfined: confinement.length > 0, ended };
}
