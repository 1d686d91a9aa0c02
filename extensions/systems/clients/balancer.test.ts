import { expect, onTestFinished, test, vi } from 'vitest';
import { balancer } from './balancer.ts';

async function nextFour(any: ReturnType<typeof balancer<string>>): Promise<string> {
  const next = () => any(async (node) => node);
  return [await next(), await next(), await next(), await next()].join('');
}

test('nodes take turns, except one that hangs', async () => {
  const any = balancer(['a', 'b', 'c']);
  expect(await nextFour(any)).toBe('abca');
  void any(() => new Promise(() => {}));
  expect(await nextFour(any)).toBe('caca');
});

test.each([
  [['a', 'b'], 'bbbb', 'abab'],
  [['a'], 'aaaa', 'aaaa'],
])('of %j, a node that has failed comes last for a second', async (nodes, atOnce, later) => {
  vi.useFakeTimers({ toFake: ['performance'] });
  onTestFinished(() => void vi.useRealTimers());
  const any = balancer(nodes);
  await expect(any(() => Promise.reject(new Error('down')))).rejects.toThrow('down');
  expect(await nextFour(any)).toBe(atOnce);
  vi.advanceTimersByTime(1000);
  expect(await nextFour(any)).toBe(later);
});
