import { expect, test } from 'vitest';
import { valueTexts } from './sentences.ts';

test('long values keep the place where they differ', () => {
  const start = 'NORMAL, '.repeat(40);
  expect(valueTexts({ base: `${start}CLONE`, target: `${start}DECOMMISSION` })).toEqual([
    expect.stringMatching(/^\.\.\. .*CLONE$/),
    expect.stringMatching(/^\.\.\. .*DECOMMISSION$/),
  ]);
});
