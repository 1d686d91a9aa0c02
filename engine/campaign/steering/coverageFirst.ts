import { memoryAdapter } from '../../../adapters/memory.ts';
import type { Profile } from '../../../model/profile.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { lackFor } from '../../../properties/prerequisites.ts';
import { type BaseSuite, isRelease, type Property, suites } from '../../../properties/questions/index.ts';
import { basesOf } from '../../../properties/subjects.ts';
import type { Judge } from '../../running/checker/judge.ts';
import { campaignDefaults, EQUAL_RUNS } from '../../scenarios/defaults.ts';
import { isSkewedTurn, withUnequalTablets } from '../../scenarios/edits.ts';
import type { Random } from '../../scenarios/random.ts';
import { chanceFor, generateOnce } from '../../scenarios/seeded.ts';
import {
  chosenWalk,
  type Drawing,
  isSharedDataTurn,
  OPENING_RUNS,
  sourcesFor,
  turnOf,
} from '../../scenarios/sources.ts';
import { walk } from '../../scenarios/walk.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import { suitesOf } from '../../scenarios/walking/suites.ts';
import { ScenarioArbitrary, type ScenarioOptions } from '../../shrinking/arbitrary.ts';
import { ranked } from './candidates.ts';
import { type Preview, previewOf } from './preview.ts';

/** So many candidates are compared for a run; more are drawn while none of them shows anything new. */
const candidates = { fewest: 3, most: 30 };

/** A campaign of so many runs meets most properties by chance. Its opening seeks only what a certificate needs, among fewer candidates. */
const LONG_CAMPAIGN = 200;

/** Among so many candidates a property is sought. Some never show on a target, and only a MUST forbids a certificate. */
const patience = { must: 120, should: 20, outOfReach: 3 };
const worth = { must: 10, should: 1 };

/** Only these get unequal tablets. With other sizes, a script or an opening run could miss what it is there for. */
const randomSources = ['walk', 'faults', 'swarm'];

/** Chooses the scenarios of successive runs. */
export interface Chooser {
  /** The scenario of a run, counted from 1. */
  scenarioOf(run: number): Scenario;
  /** The name of the source that makes it. */
  sourceOf(run: number): string;
  /** Whether it is known beforehand to have shared data. Never so for an opening run. */
  hasSharedData(run: number): boolean;
  /** Learns what the latest run has exercised on the target. */
  note(judge: Judge): void;
}

/**
 * For each of the opening runs, tries some scenarios on the reference and takes the one that exercises most of what the target has
 * not shown yet. Every later scenario follows from the seed and its number alone, so that anybody can run it.
 *
 * @param properties those that the judges of the runs are made of, in the same order.
 * @param behaviour the profile that the target behaves by. A release waits before it repairs, so other scenarios make its tasks compete.
 * @param runs how many the campaign has.
 * @param choose takes one of several scenarios of a suite, for the later random walks.
 */
export function coverageFirst(
  options: ScenarioOptions,
  properties: readonly Property[],
  seed: number,
  behaviour = options.profile,
  runs = OPENING_RUNS,
  choose?: Drawing['choose'],
): Chooser {
  const isLong = runs >= LONG_CAMPAIGN;
  const worthSeeking = isLong ? properties.filter(({ level }) => level === 'must') : properties;
  const drawable = suitesOf(options);
  const sought: Sought = new Map(
    worthSeeking
      .filter((each) => each.check === undefined && drawable.includes(baseOf(each)))
      // No opening run prepares a load, or changes a schema on a frontend.
      .filter(({ needs }) => !needs.includes('prepareLoad'))
      .filter(({ needs }) => options.scriptsSchemaChanges !== true || !needs.includes('beginSchemaChange'))
      .map((each) => [each, patienceFor(each, options)]),
  );
  const stock = new Set<Preview>();
  // Whether a release keeps a promise late or never shows only in scenarios that wait as long as it takes.
  const isSlower = isRelease(behaviour) && !isRelease(options.profile) && behaviour.edition === options.profile.edition;
  const paced = isSlower ? { ...options, profile: behaviour } : options;
  const opening = (random: Random): Scenario =>
    sought.size === 0
      ? walk(paced, random)
      : bestCandidate(options, behaviour, sought, stock, random, isLong ? 1 : candidates.fewest);
  const drawing = { options: paced, opening, choose };
  const sources = sourcesFor(drawing);
  // A walk that has its sizes from the start draws commands that fit them, and the reference need not take its steps again.
  const skewedSources = sourcesFor({ ...drawing, options: { ...paced, isSkewed: true } });
  const equalRuns = options.isDense === true && seed === campaignDefaults.seed ? EQUAL_RUNS : 0;
  return {
    scenarioOf: (run) => {
      const { source, nth } = turnOf(sources, run);
      const isSkewed = run > equalRuns && randomSources.includes(source.name) && isSkewedTurn(nth, options);
      const sized = isSkewed ? turnOf(skewedSources, run).source : source;
      const draw = (random: Random): Scenario => ({
        ...(sized.draw(nth, random) ?? chosenWalk(drawing, random)),
        profile: options.profile.name,
      });
      const { value } = new ScenarioArbitrary(options, draw).generate(chanceFor(seed, source.name, nth));
      return isSkewed ? withUnequalTablets(value) : value;
    },
    sourceOf: (run) => turnOf(sources, run).source.name,
    hasSharedData: (run) => {
      const turn = turnOf(sources, run);
      const chance = chanceFor(seed, turn.source.name, turn.nth);
      return generateOnce(chance, (random) => isSharedDataTurn(turn, paced, random));
    },
    note: (judge) => {
      for (const property of exercisedBy(judge, properties)) sought.delete(property);
    },
  };
}

/**
 * A property has hardly ever a case on a target that lacks the commands for one, and seeking it there took most of a short campaign.
 * The scenarios of a stepped target are a fixed list, which must stay as it is.
 */
function patienceFor(property: Property, { capabilities, isDense }: WalkOptions): number {
  const isOutOfReach = isDense !== true && lackFor(property, { capabilities, unshown: [] }, false) !== undefined;
  return patience[isOutOfReach ? 'outOfReach' : property.level];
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
  const draw = (suite: BaseSuite): Preview =>
    previewOf(
      walk({ ...options, profile: behaviour }, random, suite),
      memoryAdapter(behaviour),
      wanted,
      options.profile,
    );
  for (const suite of stock.size === 0 ? new Set(wanted.map(baseOf)) : [neediest])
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
function neediestSuite(sought: Sought): BaseSuite {
  const needOf = (suite: BaseSuite): number =>
    [...sought].reduce(
      (sum, [property, left]) => sum + (baseOf(property) === suite ? worth[property.level] * left : 0),
      0,
    );
  return ranked(suites, needOf)[0];
}

function losePatience(sought: Sought, suite: BaseSuite, drawn: number): void {
  for (const [property, left] of sought) {
    if (baseOf(property) !== suite) continue;
    if (left > drawn) sought.set(property, left - drawn);
    else sought.delete(property);
  }
}

function exercisedBy({ exercised }: Judge, properties: readonly Property[]): readonly Property[] {
  return properties.filter((_, nth) => exercised[nth] !== 0);
}

/** A custom property may name a subject as its suite. */
function baseOf({ suite }: Property): BaseSuite {
  return basesOf(suite)[0];
}
