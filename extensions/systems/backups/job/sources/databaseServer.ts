/**
 * Declares `DatabaseServer`, the interface that `mysql.ts` and `postgres.ts` implement for the database that a backup
 * job saves. It also has their shared helpers, which find a server's programs and run them in the job's namespaces.
 */

import { chownSync, existsSync, mkdtempSync, readdirSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { delimiter, join } from 'node:path';
import { Guard, locate } from '../../../../host/processes/guard.ts';
import type { Processes } from '../../../../host/processes/processes.ts';
import type { SqlClient } from '../../../clients/sql.ts';
import { JobError } from '../errors.ts';
import type { Workplace } from '../fence/workplace.ts';
import type { SelectRows, SourceDialect } from './dialect.ts';
import type { Databases } from './otherDatabases.ts';
import type { Variables } from './source.ts';
import type { Database } from './tables.ts';

/** The names under which a job finds its database. */
export interface JobLogin {
  readonly database: string;
  readonly user: string;
  readonly password: string;
}

/** A running server. */
export interface DatabaseServer extends Database {
  readonly port: number;
  /** The Unix socket on which the server itself listens. The job reaches it only through the kit's proxy. */
  readonly socket: string;
  /** Where client programs look for a socket by default. */
  readonly usualSockets: readonly string[];
  /** The variables that client programs and container images read. */
  readonly variables: Variables;
  readonly dialect: SourceDialect;
  readonly databases: Databases;
  /** Leaves the job's database there, but empty. */
  clear(): Promise<void>;
}

/** Starts a server with the variables that the job file sets. */
export type StartServer = (host: ServerHost, given: Readonly<Record<string, string>>) => Promise<DatabaseServer>;

/** The password unless the job file sets one. It protects nothing: the server is unreachable from outside the fence. */
export const USUAL_PASSWORD = 'any-password-will-do';
/** The name of the one server to the built-in clients. */
export const SERVER = 'database';
const NOBODY = 65_534;

/** By the program that has made it: the data of a server that has never run. */
const templates = new Map<string, string>();

/** Runs the programs of a server inside the job's fence. */
export class ServerHost {
  readonly place: Workplace;
  private readonly processes: Processes;
  /** For the server's data and its socket. */
  readonly folder: string;
  readonly #words: readonly string[];

  constructor(place: Workplace, processes: Processes) {
    this.place = place;
    this.processes = processes;
    this.folder = place.folder('database');
    // Servers refuse to run as root, which every user is inside the fence.
    const isRoot = process.getuid?.() === 0;
    if (isRoot) chownSync(this.folder, NOBODY, NOBODY);
    const asNobody = isRoot
      ? ['setpriv', `--reuid=${NOBODY}`, `--regid=${NOBODY}`, '--clear-groups']
      : ['unshare', `--map-user=${NOBODY}`, `--map-group=${NOBODY}`];
    this.#words = [...place.enter, ...asNobody];
  }

  /** Runs a program to its end. */
  run(...command: readonly string[]): Promise<string> {
    const [program = '', ...words] = [...this.#words, ...command];
    return this.processes.run(program, words, { env: this.#environment });
  }

  /** Runs a client program in the fence, with a file as its input. */
  async feed(file: string, variables: Variables, ...command: readonly string[]): Promise<void> {
    const [program = '', ...words] = [
      ...this.place.enter,
      '/bin/sh',
      '-c',
      'exec "$@" <"$0" >/dev/null',
      file,
      ...command,
    ];
    await this.processes.run(program, words, { env: variables });
  }

  /** Creates the folder `data` by a program. That takes seconds, so later servers of this process get a copy of its result. */
  async install(program: string, ...options: readonly string[]): Promise<void> {
    const data = join(this.folder, 'data');
    const template = templates.get(program);
    if (template !== undefined) return void (await this.processes.run('cp', ['-a', template, data]));
    await this.run(program, ...options);
    const folder = mkdtempSync(join(tmpdir(), 'tabletproof-'));
    // The guard removes the folder when this process ends.
    new Guard(folder);
    await this.processes.run('cp', ['-a', data, folder]);
    templates.set(program, join(folder, 'data'));
  }

  /** Launches the server, and does not wait for it. */
  start(...command: readonly string[]): void {
    const [program = '', ...words] = [...this.#words, ...command];
    this.processes.start(SERVER, program, words, { env: this.#environment });
  }

  get #environment(): Variables {
    return { HOME: this.folder, TMPDIR: this.folder, LANG: 'C' };
  }
}

/**
 * The first of some programs that is on the PATH, or in a folder in which distributions hide it.
 * @throws JobError that says what to install.
 */
export function serverProgram(programs: readonly string[], folders: readonly string[], advice: string): string {
  const path = [process.env.PATH, ...folders].join(delimiter);
  for (const program of programs) {
    try {
      return locate(program, path);
    } catch {
      // The next name may be installed.
    }
  }
  throw new JobError(`${programs.join(' or ')} is not on the PATH. Install it: ${advice}`);
}

/** The folders `bin` of the releases that are installed side by side in a folder, the newest first. */
export function releaseFolders(parent: string, pattern: RegExp): readonly string[] {
  const releases = existsSync(parent) ? readdirSync(parent).filter((name) => pattern.test(name)) : [];
  const newestFirst = releases.sort((one, other) => other.localeCompare(one, 'en', { numeric: true }));
  return newestFirst.map((name) => join(parent, name, 'bin'));
}

/** Lets work use a client, and then closes the client. */
export async function withClient<Result>(
  opening: Promise<SqlClient>,
  work: (query: SelectRows) => Promise<Result>,
): Promise<Result> {
  const client = await opening;
  return work((statement) => client.query(SERVER, statement)).finally(() => client.close());
}
