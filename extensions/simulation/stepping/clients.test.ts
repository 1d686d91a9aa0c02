import { expect, test } from 'vitest';
import type { Wire } from '../../../adapters/starrocks/connection/wire.ts';
import { Cursor } from '../wire/cursor.ts';
import { Clients, StatementHeld } from './clients.ts';
import { bytesOfTurn, type Frame, readFrame, timeIn } from './frames.ts';
import { Line } from './line.ts';
import { Simulation } from './simulation.ts';
import { VirtualConnection } from './virtualConnection.ts';

const PAUSE_MS = 5_000;

/** An agent whose pause holds the first statement, and which answers all others at once. */
function pausedSimulation(): Simulation {
  const replyTo = (id: number): Frame => ({ kind: 'reply', id, payload: Buffer.alloc(0) });
  const released: Frame = { kind: 'notice', id: 0, payload: Buffer.from('released') };
  const turnAfter = (frame: Frame, nowMs: number): Buffer => {
    if (frame.kind === 'statement') {
      const notice: Frame = { kind: 'notice', id: 0, payload: Buffer.from('held\t0\nstatementHeld') };
      return bytesOfTurn([frame.id === 1 ? notice : replyTo(frame.id)], nowMs, false);
    }
    const endsPause = nowMs < PAUSE_MS && timeIn(frame) >= PAUSE_MS;
    return endsPause ? bytesOfTurn([released, replyTo(1)], PAUSE_MS, false) : bytesOfTurn([], timeIn(frame), false);
  };
  const socket: VirtualConnection = new VirtualConnection((bytes) =>
    setImmediate(() => socket.receive(turnAfter(readFrame(new Cursor(bytes)), simulation.clock.nowMs))),
  );
  const simulation = new Simulation(new Line(socket, 60_000), 0);
  return simulation;
}

function connected(hasSpare: boolean) {
  const asked: string[] = [];
  const named = (name: string): Wire => ({
    ask: async (sql) => {
      asked.push(`${name}: ${sql}`);
      return { kind: 'rows', columns: [], rows: [] };
    },
    isOpen: () => true,
    close: () => {},
  });
  const simulation = pausedSimulation();
  const clients = new Clients(simulation, named('first'));
  clients.spare = hasSpare ? named('spare') : undefined;
  return { simulation, clients, wire: clients.wire(true), asked };
}

test('while a statement is held the next ones use the spare connection, and no time passes', async () => {
  const { simulation, clients, wire, asked } = connected(true);

  await expect(wire.ask('held')).rejects.toThrow(StatementHeld);
  await wire.ask('meanwhile');
  expect([simulation.clock.nowMs, clients.isBusy, simulation.notices.blocksViews]).toEqual([0, true, true]);

  await clients.settle();
  await wire.ask('later');
  expect([simulation.clock.nowMs, clients.isBusy]).toEqual([PAUSE_MS, false]);
  expect(asked).toEqual(['first: held', 'spare: meanwhile', 'first: later']);
});

test('a suspended command goes on after the pause, and then the views can be read again', async () => {
  const { simulation, clients, wire, asked } = connected(true);

  await clients.suspendable(() => wire.ask('held').then(() => wire.ask('its rest')));
  await clients.suspendable(() => wire.ask('meanwhile'));
  expect([simulation.clock.nowMs, simulation.notices.blocksViews]).toEqual([0, true]);

  await clients.settle();
  expect([simulation.clock.nowMs, simulation.notices.blocksViews]).toEqual([PAUSE_MS, false]);
  expect(asked).toEqual(['first: held', 'spare: meanwhile', 'first: its rest']);
});

test('without a spare connection a held statement is waited for', async () => {
  const { simulation, wire } = connected(false);

  await wire.ask('held');

  expect([simulation.clock.nowMs, simulation.notices.blocksViews]).toEqual([PAUSE_MS, false]);
});
