import { existsSync, readdirSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** Where distributions of Linux install it. */
const SYSTEM_FOLDER = '/usr/lib/jvm';

/**
 * The folder of the Java that a shell would use, or else of the newest one that is installed. Whether it is new enough the frontend's
 * own script decides.
 * @throws Error when there is none, or `JAVA_HOME` names none
 */
export function javaHome(
  { JAVA_HOME: named = '', PATH = '' }: NodeJS.ProcessEnv,
  systemFolder = SYSTEM_FOLDER,
): string {
  if (named !== '' && !hasJava(named)) throw new Error(`JAVA_HOME is ${named}, but there is no bin/java in it`);
  const found = named || (onPath(PATH) ?? installed(systemFolder));
  if (found !== undefined) return found;
  throw new Error(
    'the frontend needs Java, and there is none on the PATH: install a JDK 17 or newer, or set JAVA_HOME',
  );
}

function hasJava(home: string): boolean {
  return existsSync(join(home, 'bin', 'java'));
}

function onPath(path: string): string | undefined {
  const program = path
    .split(delimiter)
    .map((folder) => join(folder, 'java'))
    .find((file) => existsSync(file));
  return program === undefined ? undefined : [dirname(dirname(realpathSync(program)))].find(hasJava);
}

function installed(folder: string): string | undefined {
  const names = existsSync(folder) ? readdirSync(folder) : [];
  const release = (name: string): number => Number(/\d+/.exec(name)?.[0] ?? 0);
  return names
    .sort((left, right) => release(right) - release(left))
    .map((name) => join(folder, name))
    .find(hasJava);
}
