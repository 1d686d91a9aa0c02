import { memoryAdapter } from '../../../adapters/memory.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { isRelease, type Property, type Suite, suites } from '../../../properties/questions/index.ts';
import type { Judge } from '../../running/checker/judge.ts';
import type { Prefix } from '../../scenarios/corpus.ts';
import { oneByWeight, oneIn, type Random } from '../../scenarios/random.ts';
import { scriptedScenario } from '../../scenarios/scripts/goals/episodes.ts';
import { steppedDrill } from '../../scenarios/scripts/steppedDrills.ts';
import { chanceOfRun } from '../../scenarios/seeded.ts';
import { steppedSharedData } from '../../scenarios/sharedData/stepped/stepped.ts';
import { walkSharedDataDrill } from '../../scenarios/sharedData/walk.ts';
import { settledSwarm } from '../../scenarios/swarm/settled.ts';
import { walk, walkDrill, walkOn } from '../../scenarios/walk.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import { drawableSuites, drawSuite } from '../../scenarios/walking/suites.ts';
import { ScenarioArbitrary, type ScenarioOptions } from '../../shrinking/arbitrary.ts';
import { OPENING_RUNS } from '../jobs.ts';
import { ranked } from './candidates.ts';
import { type Preview, previewOf } from './preview.ts';

/** So many candidates are compared for a run; more are drawn while none of them shows anything new. */
const candidates = { fewest: 3, most: 30 };

/** A campaign of so many runs meets most properties by chance. Its opening seeks only what a certificate needs, among fewer candidates. */
const LONG_CAMPAIGN = 200;

/** Among so many candidates a property is sought. Some never show on a target, and only a MUST forbids a certificate. */
const patience = { must: 120, should: 20 };
const worth = { must: 10, should: 1 };

/** After the opening runs, one in so many is a drill. */
const DRILL_EVERY = 5;

/** Shared data has a single drill, which follows every tenth of the others. */
const SHARED_DATA_DRILL_EVERY = 10 * DRILL_EVERY;

/** Where the target tells its coverage, one in so many of the other runs continues a prefix. */
const CONTINUED_ONE_IN = 2;

/** A prefix may take up this share of a scenario: repeating it shows nothing new. */
const LONGEST_PREFIX = 2 / 3;

/** A scenario with a larger table is not continued, since each step would cost as much as ten others. */
const MOST_TABLETS = 100;

/** Chooses the scenarios of successive runs. */
export interface Chooser {
  /**
   * The scenario of a run, counted from 1.
   * @param prefixes of earlier scenarios, which have reached rare code of the target.
   */
  scenarioOf(run: number, prefixes?: readonly Prefix[]): Scenario;
  /** Learns what the latest run has exercised on the target. */
  note(judge: Judge): void;
}

/**
 * For each of the opening runs, tries some scenarios on the reference and takes the one that exercises most of what the target has
 * not shown yet. Every later scenario follows from the seed, its number and the prefixes alone, so that anybody can run it.
 *
 * @param properties those that the judges of the runs are made of, in the same order.
 * @param behaviour the profile that the target behaves by. A release waits before it repairs, so other scenarios make its tasks compete.
 * @param runs how many the campaign has.
 * @param choose takes one of several scenarios of a suite, for the later runs that are no drills.
 */
export function coverageFirst(
  options: ScenarioOptions,
  properties: readonly Property[],
  seed: number,
  behaviour = options.profile,
  runs = OPENING_RUNS,
  choose = (draw: () => Scenario): Scenario => draw(),
): Chooser {
  const isLong = runs >= LONG_CAMPAIGN;
  const worthSeeking = isLong ? properties.filter(({ level }) => level === 'must') : properties;
  const named = suites.filter((suite) => options.suite.split(',').includes(suite));
  const drawable = drawableSuites(named, options.capabilities);
  const sought: Sought = new Map(
    worthSeeking.filter((each) => drawable.includes(each.suite)).map((each) => [each, patience[each.level]]),
  );
  const stock = new Set<Preview>();
  // Whether a release keeps a promise late or never shows only in scenarios that wait as long as it takes.
  const isSlower = isRelease(behaviour) && !isRelease(options.profile) && behaviour.edition === options.profile.edition;
  const drawing = isSlower ? { ...options, profile: behaviour } : options;
  const chosen = (random: Random): Scenario => {
    const suite = drawSuite(drawing.suite, drawing.capabilities, random);
    return choose(() => walk(drawing, random, suite));
  };
  const draw = (run: number, random: Random, prefixes: readonly Prefix[]): Scenario => {
    const ofSnapshots = steppedSharedData(run, drawing, random);
    if (ofSnapshots !== undefined) return { ...ofSnapshots, profile: options.profile.name };
    if (run <= OPENING_RUNS && sought.size > 0)
      return bestCandidate(options, behaviour, sought, stock, random, isLong ? 1 : candidates.fewest);
    const drawn =
      run > OPENING_RUNS
        ? (drillIn(run, drawing, random) ??
          denseIn(run, drawing, random) ??
          continued(prefixes, drawing, random) ??
          chosen(random))
        : walk(drawing, random);
    return { ...drawn, profile: options.profile.name };
  };
  return {
    scenarioOf: (run, prefixes = []) =>
      new ScenarioArbitrary(options, (random) => draw(run, random, prefixes)).generate(chanceOfRun(seed, run)).value,
    note: (judge) => {
      for (const property of exercisedBy(judge, properties)) sought.delete(property);
    },
  };
}

