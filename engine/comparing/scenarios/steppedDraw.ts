import { type ChangedMethod, carriesOut, type SeedCorpus } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import type { Prefix } from '../../scenarios/corpus.ts';
import { oneByWeight, oneOf, type Random } from '../../scenarios/random.ts';
import { seededForRun } from '../../scenarios/seeded.ts';
import { combinations } from '../../scenarios/swarm/combinations.ts';
import { excerpt, exploringSwarm, variation } from '../../scenarios/swarm/exploring.ts';
import { type Topic, topicsOf } from '../../scenarios/swarm/topics.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import { seedsToward } from './seeds.ts';

/** What is known of the code in which two builds differ. */
export interface Guide {
  readonly changed: readonly ChangedMethod[];
  /** The source files that differ, and have no probes. */
  readonly otherFiles: readonly string[];
  /** The steps of earlier runs that have reached a rare part of it. */
  prefixes(): readonly Prefix[];
}

/** The scenario of a run. */
export interface Drawn {
  readonly scenario: Scenario;
  /** It begins as an earlier one does. */
  readonly isVariation?: true;
}

/** Variations are short, so several come in a row. */
const focus = ['aimed', 'focused', 'focused', 'varied', 'varied', 'varied'] as const;

/** Where scenarios come from, in turn. A source that has nothing is passed over. */
const round = (['corpus', 'scripted', 'swarm', 'corpus', 'scripted', 'campaign'] as const).flatMap((other) => [
  ...focus,
  other,
]);

/**
 * Draws the scenarios of successive runs for a stepped frontend with replicated tablets. It runs only some dozens in a minute, so many
 * are aimed at the change.
 * @param ofCampaign gives the nth scenario of `certify`, from 1
 */
export function* steppedScenarios(
  options: WalkOptions,
  seed: number,
  corpus: SeedCorpus,
  ofCampaign: (nth: number) => Scenario,
  guide?: Guide,
): Generator<Drawn, never> {
  const aimed = seedsToward(corpus, guide?.changed ?? []).filter(({ scenario }) => fits(scenario, options));
  const general = corpus.scenarios.filter((scenario) => fits(scenario, options));
  const scripted = combinations(options, seededForRun(seed, 0));
  const [everything, concerned] = [topicsOf([]), topicsOf(codeOf(guide))];
  const counts = { run: 1, focused: 0, swarm: 0, campaign: 0 };
  const sources: Record<(typeof round)[number], (random: Random) => Scenario | undefined> = {
    aimed: (random) => {
      const next = aimed.shift();
      return next && excerpt(next.scenario, next.length, options, random);
    },
    varied: (random) => varied(guide?.prefixes() ?? [], oneOf(random, concerned), options, random),
    scripted: () => scripted.shift(),
    corpus: () => general.shift(),
    focused: (random) => exploringSwarm(inTurn(concerned, counts.focused++), options, random),
    swarm: (random) => exploringSwarm(inTurn(everything, counts.swarm++), options, random),
    campaign: () => ofCampaign(++counts.campaign),
  };
  for (;;)
    for (const name of round) {
      const scenario = sources[name](seededForRun(seed, -counts.run));
      if (scenario === undefined) continue;
      yield { scenario, ...(name === 'varied' && { isVariation: true }) };
      counts.run += 1;
    }
}

/** The names of the changed methods and files, with their packages. */
export function codeOf(guide: Guide | undefined): string[] {
  const methods = (guide?.changed ?? []).map(({ method }) => method.file.replace(/[^/]*$/, () => method.name));
  return [...new Set(methods), ...(guide?.otherFiles ?? [])];
}

function inTurn(topics: readonly Topic[], turn: number): Topic {
  return oneOf({ below: (count) => turn % count }, topics);
}

function varied(prefixes: readonly Prefix[], topic: Topic, options: WalkOptions, random: Random): Scenario | undefined {
  const short = prefixes.filter(({ length }) => length < options.length);
  if (short.length === 0) return undefined;
  return variation(oneByWeight(random, short), topic, options, random);
}

function fits({ commands }: Scenario, options: WalkOptions): boolean {
  return commands.every((command) => carriesOut(options, command));
}
