import { expect, test, vi } from 'vitest';
import type { Answer } from '../../../../adapters/starrocks/connection/wire.ts';
import { Daemons } from './daemons.ts';

const answering = (answer: Answer) => ({ ask: async () => answer });
const printing = (text: string) => answering({ kind: 'rows', columns: ['result'], rows: [[text]] });

test('a script that fails or finds nothing is told once, with its cause and what follows from it', async () => {
  const tell = vi.fn();
  const daemons = new Daemons(tell);
  const refusing = answering({ kind: 'error', errno: 1064, message: 'scripts are disabled' });

  const worked = [
    await daemons.run('hastenBin', refusing),
    await daemons.run('hastenBin', refusing),
    await daemons.run('hastenCheckpoints', printing('foundfound')),
    await daemons.run('wakeScheduler', printing('')),
  ];

  expect(worked).toEqual([false, false, true, false]);
  expect(daemons.remarks()).toEqual([
    expect.stringMatching(/recycle bin.*may go unnoticed.*scripts are disabled/),
    expect.stringMatching(/scheduler.*no such thread/),
  ]);
  expect(tell.mock.calls.flat()).toEqual(daemons.remarks());
});
