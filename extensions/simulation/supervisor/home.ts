import {
  accessSync,
  constants,
  existsSync,
  mkdirSync,
  readdirSync,
  statSync,
  symlinkSync,
  writeFileSync,
} from 'node:fs';
import { join } from 'node:path';
import { classCacheOptions } from './agent.ts';
import { heapOption, memoryBytes } from './memory.ts';
import type { Boot } from './orders.ts';
import type { Ports } from './ports.ts';
import { configurationIn, javaOptionLines } from './variables.ts';

/** The script that starts a frontend. It knows its release's class path and the Java that it needs. */
export const START_SCRIPT = join('bin', 'start_fe.sh');

/** A run is too short for the second compiler of Java to pay. */
const JAVA_OPTIONS = '-XX:TieredStopAtLevel=1 -XX:-UsePerfData';

/**
 * The folder of the frontend: the one that is named, or the `fe` in it.
 * @throws Error when there is none, with what is missing
 */
export function frontendIn(named: string): string {
  if (!existsSync(named)) throw new Error(`there is no folder ${named}`);
  if (!statSync(named).isDirectory()) throw new Error(`${named} is a file: unpack it, and name the folder fe in it`);
  const folder = existsSync(join(named, 'fe', START_SCRIPT)) ? join(named, 'fe') : named;
  const missing = [START_SCRIPT, 'conf', 'lib'].filter((part) => !existsSync(join(folder, part)));
  if (missing.length === 0) return readable(folder);
  const hint = 'name the folder fe of a release, or output/fe after ./build.sh --fe';
  throw new Error(`${named} is no built frontend, as it lacks ${missing.join(', ')}: ${hint}`);
}

function readable(folder: string): string {
  const paths = [START_SCRIPT, 'lib', 'conf', join('conf', 'fe.conf')].map((part) => join(folder, part));
  const closed = paths.find((path) => existsSync(path) && !isAllowed(path, constants.R_OK));
  if (closed === undefined) return folder;
  throw new Error(
    `this user may not read ${closed}: join its group, which is starrocks for the Debian package, or name a copy of the frontend`,
  );
}

/** Whether this user may access a path in this mode. */
export function isAllowed(path: string, mode: number): boolean {
  try {
    accessSync(path, mode);
    return true;
  } catch {
    return false;
  }
}

/** Whether a path survives the start script, which quotes none, and the options of Java, which split at `:`, `,` and `=`. */
export function isPlainPath(path: string): boolean {
  return /^[\w./@+-]+$/.test(path);
}

/** A path to a Java that the start script can take: its own, or else a link in the frontend's home. */
export function plainJava(home: string, java: string): string {
  if (isPlainPath(java)) return java;
  const link = join(home, 'java');
  if (!existsSync(link)) symlinkSync(java, link);
  return link;
}

/**
 * Makes a home for a frontend of links to the user's files, so that all that it writes stays there. The folder `bin` gets the id of the
 * process, and `conf` the kit's configuration.
 */
export function furnish(home: string, folder: string): void {
  const link = (path: string): void => symlinkSync(join(folder, path), join(home, path));
  for (const part of ['bin', 'conf', 'meta', 'log', 'tmp']) mkdirSync(join(home, part));
  for (const name of readdirSync(join(folder, 'bin'))) if (name.endsWith('.sh')) link(join('bin', name));
  for (const name of readdirSync(join(folder, 'conf'))) if (name !== 'fe.conf') link(join('conf', name));
  for (const part of ['lib', 'webroot']) if (existsSync(join(folder, part))) link(part);
}

/** Writes `fe.conf`. Of the release's own it takes the options for Java, which may open modules that the frontend needs. */
export function configure(
  home: string,
  folder: string,
  { configuration, isDebugged, cachesClasses, javaOptions = [] }: Boot,
  ports: Ports,
): void {
  const agent = `-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:${ports.debugger}`;
  const lines = [
    ...javaOptionLines(configurationIn(folder)),
    `JAVA_OPTS="$JAVA_OPTS ${heapOption(memoryBytes())} ${JAVA_OPTIONS} -Djava.io.tmpdir=$STARROCKS_HOME/tmp ${isDebugged ? agent : ''}"`,
    `JAVA_OPTS="$JAVA_OPTS ${[...javaOptions, ...(cachesClasses ? classCacheOptions(home) : [])].join(' ')}"`,
    `query_port = ${ports.query}`,
    `http_port = ${ports.http}`,
    `rpc_port = ${ports.rpc}`,
    `edit_log_port = ${ports.editLog}`,
    `cloud_native_meta_port = ${ports.starManager}`,
    'priority_networks = 127.0.0.1/32',
    ...configuration,
  ];
  writeFileSync(join(home, 'conf', 'fe.conf'), configurationText(lines));
}

/**
 * The start script runs several programs for each line, in search of variables. Settings end with a carriage return instead, which is
 * the end of a line for Java alone.
 */
function configurationText(lines: readonly string[]): string {
  const isSetting = (line: string): boolean => /^[a-z]/.test(line);
  return `${[...lines.filter((line) => !isSetting(line)), lines.filter(isSetting).join('\r')].join('\n')}\n`;
}
