import { expect, test } from 'vitest';
import { RemoteFailure } from '../wire/thriftCalls.ts';
import { NotOffered, refusalOf } from './refusal.ts';
import { viewRows } from './views.ts';

test.each([
  [new RemoteFailure('Internal error'), false],
  [new Error('Invalid method name'), true],
])('a view that ends in %s is a gap in the simulation: %s', async (error, isGap) => {
  const rows = viewRows({ name: 'tables', user: Buffer.of(0) }, { call: () => Promise.reject(error) });
  const refusal = await rows.then(() => expect.unreachable(), refusalOf);
  expect(refusal instanceof NotOffered).toBe(isGap);
});
