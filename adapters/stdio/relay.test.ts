import { setTimeout } from 'node:timers/promises';
import { describe, expect, onTestFinished, test } from 'vitest';
import { startProgram } from './program.ts';

/** Repeats each line after a moment, and says so if another came meanwhile. */
const echo = `
import { createInterface } from 'node:readline';
let open = 0;
createInterface(process.stdin).on('line', (line) => {
  if (line === 'exit') process.exit(7);
  if (line === 'hang') return;
  open += 1;
  setTimeout(() => console.log(--open > 0 ? 'two at once' : line.replace('|', '\\n')), 1);
});`;

const PATIENCE_MS = 60_000;
const [shown, changed] = ['{"observation":{"é":1}}', '{"changes":{}}'];

async function started() {
  const program = startProgram([process.execPath, '--input-type=module', '-e', echo], {}, true);
  onTestFinished(() => program.close());
  expect([program.isRelayed, await program.exchange('hello', PATIENCE_MS)]).toEqual([true, 'hello']);
  const send = (lines: readonly string[], changesLeft = 10) => program.exchangeAll({ lines, changesLeft }, PATIENCE_MS);
  return { program, send };
}

// Watch mode runs on the sources, which have no relay.
describe.skipIf(process.platform === 'win32' || process.env.VITEST_MODE === 'WATCH')(
  'the relay',
  { tags: 'long' },
  () => {
    test('sends a series one request at a time', async () => {
      const { send } = await started();
      const lines = [shown, changed, 'last'];
      // A busy machine may end a series early.
      await expect.poll(() => Promise.all(send(lines)), { timeout: PATIENCE_MS }).toEqual(lines);
    });

    test.each(['{}', '{"outcome":{"kind":"indefinite"},"observation":{}}', changed])(
      'withholds what follows %s',
      async (line) => {
        const { program, send } = await started();
        expect(await Promise.all(send([line, 'exit', 'exit'], 1))).toEqual([line, undefined, undefined]);
        expect(await program.exchange('next', PATIENCE_MS)).toBe('next');
      },
    );

    test('delivers the answers before the end of the program', async () => {
      const { program, send } = await started();
      const [first] = await Promise.allSettled(send([shown, 'exit']));
      expect(first).toEqual({ status: 'fulfilled', value: shown });
      await expect(program.exchange('exit', PATIENCE_MS)).rejects.toThrow('exit code 7');
    });

    test('does not take a stray line for the next answer', async () => {
      const { program, send } = await started();
      const [, second] = await Promise.all(send([`${shown}|note`, shown]));
      expect(second).toBeUndefined();
      await setTimeout();
      await expect(program.exchange('hang', PATIENCE_MS)).rejects.toThrow('nobody had asked for: note');
    });

    test('names the request that gets no answer', async () => {
      const { program } = await started();
      const answers = program.exchangeAll({ lines: ['hang', shown], changesLeft: 1 }, 1);
      await expect(Promise.all(answers)).rejects.toThrow('to hang');
    });
  },
);
