import { cutAfter } from '../../../engine/scenarios/edits.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { counted } from '../../../model/util/words.ts';
import type { Run } from '../examining/examiner.ts';
import { type ShrinkLimits, shrunk } from '../examining/shrink.ts';
import type { Pair } from '../traces/pair.ts';
import { type Acceptance, comparedPromises, opposite, type Side, type Symptom } from '../types.ts';
import { planFor, planFrom } from './plans.ts';
import { type Route, routeTo } from './releases.ts';
import {
  type Exchange,
  exchanged,
  handoverIn,
  hasRestore,
  type Plan,
  trialOf,
  type UpgradeFailure,
  type UpgradeTrial,
} from './trial.ts';

/** Each shorter scenario takes three runs. */
const MOST_CANDIDATES = 8;
/** A failure after a take-over must recur under each of these schedules, since chance leads to bugs that both builds have. */
const SCHEDULES = [1, 3, 5, 7];

/** A trial that shows a failure. */
interface Shown extends UpgradeTrial {
  readonly failure: UpgradeFailure;
}

/** Gives each of two frontends the other's journal and image, and lets it take over from there. */
export class Upgrades {
  readonly symptoms: Symptom[] = [];
  readonly counts = { readings: 0, takeOvers: 0, restores: 0 };
  readonly #pair: Pair;
  readonly #budget: ShrinkLimits;
  /** By the kind of each symptom. */
  readonly #shown = new Map<string, Shown>();
  readonly #excluded = new Set<string>();
  readonly #accepted: readonly Acceptance[];
  #untried = 0;

  constructor(pair: Pair, budget: ShrinkLimits, accepted: readonly Acceptance[] = []) {
    this.#pair = pair;
    this.#budget = { ...budget, executions: Math.min(budget.executions, MOST_CANDIDATES) };
    this.#accepted = accepted;
  }

  /** What was not tried. */
  get remarks(): string[] {
    const untried = `the metadata could not be handed over in ${counted(this.#untried, 'attempt')} at an upgrade or downgrade`;
    return [...this.#excluded, ...(this.#untried > 0 ? [untried] : [])];
  }

  /** The nth plan of a seed, from 0. It is made of a run of the search, if one is given and has reached changed code. */
  plan(seed: number, nth: number, run?: Run, steps?: number): Plan {
    return (run && planFrom(this.#pair, seed, run, steps)) ?? planFor(this.#pair, seed, nth);
  }

  /** Tries both directions. */
  async try(plan: Plan): Promise<void> {
    const trial = await trialOf(this.#pair, plan);
    const routes = this.#routesIn(trial);
    const exchanges = await this.#pair.both(async (build) => {
      const route = routes.find(({ reader }) => this.#pair[reader] === build);
      return route && exchanged(this.#pair, trial, route.reader);
    });
    for (const route of routes) {
      const exchange = exchanges[route.reader];
      if (exchange === undefined) this.#untried += 1;
      else await this.#follow(trial, route, exchange);
    }
  }

  /** Whether a fresh process shows one of the symptoms too. */
  async showsAfresh({ kind, incompatibility }: Symptom): Promise<boolean> {
    const shown = this.#shown.get(kind);
    if (shown === undefined || incompatibility === undefined) return false;
    return (await this.#showing(shown, incompatibility.reader, shown.failure, true)) !== undefined;
  }

  #routesIn({ own }: UpgradeTrial): Route[] {
    const versions = { base: own.base.handover?.version ?? '', target: own.target.handover?.version ?? '' };
    const routes = [routeTo('target', versions), routeTo('base', versions)];
    for (const { reader } of routes.filter(({ support }) => support === 'excluded'))
      this.#excluded.add(
        `StarRocks allows no downgrade from ${versions[opposite[reader]]} to ${versions[reader]}, so none was tried`,
      );
    return routes.filter(({ support }) => support !== 'excluded');
  }

  /** Follows up the first failure of each promise. The others are mostly its effects. */
  async #follow(trial: UpgradeTrial, route: Route, { failures, hasTakenOver }: Exchange): Promise<void> {
    this.counts.readings += 1;
    this.counts[hasRestore(trial.scenario) ? 'restores' : 'takeOvers'] += Number(hasTakenOver);
    const isAccepted = (each: UpgradeFailure): boolean =>
      !isViolation(route, each) && this.#accepted.some(({ kind }) => kind === kindOf(route, each));
    const firstOf = (promise: keyof typeof comparedPromises): UpgradeFailure | undefined =>
      failures.find((each) => each.property === comparedPromises[promise].id && !isAccepted(each));
    for (const failure of [
      firstOf('journal'),
      firstOf('image'),
      firstOf(trial.startsFrom) ?? firstOf('takeOver') ?? firstOf('restore'),
    ]) {
      if (failure === undefined || this.#shown.has(kindOf(route, failure))) continue;
      const shown = await this.#examined({ ...trial, failure }, route.reader);
      if (shown === undefined) continue;
      this.#shown.set(kindOf(route, failure), shown);
      this.symptoms.push(symptomOf(route, shown));
    }
  }

  async #examined(given: Shown, reader: Side): Promise<Shown | undefined> {
    const { failure, startsFrom } = given;
    if (failure.property === comparedPromises.restore.id) return given;
    if (failure.property === comparedPromises.takeOver.id)
      return (await this.#isUsual(given, reader)) ? given : undefined;
    const show = async (scenario: Scenario) =>
      handoverIn(scenario) < 0
        ? undefined
        : this.#showing(await trialOf(this.#pair, { scenario, startsFrom }), reader, failure);
    return shrunk({ ...given, scenario: cutAfter(given.scenario, failure.index) }, show, this.#budget);
  }

  async #isUsual({ scenario, startsFrom, failure }: Shown, reader: Side): Promise<boolean> {
    for (const number of SCHEDULES) {
      const trial = await trialOf(this.#pair, {
        scenario,
        startsFrom,
        schedule: { number, from: handoverIn(scenario) },
      });
      if ((await this.#showing(trial, reader, failure)) === undefined) return false;
    }
    return true;
  }

  async #showing(
    trial: UpgradeTrial,
    reader: Side,
    { kind }: UpgradeFailure,
    isFresh = false,
  ): Promise<Shown | undefined> {
    const failure = (await exchanged(this.#pair, trial, reader, isFresh))?.failures.find((each) => each.kind === kind);
    return failure && { ...trial, failure };
  }
}

function kindOf({ direction }: Route, { kind }: UpgradeFailure): string {
  return `${direction}: ${kind}`;
}

/** Nothing promises that a snapshot can be restored by another build. */
function isViolation({ support }: Route, { isGuessed, property }: UpgradeFailure): boolean {
  return support === 'promised' && isGuessed !== true && property !== comparedPromises.restore.id;
}

function symptomOf(route: Route, shown: Shown): Symptom {
  const [{ direction, reader }, { isGuessed: _, ...failure }] = [route, shown.failure];
  return {
    ...{ kind: kindOf(route, failure), run: 0, source: `the ${direction}`, aspects: [failure.kind], fixes: [] },
    breaks: isViolation(route, shown.failure) ? [failure] : [],
    incompatibility: { direction, reader, scenario: cutAfter(shown.scenario, failure.index), failure },
  };
}
