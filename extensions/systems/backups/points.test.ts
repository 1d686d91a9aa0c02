import { expect, test } from 'vitest';
import { formOf } from './interception.ts';
import { byPriority, pointsOf } from './points.ts';

test('the temporary files of Python have one form', () => {
  const drawn = ['t_a9kq3z', '7hakq3zb', 'zoclpfbz', '_oclpfb_'];
  expect(new Set(drawn.map((name) => formOf(`nonce-${name}.tmp`)))).toEqual(new Set(['nonce-*.tmp']));
  expect(new Set(drawn.map((name) => formOf(`repo/tmp${name}`)))).toEqual(new Set(['repo/*']));
  expect(formOf('repo/manifest.tmp')).toBe('repo/manifest.tmp');
});

test('the faults that share the forms leave none out, and no form comes twice before the last has come', () => {
  const texts = [...'ghijklmnopqrstu'].flatMap((name) => [1, 2, 3].map((nth) => `write ${name}/${nth}`));
  const points = pointsOf(texts.map((text, nth) => ({ number: nth + 1, text, kind: 'put' })));
  const sharing = ['kill', 'refuse', 'refuse-rest'] as const;
  // Each fault is swept on another copy of the job, whose run begins at another request.
  const runOf = (copy: number) => points.map((point) => ({ ...point, row: (point.row + 2 + 3 * copy) % 45 }));
  const orders = sharing.map((fault, copy) => byPriority(runOf(copy), fault, sharing));
  expect(new Set(orders.flatMap(({ share }) => [...share].map(({ like }) => like))).size).toBe(15);
  // The last two requests are always tried, whatever their forms.
  for (const { all } of orders) expect(new Set([...all].slice(0, 16).map(({ like }) => like)).size).toBe(15);
});
