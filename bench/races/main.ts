/** Compares the kit with a hand-written test of fast-check, on the same racy stores. Both run in this process, with the same seeds. */
import { plainAdapter } from '../../adapters/module/plainSystem.ts';
import { runCampaign } from '../../engine/index.ts';
import { profiles } from '../../model/profile.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { searchByHand } from './byHand.ts';
import { type Bug, bugs, Store } from './stores.ts';

const SEEDS = [1, 2, 3, 4, 5];

const profile = profiles['documented-3.4'];

async function searchByKit(bug: Bug, seed: number): Promise<number | undefined> {
  const network = () => new Promise((resolve) => setTimeout(resolve, 5));
  const adapter = plainAdapter(
    {
      name: bug,
      fakeTimers: true,
      capabilities: ['createTable', 'load', 'query', 'crashBackend', 'restartBackend', 'exclusive'],
      open: ({ backends }) =>
        new Store(
          backends.map(({ name }) => name),
          bug,
          network,
        ),
    },
    profile,
  );
  const suites = ['quorum'] as const;
  const limits = { runs: 40, length: 100, timeLimitMs: undefined, shrinkExecutions: undefined, bail: true };
  const { counterexamples } = await runCampaign({
    adapter,
    profile,
    suites,
    properties: propertiesOf(suites),
    seed,
    ...limits,
  });
  const evidence = counterexamples[0]?.evidence;
  return evidence?.form === 'scenario' ? evidence.scenario.commands.length : undefined;
}

const rows = [];
for (const bug of bugs) {
  for (const [test, search] of Object.entries({ tabletproof: searchByKit, scheduledModelRun: searchByHand })) {
    // The sound store only shows that neither test fails anyway.
    const seeds = bug === 'none' ? SEEDS.slice(0, 1) : SEEDS;
    const steps = [];
    const start = process.cpuUsage();
    for (const seed of seeds) steps.push((await search(bug, seed)) ?? 'passes');
    const { user, system } = process.cpuUsage(start);
    rows.push({
      bug,
      test,
      steps: steps.join(', '),
      'processor ms a seed': Math.round((user + system) / 1000 / seeds.length),
    });
  }
}
console.table(rows);
