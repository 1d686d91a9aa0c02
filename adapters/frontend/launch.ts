import { spawn, spawnSync } from 'node:child_process';
import { closeSync, openSync } from 'node:fs';
import { extname } from 'node:path';
import { fileURLToPath } from 'node:url';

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

/** A new network has a loopback, which is down. */
const inNetwork = ['sh', '-c', 'PATH="$PATH:/usr/sbin:/sbin" ip link set lo up && exec "$@"', 'sh'];

/** Ways to run a program in a network of its own: for root, for others where the system lets them, and by Bubblewrap. */
const confinements: readonly (readonly string[])[] = [
  ['unshare', '--net', ...inNetwork],
  ['unshare', '--user', '--map-root-user', '--net', ...inNetwork],
  ['bwrap', '--dev-bind', '/', '/', '--unshare-net'],
];

/** Starts a keeper on this machine, in a network of its own if that can be had. */
export const launchConfined: Launch = (belongings) => launchBy(confinements.find(works) ?? [], belongings);

/** Starts a keeper in the network of this machine. */
export const launchOpenly: Launch = (belongings) => launchBy([], belongings);

function works([program = '', ...words]: readonly string[]): boolean {
  return spawnSync(program, [...words, 'true'], { stdio: 'ignore' }).status === 0;
}

async function launchBy(confinement: readonly string[], { folder, logFiles }: Belongings): Promise<Launched> {
  // From the sources the process needs the same loader as this one.
  const loader = keeperProgram.endsWith('.ts') ? ['--import', 'tsx'] : [];
  const [program = '', ...words] = [...confinement, process.execPath, ...loader, keeperProgram, folder, ...logFiles];
  const log = openSync(logFiles[1], 'a');
  // Detached, since an interrupt from the keyboard goes to all processes of the terminal's group, and the kit still needs it then.
  const child = spawn(program, words, { detached: true, stdio: ['ignore', log, log] });
  closeSync(log);
  const ended = new Promise<string>((resolve) =>
    child.on('exit', () => resolve('')).on('error', ({ message }) => resolve(message)),
  );
  return { isConfined: confinement.length > 0, ended };
}