function continued(prefixes: readonly Prefix[], options: WalkOptions, random: Random): Scenario | undefined {
  const short = prefixes.filter(
    ({ scenario, length }) => length <= LONGEST_PREFIX * options.length && !isHuge(scenario),
  );
  if (short.length === 0 || !oneIn(random, CONTINUED_ONE_IN)) return undefined;
  const { scenario, length } = oneByWeight(random, short);
  return walkOn(scenario, length, options, random);
}

function isHuge({ commands }: Scenario): boolean {
  return commands.some((each) => each.do === 'createTable' && each.buckets * each.partitions.length > MOST_TABLETS);
}

function drillIn(run: number, options: WalkOptions, random: Random): Scenario | undefined {
  const turn = (run - OPENING_RUNS - 1) / DRILL_EVERY;
  if (Number.isInteger(turn)) return walkDrill(options, random, turn);
  const sharedTurn = (run - OPENING_RUNS - 2) / SHARED_DATA_DRILL_EVERY;
  const drawn = Number.isInteger(sharedTurn) ? walkSharedDataDrill(options, random, sharedTurn) : undefined;
  return drawn && { profile: options.profile.name, suite: options.suite, ...drawn };
}

/** After each drill a stepped target gets two scripted scenarios and a swarm scenario; once all scripts have run, two swarm scenarios. Drills of its own follow the first few. */
function denseIn(run: number, options: WalkOptions, random: Random): Scenario | undefined {
  const since = run - OPENING_RUNS - 2;
  const [turn, place] = [Math.floor(since / DRILL_EVERY), since % DRILL_EVERY];
  if (options.isDense !== true) return undefined;
  if (place > 2) return place === 3 ? steppedDrill(turn, options, random) : undefined;
  const scripted = place < 2 ? scriptedScenario(2 * turn + place, options, random) : undefined;
  return scripted ?? (place === 1 ? undefined : settledSwarm(options, random, turn + place));
}

/** Properties that have not been exercised, each with the number of candidates that it is still sought in. */
type Sought = Map<Property, number>;

/** @param stock the candidates that earlier runs have passed over. It begins with some of each suite. */
function bestCandidate(
  options: WalkOptions,
  behaviour: Profile,
  sought: Sought,
  stock: Set<Preview>,
  random: Random,
  fewest: number,
): Scenario {
  const wanted = [...sought.keys()];
  const neediest = neediestSuite(sought);
  const draw = (suite: Suite): Preview =>
    previewOf(
      walk({ ...options, profile: behaviour }, random, suite),
      memoryAdapter(behaviour),
      wanted,
      options.profile,
    );
  for (const suite of stock.size === 0 ? new Set(wanted.map((each) => each.suite)) : [neediest])
    for (let nth = 0; nth < fewest; nth += 1) stock.add(draw(suite));
  let [best] = ranked(stock, (each) => gainOf(each, sought));
  let drawn = fewest;
  for (; drawn < candidates.most && gainOf(best, sought) === 0; drawn += 1) best = draw(neediest);
  losePatience(sought, neediest, drawn);
  stock.delete(best);
  return { ...best.scenario, profile: options.profile.name };
}

/** A fault seldom shows at the first occasion, so further ones count too, each less than the one before. */
function gainOf({ exercised }: Preview, sought: Sought): number {
  return [...sought.keys()].reduce(
    (sum, each) => sum + worth[each.level] * (1 - 3 / (3 + (exercised.get(each) ?? 0))),
    0,
  );
}

/** What has been sought in vain for long counts for less, so that it does not keep the other suites waiting. */
function neediestSuite(sought: Sought): Suite {
  const needOf = (suite: Suite): number =>
    [...sought].reduce(
      (sum, [property, left]) => sum + (property.suite === suite ? worth[property.level] * left : 0),
      0,
    );
  return ranked(suites, needOf)[0];
}

function losePatience(sought: Sought, suite: Suite, drawn: number): void {
  for (const [property, left] of sought) {
    if (property.suite !== suite) continue;
    if (left > drawn) sought.set(property, left - drawn);
    else sought.delete(property);
  }
}

function exercisedBy({ exercised }: Judge, properties: readonly Property[]): readonly Property[] {
  return properties.filter((_, nth) => exercised[nth] !== 0);
}
