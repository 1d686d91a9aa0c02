import { execFileSync, spawn } from 'node:child_process';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { Duplex } from 'node:stream';
import { fileURLToPath } from 'node:url';
import { afterAll, beforeAll, expect, inject, onTestFinished } from 'vitest';
import { agentOptions } from '../stepping/jvm.ts';
import { greeted, Line } from '../stepping/line.ts';
import { Simulation } from '../stepping/simulation.ts';
import { asmJars, buildAgent, LINE_DESCRIPTOR, SYSTEM_LIBRARIES } from '../supervisor/agent.ts';
import { javaHome } from '../supervisor/java.ts';

/** When each scenario of a small Java program begins. */
export const START_MS = 1_000_000_000;

/** The path of a program of the JDK. */
export const tool = (name: string): string => join(javaHome(process.env), 'bin', name);

/** The path of a Java file of this folder. */
export const sourceOf = (name: string): string => fileURLToPath(new URL(`./${name}.java`, import.meta.url));

/** A JVM that lives for a second gains nothing from the optimising compiler, nor from huge pages. */
const shortLived = [
  '-XX:TieredStopAtLevel=1',
  '-XX:+UseSerialGC',
  '-XX:CompileThresholdScaling=1',
  ...(process.platform === 'linux' ? ['-XX:-UseTransparentHugePages'] : []),
];

/** Runs the Java compiler. */
export function javac(words: readonly string[], cwd?: string): void {
  execFileSync(tool('javac'), [...shortLived.map((option) => `-J${option}`), ...words], { cwd });
}

interface Launch {
  readonly bootMs?: number;
  readonly hangSeconds?: number;
  readonly classPath?: string;
  /** More options for Java. */
  readonly options?: readonly string[];
  /** The arguments of its main method. */
  readonly words?: readonly string[];
}

/** Compiles the agent and these Java files before the tests of a file. `start` runs one of them, until the end of its test. */
export function toyBench(sources: readonly string[]) {
  const root = mkdtempSync(join(tmpdir(), 'agent-'));
  // All test files share this cache, so that the agent is compiled once in a run.
  const cache = join(inject('tempRoot'), 'agents');
  const asm = asmJars([SYSTEM_LIBRARIES]);
  let jar = '';
  beforeAll(() => {
    jar = buildAgent(javaHome(process.env), root, cache, asm);
    javac(['-g', '-d', root, ...sources.map(sourceOf)]);
  });
  afterAll(() => rmSync(root, { recursive: true }));
  const start = (
    main: string,
    { bootMs = 0, hangSeconds = 100, classPath = root, options = [], words = [] }: Launch = {},
  ) =>
    stepped(
      [
        ...agentOptions(jar, bootMs, hangSeconds),
        ...shortLived,
        '-cp',
        classPath,
        ...options,
        `com.starrocks.toy.${main}`,
        ...words,
      ],
      root,
    );
  return { root, cache, asm, folder: () => mkdtempSync(join(root, 'f')), start };
}

async function stepped(words: readonly string[], home: string): Promise<Simulation> {
  const java = spawn(tool('java'), words, {
    env: { ...process.env, STARROCKS_HOME: home },
    stdio: ['ignore', 'ignore', 'ignore', 'pipe'],
  });
  onTestFinished(() => void java.kill('SIGKILL'));
  const socket = java.stdio[LINE_DESCRIPTOR];
  const line = new Line(await greeted(socket instanceof Duplex ? socket : expect.unreachable()), 200_000);
  const simulation = new Simulation(line, (await line.opened).nowMs);
  await simulation.order('save', START_MS / 2);
  return simulation;
}

/** Resets the toy, and gives what it answers to these wishes. */
export async function play(
  simulation: Simulation,
  wishes: readonly string[],
  seconds = 10,
  schedule = 0,
): Promise<readonly string[]> {
  const [left, answers] = [[...wishes], [] as string[]];
  await simulation.newNetwork().listen(
    { host: '127.0.0.2', port: 7 },
    (connection) =>
      connection.on('data', (said: Buffer) => {
        if (String(said) !== '?') answers.push(String(said));
        connection.write(Buffer.from((String(said) === '?' && left.shift()) || ' '));
      }),
    new AbortController().signal,
  );
  await simulation.order('reset', START_MS);
  if (schedule > 0) await simulation.order('schedule', schedule);
  await simulation.advanceTo(START_MS + 1000 * seconds);
  return answers;
}
