import { existsSync, mkdirSync, readdirSync, readFileSync, statSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import type { Boot } from './orders.ts';
import type { Ports } from './ports.ts';

/** The script that starts a frontend. It knows its release's class path and the Java that it needs. */
export const START_SCRIPT = join('bin', 'start_fe.sh');

/** A run is too short for the second compiler of Java to pay. */
const JAVA_OPTIONS = '-Xmx2g -XX:TieredStopAtLevel=1 -XX:-UsePerfData';

/**
 * The folder of the frontend: the one that is named, or the `fe` in it.
 * @throws Error when there is none, with what is missing
 */
export function frontendIn(named: string): string {
  if (!existsSync(named)) throw new Error(`there is no folder ${named}`);
  if (!statSync(named).isDirectory()) throw new Error(`${named} is a file: unpack it, and name the folder fe in it`);
  const folder = existsSync(join(named, 'fe', START_SCRIPT)) ? join(named, 'fe') : named;
  const missing = [START_SCRIPT, 'conf', 'lib'].filter((part) => !existsSync(join(folder, part)));
  if (missing.length === 0) return folder;
  const hint = 'name the folder fe of a release, or output/fe after ./build.sh --fe';
  throw new Error(`${named} is no built frontend, as it lacks ${missing.join(', ')}: ${hint}`);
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
  { configuration, isDebugged, javaOptions = [] }: Boot,
  ports: Ports,
): void {
  const own = join(folder, 'conf', 'fe.conf');
  const released = existsSync(own) ? readFileSync(own, 'utf8').split(/\r?\n/) : [];
  const agent = `-agentlib:jdwp=transport=dt_socket,server=y,suspend=n,address=127.0.0.1:${ports.debugger}`;
  const lines = [
    ...released.filter((line) => /^\s*(?:DATE|JAVA_OPTS)\s*=/.test(line)),
    `JAVA_OPTS="$JAVA_OPTS ${JAVA_OPTIONS} -Djava.io.tmpdir=$STARROCKS_HOME/tmp ${isDebugged ? agent : ''}"`,
    `JAVA_OPTS="$JAVA_OPTS ${javaOptions.join(' ')}"`,
    `query_port = ${ports.query}`,
    `http_port = ${ports.http}`,
    `rpc_port = ${ports.rpc}`,
    `edit_log_port = ${ports.editLog}`,
    `cloud_native_meta_port = ${ports.starManager}`,
    'priority_networks = 127.0.0.1/32',
    ...configuration,
  ];
  writeFileSync(join(home, 'conf', 'fe.conf'), `${lines.join('\n')}\n`);
}
