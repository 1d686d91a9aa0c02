import { DisagreementError, TargetError } from '../../../adapters/adapter.ts';
import { findingKey } from '../../../engine/index.ts';
import type { Failure } from '../../../engine/running/checker/judge.ts';
import type { ScenarioFinding } from '../../../engine/running/findings.ts';
import { cutAfter, without } from '../../../engine/scenarios/edits.ts';
import { mayGoOnAfter } from '../../../engine/shrinking/minimize.ts';
import { failsOnReference, failsOnSoundSystem } from '../../../engine/tolerating/accusations.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { schedulesFor } from '../../simulation/virtualTime/schedules.ts';
import { RECURRENCES } from '../examining/incidents.ts';
import { type ShrinkLimits, shrunk } from '../examining/shrink.ts';
import { otherHolds } from '../traces/holds/otherPauses.ts';
import type { Pair } from '../traces/pair.ts';
import { firstOf, isShared, unmatched } from './matching.ts';
import { type Replayed, replayOn } from './replay.ts';

/** How many other schedules are tried before shrinking, after it, and at most for a failure that the target seldom shows. */
const schedules = { first: 3, least: 20, most: 60 };

/** A scenario in which the target fails, and that run. */
interface Case extends Pick<ScenarioFinding, 'scenario' | 'failure'> {
  readonly target: Replayed;
}

/** What has become of a failure that the baseline did not match at once, with its shortest scenario. */
export interface Examined extends Pick<ScenarioFinding, 'scenario' | 'failure'> {
  /**
   * `rare`: the baseline never shows it, but the target too seldom to rule out chance. `incomparable`: the baseline cannot be brought
   * to the end of the scenario, or cannot be held at its pause.
   */
  readonly age: 'old' | 'new' | 'rare' | 'incomparable';
}

/** Finds out whether the baseline can show one failure of the target. */
export class Examination {
  /** How many shorter scenarios were tried. */
  executions = 0;
  readonly #pair: Pair;
  readonly #budget: ShrinkLimits;
  readonly #failure: Failure;

  constructor(pair: Pair, budget: ShrinkLimits, failure: Failure) {
    this.#pair = pair;
    this.#budget = budget;
    this.#failure = failure;
  }

