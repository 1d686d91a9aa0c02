import { readdirSync } from 'node:fs';
import { join } from 'node:path';
import { type Adapter, carriesOut, type Hits } from '../../adapters/adapter.ts';
import {
  coverageFirst,
  OPENING_RUNS,
  oneByWeight,
  oneOf,
  seededFor,
  topicsOf,
  walkOptionsOf,
} from '../../engine/index.ts';
import { execute } from '../../extensions/compare/traces/execute.ts';
import { exploringSwarm, variation } from '../../extensions/simulation/scenarios/exploring.ts';
import { overlapScenario } from '../../extensions/simulation/scenarios/overlaps/overlap.ts';
import { readFixture } from '../../fixtures/read.ts';
import { profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { Corpus } from './corpus.ts';

/** A scenario, and the code that it has run. */
export interface Sample {
  readonly scenario: Scenario;
  readonly hits: Hits;
}

const SEED = 1_000_003;
const suites = ['replication', 'operations', 'balancing'] as const;
/** Short scenarios cost little, both to run and to shrink. */
const lengths = { swarm: 34, prefix: 32, most: 60 };
const MOST_TABLETS = 40;
/** So many runs of `certify` hold all scripted scenarios. */
const CERTIFYING_RUNS = 90;
const counterexamples = join(import.meta.dirname, '../../examples/found');

/** Searches by coverage, beginning with the present corpus, the known counterexamples and the scenarios of `certify`. */
export async function* search(adapter: Adapter, runs: number): AsyncGenerator<Sample> {
  const [corpus, profile] = [new Corpus(), adapter.behaviour ?? profiles[adapter.profile]];
  const options = walkOptionsOf({ adapter, profile, suites, length: lengths.most });
  const chooser = coverageFirst(options, [], SEED);
  const given = [
    ...(adapter.stepping?.seeds?.().scenarios ?? []),
    ...readdirSync(counterexamples)
      .filter((name) => name.endsWith('.json'))
      .map((name) => readFixture(join(counterexamples, name)).scenario),
    ...Array.from({ length: CERTIFYING_RUNS }, (_, nth) => chooser.scenarioOf(OPENING_RUNS + 1 + nth)),
  ].filter((scenario) => isSmall(scenario) && scenario.commands.every((command) => carriesOut(adapter, command)));
  const drawn = (run: number): Scenario => {
    const random = seededFor(SEED, 'corpus', run);
    const topic = oneOf(random, topicsOf([]));
    if (run % 2 === 1) return overlapScenario((run - 1) / 2, options, random);
    if (run % 4 === 0) return exploringSwarm(topic, { ...options, length: lengths.swarm }, random);
    const prefix = oneByWeight(
      random,
      corpus.prefixes(run).filter(({ length }) => length <= lengths.prefix),
    );
    return variation(prefix, topic, options, random);
  };
  for (let run = 1; run <= runs; run += 1) {
    const scenario = given[run - 1] ?? drawn(run);
    const { hits = new Map() } = await execute(adapter, { scenario, profile, checked: [], isMeasured: true });
    corpus.add(run, scenario, hits, hits.keys());
    yield { scenario, hits };
  }
}

function isSmall({ commands, topology }: Scenario): boolean {
  const isHuge = commands.some(
    (each) => each.do === 'createTable' && each.buckets * each.partitions.length > MOST_TABLETS,
  );
  return topology.sharedData === undefined && commands.length <= lengths.most && !isHuge;
}
