import { createServer, connect as openSocket, type Socket } from 'node:net';
import type { RunningServer } from '../../extensions/server/serve.ts';
import type { Listening } from './servers.ts';

/** What becomes of a statement on its way. */
const mishaps = ['lost', 'unanswered', 'halfAnswered', 'late'] as const;
type Mishap = (typeof mishaps)[number];

const LATE_MS = 20;
const COM_QUERY = 0x03;

/** A wire that does to every n-th statement or so what networks do; the same to the same ones every time. */
export interface FlakyProxy extends RunningServer {
  /** How many statements have come, and how many of them met a mishap. */
  readonly counts: { statements: number; mishaps: number };
}

/**
 * Stands between the kit and a real target and lets connections break: before a statement arrives, before its answer, in the
 * middle of it; or lets the answer come late.
 * @param share of the statements that meet one of these, from 0 to 1
 */
export async function flakyProxy(real: Listening, share: number, seed: number): Promise<FlakyProxy> {
  const counts = { statements: 0, mishaps: 0 };
  const sockets = new Set<Socket>();
  const mishapOfNext = (): Mishap | undefined => {
    counts.statements += 1;
    const draw = hashOf(counts.statements + 7919 * seed);
    if (draw % 1000 >= share * 1000) return undefined;
    counts.mishaps += 1;
    return mishaps[(draw >>> 10) % mishaps.length];
  };
  const server = createServer((client) => {
    const behind = openSocket({ host: real.host, port: real.port, noDelay: true });
    for (const socket of [client, behind]) sockets.add(socket);
    relay(client, behind, mishapOfNext);
  });
  await new Promise<void>((resolve) => server.listen(0, '127.0.0.1', resolve));
  const address = server.address();
  const port = typeof address === 'object' && address !== null ? address.port : 0;
  const close = async (): Promise<void> => {
    for (const socket of sockets) socket.destroy();
    await new Promise((closed) => server.close(closed));
  };
  return { host: '127.0.0.1', port, counts, close };
}

function relay(client: Socket, behind: Socket, mishapOfNext: () => Mishap | undefined): void {
  let mishap: Mishap | undefined;
  const cut = (): void => {
    client.destroy();
    behind.destroy();
  };
  for (const socket of [client, behind]) socket.on('error', cut).on('close', cut);
  client.on('data', (bytes: Buffer) => {
    if (isStatement(bytes)) mishap = mishapOfNext();
    if (mishap === 'lost') cut();
    else behind.write(bytes);
  });
  behind.on('data', (bytes: Buffer) => {
    if (mishap === 'unanswered') cut();
    else if (mishap === 'halfAnswered') client.write(bytes.subarray(0, bytes.length >> 1), cut);
    else if (mishap === 'late') setTimeout(() => client.write(bytes), LATE_MS);
    else client.write(bytes);
  });
}

/** The client sends a statement as the first packet of a new exchange. */
function isStatement(bytes: Buffer): boolean {
  return bytes[3] === 0 && bytes[4] === COM_QUERY;
}

/** Spreads consecutive numbers evenly and without a pattern. */
function hashOf(value: number): number {
  const mixed = Math.imul(value ^ (value >>> 15), 0x2c1b3c6d);
  return Math.imul(mixed ^ (mixed >>> 12), 0x297a2d39) >>> 1;
}
