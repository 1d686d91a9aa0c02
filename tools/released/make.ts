import { spawnSync } from 'node:child_process';
import { copyFileSync, mkdtempSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import mysql from 'mysql2/promise';
import { makeFolders } from '../../adapters/folders.ts';
import { createS3Store } from '../../adapters/objects/s3/store.ts';
import { openClient } from '../../adapters/testing/servers.ts';
import { type ServedFolder, sharedData, type Told, tablets } from './served.ts';
import { bucketKeys, type StartedServer, startProgram } from './startProgram.ts';

/**
 * Writes samples of what a built program writes: `node tools/released/make.ts CHECKOUT FOLDER`, where CHECKOUT is the commit that is
 * released, after `npm ci && npm run build`. Done once for each version of the formats; the tests beside this file open the samples
 * with today's program.
 */

const [checkout = '', folder = ''] = process.argv.slice(2).map((path) => resolve(path));
if (folder === '') throw new Error('usage: make.ts CHECKOUT FOLDER');
const program = join(checkout, 'dist', 'cli', 'main.js');
const scratch = mkdtempSync(join(tmpdir(), 'tabletproof-released-'));

function tabletproof(args: readonly string[], env: Readonly<Record<string, string>> = {}): string {
  const { stdout, stderr, status } = spawnSync(process.execPath, [program, ...args], {
    cwd: scratch,
    env: { ...process.env, ...env },
    encoding: 'utf8',
  });
  process.stderr.write(`${args.join(' ')}: ${status}\n`);
  if (status === null || status >= 64) throw new Error(stderr);
  return stdout;
}

/** One case for each of a few planted faults: scenarios with and without shared data, and broken laws. */
function writeCases(): void {
  const faults = [
    ...['quorum-on-average', 'majority-of-even-is-half', 'unknown-status-accepted', 'page-ignores-offset-at-the-end'],
    ...['slot-kept-on-timeout', 'live-folder-deleted', 'image-without-load-jobs', 'volumes-not-moved'],
    'file-null-type-observes',
  ];
  tabletproof(['generate', ...faults, '--runs', '60', '--shrink', '400', '--out', join(folder, 'cases')]);
}

/** A run against a faulty server, with its recording: a report as it is, without the pages for people. */
async function writeRun(name: string, served: readonly string[], drawn: readonly string[]): Promise<void> {
  const server = await startProgram(program, served);
  const out = join(scratch, name);
  const env = server.s3 === null ? bucketKeys : { ...bucketKeys, TABLETPROOF_S3_ENDPOINT: server.s3.endpoint };
  tabletproof(['certify', '--target', server.url, '--allow-destructive', '--out', out, ...drawn], env);
  await server.end();
  makeFolders(join(folder, name));
  for (const file of ['report.json', 'recording.jsonl.gz']) copyFileSync(join(out, file), join(folder, name, file));
  const source = `recording:${join(folder, name, 'recording.jsonl.gz')}`;
  const draft = join(folder, name, 'deviations.yaml');
  tabletproof(['certify', '--target', source, ...drawn.slice(0, 2), '--out', out, '--write-deviations', draft]);
}

/** What a server has left in its data folder, and what it answers once it is started again. */
async function writeServed({ name, args, told, toldAfterLoss, questions }: ServedFolder): Promise<void> {
  const place = join(scratch, name);
  const all = [...args, '--data-dir', place];
  const first = await startProgram(program, all);
  await tell(first.url, told);
  if (first.s3 !== null && toldAfterLoss !== undefined) {
    await loseAnObject(first.s3);
    await tell(first.url, [toldAfterLoss]).catch((error: unknown) =>
      process.stderr.write(`refused: ${String(error)}\n`),
    );
  }
  await first.end();
  const journal = 'shared-data.journal';
  makeFolders(join(folder, name));
  copyFileSync(join(place, journal), join(folder, name, journal));
  const second = await startProgram(program, all);
  const client = await openClient(second);
  const answers: string[] = [];
  for (const sql of questions) answers.push(JSON.stringify({ sql, ...(await client.query(sql)) }));
  await client.close();
  await second.end();
  const text = `{ "args": ${JSON.stringify(args)}, "answers": [\n${answers.join(',\n')}\n] }\n`;
  writeFileSync(join(folder, name, 'answers.json'), text);
}

async function tell(url: string, statements: readonly Told[]): Promise<void> {
  const connection = await mysql.createConnection(url);
  try {
    for (const told of statements) {
      if (typeof told === 'string') await connection.query(told);
      else await connection.execute(told.sql, [...told.values]);
    }
  } finally {
    connection.destroy();
  }
}

/** Somebody else removes an object of the oldest snapshot, which a restore notices. */
async function loseAnObject({ endpoint, bucket }: NonNullable<StartedServer['s3']>): Promise<void> {
  const store = await createS3Store({
    endpoint,
    bucket,
    region: 'us-east-1',
    accessKey: bucketKeys.TABLETPROOF_S3_ACCESS_KEY,
    secretKey: bucketKeys.TABLETPROOF_S3_SECRET_KEY,
    style: 'path',
    timeoutMs: 10_000,
    attempts: 1,
  });
  const objects = await store.list('');
  const data = objects.find(({ key }) => !key.includes('/meta/'));
  if (data === undefined) throw new Error('there are no objects');
  await store.delete([data.key]);
  store.close();
}

/** What `watch` says of a sound cluster, and of one whose total leaves databases out. */
async function writeWatch(): Promise<void> {
  let said = '';
  for (const fault of [[], ['--mutant', 'total-counts-one-database']]) {
    const server = await startProgram(program, ['--clock', 'real', ...fault]);
    await tell(server.url, [
      'CREATE DATABASE shop',
      'CREATE TABLE shop.orders (k INT) DUPLICATE KEY(k) DISTRIBUTED BY HASH(k) BUCKETS 1',
    ]);
    said += tabletproof(['watch', '--target', server.url, '--once', '--format', 'json']);
    await server.end();
  }
  writeFileSync(join(folder, 'watch.jsonl'), said);
}

const only = process.argv[4];
const parts: Readonly<Record<string, () => Promise<void> | void>> = {
  cases: writeCases,
  tabletRun: () =>
    writeRun(
      'tabletRun',
      ['--mutant', 'publish-advances-all'],
      ['--suite', 'replication', '--seed', '8', '--runs', '1', '--length', '15', '--shrink', '0'],
    ),
  snapshotRun: () =>
    writeRun(
      'snapshotRun',
      ['--mutant', 'old-deleted-before-upload', '--shared-data', '--s3-port', '0'],
      ['--suite', 'snapshot', '--seed', '1', '--runs', '1', '--length', '30', '--shrink', '2'],
    ),
  tablets: () => writeServed(tablets),
  sharedData: () => writeServed(sharedData),
  watch: writeWatch,
};
try {
  for (const [name, write] of Object.entries(parts)) if (only === undefined || only === name) await write();
} finally {
  rmSync(scratch, { recursive: true, force: true });
}
