import { existsSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { agentVersions } from '../../supervisor/agent.ts';
import { START_SCRIPT } from '../../supervisor/home.ts';
import { hasJava, JAVA_CURE, javaHomes, javaVersion } from '../../supervisor/java.ts';
import { configurationIn, variableIn } from '../../supervisor/variables.ts';
import type { FrontendOptions } from '../options.ts';
import type { Choice } from './choice.ts';

type Use = Pick<FrontendOptions, 'clock' | 'hasSharedData' | 'configuration'>;

/** Hadoop before 3.4.3 calls `Subject.getSubject`, which throws from Java 23 on. The frontend starts all the same. */
const oldHadoop = { jar: /^hadoop-(?:common|client-api)-3\.(?:[0-3]\.\d+|4\.[0-2])\.jar$/, newestJava: 22 };

/**
 * The Javas that could run the frontend in a folder.
 * @throws Error when `JAVA_HOME` names none
 */
export function javas(folder: string, use: Use, env: NodeJS.ProcessEnv, systemFolder?: string): Choice {
  // The start script would take this one, whichever the kit chose.
  const added = javaNamedBy(use.configuration ?? []);
  const JAVA_HOME = env.JAVA_HOME || javaNamedBy(configurationIn(folder));
  const candidates = added === undefined ? javaHomes({ ...env, JAVA_HOME }, systemFolder) : [added];
  const stepped = { ...use, clock: 'virtual' } as const;
  const canStep = use.clock === 'auto' && candidates.some((home) => flawOf(home, folder, stepped) === undefined);
  return {
    what: 'Java',
    candidates,
    flawOf: (home) => flawOf(home, folder, canStep ? stepped : use),
    cure: JAVA_CURE,
  };
}

/** The Javas for a backend, which only links their library. */
export function anyJava(env: NodeJS.ProcessEnv): Choice {
  return { what: 'Java', candidates: javaHomes(env), flawOf: () => undefined, cure: JAVA_CURE };
}

function javaNamedBy(lines: readonly string[]): string | undefined {
  const home = variableIn(lines, 'JAVA_HOME');
  return home !== undefined && hasJava(home) ? home : undefined;
}

function flawOf(home: string, folder: string, use: Use): string | undefined {
  if (use.clock === 'virtual' && !existsSync(join(home, 'bin', 'javac')))
    return 'has no javac, which the virtual clock needs';
  const version = javaVersion(home);
  const need = version === undefined ? undefined : unmetNeed(version, folder, use);
  return need && `is Java ${version}, and ${need}`;
}

function unmetNeed(version: number, folder: string, { clock, hasSharedData }: Use): string | undefined {
  const least = Number(variableIn(readFileSync(join(folder, START_SCRIPT), 'utf8').split('\n'), 'MIN_JDK_VERSION'));
  if (version < least) return `this frontend needs at least ${least}`;
  const { from, to } = agentVersions;
  if (clock === 'virtual' && (version < from || version > to)) return `the virtual clock needs ${from} to ${to}`;
  if (hasSharedData !== true || version <= oldHadoop.newestJava) return undefined;
  const jar = readdirSync(join(folder, 'lib')).find((name) => oldHadoop.jar.test(name));
  return jar && `${jar} uploads snapshots only up to Java ${oldHadoop.newestJava}`;
}
