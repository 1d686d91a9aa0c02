import type * as fc from 'fast-check';
import type { Oracle } from '../interfaces.ts';
import { withoutContext } from '../shrink.ts';
import type { CaseContext } from './context.ts';
import { asListed, distinctOccurrences, occurrenceOf } from './listed.ts';
import { staysAliveBeside } from './parts.ts';
import {
  addChecked,
  addSummaries,
  breaking,
  byCause,
  type CaseFinding,
  type CaseSource,
  type FindingStatus,
  isSameKind,
  outranks,
  precedenceOf,
  propertiesBrokenBy,
} from './result.ts';
import type { CaseFailure, Checked } from './target.ts';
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

  check({ cases, run: first, source, outlastsBail, onChecked }: CaseTrial<Case>, runs: readonly Run[]): void {
    const { target, result, budget } = this.#context;
    const wasCutShort = budget.isSearchOver && target.batch === undefined && !(outlastsBail && budget.hasBailed);
    budget.noteCase();
    for (const [nth, run] of runs.entries()) {
      const value = cases[nth];
      if (value === undefined) throw new RangeError('the target gave more runs than it got cases');
      const checked = this.#checked(value.value, run);
      result.runs += Number(first > 0);
      addChecked(result, { ...checked, steps: checked.steps ?? target.sizeOf(value.value) });
      addSummaries(result, checked);
      this.#addAll(this.#telling(checked, wasCutShort), value, first + nth, source);
      onChecked?.(checked);
    }
  }

  /**
   * Checks a run that was made for the sake of another failure. What need not recur counts here as in any run.
   * @param sought the failure whose finding the caller keeps.
   */
  checkRerun(scenario: Case, run: Run, sought: F, wasCutShort: boolean): Checked<F> {
    const checked = this.#checked(scenario, run);
    const others = this.#telling(checked, wasCutShort).filter(
      (each) => !each.mustRecur && !each.isNote && !isSameKind(each, sought),
    );
    this.#addUnsought(scenario, { ...checked, failures: others });
    return checked;
  }

  /**
   * Checks a case that is still running. Only failures that count without a further run are taken.
   * @param key stands for this run in the context's `ongoing`.
   */
  checkOngoing(key: symbol, scenario: Case, soFar: Run, run = 0, source?: CaseSource): void {
    const { budget, ongoing } = this.#context;
    const { failures, summaries = [] } = this.#checked(scenario, soFar);
    const findings = failures
      .map((failure) => this.#found(failure, scenario, run, source))
      .filter(({ status }) => status === 'violation');
    ongoing.set(key, { findings, summaries });
    if (findings.some(({ failure }) => !failure.isProvisional)) budget.noteViolation();
  }

  /** Checks what the target has seen outside the results of its runs. */
  checkStrayRuns(): void {
    const { target } = this.#context;
    for (const { scenario, run } of target.takeStrayRuns?.() ?? [])
      this.#addUnsought(scenario, this.#checked(scenario, run));
  }

  /** The finding of a failure's kind. */
  findingOf(failure: F): CaseFinding<Case, F> | undefined {
    return this.#context.result.findings.find((each) => isSameKind(each.failure, failure));
  }

  *toShrink(): Generator<readonly CaseFinding<Case, F>[]> {
    if (this.#context.options.shrinkExecutions === 0) return;
    const first = this.withStatus('violation');
    yield first;
    yield this.withStatus('violation').filter((met) => !first.some(({ failure }) => isSameKind(failure, met.failure)));
    yield this.withStatus('note');
  }

  /** The smallest come first, since they are the quickest to run again. */
  withStatus(status: FindingStatus): readonly CaseFinding<Case, F>[] {
    const chosen = this.#context.result.findings.filter((each) => each.status === status);
    return chosen.sort((one, other) => one.foundSize - other.foundSize);
  }

  /** Puts a finding in the place of the one of its kind. */
  keep(finding: CaseFinding<Case, F>): void {
    const { options, result, budget } = this.#context;
    const place = result.findings.findIndex(({ failure }) => isSameKind(failure, finding.failure));
    const before = result.findings[place];
    const broken = before?.status === finding.status ? propertiesBrokenBy(before) : [];
    result.findings[place < 0 ? result.findings.length : place] = breaking(finding, broken);
    result.findings.splice(0, result.findings.length, ...byCause(result.findings));
    if (finding.status === 'violation') budget.noteViolation(options.isBrief && finding.failure.endsSearch);
  }

  #checked(scenario: Case, run: Run): Checked<F> {
    const { target, options } = this.#context;
    const checked = target.check(scenario, run);
    const isListed = (failure: F): boolean =>
      failure.known === undefined && !failure.isNote && options.isListed?.(occurrenceOf(failure)) === true;
    return { ...checked, failures: checked.failures.map((each) => (isListed(each) ? asListed(each) : each)) };
  }

  /** A run that was cut short may have seen only the beginning of a violation that is known, and call it something else. */
  #telling({ failures }: Checked<F>, wasCutShort: boolean): readonly F[] {
    const violations = wasCutShort ? this.withStatus('violation') : [];
    return failures.filter(
      (failure) =>
        violations.every((known) => known.failure.property !== failure.property) ||
        violations.some((known) => outranks(failure, known)),
    );
  }

  /** A finding that is decided stays as it is, since it may be being shrunk. */
  #addUnsought(scenario: Case, checked: Checked<F>): void {
    addSummaries(this.#context.result, checked);
    const isOpen = (failure: F): boolean =>
      ['untried', 'unconfirmed'].includes(this.findingOf(failure)?.status ?? 'untried');
    this.#addAll(checked.failures.filter(isOpen), withoutContext(scenario), 0, undefined);
  }

  /** Of the failures of one kind in a run, the one that takes precedence stands for all. */
  #addAll(failures: readonly F[], value: fc.Value<Case>, run: number, source: CaseSource | undefined): void {
    const { result } = this.#context;
    const counting = failures.filter(({ known, isNote }) => known === undefined && !isNote).map(occurrenceOf);
    if (counting.length > 0) result.occurrences = distinctOccurrences([...(result.occurrences ?? []), ...counting]);
    for (const failure of failures) {
      const alike = failures.filter((each) => isSameKind(each, failure));
      const isAhead = (one: F, other: F): boolean =>
        one.cause !== undefined && (one.precedence ?? 0) < (other.precedence ?? 0);
      if (alike.reduce((one, other) => (isAhead(other, one) ? other : one)) !== failure) continue;
      // A target may give the same object for several runs.
      this.#add({ ...failure }, value, run, source);
      const kept = this.findingOf(failure);
      if (kept && alike.length > 1)
        this.keep(
          breaking(
            kept,
            alike.map(({ property }) => property),
          ),
        );
    }
  }

  #add(failure: F, value: fc.Value<Case>, run: number, source: CaseSource | undefined): void {
    const found = this.#found(failure, value.value, run, source);
    const kept = this.findingOf(failure);
    if (run > 0 && this.#context.target.batch === undefined) this.generated.set(failure, value);
    if (kept === undefined || this.#isBetter(found, kept)) this.keep(found);
    else this.keep(breaking({ ...kept, times: found.times }, kept.status === found.status ? [failure.property] : []));
  }

  #found(failure: F, played: Case, run: number, source: CaseSource | undefined): CaseFinding<Case, F> {
    const { target } = this.#context;
    const { properties, notSelected = [] } = target;
    const promised = [...properties, ...notSelected, staysAliveBeside(failure.property)];
    if (!failure.isNote && !promised.some(({ id }) => id === failure.property))
      throw new RangeError(`the target reports a failure of ${failure.property}, which is not among its properties`);
    const scenario = target.cut?.(played, failure) ?? played;
    const times = (this.findingOf(failure)?.times ?? 0) + 1;
    const origin = {
      run,
      ...(!failure.isBeforeCase && source),
      foundSize: target.sizeOf(scenario),
    };
    const replay = target.withEarlier && { replay: 'not finished' as const };
    return { failure, scenario, ...origin, status: this.#statusOf(failure), times, shrinkExecutions: 0, ...replay };
  }

  #statusOf({ isNote, known, mustRecur }: F): FindingStatus {
    if (isNote) return 'note';
    if (known !== undefined) return 'known';
    return mustRecur || this.#context.options.baseline !== undefined ? 'untried' : 'violation';
  }

  /**
   * An accident must not stand for a later failure of its kind, and neither must an old bug. But where runs do not repeat exactly,
   * the baseline would sooner or later pass such a case by chance, so only a graver harm is tried on it again.
   */
  #isBetter(found: CaseFinding, kept: CaseFinding): boolean {
    if (kept.status === 'old')
      return (this.#context.target.attempts ?? 1) === 1 || precedenceOf(found) < precedenceOf(kept);
    if (kept.status !== found.status) return kept.status !== 'violation';
    if (!kept.failure.mustRecur !== !found.failure.mustRecur && kept.status === 'untried')
      return !found.failure.mustRecur;
    if (precedenceOf(found) !== precedenceOf(kept)) return outranks(found.failure, kept);
    // A fixed case was made to fail reliably, while a smaller generated one may need its timing.
    if (kept.run === 0 && found.run > 0 && (this.#context.target.attempts ?? 1) > 1) return false;
    return kept.repetition === undefined && found.foundSize < kept.foundSize;
  }
}
