/** Measures what a deadlock or a leaked lock stops when nobody frees it. The JVM cannot be reset afterwards. */

import { TargetError } from '../../../adapters/adapter.ts';
import type { Answer } from '../../../adapters/starrocks/connection/wire.ts';
import { quoted } from '../../../adapters/starrocks/statements/quoting.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { type Jvm, newConnection } from '../stepping/jvm.ts';
import type { Simulation } from '../stepping/simulation.ts';
import type { Instance } from './instance.ts';

/** The next statement is sent when one has had no answer for so long. */
const STATEMENT_MS = 30_000;
const systemDatabases = ['information_schema', 'sys', '_statistics_'];

/** Plays a scenario up to its hang, sends some everyday statements, waits, and says what has stopped. */
export async function blockedAfter(instance: Instance, scenario: Scenario, waitMs: number): Promise<readonly string[]> {
  instance.isSpent = true;
  await playKeepingLocks(instance, scenario);
  const { simulation } = instance.leading;
  const statements = new Statements(instance.leading);
  await sendEverydayStatements(statements);
  await simulation.advanceTo(simulation.clock.nowMs + waitMs);
  return [
    ...listed('there is no answer to', [...statements.unanswered]),
    ...listed('a lock times out in', statements.timedOut),
    ...(await blockedThreads(simulation)),
  ];
}

/** Who waits for a lock without a timeout now, in words. */
export async function blockedThreads(simulation: Simulation): Promise<readonly string[]> {
  const rows = (await simulation.order('blocked')).split('\n').map((row) => row.split('\t'));
  const namesOf = (wanted: string) => rows.flatMap(([kind, name = '']) => (kind === wanted ? [name] : []));
  return [
    ...listed('these daemons wait for a lock:', namesOf('daemon')),
    ...listed('statements, calls or tasks wait for a lock in', namesOf('other')),
  ];
}

function listed(opening: string, names: readonly string[]): readonly string[] {
  return names.length === 0 ? [] : [`${opening} ${[...new Set(names)].join(', ')}`];
}

async function playKeepingLocks(instance: Instance, { topology, commands }: Scenario): Promise<void> {
  const session = await instance.open(topology, 'inside');
  try {
    for (const command of commands) {
      // A restart or a restore brings another process.
      await instance.leading.simulation.order('keepLocks');
      await session.apply(command, []);
    }
  } catch (error) {
    // A command that meets one of those locks gets no answer, as if the frontend were gone.
    if (!(error instanceof TargetError)) throw error;
    instance.supervisor.expectThere();
  }
}

/** Those that only read come first, since a writer that waits holds up the readers behind it. */
async function sendEverydayStatements(statements: Statements): Promise<void> {
  const databases = (await statements.send('SHOW DATABASES')).filter((name) => !systemDatabases.includes(name));
  await statements.send('SHOW BACKENDS');
  for (const database of databases.map(quoted)) {
    const [table] = (await statements.send(`SHOW TABLES FROM ${database}`)).map(
      (name) => `${database}.${quoted(name)}`,
    );
    if (table !== undefined) await statements.send(`EXPLAIN SELECT * FROM ${table}`);
    if (table !== undefined) await statements.send(`TRUNCATE TABLE ${table}`);
    await statements.send(`DROP DATABASE ${database}`);
  }
  await statements.send('CREATE DATABASE another');
}

/** Sends each statement on a connection of its own, since it may hang. */
class Statements {
  readonly unanswered = new Set<string>();
  readonly timedOut: string[] = [];
  readonly #jvm: Jvm;

  constructor(jvm: Jvm) {
    this.#jvm = jvm;
  }

  /** Gives the first column of the answer, if that comes soon. */
  async send(sql: string): Promise<readonly string[]> {
    const { simulation } = this.#jvm;
    const answer = (await newConnection(this.#jvm)).ask(sql).catch(() => undefined);
    const endMs = simulation.clock.nowMs + STATEMENT_MS;
    this.unanswered.add(sql);
    void simulation.admit(answer).then(async () => this.#note(sql, await answer));
    await simulation.advanceUntil(() => (this.unanswered.has(sql) ? endMs : simulation.clock.nowMs));
    return this.unanswered.has(sql) ? [] : firstColumn(await answer);
  }

  #note(sql: string, answer: Answer | undefined): void {
    this.unanswered.delete(sql);
    if (answer?.kind === 'error' && /\block\b/i.test(answer.message)) this.timedOut.push(sql);
  }
}

function firstColumn(answer: Answer | undefined): readonly string[] {
  return answer?.kind === 'rows' ? answer.rows.flatMap(([cell]) => cell ?? []) : [];
}
