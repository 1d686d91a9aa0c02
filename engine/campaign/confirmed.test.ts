import { expect, test } from 'vitest';
import type { AsyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { asAsync, steppingLike } from '../../adapters/testing/doubles.ts';
import { createTable, query } from '../../model/commands/script.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Outcome } from '../../model/scenario.ts';
import { convention, type Property } from '../../properties/questions/index.ts';
import { runCampaign } from '../runCampaign.ts';
import { testScenario } from '../testing/index.ts';
import { mergeShards } from '../verdict/merging.ts';
import { emptyTotals } from '../verdict/result.ts';
import { tallyOf } from '../verdict/tally.ts';
import type { CampaignOptions } from './options.ts';

const profile = profiles['documented-3.4'];
const reference = memoryAdapter(profile);

const promptTables: Property = {
  ...{ id: 'XX-1', title: 'tables are created promptly', clauses: ['R01'], level: 'must', suite: 'replication' },
  needs: [],
  form: 'step',
  of: 'all',
  basis: convention('LocalMetastore', 'a table is created promptly'),
  judge: ({ command, outcome }, say) => {
    if (command.do !== 'createTable' || (outcome.kind === 'refused' && outcome.message !== 'late')) return;
    say.exercised();
    if (outcome.kind === 'refused') say.violated('late', 'a table came late');
  },
};

/** The reference, except that it refuses these kinds of commands with these messages. */
function refusing(messages: Partial<Record<Command['do'], string>>): AsyncAdapter {
  return asAsync({ ...reference, target: 'stepped' }, (session) => ({
    apply: async (command, choices): Promise<Outcome> => {
      const [outcome, message] = [session.apply(command, choices), messages[command.do]];
      return message === undefined ? outcome : { kind: 'refused', message };
    },
  }));
}

interface Build extends Partial<CampaignOptions> {
  readonly quick?: AsyncAdapter;
  readonly slow?: AsyncAdapter;
}

/** Judges a build by a list of a release, under which StarRocks' conventions bind. */
function certified({ quick = refusing({ createTable: 'late' }), slow = refusing({}), ...options }: Build = {}) {
  return runCampaign({
    adapter: { ...quick, stepping: { ...steppingLike(quick), withDefaultTimings: (use) => use(slow) } },
    known: [{ property: 'XX-9', kinds: ['other'], reason: 'a known bug', habit: 'of-the-release' }],
    ...{ profile, suites: ['replication'], properties: [promptTables] },
    ...{ seed: 1, runs: 1, length: 4, shrinkExecutions: 20, timeLimitMs: undefined },
    ...options,
  });
}

test('a convention that breaks only with short timings, and heals, is a note', async () => {
  const { verdict, counterexamples, properties } = await certified();

  expect([verdict, counterexamples]).toEqual(['conforms', []]);
  expect(properties).toMatchObject([{ verdict: 'pass', notes: [{ kind: 'late', needsShortTimings: true }] }]);
});

const scenario = testScenario([createTable(), query], { topology: plainCluster(3) });
const { basis: _, ...ownProperty } = promptTables;

test.each<[string, Build]>([
  ['it shows with default timings too', { slow: refusing({ createTable: 'late' }) }],
  ['default timings never put it to the test', { slow: refusing({ createTable: 'not yet' }) }],
  ['it does lasting harm', { quick: refusing({ createTable: 'late', query: 'no', load: 'no' }) }],
  ['it is no convention', { properties: [ownProperty] }],
  ['conventions were asked for', { conventions: true }],
  ['the fixture of a fixed bug shows it too', { earlier: [{ property: 'XX-1', scenario, source: 'XX-1-fixed' }] }],
])('it stays a violation if %s', async (_, build) => {
  expect((await certified(build)).verdict).toBe('violates');
});

test("one shard's note does not hide another's violation of the same kind", async () => {
  const [note] = (await certified()).setAside ?? [];
  const { needsShortTimings: __, ...violation } = note ?? expect.unreachable();
  const shards = [{ ...violation, needsShortTimings: true as const }, violation].map((each, nth) =>
    tallyOf({ ...emptyTotals(), counterexamples: [{ ...each, foundRun: nth + 1 }] }),
  );

  expect(mergeShards(shards).counterexamples).toEqual([{ ...violation, foundRun: 2 }]);
});