  /** @throws DisagreementError if the target does not fail again in the same scenario */
  async of(scenario: Scenario): Promise<Examined> {
    const met = await this.#repeated(scenario);
    const { base } = this.#pair;
    // Shrinking against a baseline that stops early would keep whatever stops it.
    const start = (await replayOn(base, met.scenario)).isComplete ? met : await this.#shrunk(met, async (each) => each);
    const suspect = await this.#unmatched(start);
    if (suspect === undefined || (await this.#isMatchedOtherwise(start))) return { ...start, age: 'old' };
    const best = await this.#isolated(suspect);
    return { ...best, age: await this.#ageOf(best) };
  }

  /** The shortest scenario in which the target fails so, whatever the baseline does. */
  async shortest(scenario: Scenario): Promise<Case> {
    return this.#shrunk(await this.#repeated(scenario), async (each) => each);
  }

  /** A frontend checks more after its last command, so a cut scenario can show something else. */
  async #repeated(scenario: Scenario): Promise<Case> {
    const again = (await this.#failing(cutAfter(scenario, this.#failure.index))) ?? (await this.#failing(scenario));
    if (again !== undefined) return again;
    const { target } = this.#pair.target.adapter;
    const answers = [{ about: findingKey(this.#failure), first: this.#failure.message, second: 'no such failure' }];
    throw new DisagreementError(
      `${target} differs from itself: only one of two runs of a scenario shows '${findingKey(this.#failure)}'`,
      { target, scenario, step: this.#failure.index + 1, answers },
    );
  }

  async #failing(scenario: Scenario): Promise<Case | undefined> {
    const target = await replayOn(this.#pair.target, scenario);
    const failure = firstOf(this.#failure, target);
    return failure && { scenario, failure, target };
  }

  /** The case unless the baseline matches it, at once or a moment later. It is isolated if the baseline has no failure of the kind. */
  async #unmatched(found: Case): Promise<(Case & { isIsolated: boolean }) | undefined> {
    let isIsolated = true;
    for (const scenario of [found.scenario, this.#pair.settled(found.scenario)]) {
      const runs = { base: await replayOn(this.#pair.base, scenario), target: found.target };
      if (unmatched(this.#failure, runs) === undefined) return undefined;
      isIsolated &&= !isShared(this.#failure, runs);
    }
    return { ...found, isIsolated };
  }

  async #isMatchedOtherwise({ scenario, target }: Case): Promise<boolean> {
    for (const schedule of this.#schedules(scenario, schedules.first)) {
      const base = await replayOn(this.#pair.base, scenario, schedule);
      if (unmatched(this.#failure, { base, target }) === undefined) return true;
    }
    return false;
  }

  /** Shrinking removes what brings about an old failure of the same kind, and must not bring that back. */
  #isolated(start: Case & { isIsolated: boolean }): Promise<Case> {
    let { isIsolated } = start;
    return this.#shrunk(start, async (candidate) => {
      const suspect = await this.#unmatched(candidate);
      if (suspect === undefined || (isIsolated && !suspect.isIsolated)) return undefined;
      isIsolated = suspect.isIsolated;
      return suspect;
    });
  }

  async #shrunk(start: Case, keep: (candidate: Case) => Promise<Case | undefined>): Promise<Case> {
    const { target } = this.#pair;
    const show = async (scenario: Scenario): Promise<Case | undefined> => {
      this.executions += 1;
      const candidate = await this.#failing(scenario);
      return candidate && !failsOnReference(target, this.#failure, scenario) ? keep(candidate) : undefined;
    };
    const skipIfSpoilt = (error: unknown): undefined => {
      if (error instanceof TargetError && mayGoOnAfter(error.fault, target.adapter)) return undefined;
      throw error;
    };
    const best = await shrunk(start, (scenario) => show(scenario).catch(skipIfSpoilt), this.#budget);
    return failsOnSoundSystem(target, this.#failure, best.scenario) ? start : best;
  }

  async #ageOf(found: Case): Promise<Examined['age']> {
    const [{ base, target }, patient] = [this.#pair, this.#pair.settled(found.scenario)];
    const first = await replayOn(base, found.scenario);
    const refused = first.refusedPauses.filter((index) => !found.target.refusedPauses.includes(index));
    const runs = [first];
    for (const each of [patient, ...(await otherHolds(patient, refused, found.failure, target, base))])
      runs.push(await replayOn(base, each));
    if (runs.some((run) => isShared(this.#failure, { base: run, target: found.target }))) return 'old';
    if (await this.#isSharedWithEqualAnswers(found, first)) return 'old';
    const age = await this.#ageBySchedules(found);
    const isFair = (run: Replayed) => run.isComplete && !run.refusedPauses.some((index) => refused.includes(index));
    return age === 'old' || runs.some(isFair) ? age : 'incomparable';
  }

  /** Another answer, such as a refused load, can lead only the target to an old bug. Without that command both builds come there. */
  async #isSharedWithEqualAnswers({ scenario, failure, target }: Case, base: Replayed): Promise<boolean> {
    const differing = base.answers
      .slice(0, failure.index)
      .flatMap((kind, nth) => (kind === target.answers[nth] ? [] : [nth]));
    for (let count = 1; count <= differing.length; count += 1) {
      const rest = without(scenario, new Set(differing.slice(0, count)));
      const runs = await this.#pair.both((build) => replayOn(build, rest));
      if (firstOf(this.#failure, runs.target) !== undefined && unmatched(this.#failure, runs) === undefined)
        return true;
    }
    return false;
  }

  async #ageBySchedules({ scenario, target: usual }: Case): Promise<Examined['age']> {
    const others = this.#schedules(scenario, schedules.most);
    let times = 0;
    for (const schedule of others) {
      const { base, target } = await this.#pair.both((build) => replayOn(build, scenario, schedule));
      const own = { ...usual, incidents: [...usual.incidents, ...target.incidents] };
      if (isShared(this.#failure, { base, target: own })) return 'old';
      if (firstOf(this.#failure, target) !== undefined) times += 1;
      if (times >= RECURRENCES && schedule.number >= schedules.least) return 'new';
    }
    return others.length === 0 ? 'new' : 'rare';
  }

  #schedules(scenario: Scenario, count: number) {
    return this.#pair.base.hasSchedulesFor(scenario) ? schedulesFor(0, count) : [];
  }
}
