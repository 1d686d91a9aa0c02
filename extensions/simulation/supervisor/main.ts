import { mkdtempSync, openSync, rmSync, writeSync } from 'node:fs';
import { connect } from 'node:net';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { createInterface } from 'node:readline';
import { Backends } from '../backends/backends.ts';
import { realClock } from '../backends/clock.ts';
import { tcp } from '../wire/network.ts';
import { FrontendProcess } from './frontendProcess.ts';
import { carryOut, handlersFor } from './handlers.ts';
import { type Order, socketsIn, type Word } from './orders.ts';
import { freePorts } from './ports.ts';
import { relay } from './relay.ts';

/**
 * The supervisor: a process that plays the backends and holds the frontend. It runs where the frontend is confined, and is never kept from a
 * heartbeat by what the kit computes. When the kit is gone, however it ended, the supervisor removes everything.
 */

/** A clone must last longer than a round of the scheduler, or nobody sees it. */
const pace = { cloneMs: 1_200, reportMs: 1_000 };

const [exchange = '', frontendLog = '', backendsLog = '', temporary = tmpdir()] = process.argv.slice(2);
const sockets = socketsIn(exchange);
const home = mkdtempSync(join(temporary, 'tabletproof-frontend-'));
const ports = await freePorts();
const logFile = openSync(backendsLog, 'a');
// The user of a container is not the one outside, and the folder keeps others out.
const everybody = { readableAll: true, writableAll: true };
await relay({ path: sockets.mysql, ...everybody }, { host: '127.0.0.1', port: ports.query });
await relay({ path: sockets.debugger, ...everybody }, { host: '127.0.0.1', port: ports.debugger });

const kit = connect(sockets.orders);
const say = (word: Word): void => void kit.write(`${JSON.stringify(word)}\n`);
const log = (line: string): void =>
  void writeSync(logFile, `${new Date().toISOString()} ${JSON.stringify(line).slice(1, -1)}\n`);
const backends = new Backends({
  network: tcp,
  clock: realClock,
  ...pace,
  log,
  onNotOffered: (what) => say({ news: 'notOffered', what }),
});
const frontend = new FrontendProcess(home, ports, openSync(frontendLog, 'a'), (how) =>
  say({ news: 'frontendEnded', how }),
);
const handlers = handlersFor(frontend, backends, async () => {
  await relay({ host: '127.0.0.1', port: ports.store }, { path: sockets.store });
  return `http://127.0.0.1:${ports.store}`;
});

async function leave(): Promise<void> {
  await frontend.kill();
  for (const folder of [home, exchange]) rmSync(folder, { recursive: true, force: true, maxRetries: 3 });
}

for (const signal of ['SIGINT', 'SIGTERM', 'SIGHUP']) process.on(signal, () => kit.destroy());
process.on('uncaughtException', (error) => {
  log(`the supervisor process has failed: ${error.stack}`);
  kit.destroy();
});
kit.on('close', () => void leave().finally(() => process.exit()));
createInterface(kit)
  .on('error', () => kit.destroy())
  .on('line', (line) => {
    const order: Order = JSON.parse(line);
    void carryOut(handlers, order).then(say);
  });
