import { expect, test } from 'vitest';
import { connect } from '../../adapters/starrocks/adapter.ts';
import type { Owner } from '../../adapters/starrocks/live/owner.ts';
import { useServer } from '../../adapters/testing/servers.ts';
import { executeScenario } from '../../engine/index.ts';
import { testScenario } from '../../engine/testing/index.ts';
import { vouchBy } from '../../extensions/simulation/launching/owner.ts';
import { profiles } from '../../model/profile.ts';
import type { Property } from '../../properties/questions/index.ts';

const { server } = useServer('starrocks-main', { clock: 'real' });
const profile = profiles['starrocks-main'];
const unused = () => Promise.reject(new Error('no scenario of this test needs that'));

/** Judges a second of waiting by a property that always objects, while the backends refuse so many tasks that they do not know. */
async function judgedWith(refusals: number) {
  const notOffered = new Map([['a task of type 22', 1]]);
  const owner: Owner = {
    shape: async () => undefined,
    startBackend: unused,
    beginLoad: unused,
    endLoad: unused,
    prepareLoad: unused,
    enlist: async () => undefined,
    sightings: async () => [],
    vouch: () => vouchBy(notOffered),
  };
  const objecting: Property = {
    id: 'XX-1',
    title: 'a demand',
    clauses: ['R01'],
    level: 'must',
    suite: 'replication',
    needs: [],
    form: 'step',
    of: 'all',
    judge: (_, say) => {
      notOffered.set('a task of type 22', 1 + refusals);
      say.violated('wrong', 'it is wrong');
    },
  };
  const adapter = await connect(`mysql://root@${server.host}:${server.port}/`, {
    profile,
    allowDestructive: true,
    live: { profile, owner },
  });
  const scenario = testScenario([{ do: 'advance', seconds: 1 } as const], {
    profile: profile.name,
    topology: adapter.topology ?? expect.unreachable(),
  });
  return executeScenario(adapter, scenario, [objecting], profile).finally(() => adapter.close());
}

test('what a property finds after the backends have refused something that they do not know is no finding', {
  tags: 'long',
}, async () => {
  expect((await judgedWith(0)).failures).toHaveLength(1);
  const { failures, interrupted } = await judgedWith(1);
  expect(failures).toEqual([]);
  expect(interrupted?.message).toContain('a task of type 22');
});
