import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { setTimeout as sleep } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import type { AsyncSession } from '../adapters/adapter.ts';
import { mustDo } from '../adapters/starrocks/connection/ask.ts';
import { openWire, type Wire } from '../adapters/starrocks/connection/wire.ts';
import { type FrontendAdapter, startFrontend } from '../cli/startFrontend.ts';
import { type Inquiry, inquire } from '../extensions/operators/explain/inquiry.ts';
import type { Cause, Problem, Step } from '../extensions/operators/explain/problem.ts';
import { queryClientOn } from '../extensions/operators/explain/queryClient.ts';
import type { SessionAnswer } from '../fixtures/runs/session.ts';
import { plainCluster, plainDisk } from '../model/plainCluster.ts';
import { configItems } from '../model/replication/configItems.ts';
import type { Command } from '../model/scenario.ts';

/*
 * Brings a real frontend into stuck states, explains each, and follows the first remedy until nothing is wrong. The answers are kept in
 * `fixtures/operators/frontend`. Run: node tools/recordStuck.ts FOLDER_OF_THE_FRONTEND [CAUSE...]
 */

const partitions = ['p1'];
const load = (label: string): Command => ({ do: 'load', load: label, table: 't1', partitions });
const table = (replicationNum: number): readonly Command[] => [
  { do: 'createTable', table: 't1', replicationNum, partitions, buckets: 8 },
  load('l1'),
];

const states: readonly (readonly [Cause, readonly Command[]])[] = [
  [
    'too-few-backends',
    [...table(3), { do: 'decommissionBackend', backend: 'b1' }, { do: 'dropBackend', backend: 'b2' }],
  ],
  ['source-on-dead-backend', [...table(1), { do: 'crashBackend', backend: 'b1' }]],
  [
    'clones-fail',
    [...table(3), { do: 'failClones', backend: 'b4', on: true }, { do: 'decommissionBackend', backend: 'b1' }],
  ],
  [
    'load-not-published',
    [
      ...table(3),
      { do: 'stallPublish', backend: 'b1', on: true },
      { do: 'stallPublish', backend: 'b2', on: true },
      load('l2'),
    ],
  ],
  [
    'no-room',
    [
      ...table(3),
      { do: 'fillDisk', backend: 'b4', disk: 0, usedBytes: plainDisk.totalBytes },
      { do: 'advance', seconds: 22 },
      { do: 'dropBackend', backend: 'b1' },
    ],
  ],
];

/** What an operator does by hand to a backend. */
function byHand({ act }: Step, backend: string): readonly Command[] {
  if (act === 'start backends') return [{ do: 'restartBackend', backend }];
  if (act === 'free disks') return [{ do: 'fillDisk', backend, disk: 0, usedBytes: 0 }];
  return act === 'mend backends'
    ? (['failClones', 'stallPublish'] as const).map((fault) => ({ do: fault, backend, on: false }))
    : [];
}

/** Explains the frontend again and again until it shows what is wanted. Each problem that is seen meanwhile is printed once. */
async function until(wire: Wire, isReached: (problems: readonly Problem[]) => boolean): Promise<Inquiry> {
  const seen = new Set<string>();
  for (const endMs = performance.now() + 90_000; performance.now() < endMs; await sleep(3_000)) {
    const inquiry = await inquire(queryClientOn(wire));
    const problems = inquiry.explanation.problems.filter(({ harm }) => harm !== 'uneven');
    for (const { cause, what } of problems) {
      if (!seen.has(cause)) console.log(`  ${cause}: ${what}`);
      seen.add(cause);
    }
    if (isReached(problems)) return inquiry;
  }
  throw new Error('the frontend has not got there within 90 s');
}

async function follow(wire: Wire, session: AsyncSession, step: Step): Promise<void> {
  console.log(`  remedy: ${step.text}`);
  for (const sql of step.statements ?? []) await mustDo(wire, sql);
  const named = (await session.observe()).backends.filter(({ id }) => step.backends?.includes(Number(id)));
  for (const command of named.flatMap(({ name }) => byHand(step, name))) await session.apply(command, []);
}

/** The other settings name the folders of this machine. */
function lineOf({ line: _line, ...answer }: SessionAnswer): string {
  const isConfiguration = answer.sql === 'ADMIN SHOW FRONTEND CONFIG';
  const rows = answer.rows?.filter(([key]) => !isConfiguration || configItems.some(({ name }) => name === key));
  const error = answer.error && { errno: answer.error.errno, message: answer.error.message };
  return `${JSON.stringify({ sql: answer.sql, columns: answer.columns, rows, error })}\n`;
}

async function record(
  frontend: FrontendAdapter,
  wire: Wire,
  cause: Cause,
  commands: readonly Command[],
): Promise<void> {
  console.log(cause);
  const session = await frontend.open(plainCluster(4), commands);
  try {
    for (const command of commands) await session.apply(command, []);
    await until(wire, (problems) => problems.some((each) => each.cause === cause));
    await sleep(12_000);
    const { explanation, answers } = await until(wire, (problems) => problems.some((each) => each.cause === cause));
    writeFileSync(
      join(import.meta.dirname, '../fixtures/operators/frontend', `${cause}.jsonl.gz`),
      gzipSync(answers.map(lineOf).join('')),
    );
    for (const step of explanation.problems.find((each) => each.cause === cause)?.remedies?.[0] ?? [])
      await follow(wire, session, step);
    await until(wire, (problems) => problems.length === 0);
    console.log('  ended');
  } finally {
    await session.close();
  }
}

const [folder = '', ...wanted] = process.argv.slice(2);
const frontend = await startFrontend(folder);
const wire = await openWire(frontend.access);
for (const [cause, commands] of states.filter(([each]) => wanted.length === 0 || wanted.includes(each))) {
  await record(frontend, wire, cause, commands).catch((error: unknown) => {
    console.log(`  failed: ${error}`);
    process.exitCode = 1;
  });
}
wire.close();
await frontend.close();
