import { memoryAdapter } from '../adapters/memory.ts';
import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { median } from '../bench/rounds.ts';
import { campaignDefaults, newJudge, OPENING_RUNS, runSync } from '../engine/index.ts';
import { scenariosOnReference } from '../engine/selfCheck/mutation.ts';
import { type Profile, profileNamed, profiles } from '../model/profile.ts';
import type { Scenario } from '../model/scenario.ts';
import { properties } from '../properties/catalog.ts';
import { type Property, suites } from '../properties/questions/index.ts';

/**
 * Measures what choosing the opening runs of a campaign is worth: `npx tsx tools/runsToCatch.ts [SEEDS]`. Every planted fault that
 * no law catches meets the scenarios that are chosen for the reference, and as many that are left to chance.
 */

const seeds = Array.from({ length: Number(process.argv[2] ?? 5) }, (_, nth) => nth + 1);
const judged = properties.filter(({ form }) => form !== 'law');
const laws = new Set(properties.filter(({ form }) => form === 'law').map(({ id }) => id));
const faults = mutants.filter(({ expected }) => !expected.some((id) => laws.has(id)));

/** The opening scenarios of a campaign over all suites that seeks to exercise these properties. */
function scenariosOf(profile: Profile, seed: number, sought: readonly Property[]): Scenario[] {
  const scenarioOf = scenariosOnReference({ ...campaignDefaults, profile, seed }, { suite: suites.join() }, sought);
  return Array.from({ length: OPENING_RUNS }, (_, nth) => scenarioOf(nth + 1));
}

function profileOf({ profile }: Mutant): Profile {
  return (profile === undefined ? undefined : profileNamed(profile)) ?? profiles['documented-3.4'];
}

/** The number of the first scenario in which an expected property fails; infinite if there is none. */
function runsToCatch(fault: Mutant, scenarios: readonly Scenario[]): number {
  const profile = profileOf(fault);
  const expected = judged.filter(({ id }) => fault.expected.includes(id));
  const nth = scenarios.findIndex((scenario) => {
    const judge = newJudge(expected, profile);
    runSync(memoryAdapter(profile, fault), scenario, judge, () => (judge.failures.length > 0 ? 'stop' : undefined));
    return judge.failures.length > 0;
  });
  return nth < 0 ? Number.POSITIVE_INFINITY : nth + 1;
}

function runsOfAll(seed: number, sought: readonly Property[]): number[] {
  return [...new Set(faults.map(profileOf))].flatMap((profile) => {
    const scenarios = scenariosOf(profile, seed, sought);
    return faults.filter((fault) => profileOf(fault) === profile).map((fault) => runsToCatch(fault, scenarios));
  });
}

for (const [name, sought] of Object.entries({ chosen: judged, 'by chance': [] })) {
  const bySeed = seeds.map((seed) => runsOfAll(seed, sought));
  const all = bySeed.flat();
  const percent = Math.round((100 * all.filter(Number.isFinite).length) / all.length);
  process.stdout.write(
    `${name}: median ${median(all)} (by seed ${bySeed.map(median).join(', ')}), ` +
      `${percent} % of ${faults.length} mutants within ${OPENING_RUNS} runs\n`,
  );
}
