import type * as fc from 'fast-check';
import type { Finding, Repetition } from '../finding.ts';
import type { Driver } from '../interfaces.ts';
import { type EndMs, isOver } from '../pacing/timeLimit.ts';
import { repeat } from '../repeat.ts';
import { shrink, withoutContext } from '../shrink.ts';
import type { CaseContext } from './context.ts';
import type { CaseOracle } from './oracle.ts';
import { type CaseFinding, isSameKind } from './result.ts';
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

  constructor(context: CaseContext<Case, Run, F>, oracle: CaseOracle<Case, Run, F>) {
    this.#context = context;
    this.#oracle = oracle;
  }

  run({ cases, run }: CaseTrial<Case>, endMs: EndMs): Promise<readonly Run[]> {
    const { target } = this.#context;
    const [scenarios, options] = [cases.map(({ value }) => value), this.#options('search', endMs)];
    if (target.batch !== undefined && run > 0) return target.batch.run(scenarios, options);
    return Promise.all(scenarios.map((each) => target.run(each, options)));
  }

  async retry(): Promise<void> {
    for (const finding of this.#oracle.withStatus('untried'))
      if (!this.#context.budget.hasBailed) this.#keep(await this.#decided(finding), 'search');
  }

  shrink(finding: CaseFinding<Case, F>, endMs: EndMs): Promise<void> {
    const { target, budget, options } = this.#context;
    const how = { ...this.#options('shrink', endMs), executions: options.shrinkExecutions };
    this.#originals.push(finding);
    this.#keep(finding, 'shrink');
    return budget.guard(async () => {
      const shrunk = await (target.batch?.shrink(finding, how) ?? this.#shrunk(finding, how));
      this.#keep({ ...finding, ...shrunk }, 'shrink');
    });
  }

  /** A shrunk case may fail only after the cases before it, or fail on the baseline too. Then the original is reported. */
  confirm(): Promise<void> {
    const { target, budget, options } = this.#context;
    return budget.guard(async () => {
      for (const shrunk of this.#oracle.withStatus('violation')) {
        const original = this.#originals.find(({ failure }) => isSameKind(failure, shrunk.failure));
        if (original === undefined || original.scenario === shrunk.scenario) continue;
        this.#keep(shrunk, 'confirm');
        // The cases of a batch share no state, and were repeated while they were shrunk.
        const again = target.batch === undefined ? await this.#repeatOn(target, shrunk) : undefined;
        const onBaseline = options.baseline && (await this.#repeatOn(options.baseline, shrunk));
        if ((again?.runs && !again.failures) || onBaseline?.failures) this.#keep(original, 'confirm');
        else if (again?.failures) this.#keep({ ...shrunk, repetition: again }, 'confirm');
      }
    });
  }

  /** It stays untried if the time ends before all attempts were made. */
  async #decided(given: CaseFinding<Case, F>): Promise<CaseFinding<Case, F>> {
    const { target, options } = this.#context;
    const isComplete = ({ runs }: Repetition): boolean => runs >= (target.attempts ?? 1);
    const finding = given.failure.mustRecur ? { ...given, repetition: await this.#repeatOn(target, given) } : given;
    if (finding.repetition?.failures === 0)
      return { ...finding, status: isComplete(finding.repetition) ? 'unconfirmed' : 'untried' };
    if (options.baseline === undefined) return { ...finding, status: 'violation' };
    const onBaseline = await this.#repeatOn(options.baseline, finding);
    if (onBaseline.failures > 0) return { ...finding, status: 'old' };
    return { ...finding, status: isComplete(onBaseline) ? 'violation' : 'untried' };
  }

  async #shrunk(
    finding: CaseFinding<Case, F>,
    how: RunOptions & { readonly executions: number },
  ): Promise<CaseFinding<Case, F>> {
    const { target, options } = this.#context;
    const start = this.#startOf(finding);
    if (start === undefined) return finding;
    let best = finding;
    const { executions } = await shrink(start, {
      arbitrary: target.arbitrary,
      executions: how.executions,
      isDone: how.isOver,
      attempt: async ([candidate]) => {
        const tried = { ...best, scenario: candidate.value };
        const failure = await failureOn(target, tried, how);
        if (failure === undefined || (options.baseline && (await failureOn(options.baseline, tried, how))))
          return { executions: 1 };
        best = { ...best, failure, scenario: target.cut?.(candidate.value, failure) ?? candidate.value };
        this.#keep(best, 'shrink');
        return { executions: 1, better: candidate };
      },
    });
    return { ...best, shrinkExecutions: executions };
  }

  #startOf({ scenario, failure }: Finding<Case, F>): fc.Value<Case> | undefined {
    const generated = this.#oracle.generated.get(failure);
    if (generated?.value === scenario) return generated;
    return this.#context.target.arbitrary.canShrinkWithoutContext(scenario) ? withoutContext(scenario) : generated;
  }

  #repeatOn(target: CaseTarget<Case, Run, F>, finding: Finding<Case, F>): Promise<Repetition> {
    const how = this.#options('confirm', this.#context.budget.endMs);
    const failsAgain = async (): Promise<boolean> => (await failureOn(target, finding, how)) !== undefined;
    return (
      target.batch?.repeat(finding, how) ??
      repeat(failsAgain, { ...how, runs: target.attempts ?? 1, untilFailure: true })
    );
  }

  #options(purpose: RunOptions['purpose'], endMs: EndMs): RunOptions {
    return { purpose, endMs, isOver: () => isOver(Math.min(endMs, this.#context.budget.endMs)) };
  }

  #keep(finding: CaseFinding<Case, F>, phase: RunOptions['purpose']): void {
    this.#oracle.keep(finding);
    this.#context.options.onProgress?.(this.#context.result, phase);
  }
}

async function failureOn<Case, Run, F extends CaseFailure>(
  target: CaseTarget<Case, Run, F>,
  { scenario, failure }: Finding<Case, F>,
  how: RunOptions,
): Promise<F | undefined> {
  return target.check(scenario, await target.run(scenario, how)).failures.find((each) => isSameKind(each, failure));
}
