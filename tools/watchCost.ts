import { type ChildProcess, spawn } from 'node:child_process';
import { once } from 'node:events';
import { readFileSync } from 'node:fs';
import { setTimeout as sleep } from 'node:timers/promises';
import mysql, { type Connection } from 'mysql2/promise';
import { median } from '../bench/rounds.ts';

/**
 * Measures what `watch` costs the cluster that it looks at: `npm run build && npx tsx tools/watchCost.ts [SECONDS]`. The
 * reference serves in real time, clients load and lose replicas at a steady pace, and the processor time of the server is
 * compared with and without a watch beside. Needs Linux, which tells the processor time of other processes.
 */

const seconds = Number(process.argv[2] ?? 20);
/** From one look to the next, in seconds: far less than by default, so that the cost shows at all. */
const interval = 0.05;
const defaultInterval = 15;
const rounds = 3;
const statementsPerSecond = 50;
const program = 'dist/cli/main.js';

interface Served {
  readonly process: ChildProcess;
  readonly url: string;
}

async function startServer(): Promise<Served> {
  const fast = ['tablet_sched_checker_interval_seconds=1', 'tablet_sched_repair_delay_factor_second=0'];
  const config = fast.flatMap((each) => ['--config', each]);
  const child = spawn(process.execPath, [
    program,
    'serve',
    '--clock',
    'real',
    '--port',
    '0',
    '--format',
    'json',
    ...config,
  ]);
  let text = '';
  for await (const chunk of child.stdout) {
    text += String(chunk);
    if (text.trimEnd().endsWith('}')) break;
  }
  const { url }: { readonly url: string } = JSON.parse(text);
  return { process: child, url };
}

/** Processor time of a process so far, in milliseconds. */
function processorMs({ pid }: ChildProcess): number {
  const fields = readFileSync(`/proc/${pid}/stat`, 'utf8').split(') ')[1]?.split(' ') ?? [];
  // utime and stime, in ticks of 10 ms.
  return (Number(fields[11]) + Number(fields[12])) * 10;
}

async function prepare(connection: Connection): Promise<readonly string[]> {
  await connection.query('CREATE DATABASE d');
  await connection.query('CREATE TABLE d.t (k INT) DISTRIBUTED BY HASH(k) BUCKETS 48');
  const [rows] = await connection.query({ sql: 'SHOW TABLET FROM d.t', rowsAsArray: true });
  if (!Array.isArray(rows)) return [];
  // One replica of each tablet.
  const firsts = rows.filter((_row, nth) => nth % 3 === 0);
  return firsts.flatMap((row: unknown) =>
    Array.isArray(row) ? [`"tablet_id" = "${row[0]}", "backend_id" = "${row[2]}", "status" = "bad"`] : [],
  );
}

/** The same work each time: loads, and every second one replica that is lost. */
async function work(connection: Connection, replicas: readonly string[], round: number): Promise<void> {
  const startMs = performance.now();
  for (let nth = 0; nth < seconds * statementsPerSecond; nth += 1) {
    const replica = replicas[(round * seconds + nth / statementsPerSecond) % replicas.length];
    const isLoss = nth % statementsPerSecond === 0;
    await connection.query(
      isLoss ? `ADMIN SET REPLICA STATUS PROPERTIES(${replica})` : `INSERT INTO d.t VALUES (${nth})`,
    );
    await sleep(Math.max(0, startMs + (1000 * (nth + 1)) / statementsPerSecond - performance.now()));
  }
}

async function measure(isWatched: boolean, round: number): Promise<number> {
  const server = await startServer();
  const watch = isWatched
    ? spawn(process.execPath, [program, 'watch', '--interval', String(interval), '--target', server.url])
    : undefined;
  const connection = await mysql.createConnection(server.url);
  try {
    const replicas = await prepare(connection);
    const before = processorMs(server.process);
    await work(connection, replicas, round);
    return processorMs(server.process) - before;
  } finally {
    connection.destroy();
    for (const child of [watch, server.process]) {
      if (child?.kill() === true) await once(child, 'exit');
    }
  }
}

const alone: number[] = [];
const watched: number[] = [];
for (let round = 0; round < rounds; round += 1) {
  alone.push(await measure(false, round));
  watched.push(await measure(true, round));
}
const [without, beside] = [median(alone), median(watched)];
const lookMs = (beside - without) / (seconds / interval);
const share = (100 * lookMs) / defaultInterval / (without / seconds);
process.stdout.write(
  `processor time of the server in ${seconds} s: ${without} ms alone (${alone.join(', ')}), ` +
    `${beside} ms with a poll every ${interval} s (${watched.join(', ')})\n` +
    `a poll costs ${lookMs.toFixed(1)} ms: every ${defaultInterval} s that is ${share.toFixed(2)} % more\n`,
);
