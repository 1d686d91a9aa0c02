import { expect, onTestFinished, test } from 'vitest';
import { Processes } from './processes.ts';

test('no command begins on a node while its power is cut, and the other nodes go on', async () => {
  const processes = new Processes();
  onTestFinished(() => processes.close());
  const echoOn = (node: string) => processes.run('echo', ['up'], { node });
  {
    using _ = processes.switchOff('a');
    await expect(echoOn('a')).rejects.toThrow('a has no power');
    expect(await echoOn('b')).toContain('up');
  }
  expect(await echoOn('a')).toContain('up');
});
