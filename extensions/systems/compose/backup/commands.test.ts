import { PassThrough, Readable } from 'node:stream';
import { expect, test } from 'vitest';
import { LONGEST_TAIL } from '../../../host/processes/output.ts';
import { clusterOf } from '../testing/projects.ts';
import { BackupCommands } from './commands.ts';
import { layoutOf } from './layout.ts';

test('the output of a backup command is cut to its end, and a listing that long is refused', async () => {
  const backup = { service: 'job', run: 'save', list: 'ls', restore: ':' };
  const layout = layoutOf(clusterOf({ job: {} }, { nodes: ['a'], backup })) ?? expect.unreachable();
  const launch = () => ({
    input: new PassThrough(),
    output: Readable.from(['x'.repeat(3 * LONGEST_TAIL), 'end'], { objectMode: false }),
    ended: Promise.resolve(undefined),
  });
  const containerOf = () => Promise.reject(new Error('no container'));
  const commands = new BackupCommands({ launch, containerOf }, layout);
  const { output } = await commands.attempt('run');
  expect([output.length, output.slice(-3)]).toEqual([LONGEST_TAIL, 'end']);
  await expect(commands.attempt('list')).rejects.toThrow(/list prints more than \d+ characters/);
});
