import type * as fc from 'fast-check';
import { type Finding, findingKey, type Repetition } from '../finding.ts';
import type { Driver } from '../interfaces.ts';
import { type EndMs, isOver } from '../pacing/timeLimit.ts';
import { repeat } from '../repeat.ts';
import { shrink, withoutContext } from '../shrink.ts';
import type { CaseContext } from './context.ts';
import type { CaseOracle } from './oracle.ts';
import { BRIEF_SHRINK_MS, replayAfterBailMs } from './reserves.ts';
import { type CaseFinding, type CaseSource, isSameKind } from './result.ts';
import type { CaseFailure, CaseTarget, RunOptions } from './target.ts';
import type { CaseTrial } from './workload.ts';

/** Runs cases on the target, and runs findings again on it and on its baseline. */
export class CaseDriver<Case, Run, F extends CaseFailure>
  implements Driver<CaseTrial<Case>, readonly Run[], CaseFinding<Case, F>>
{
  readonly #context: CaseContext<Case, Run, F>;
  readonly #oracle: CaseOracle<Case, Run, F>;
  /** The findings as they were before shrinking. */
  readonly #originals: CaseFinding<Case, F>[] = [];
  /** The keys of the findings that some lane is running again. */
  readonly #deciding = new Set<string>();
  /** The keys of those whose replay has begun. */
  readonly #replayed = new Set<string>();

  constructor(context: CaseContext<Case, Run, F>, oracle: CaseOracle<Case, Run, F>) {
    this.#context = context;
    this.#oracle = oracle;
  }

  async run(trial: CaseTrial<Case>, endMs: EndMs): Promise<readonly Run[]> {
    const { cases, run, source, place, isMeasurement, outlastsBail } = trial;
    const { target, options, budget, measurements } = this.#context;
    const [scenarios, planned] = [cases.map(({ value }) => value), this.#whileSearching('search', endMs)];
    // A finding in another lane can bring the end of the search forward.
    const hasEnded = (): boolean =>
      outlastsBail && budget.hasBailed
        ? budget.isInterrupted || isOver(Math.min(endMs, budget.endMs))
        : planned.isOver() || isOver(budget.searchEndMs);
    const how = { ...planned, isOver: hasEnded };
    if (!isMeasurement && !measurements.isComplete) await measurements.awaitLast(() => budget.isSearchOver);
    if (target.batch !== undefined && run > 0) return target.batch.run(scenarios, how);
    options.onCase?.(place);
    return Promise.all(
      scenarios.map((each) =>
        this.#runOnTarget(each, { ...how, ...(run > 0 && { run }), ...(isMeasurement && { isMeasurement }) }, source),
      ),
    );
  }

  /** Deciding one finding can bring up another, and other lanes go on meanwhile. */
  async retry(): Promise<void> {
    const tried = new Set<F>();
    const isWaiting = ({ failure }: Finding<Case, F>) =>
      !tried.has(failure) && !this.#deciding.has(findingKey(failure));
    const { budget, measurements } = this.#context;
    while (!budget.hasBailed && measurements.isComplete) {
      const finding = this.#oracle.withStatus('untried').find(isWaiting);
      if (finding === undefined) return;
      const key = findingKey(finding.failure);
      tried.add(finding.failure);
      this.#deciding.add(key);
      const decided = await this.#decided(finding).finally(() => this.#deciding.delete(key));
      const { failure, status, times } = this.#oracle.findingOf(finding.failure) ?? finding;
      const isOvertaken = failure !== finding.failure && (status === 'violation' || decided.status !== 'violation');
      if (!isOvertaken) this.#keep({ ...decided, times }, 'search');
    }
  }

  shrink(found: CaseFinding<Case, F>, endMs: EndMs): Promise<void> {
    const { target, budget, options } = this.#context;
    return budget.guard(async () => {
      const finding = await this.#replay(found);
      if (finding.replay === 'not reproduced') return;
      const untilMs = options.isBrief ? Math.min(endMs, performance.now() + BRIEF_SHRINK_MS) : endMs;
      const how = { ...this.#options('shrink', untilMs), executions: options.shrinkExecutions };
      this.#originals.push(finding);
      this.#keep(finding, 'shrink');
      const mildest = await this.#mildest(finding, how);
      const shrunk = await (target.batch?.shrink(mildest, how) ?? this.#shrunk(mildest, how));
      this.#keep({ ...mildest, ...shrunk }, 'shrink');
    });
  }

  /** Runs the case of a finding with ever milder faults, for as long as it still fails. */
  async #mildest(finding: CaseFinding<Case, F>, how: RunOptions): Promise<CaseFinding<Case, F>> {
    const { target } = this.#context;
    const milder = target.milder?.(finding.scenario, finding.failure);
    if (milder === undefined || how.isOver()) return finding;
    const failure = await this.#failureOn(target, { ...finding, scenario: milder }, how);
    if (failure === undefined) return finding;
    const { source: _, sourceId: _id, ...unnamed } = finding;
    const scenario = target.cut?.(milder, failure) ?? milder;
    const found = { ...unnamed, failure, scenario, ...(finding.replay && { replay: 'not finished' as const }) };
    return this.#mildest(this.#keep(found, 'shrink'), how);
  }

  /** It may be called again, for the findings that have come since. */
  confirm(): Promise<void> {
    return this.#context.budget.guard(async () => {
      for (const original of this.#originals.splice(0)) await this.#confirmShrunk(original);
      if (this.#context.target.batch === undefined) await this.retry();
      for (const finding of this.#oracle.withStatus('violation')) await this.#replay(finding);
    });
  }

  /** A shrunk case may fail only after the cases before it, or fail on the baseline too. Then the original is reported. */
  async #confirmShrunk(original: CaseFinding<Case, F>): Promise<void> {
    const { target, budget, options } = this.#context;
    const shrunk = this.#oracle.findingOf(original.failure);
    if (shrunk?.status !== 'violation' || original.scenario === shrunk.scenario) return;
    this.#keep(shrunk, 'confirm');
    const how = this.#options(shrunk.replay && !shrunk.failure.mustRecur ? 'replay' : 'confirm', budget.endMs);
    // The cases of a batch share no state, and were repeated while they were shrunk.
    const again = target.batch === undefined ? await this.#repeatOn(target, shrunk, how) : undefined;
    const onBaseline = options.baseline && (await this.#repeatOn(options.baseline, shrunk, how));
    if (((again?.runs || shrunk.replay) && !again?.failures) || onBaseline?.failures) this.#keep(original, 'confirm');
    else if (again?.failures) this.#keep(reproduced(shrunk, again), 'confirm');
  }

  /** Runs a violation on a fresh target: alone, and then after the earlier cases. It keeps those unless it fails alone. */
  async #replay(alone: CaseFinding<Case, F>): Promise<CaseFinding<Case, F>> {
    const { target, budget } = this.#context;
    const key = findingKey(alone.failure);
    if (alone.status !== 'violation' || alone.replay !== 'not finished' || this.#replayed.has(key)) return alone;
    this.#replayed.add(key);
    budget.beginShrinking();
    const how = this.#options('replay', budget.endAfterBail(replayAfterBailMs(target)));
    const scenario = target.withEarlier?.(alone.scenario, alone.failure);
    const whole = scenario === undefined ? alone : { ...alone, scenario, foundSize: target.sizeOf(scenario) };
    this.#keep(whole, 'replay');
    const first = await this.#repeatOn(target, alone, how);
    if (first.failures > 0) return this.#keep(reproduced(alone, first), 'replay');
    // The earlier cases can take as long as the whole search, so they get one attempt.
    const second = await this.#repeatOn(target, whole, how, whole === alone ? 0 : 1);
    if (second.failures > 0) return this.#keep(reproduced(whole, second), 'replay');
    const repetition = { runs: first.runs + second.runs, failures: 0 };
    return this.#keep({ ...whole, repetition, replay: how.isOver() ? 'not finished' : 'not reproduced' }, 'replay');
  }

  /** It stays untried if the time ends before all attempts were made. */
  async #decided(given: CaseFinding<Case, F>): Promise<CaseFinding<Case, F>> {
    const { target, options, budget } = this.#context;
    const how = this.#whileSearching('confirm', budget.endMs);
    const isComplete = ({ runs }: Repetition): boolean => runs >= (target.attempts ?? 1);
    let overload: string | undefined;
    const noteOverload = (again: F): void => {
      overload = again.overload;
    };
    const { failure } = given;
    const repetition = failure.mustRecur
      ? await this.#repeatOn(target, given, how, target.attempts, noteOverload)
      : undefined;
    if (repetition?.failures === 0)
      return { ...given, repetition, status: isComplete(repetition) ? 'unconfirmed' : 'untried' };
    if (overload !== undefined)
      return { ...given, failure: { ...failure, overload, isGrave: true }, status: 'unconfirmed' };
    const finding = repetition ? reproduced(given, repetition) : given;
    return options.baseline ? this.#beside(options.baseline, finding, how) : { ...finding, status: 'violation' };
  }

  /** An old bug may need the earlier cases too. It then keeps them, so that its fixture shows it. */
  async #beside(
    baseline: CaseTarget<Case, Run, F>,
    finding: CaseFinding<Case, F>,
    how: RunOptions,
  ): Promise<CaseFinding<Case, F>> {
    const { target } = this.#context;
    const alone = await this.#repeatOn(baseline, finding, how);
    if (alone.failures > 0) return { ...finding, status: 'old' };
    if (alone.runs < (target.attempts ?? 1)) return { ...finding, status: 'untried' };
    const scenario = target.withEarlier?.(finding.scenario, finding.failure);
    if (scenario === undefined || finding.replay === 'reproduced') return { ...finding, status: 'violation' };
    const { runs, failures } = await this.#repeatOn(baseline, { ...finding, scenario }, how, 1);
    if (failures > 0) return { ...finding, scenario, foundSize: target.sizeOf(scenario), status: 'old' };
    return { ...finding, status: runs > 0 ? 'violation' : 'untried' };
  }

  async #shrunk(
    finding: CaseFinding<Case, F>,
    how: RunOptions & { readonly executions: number },
  ): Promise<CaseFinding<Case, F>> {
    const { target, options } = this.#context;
    const start = this.#startOf(finding);
    if (start === undefined) return finding;
    let best = finding;
    const failureOf = async (tried: CaseFinding<Case, F>): Promise<F | undefined> => {
      const failure = await this.#failureOn(target, tried, how);
      if (failure === undefined || isLesser(failure, tried.failure)) return undefined;
      return options.baseline && (await this.#failureOn(options.baseline, tried, how)) ? undefined : failure;
    };
    const { executions } = await shrink(start, {
      arbitrary: target.arbitrary,
      executions: how.executions,
      isDone: how.isOver,
      atOnce: target.isSimulated ? (target.lanes ?? 1) : 1,
      attempt: async (candidates) => {
        const failures = await Promise.all(candidates.map(({ value }) => failureOf({ ...best, scenario: value })));
        const nth = failures.findIndex((each) => each !== undefined);
        const [candidate, failure] = [candidates[nth], failures[nth]];
        if (candidate === undefined || failure === undefined) return { executions: candidates.length };
        const scenario = target.cut?.(candidate.value, failure) ?? candidate.value;
        best = { ...best, failure, scenario, ...(best.replay && { replay: 'not finished' }) };
        this.#keep(best, 'shrink');
        // The later candidates do not count, so that the result is the same for any number of lanes.
        return { executions: nth + 1, better: target.isSimulated ? withoutContext(scenario) : candidate };
      },
    });
    return { ...best, shrinkExecutions: executions };
  }

  #startOf({ scenario, failure }: Finding<Case, F>): fc.Value<Case> | undefined {
    const generated = this.#oracle.generated.get(failure);
    if (generated?.value === scenario) return generated;
    return this.#context.target.arbitrary.canShrinkWithoutContext(scenario) ? withoutContext(scenario) : generated;
  }

  #repeatOn(
    target: CaseTarget<Case, Run, F>,
    finding: Finding<Case, F>,
    how: RunOptions,
    runs = target.attempts ?? 1,
    onFailure?: (again: F) => void,
  ): Promise<Repetition> {
    const failsAgain = async (): Promise<boolean> => {
      const again = await this.#failureOn(target, finding, how);
      if (again !== undefined) onFailure?.(again);
      return again !== undefined;
    };
    return target.batch?.repeat(finding, how) ?? repeat(failsAgain, { ...how, runs, untilFailure: true });
  }

  /** The other failures of the run count too, unless it is the baseline's. A slighter harm there excuses no graver one. */
  async #failureOn(
    target: CaseTarget<Case, Run, F>,
    { scenario, failure }: Finding<Case, F>,
    how: RunOptions,
  ): Promise<F | undefined> {
    const { failures } =
      target === this.#context.target
        ? this.#oracle.checkRerun(scenario, await this.#runOnTarget(scenario, how), failure, how.isOver())
        : target.check(scenario, await target.run(scenario, how));
    this.#context.options.onProgress?.(this.#context.result, how.purpose);
    const isOfBaseline = target !== this.#context.target;
    const isSlighter = (each: F): boolean => isLesser(each, failure) || leavesMore(each, failure);
    return failures.find((each) => isSameKind(each, failure) && !(isOfBaseline && isSlighter(each)));
  }

  #runOnTarget(scenario: Case, how: RunOptions, source?: CaseSource): Promise<Run> {
    const { target, options, result, ongoing } = this.#context;
    const key = Symbol('run');
    const onFailure = (soFar: Run): void => {
      this.#oracle.checkOngoing(key, scenario, soFar, how.run, source);
      options.onProgress?.(result, how.purpose);
    };
    return target.run(scenario, { ...how, onFailure }).finally(() => {
      ongoing.delete(key);
      this.#oracle.checkStrayRuns();
    });
  }

  /** Such a run also ends when another has ended the search. */
  #whileSearching(purpose: RunOptions['purpose'], endMs: EndMs): RunOptions {
    const [{ budget }, how] = [this.#context, this.#options(purpose, endMs)];
    return { ...how, isOver: () => budget.hasBailed || budget.isInterrupted || how.isOver() };
  }

  #options(purpose: RunOptions['purpose'], endMs: EndMs): RunOptions {
    const { options, budget } = this.#context;
    return { purpose, endMs, isHurried: options.bail, isOver: () => isOver(Math.min(endMs, budget.endMs)) };
  }

  #keep(finding: CaseFinding<Case, F>, phase: RunOptions['purpose']): CaseFinding<Case, F> {
    this.#oracle.keep(finding);
    this.#context.options.onProgress?.(this.#context.result, phase);
    return finding;
  }
}

/** A smaller case must not trade the harm of a finding for a slighter one. Among failures with a cause, precedence also ranks other things. */
function isLesser(failure: CaseFailure, kept: CaseFailure): boolean {
  return failure.cause === undefined && (failure.precedence ?? 0) > (kept.precedence ?? 0);
}

function leavesMore({ extent }: CaseFailure, other: CaseFailure): boolean {
  return extent === 'some' && other.extent !== undefined && other.extent !== 'some';
}

function reproduced<Found extends CaseFinding>(finding: Found, repetition: Repetition): Found {
  return { ...finding, repetition, ...(finding.replay && { replay: 'reproduced' }) };
}
