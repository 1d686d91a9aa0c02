import { spawnSync } from 'node:child_process';
import { createHash, randomUUID } from 'node:crypto';
import { copyFileSync, existsSync, mkdirSync, readdirSync, readFileSync, renameSync, writeFileSync } from 'node:fs';
import { dirname, join } from 'node:path';
import { fileURLToPath } from 'node:url';

const sourceFolder = fileURLToPath(new URL('../agent', import.meta.url));
const JAR = 'agent.jar';
const MANIFEST = `Premain-Class: tabletproof.Agent\nCan-Retransform-Classes: true\nBoot-Class-Path: ${JAR}\n`;

/** The agent uses the JDK's own copy of ASM, and so needs no library. */
export const agentExports = ['misc', 'org.objectweb.asm', 'org.objectweb.asm.tree'].map(
  (name) => `--add-exports=java.base/jdk.internal.${name}=ALL-UNNAMED`,
);

/** The Java files of the agent. */
export function agentSources(): readonly string[] {
  return readdirSync(sourceFolder)
    .filter((name) => name.endsWith('.java'))
    .sort()
    .map((name) => join(sourceFolder, name));
}

/**
 * Puts the agent's jar into a folder. It is compiled once for each JDK and each version of its source.
 * @returns its path
 * @throws Error with the cure when this Java cannot compile it
 */
export function buildAgent(javaHome: string, folder: string, cache: string): string {
  const [jar, cached] = [join(folder, JAR), join(cache, `agent-${fingerprint(javaHome)}.jar`)];
  if (existsSync(cached)) copyFileSync(cached, jar);
  else {
    compile(javaHome, jar);
    keep(jar, cached);
  }
  return jar;
}

function fingerprint(javaHome: string): string {
  const hash = createHash('sha256').update(javaHome);
  for (const file of [join(javaHome, 'release'), ...agentSources()])
    if (existsSync(file)) hash.update(readFileSync(file));
  return hash.digest('hex').slice(0, 16);
}

function compile(javaHome: string, jar: string): void {
  const [classes, manifest] = [join(dirname(jar), 'agent-classes'), join(dirname(jar), 'agent-manifest')];
  // Code that runs while a class is being loaded must not need invokedynamic.
  runTool(javaHome, 'javac', ['-XDstringConcat=inline', '-nowarn', ...agentExports, '-d', classes, ...agentSources()]);
  writeFileSync(manifest, MANIFEST);
  runTool(javaHome, 'jar', ['cfm', jar, manifest, '-C', classes, '.']);
}

function runTool(javaHome: string, name: string, words: readonly string[]): void {
  const quick = '-J-XX:TieredStopAtLevel=1';
  const { status, stderr, error } = spawnSync(join(javaHome, 'bin', name), [quick, ...words], { encoding: 'utf8' });
  if (status === 0) return;
  const why =
    error === undefined ? `its ${name} says "${/error: (.*)/.exec(stderr)?.[1] ?? status}"` : `it has no ${name}`;
  throw new Error(`the Java in ${javaHome} cannot build the agent: ${why}. Set JAVA_HOME to a JDK 17 or 21`);
}

function keep(jar: string, cached: string): void {
  const partial = `${cached}.${randomUUID()}`;
  try {
    mkdirSync(dirname(cached), { recursive: true, mode: 0o700 });
    copyFileSync(jar, partial);
    renameSync(partial, cached);
  } catch {
    // Without a cache it is compiled again next time.
  }
}
