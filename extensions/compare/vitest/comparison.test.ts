import { expect, test, vi } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { profiles } from '../../../model/profile.ts';

const profile = profiles['documented-3.4'];

test('a violation fails the first of the two tests, with its story', { tags: 'long' }, async () => {
  const declared: (() => unknown)[] = [];
  vi.doMock('vitest', () => ({
    vi,
    describe: (_name: string, declare: () => void) => declare(),
    beforeAll: (hook: () => unknown) => declared.push(hook),
    test: (_name: string, _options: object, body: () => unknown) => declared.push(body),
  }));
  const { comparison } = await import('./comparison.ts');
  vi.doUnmock('vitest');
  const target = () => memoryAdapter(profile, mutantNamed('majority-of-even-is-half'));
  comparison({ base: memoryAdapter(profile), target, suites: ['replication'], runs: 1, length: 1 });
  const [hook, promises, behaviour] = declared;
  await hook?.();
  expect(promises).toThrow(/Violation 1: .*WQ-1/);
  expect(behaviour).not.toThrow();
});
