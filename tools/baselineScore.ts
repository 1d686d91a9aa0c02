/**
 * Compares two ways of telling a new bug from the known ones: `node tools/baselineScore.ts [SCENARIOS]`.
 *
 * It plants each mutant into the model of StarRocks' main branch, and checks the result twice: with that branch's list of known
 * deviations, and with the unchanged model as a baseline. It prints how many mutants each way reports. Both ways get the
 * mutant's laws, its stored case, and as many random scenarios as the argument says.
 */

import { memoryAdapter } from '../adapters/memory.ts';
import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { runCampaign } from '../cli/runCampaign.ts';
import { type CampaignOptions, campaignDefaults, coverageFirst, isTolerated } from '../engine/index.ts';
import { corpus } from '../fixtures/corpus.ts';
import { deviationsOf } from '../fixtures/deviations/habits/catalog.ts';
import { profiles } from '../model/profile.ts';
import type { Scenario } from '../model/scenario.ts';
import { properties, propertiesWithSafety } from '../properties/catalog.ts';

const profile = profiles['documented-3.4'];
const main = profiles['starrocks-main'];
const baseline = memoryAdapter(main);
const known = deviationsOf(main);
const stored = corpus().flatMap(({ replayable }) => (replayable.form === 'law' ? [] : replayable.fixture));
const drawn = new Map<string, readonly Scenario[]>();

function drawnFor(suite: string): readonly Scenario[] {
  const { length, seed } = campaignDefaults;
  const chooser = coverageFirst({ profile, suite, length, capabilities: baseline.capabilities }, [], seed, main);
  const scenarios =
    drawn.get(suite) ?? Array.from({ length: Number(process.argv[2] ?? 0) }, (_, nth) => chooser.scenarioOf(nth + 1));
  drawn.set(suite, scenarios);
  return scenarios;
}

function campaignOf(mutant: Mutant): CampaignOptions {
  const suites = [...new Set(properties.filter(({ id }) => mutant.expected.includes(id)).map(({ suite }) => suite))];
  const judged = propertiesWithSafety(suites).filter(({ form, id }) => form !== 'law' || mutant.expected.includes(id));
  const property = judged.find(({ form }) => form !== 'law')?.id ?? '';
  const own = stored.filter((each) => each.mutant === mutant.name).map(({ scenario }) => scenario);
  return {
    ...campaignDefaults,
    adapter: memoryAdapter(main, mutant),
    profile,
    suites,
    properties: judged,
    earlier: [...own, ...drawnFor(suites.join())].map((scenario) => ({ property, scenario })),
    runs: 0,
    timeLimitMs: undefined,
    conventions: true,
    bail: true,
  };
}

const counts = { mutants: 0, list: 0, baseline: 0 };
for (const mutant of mutants.filter((each) => each.profile !== 'documented-4.0')) {
  const campaign = campaignOf(mutant);
  const { counterexamples } = await runCampaign({ ...campaign, known, shrinkExecutions: 0 });
  const isListed = counterexamples.some((each) => !isTolerated(known, each));
  const isNew = (await runCampaign({ ...campaign, baseline, shrinkExecutions: 100 })).verdict === 'violates';
  if (isListed !== isNew) process.stdout.write(`only the ${isNew ? 'baseline' : 'list'} reports ${mutant.name}\n`);
  counts.mutants += 1;
  counts.list += Number(isListed);
  counts.baseline += Number(isNew);
}
process.stdout.write(`${JSON.stringify(counts)}\n`);
