import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isRunning } from './processes.ts';
import { runProgram } from './starrocks/live/hooks/runProgram.ts';
import { startProgram } from './stdio/program.ts';
import { simulateWindows } from './testing/windows.ts';

const hanging = [process.execPath, '-e', 'console.log(process.pid); setTimeout(() => console.log("survived"), 30_000)'];

test('on Windows a program that does not answer is killed', async () => {
  simulateWindows();
  const program = startProgram(hanging, {});
  const id = Number(await program.exchange('who', 60_000));
  await expect(program.exchange('more', 1)).rejects.toMatchObject({ fault: 'timeout' });
  await expect.poll(() => isRunning(id), { timeout: 20_000 }).toBe(false);
});

test('on Windows a fault hook that takes too long is killed', async () => {
  simulateWindows();
  expect(await runProgram(hanging, 1, {})).toMatchObject({
    kind: 'failed',
    printed: expect.not.stringContaining('survived'),
  });
});

test('a program that the system refuses at once is unreachable', () => {
  expect(() => startProgram([join(process.execPath, 'below-a-file')], {})).toThrow(
    expect.objectContaining({ fault: 'unreachable' }),
  );
});
