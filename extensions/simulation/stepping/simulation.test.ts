import { setTimeout as wait } from 'node:timers/promises';
import { expect, test } from 'vitest';
import { bytesOfTurn, type Frame } from './frames.ts';
import { Line } from './line.ts';
import { Simulation } from './simulation.ts';
import { VirtualConnection } from './virtualConnection.ts';

test.each([
  ['before', () => Promise.resolve()],
  ['after', () => wait(20)],
])("a backend's timer precedes a call of the same moment, if SQL is answered %s the agent's turn", async (_, ask) => {
  const frames: Frame[] = [
    { kind: 'reply', id: 1, payload: Buffer.alloc(0) },
    { kind: 'call', id: 1, payload: Buffer.from('b1:9060\nclone') },
  ];
  const socket: VirtualConnection = new VirtualConnection(() =>
    setImmediate(() => socket.receive(bytesOfTurn(frames.splice(0), 500, false))),
  );
  const simulation = new Simulation(new Line(socket, 60_000), 0);
  const events: string[] = [];
  const { signal } = new AbortController();
  const network = simulation.newNetwork();
  await network.listen({ host: 'b1', port: 9060 }, (call) => call.on('data', () => events.push('call')), signal);
  simulation.clock.after(500, () => events.push('timer'));

  await simulation.until(simulation.admit(ask()));

  expect(events).toEqual(['timer', 'call']);
});
