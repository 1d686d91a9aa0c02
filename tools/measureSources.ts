import { parseArgs } from 'node:util';
import type { Adapter } from '../adapters/adapter.ts';
import { startFrontend } from '../adapters/frontend/frontend.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { type Mutant, mutants } from '../adapters/mutants/catalog.ts';
import { execute } from '../engine/comparing/index.ts';
import {
  branchesOf,
  campaignDefaults,
  newJudge,
  runSync,
  type Source,
  seededFor,
  sourcesFor,
  topicsOf,
  walkOptionsOf,
} from '../engine/index.ts';
import { type Profile, profileNamed, profiles } from '../model/profile.ts';
import type { Scenario } from '../model/scenario.ts';
import { properties } from '../properties/catalog.ts';
import type { Property } from '../properties/questions/index.ts';

/**
 * Measures what each source of scenarios finds alone, in equally many runs: `npx tsx tools/measureSources.ts [--runs N] [--frontend FOLDER]`.
 * In memory it counts the mutants that no law catches; on a stepped frontend, branches.
 */

const { values } = parseArgs({ options: { runs: { type: 'string', default: '40' }, frontend: { type: 'string' } } });
const runs = Number(values.runs);

/** What each source has found, by its name. */
const found = new Map<string, Set<string>>();

function note(source: string, things: readonly string[]): void {
  found.set(source, new Set([...(found.get(source) ?? []), ...things]));
}

/** Its first scenarios, as far as it has so many. */
function scenariosOf({ name, share, draw }: Source): readonly Scenario[] {
  const length = Math.min(runs, share(Number.MAX_SAFE_INTEGER));
  return Array.from({ length }, (_, nth) => draw(nth, seededFor(campaignDefaults.seed, name, nth)) ?? []).flat();
}

function profileOf({ profile }: Mutant): Profile {
  return (profile === undefined ? undefined : profileNamed(profile)) ?? profiles['documented-3.4'];
}

function expectedOf({ expected }: Mutant): readonly Property[] {
  return properties.filter(({ id }) => expected.includes(id));
}

function suiteOf(mutant: Mutant): string {
  return [...new Set(expectedOf(mutant).map(({ suite }) => suite))].sort().join();
}

/** Whether an expected property fails with the mutant, and none on the reference. */
function catches(scenario: Scenario, mutant: Mutant): boolean {
  const profile = profileOf(mutant);
  const fails = (planted?: Mutant): boolean => {
    const judge = newJudge(expectedOf(mutant), profile);
    runSync(memoryAdapter(profile, planted), scenario, judge, () => (judge.failures.length > 0 ? 'stop' : undefined));
    return judge.failures.length > 0;
  };
  return fails(mutant) && !fails();
}

/** Memory stands in for a stepped target, which has most sources. Each mutant meets the scenarios of its own suites. */
function catchMutants(): void {
  const planted = mutants.filter((mutant) => expectedOf(mutant).every(({ form }) => form !== 'law'));
  const groupOf = (mutant: Mutant): string => `${profileOf(mutant).name} ${suiteOf(mutant)}`;
  for (const first of new Map(planted.map((mutant) => [groupOf(mutant), mutant])).values()) {
    const [profile, group] = [profileOf(first), planted.filter((mutant) => groupOf(mutant) === groupOf(first))];
    const { capabilities } = memoryAdapter(profile);
    const options = { profile, suite: suiteOf(first), length: campaignDefaults.length, capabilities, isDense: true };
    for (const source of sourcesFor({ options })) {
      const scenarios = scenariosOf(source);
      const caught = group.filter((mutant) => scenarios.some((scenario) => catches(scenario, mutant)));
      note(
        source.name,
        caught.map(({ name }) => name),
      );
    }
  }
  process.stdout.write(`${planted.length} mutants\n`);
}

/** With the sources of a comparison that need no changed code, and its length. */
async function reachBranches(adapter: Adapter): Promise<void> {
  const profile = adapter.behaviour ?? profiles[adapter.profile];
  const options = walkOptionsOf({ adapter, profile, suites: ['replication', 'operations', 'balancing'], length: 60 });
  const [code, corpus = []] = [await adapter.stepping?.code?.(), adapter.stepping?.seeds?.().scenarios];
  if (code === undefined) throw new Error('this frontend does not list its code');
  const change = { corpus, aimed: [], topics: topicsOf([]), prefixes: () => [] };
  // Without a change, 'focused' is 'topic' with another seed.
  for (const source of sourcesFor({ options, change }).filter(({ name }) => name !== 'focused'))
    for (const scenario of scenariosOf(source)) {
      const { hits } = await execute(adapter, { scenario, profile, checked: [], isMeasured: true });
      note(
        source.name,
        branchesOf(code)
          .filter((probe) => hits?.has(probe))
          .map(String),
      );
    }
  process.stdout.write(`${branchesOf(code).length} branches\n`);
}

if (values.frontend === undefined) catchMutants();
else {
  const adapter = await startFrontend(values.frontend, { clock: 'virtual', frontends: 1, mustBeConfined: true });
  await reachBranches(adapter).finally(() => adapter.close());
}
for (const [name, own] of found) {
  const alone = [...own].filter((each) => [...found.values()].every((other) => other === own || !other.has(each)));
  const named = values.frontend === undefined ? ` ${alone.join(' ')}` : '';
  process.stdout.write(`${name}: ${own.size}, alone ${alone.length}${named}\n`);
}
