import { spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { copyFileSync, existsSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { delimiter, dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { makeFolders } from '../../../adapters/folders.ts';

const sourceFolder = fileURLToPath(new URL('../agent', import.meta.url));
const JAR = 'agent.jar';
const libraries = ['asm', 'asm-tree'];
const MANIFEST = `Premain-Class: tabletproof.Agent
Can-Retransform-Classes: true
Boot-Class-Path: ${[JAR, ...libraries.map((name) => `${name}.jar`)].join(' ')}
`;

/** Where Debian and Ubuntu install libraries. */
export const SYSTEM_LIBRARIES = '/usr/share/java';

/** The JDKs on which it runs. It uses their internal classes. */
export const agentVersions = { from: 11, to: 25 };

/** The file descriptor on which the JVM inherits its line to the kit. */
export const LINE_DESCRIPTOR = 3;

/** The internal packages of the JDK that the agent uses. */
export const agentExports = ['jdk.internal.misc', 'sun.nio.ch'].map(
  (name) => `--add-exports=java.base/${name}=ALL-UNNAMED`,
);

/**
 * The jars of ASM 9 in the first of these folders that has them all. The frontend's `lib` should come first, since the frontend gets
 * the agent's copy too.
 * @throws Error with the cure when none has
 */
export function asmJars(folders: readonly string[]): readonly string[] {
  for (const folder of folders.filter((each) => existsSync(each))) {
    const files = readdirSync(folder).sort();
    const jars = libraries.flatMap((name) => files.findLast((file) => isJarOf(name, file)) ?? []);
    if (jars.length === libraries.length) return jars.map((jar) => join(folder, jar));
  }
  const places = folders.join(' or ');
  throw new Error(
    `the agent needs the jars asm and asm-tree of ASM 9, which are not in ${places}: install libasm-java`,
  );
}

function isJarOf(library: string, file: string): boolean {
  return new RegExp(`^${library}-9[.\\d]*\\.jar$`).test(file);
}

/** The Java files of the agent. Its folders are one package, so that only what rewritten code calls has to be public. */
export function agentSources(): readonly string[] {
  return readdirSync(sourceFolder, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.java'))
    .sort()
    .map((name) => join(sourceFolder, name));
}

/**
 * Puts the agent's jar into a folder, beside copies of these {@link asmJars}. It is compiled once for each JDK and each version of
 * its source.
 * @returns its path
 * @throws Error with the cure when this Java cannot compile it
 */
export function buildAgent(javaHome: string, folder: string, cache: string, asm: readonly string[]): string {
  const [jar, cached] = [join(folder, JAR), join(cache, `agent-${fingerprint(javaHome)}.jar`)];
  for (const [nth, file] of asm.entries()) writeFileSync(join(folder, `${libraries[nth]}.jar`), readFileSync(file));
  if (existsSync(cached)) copyFileSync(cached, jar);
  else {
    compile(javaHome, jar, asm);
    keep(jar, cached);
  }
  return jar;
}

/** The options with which a JVM in this home starts from the jar of `ClassCache.java`, or records its classes until there is one. */
export function classCacheOptions(home: string): readonly string[] {
  const jar = join(home, 'classes.jar');
  return [`-Dtabletproof.classCache=${jar}`, ...(existsSync(jar) ? [`@${jar}.options`] : [])];
}

function fingerprint(javaHome: string): string {
  const hash = createHash('sha256').update(javaHome).update(MANIFEST);
  for (const file of [join(javaHome, 'release'), ...agentSources()])
    if (existsSync(file)) hash.update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

function compile(javaHome: string, jar: string, asm: readonly string[]): void {
  const [classes, manifest] = [join(dirname(jar), 'agent-classes'), join(dirname(jar), 'agent-manifest')];
  // Code that runs while a class is being loaded must not need invokedynamic.
  const options = ['-XDstringConcat=inline', '-nowarn', ...agentExports, '-cp', asm.join(delimiter)];
  runTool(javaHome, 'javac', [...options, '-d', classes, ...agentSources()]);
  writeFileSync(manifest, MANIFEST);
  runTool(javaHome, 'jar', ['cfm', jar, manifest, '-C', classes, '.']);
}

function runTool(javaHome: string, name: string, words: readonly string[]): void {
  const quick = '-J-XX:TieredStopAtLevel=1';
  const { status, stderr, error } = spawnSync(join(javaHome, 'bin', name), [quick, ...words], { encoding: 'utf8' });
  if (status === 0) return;
  const why =
    error === undefined ? `its ${name} says "${/error: (.*)/.exec(stderr)?.[1] ?? status}"` : `it has no ${name}`;
  throw new Error(
    `the Java in ${javaHome} cannot build the agent: ${why}. Set JAVA_HOME to a JDK ${agentVersions.from} to ${agentVersions.to}`,
  );
}

function keep(jar: string, cached: string): void {
  const partial = `${cached}.${randomUUID()}`;
  try {
    makeFolders(dirname(cached), 0o700);
    copyFileSync(jar, partial);
    renameSync(partial, cached);
  } catch {
    // Without a cache it is compiled again next time.
  }
}
