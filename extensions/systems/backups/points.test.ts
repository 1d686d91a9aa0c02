import { expect, test } from 'vitest';
import { formOf } from './interception.ts';
import { byPriority, pointsOf } from './points.ts';

test('the temporary files of Python have one form', () => {
  expect(['nonce-t_a9kq3z.tmp', 'nonce-7hakq3zb.tmp', 'manifest.tmp'].map(formOf)).toEqual([
    'nonce-*.tmp',
    'nonce-*.tmp',
    'manifest.tmp',
  ]);
});

test('the faults that share the forms leave none out, and no form comes twice before the last has come', () => {
  const texts = [...'ghijklmnopqrstu'].flatMap((name) => [1, 2, 3].map((nth) => `write ${name}/${nth}`));
  const points = pointsOf(texts.map((text, nth) => ({ number: nth + 1, text, kind: 'put' })));
  const sharing = ['kill', 'refuse', 'refuse-rest'] as const;
  const orders = sharing.map((fault) => byPriority(points, fault, sharing));
  expect(new Set(orders.flatMap(({ share }) => [...share].map(({ like }) => like))).size).toBe(15);
  // The last two requests are always tried, whatever their forms.
  for (const { all } of orders) expect(new Set([...all].slice(0, 16).map(({ like }) => like)).size).toBe(15);
});
