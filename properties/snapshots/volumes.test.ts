import { expect, test } from 'vitest';
import { folder } from './testing/looks.ts';
import { act, judged, off, on, wait } from './testing/runs.ts';

const switched = (jobs: string) => [off(jobs), act({ do: 'enableSnapshots', volume: 'v2' }, jobs)];

test.each([
  ['SNAPSHOTING', true, { switchedOnBeforeUpload: true }],
  ['UPLOADING', true, {}],
  ['SNAPSHOTING', false, {}],
])('a job in %s, switched to another volume: %s, whose folder lies there, fails with %j', (state, switches, facts) => {
  const elsewhere = wait(9, '1:FINISHED', { bucket: { folders: [folder(1, { volume: 'v2' })] } });
  const said = judged('SN-12', [on, wait(100, `1:${state}`), ...(switches ? switched(`1:${state}`) : []), elsewhere]);

  expect([said.kinds, said.facts]).toEqual([['folder on another volume'], facts]);
});
