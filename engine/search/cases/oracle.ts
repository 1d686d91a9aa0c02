import type * as fc from 'fast-check';
import type { Oracle } from '../interfaces.ts';
import type { CaseContext } from './context.ts';
import { addCounts, type CaseFinding, type FindingStatus, isSameKind } from './result.ts';
import type { CaseFailure } from './target.ts';
import type { CaseTrial } from './workload.ts';

/** Has the target check its runs, and keeps one finding for each kind of failure. */
export class CaseOracle<Case, Run, F extends CaseFailure>
  implements Oracle<CaseTrial<Case>, readonly Run[], CaseFinding<Case, F>>
{
  /** The generated value that has shown a failure. Most arbitraries need its context to shrink it. */
  readonly generated = new WeakMap<F, fc.Value<Case>>();
  readonly #context: CaseContext<Case, Run, F>;

  constructor(context: CaseContext<Case, Run, F>) {
    this.#context = context;
  }

  check({ cases, run: first, source, onChecked }: CaseTrial<Case>, runs: readonly Run[]): void {
    const { target, result } = this.#context;
    for (const [nth, run] of runs.entries()) {
      const value = cases[nth];
      if (value === undefined) throw new RangeError('the target gave more runs than it got cases');
      const checked = target.check(value.value, run);
      result.runs += Number(first > 0);
      result.steps += checked.steps ?? target.sizeOf(value.value);
      addCounts(result.exercised, checked.exercised);
      addCounts(result.counts, checked.counts);
      const distinct = checked.failures.filter(
        (one, place, all) => all.findIndex((each) => isSameKind(each, one)) === place,
      );
      // A target may give the same object for several runs.
      for (const failure of distinct) this.#add({ ...failure }, value, first + nth, source);
      onChecked?.(checked);
    }
  }

  *toShrink(): Generator<readonly CaseFinding<Case, F>[]> {
    if (this.#context.options.shrinkExecutions === 0) return;
    yield this.withStatus('violation');
    yield this.withStatus('note');
  }

  /** The smallest come first, since they are the quickest to run again. */
  withStatus(status: FindingStatus): readonly CaseFinding<Case, F>[] {
    const chosen = this.#context.result.findings.filter((each) => each.status === status);
    return chosen.sort((one, other) => one.foundSize - other.foundSize);
  }

  /** Puts a finding in the place of the one of its kind. */
  keep(finding: CaseFinding<Case, F>): void {
    const { result, budget } = this.#context;
    const place = result.findings.findIndex(({ failure }) => isSameKind(failure, finding.failure));
    result.findings[place < 0 ? result.findings.length : place] = finding;
    if (finding.status === 'violation') budget.noteViolation();
  }

  #add(failure: F, value: fc.Value<Case>, run: number, source: string | undefined): void {
    const { target, result } = this.#context;
    if (!failure.isNote && !target.properties.some(({ id }) => id === failure.property))
      throw new RangeError(`the target reports a failure of ${failure.property}, which is not among its properties`);
    const scenario = target.cut?.(value.value, failure) ?? value.value;
    const kept = result.findings.find((each) => isSameKind(each.failure, failure));
    const times = (kept?.times ?? 0) + 1;
    const origin = { run, ...(source !== undefined && { source }), foundSize: target.sizeOf(scenario) };
    const found = { failure, scenario, ...origin, status: this.#statusOf(failure), times, shrinkExecutions: 0 };
    if (run > 0 && target.batch === undefined) this.generated.set(failure, value);
    this.keep(kept === undefined || this.#isBetter(found, kept) ? found : { ...kept, times });
  }

  #statusOf({ isNote, known, mustRecur }: F): FindingStatus {
    if (isNote) return 'note';
    if (known !== undefined) return 'known';
    return mustRecur || this.#context.options.baseline !== undefined ? 'untried' : 'violation';
  }

  /**
   * An accident must not stand for a later failure of its kind, and neither must an old bug. But where runs do not repeat exactly,
   * the baseline would sooner or later pass such a case by chance.
   */
  #isBetter(found: CaseFinding, kept: CaseFinding): boolean {
    if (kept.status === 'old') return (this.#context.target.attempts ?? 1) === 1;
    if (kept.status !== found.status) return kept.status !== 'violation';
    // A fixed case was made to fail reliably, while a smaller generated one may need its timing.
    if (kept.run === 0 && found.run > 0 && (this.#context.target.attempts ?? 1) > 1) return false;
    return kept.repetition === undefined && found.foundSize < kept.foundSize;
  }
}
