import { existsSync, readdirSync, readFileSync, realpathSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';

/** Where distributions of Linux install it. */
const SYSTEM_FOLDER = '/usr/lib/jvm';

/** The versions with which every mode works, the better first. */
const preferred = [17, 21];

/** What helps whenever no Java fits. */
export const JAVA_CURE = `install a JDK ${preferred.join(' or ')}, or set JAVA_HOME to one`;

/**
 * The folders of all Javas: that of `JAVA_HOME`, that on the `PATH`, and then those that are installed.
 * @throws Error when `JAVA_HOME` names none
 */
export function javaHomes(
  { JAVA_HOME: named = '', PATH = '' }: NodeJS.ProcessEnv,
  systemFolder = SYSTEM_FOLDER,
): readonly string[] {
  if (named !== '' && !hasJava(named)) throw new Error(`JAVA_HOME is ${named}, but there is no bin/java in it`);
  const homes = [...(named === '' ? [] : [named]), ...onPath(PATH), ...installed(systemFolder)];
  return [...new Set(homes.filter(hasJava).map((home) => realpathSync(home)))];
}

/**
 * The first of {@link javaHomes}.
 * @throws Error when there is none
 */
export function javaHome(env: NodeJS.ProcessEnv, systemFolder?: string): string {
  const [found] = javaHomes(env, systemFolder);
  if (found !== undefined) return found;
  throw new Error(`the frontend needs Java, and there is none on the PATH: ${JAVA_CURE}`);
}

/** The major version, such as 8 or 17; undefined when the folder does not tell it. */
export function javaVersion(home: string): number | undefined {
  const file = join(home, 'release');
  const major = existsSync(file) ? /^JAVA_VERSION="(?:1\.)?(\d+)/m.exec(readFileSync(file, 'utf8'))?.[1] : undefined;
  return major === undefined ? undefined : Number(major);
}

/** Whether the folder is that of a Java. */
export function hasJava(home: string): boolean {
  return existsSync(join(home, 'bin', 'java'));
}

function onPath(path: string): readonly string[] {
  return path
    .split(delimiter)
    .map((folder) => join(folder, 'java'))
    .filter((file) => existsSync(file))
    .map((file) => dirname(dirname(realpathSync(file))));
}

function installed(folder: string): readonly string[] {
  const homes = (existsSync(folder) ? readdirSync(folder) : []).map((name) => join(folder, name));
  return [
    ...preferred.flatMap((version) => homes.filter((home) => javaVersion(home) === version)),
    ...homes.toSorted((left, right) => (javaVersion(right) ?? 0) - (javaVersion(left) ?? 0)),
  ];
}
