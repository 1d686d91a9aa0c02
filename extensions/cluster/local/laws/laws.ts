import { join } from 'node:path';
import { fileURLToPath } from 'node:url';
import { type AsyncAdapter, TargetError } from '../../../../adapters/adapter.ts';
import { connectProgram } from '../../../../adapters/stdio/adapter.ts';
import { profiles } from '../../../../model/profile.ts';
import type { Launch } from '../preflight.ts';

const script = fileURLToPath(new URL('./laws.groovy', import.meta.url));
const javaOptions = ['-Xmx256m', '-XX:TieredStopAtLevel=1', '-XX:+UseSerialGC', '-XX:-UsePerfData'];
/** The script is compiled while all nodes start. */
const ANSWER_MS = 120_000;

/**
 * Starts a Java process in which the classes of the frontend answer laws. The running frontend is not asked, since a question may change
 * the configuration.
 * @returns undefined, after telling why, if that does not work with this build
 */
export async function startLaws(
  { folder, confinement, env }: Launch,
  tell?: (line: string) => void,
): Promise<AsyncAdapter | undefined> {
  const java = [join(env.JAVA_HOME ?? '', 'bin', 'java'), ...javaOptions, '-cp', join(folder, 'fe', 'lib', '*')];
  const options = { target: folder, profile: profiles['starrocks-main'], env, timeoutMs: ANSWER_MS };
  try {
    return await connectProgram([...confinement, ...java, 'groovy.ui.GroovyMain', script], options);
  } catch (error) {
    if (!(error instanceof TargetError)) throw error;
    tell?.(`laws are not checked, since the classes of this frontend cannot be called: ${error.message}`);
    return undefined;
  }
}

/** The adapter of a cluster, with its laws answered by such a process. Both end together. */
export function withLaws<A extends AsyncAdapter>(cluster: A, laws: AsyncAdapter | undefined): A {
  if (laws === undefined) return cluster;
  return {
    ...cluster,
    capabilities: new Set([...cluster.capabilities, ...laws.capabilities]),
    law: laws.law,
    close: () => cluster.close().finally(laws.close),
  };
}
