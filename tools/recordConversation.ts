import { mkdtempSync, openSync, rmSync, writeFileSync } from 'node:fs';
import { networkInterfaces, tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import type { Duplex } from 'node:stream';
import { setTimeout as wait } from 'node:timers/promises';
import { gzipSync } from 'node:zlib';
import { openWire } from '../adapters/starrocks/connection/wire.ts';
import { frontendsOf, versionOf } from '../adapters/starrocks/live/frontends.ts';
import { patiently } from '../adapters/starrocks/live/patience.ts';
import { cell, rows } from '../adapters/starrocks/sharedData/catalog.ts';
import { createTableStatement, insertStatement } from '../adapters/starrocks/statements/tables.ts';
import { Backends } from '../extensions/simulation/backends/backends.ts';
import { realClock } from '../extensions/simulation/backends/clock.ts';
import { ownConfiguration, PATIENT_PLANNER } from '../extensions/simulation/launching/configuration.ts';
import { FrontendProcess } from '../extensions/simulation/supervisor/frontendProcess.ts';
import { freePorts } from '../extensions/simulation/supervisor/ports.ts';
import {
  type Conversation,
  type Deed,
  type Happening,
  perform,
} from '../extensions/simulation/testing/conversation.ts';
import { type Network, tcp } from '../extensions/simulation/wire/network.ts';
import { plainDisk } from '../model/plainCluster.ts';

/** Records what a real frontend and the backends say to each other: `node tools/recordConversation.ts FOLDER FILE`. */

const [folder = '', file = ''] = process.argv.slice(2);
if (Object.keys(networkInterfaces()).some((name) => name !== 'lo'))
  throw new Error('the frontend has a root without a password: run this in a network of its own, as by unshare --net');

const happenings: Happening[] = [];
const ports: number[] = [];
let connections = 0;

const overheard: Network = {
  listen: async (at, serve, signal) => {
    const port: number = await tcp.listen(at, (connection) => serve(hear(connection, at.host, port)), signal);
    if (at.port === 0) ports.push(port);
    return port;
  },
  connect: (to, from) => {
    const connection = tcp.connect(to, from);
    const [write, answer] = [connection.write.bind(connection), [] as Buffer[]];
    connection.write = (call: Buffer) => {
      connection.on('close', () => happenings.push({ call: base64([call]), answer: base64(answer) }));
      return write(call);
    };
    return connection.on('data', (bytes: Buffer) => answer.push(bytes));
  },
};

function hear(connection: Duplex, host: string, port: number): Duplex {
  connections += 1;
  const place = { host, port, connection: connections };
  return connection.on('data', (bytes: Buffer) => happenings.push({ ...place, bytes: base64([bytes]) }));
}

function base64(parts: readonly Buffer[]): string {
  return Buffer.concat(parts).toString('base64');
}

const home = mkdtempSync(join(tmpdir(), 'tabletproof-recording-'));
const own = await freePorts();
const frontend = new FrontendProcess(home, own, openSync(join(home, 'printed'), 'a'), (how) => console.error(how));
const backends = new Backends({
  clock: realClock,
  network: overheard,
  cloneMs: 1,
  reportMs: 3_000,
  log: console.error,
  onNotOffered: console.error,
});
const configuration = [
  ...ownConfiguration,
  'tablet_sched_disable_balance = true',
  'tablet_collect_interval_seconds = 5',
];
await frontend.start({ folder: resolve(folder), configuration, isDebugged: false });
const login = () =>
  patiently(() => openWire({ host: '127.0.0.1', port: own.query, user: 'root', password: '', timeoutMs: 60_000 }));
const first = await login();
await first.ask(PATIENT_PLANNER);
const wire = await login();

async function ask(sql: string): Promise<void> {
  const answer = await wire.ask(sql);
  if (answer.kind === 'error') happenings.push({ sql, error: answer.message });
  else happenings.push({ sql, ...(answer.kind === 'rows' ? { rows: answer.rows } : {}) });
}

async function act(deed: Deed): Promise<void> {
  const at = happenings.length;
  const outcome = await perform(backends, deed);
  happenings.splice(at, 0, { deed, outcome });
}

const hosts: string[] = [];
while (hosts.length < 3) {
  const { host, port } = await backends.start([plainDisk]);
  await ask(`ALTER SYSTEM ADD BACKEND "${host}:${port}"`);
  hosts.push(host);
}
// Until the frontend has statistics, it clones nothing.
await wait(22_000);

const table = { table: 't', partitions: ['p1', 'p2'] };
const keys = [0, 1].flatMap((p) => [0, 1, 2, 3, 4].map((k) => [p, k]));
const insert = (load: string) => ask(insertStatement({ ...table, load }, keys, 'd'));
const select = () => ask('SELECT p, k, v FROM d.t');
const repaired = () => ask('ADMIN REPAIR TABLE d.t').then(() => wait(7_000));
const switched = (fault: 'failWrites' | 'stallPublish', host = '', on = true) =>
  act({ fault: { do: fault, backend: '', on }, host });

await ask('CREATE DATABASE d');
await ask(
  createTableStatement({ do: 'createTable', ...table, replicationNum: 2, buckets: 2, writeQuorum: 'ONE' }, 'd'),
);
await insert('first');
await select();
await ask('ALTER TABLE d.t MODIFY PARTITION (*) SET ("replication_num" = "3")');
await repaired();
await switched('stallPublish', hosts[0]);
await insert('missed');
await repaired();
await switched('stallPublish', hosts[0], false);
for (const [label, how] of [
  ['kept', 'commitLoad'],
  ['aborted', 'abortLoad'],
] as const) {
  await act({ begin: { ...table, database: 'd', label, rows: keys.map((key) => [...key, label]) } });
  await act({ end: { database: 'd', label }, how });
  await wait(1_000);
}
for (const row of await rows(wire, 'ADMIN SHOW REPLICA STATUS FROM d.t PARTITION (p1)'))
  await ask(`SELECT p, k, v FROM d.t TABLET(${cell(row, 'TabletId')}) REPLICA(${cell(row, 'ReplicaId')})`);
await ask(
  "SELECT VISIBLE_VERSION FROM information_schema.partitions_meta WHERE DB_NAME = 'd' AND PARTITION_NAME = 'p1'",
);
await ask('SELECT v FROM d.t ORDER BY k');
await ask('ALTER TABLE d.t MODIFY PARTITION (*) SET ("replication_num" = "1")');
await repaired();
await select();
for (const host of hosts) await switched('failWrites', host);
await insert('refused');
await wait(1_000);

const conversation: Conversation = { version: versionOf(await frontendsOf(wire)), ports, happenings };
writeFileSync(file, gzipSync(JSON.stringify(conversation)));
await frontend.kill();
rmSync(home, { recursive: true });
process.exit();
