import { expect, test } from 'vitest';
import { plainCluster } from '../../model/plainCluster.ts';
import { Corpus } from './corpus.ts';

test('a prefix weighs less with each run that hits its probe, and nothing after eight', () => {
  const [corpus, scenario] = [
    new Corpus(),
    { profile: 'documented-3.4', suite: 'replication', topology: plainCluster(3), commands: [], choices: [] } as const,
  ];
  for (let run = 100; run > 0; run -= 1)
    corpus.add(run, scenario, new Map([[run % 10 === 0 ? 1 : 2, run % 10 === 0 ? 5 : 0]]), [1, 2]);
  expect(corpus.prefixes(19)).toEqual([{ scenario, length: 5, weight: 64 }]);
  expect(corpus.prefixes(20).map(({ weight }) => weight)).toEqual([16, 16]);
  expect(corpus.prefixes(80)).toEqual([]);
});
