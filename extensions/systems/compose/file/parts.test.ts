import { expect, test } from 'vitest';
import { clusterOf } from '../testing/projects.ts';
import { clustersIn } from './cluster.ts';
import { placeOf } from './read.ts';

const services = {
  web: { image: 'example/shop:1' },
  jobs: { image: 'valkey/valkey:9', depends_on: { tuning: {} } },
  tuning: { image: 'busybox' },
};
const jobs = { client: 'redis', nodes: ['jobs'] };

const clustersWith = (keys: object) => clustersIn(clusterOf(services, keys).files);

test('a further store has its own keys, and starts only what it needs', () => {
  const [first, further] = clustersWith({ budget: { lostMs: 5 }, stores: { jobs: { ...jobs, settleMs: 9000 } } });
  expect([first.block.budget, first.block.settleMs]).toEqual([{ lostMs: 5 }, undefined]);
  expect([further?.block.budget, further?.block.settleMs]).toEqual([undefined, 9000]);
  expect(Object.keys(further?.project.services ?? {})).toEqual(['jobs', 'tuning']);
  expect(further && placeOf(further.files, '/x-tabletproof/nodes')).not.toBe(
    placeOf(first.files, '/x-tabletproof/nodes'),
  );
});

test('a declared cache is not tested', () => {
  expect(clustersWith({ stores: { jobs }, caches: ['jobs'] })).toHaveLength(1);
});

test.each([
  [{ stores: { jobs: { ...jobs, nodes: ['job'] } } }, /job is no service that is started/],
  [{ stores: { jobs: { ...jobs, bucket: 'uploads' } } }, /the client redis has no bucket/],
  [{ stores: { jobs: { ...jobs, stores: {} } } }, /stores/],
  [{ stores: { A: jobs } }, /that no other store has/],
  [{ stores: { 'my jobs': jobs } }, /a name of letters/],
  [{ caches: ['job'] }, /job is no service/],
  [{ caches: ['a'] }, /a is a node of the first store/],
])('%j is refused', (keys, refusal) => {
  expect(() => clustersWith(keys)).toThrow(refusal);
});
