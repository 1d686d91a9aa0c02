import { once } from 'node:events';
import { connect, createServer, type Socket } from 'node:net';
import timers from 'node:timers/promises';
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isWhole } from '../../testing/effort.ts';
import { currentProcess } from '../process.ts';
import { expectAsOnNode } from '../testing/differential.ts';
import { serving } from './testing.ts';

const actions = {
  write: (socket: Socket, log: string[]) => {
    const hasRoom = socket.write('abc', (error) => log.push(`written ${codeOf(error)}`));
    log.push(`has room ${hasRoom}`);
  },
  writeTogether: (socket: Socket) => {
    socket.cork();
    socket.write('ä', 'latin1');
    socket.write(Buffer.from('x'));
    socket.write('6869', 'hex');
    socket.uncork();
  },
  writeAndDestroy: (socket: Socket) => {
    socket.write('1');
    socket.write('2', () => socket.destroy());
  },
  end: (socket: Socket) => socket.end(),
  endWithData: (socket: Socket) => socket.end('bye'),
  destroy: (socket: Socket) => socket.destroy(),
  reset: (socket: Socket) => socket.writableEnded || socket.resetAndDestroy(),
  pause: (socket: Socket) => socket.pause(),
  resume: (socket: Socket) => socket.resume(),
} satisfies Record<string, (socket: Socket, log: string[]) => unknown>;

const programs = fc.record({
  allowHalfOpen: fc.boolean(),
  steps: fc.array(fc.record({ side: fc.constantFrom(0, 1), action: fc.constantFrom(...Object.entries(actions)) }), {
    maxLength: 8,
  }),
});
type Program = typeof programs extends fc.Arbitrary<infer Value> ? Value : never;

function codeOf(error: NodeJS.ErrnoException | null | undefined): string {
  return error ? `${error.code} ${error.syscall} ${error.errno} ${error.message}` : 'ok';
}

/** TCP keeps no borders between writes, so bytes that follow each other count as one entry. */
function watched(socket: Socket): string[] {
  const log: string[] = [];
  socket.on('data', (bytes: Buffer) => {
    log.push(`${log.at(-1)?.startsWith('data') ? log.pop() : 'data '}${bytes.toString('hex')}`);
  });
  for (const event of ['end', 'finish']) socket.on(event, () => log.push(event));
  socket.on('error', (error) => log.push(`error ${codeOf(error)}`));
  socket.on('close', (hadError) => log.push(`close ${hadError} ${socket.bytesRead}`));
  return log;
}

function run({ allowHalfOpen, steps }: Program): Promise<string[][]> {
  const server = createServer({ allowHalfOpen, noDelay: true });
  return serving(server, async (port) => {
    const client = connect({ port, host: '127.0.0.1', allowHalfOpen, noDelay: true });
    const [[accepted]] = await Promise.all([once(server, 'connection'), once(client, 'connect')]);
    const sides = [client, accepted].map((socket: Socket) => ({ socket, log: watched(socket) }));
    for (const { side, action } of steps) {
      const { socket, log } = sides[side] ?? expect.unreachable();
      action[1](socket, log);
      await settle();
    }
    const logs = sides.map(({ socket, log }) => [...log, socket.readyState]);
    for (const { socket } of sides) socket.destroy();
    return logs;
  });
}

/** The kernel hands a packet on the loopback over within the call that sends it, so some turns are enough. A simulated one takes time. */
async function settle(): Promise<void> {
  if (currentProcess() !== undefined) await timers.setTimeout(50);
  for (let count = 0; count < 12; count += 1) await timers.setImmediate();
}

test('generated programs see the same on simulated sockets as on real ones', () =>
  expectAsOnNode(programs, async (program, log) => log('both ends', await run(program)), {
    runs: isWhole ? 2000 : 30,
  }));
