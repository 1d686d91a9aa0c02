import { expect, onTestFinished, test, vi } from 'vitest';
import { bytesOfTurn } from './frames.ts';
import { Line } from './line.ts';
import { VirtualConnection } from './virtualConnection.ts';

test('only silence within one turn of the agent counts as a frozen JVM', async () => {
  vi.useFakeTimers();
  onTestFinished(() => void vi.useRealTimers());
  const socket = new VirtualConnection(() => undefined);
  const line = new Line(socket, 1_000);
  const answerAfter = (ms: number, nowMs: number): void => {
    vi.advanceTimersByTime(ms);
    socket.receive(bytesOfTurn([], nowMs, false));
  };
  answerAfter(900, 1);
  const second = line.turn([], 2 ** 41, false);
  answerAfter(900, 2 ** 41 - 1);
  expect((await second).nowMs).toBe(2 ** 41 - 1);
  vi.advanceTimersByTime(5_000);
  const afterRest = line.turn([], 2 ** 41, false);
  answerAfter(900, 2 ** 41);
  expect((await afterRest).nowMs).toBe(2 ** 41);
  const unanswered = line.turn([], 2 ** 41, false);
  vi.advanceTimersByTime(1_000);
  await expect(unanswered).rejects.toThrow('silent for 1 s');
});
