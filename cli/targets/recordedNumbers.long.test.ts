import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';

test('a recording of a tuned cluster keeps its numbers when a list of deviations is given', async () => {
  const folder = tempFolder();
  const target = `recording:${join(import.meta.dirname, '../../fixtures/frontends/main-episodes.jsonl.gz')}`;
  const { out } = await tabletproof([
    'certify',
    '--target',
    target,
    '--deviations',
    'starrocks-main',
    '--verbose',
    '--out',
    join(folder, 'report'),
  ]);
  // With the default numbers no task of this run has waited long enough to rise.
  expect(out).toContain('SC-5 (never rises) is known, seen');
});
