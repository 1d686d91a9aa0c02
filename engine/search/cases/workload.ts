import type * as fc from 'fast-check';
import { sample } from '../../../properties/fastCheck.ts';
import { chanceFor } from '../../scenarios/seeded.ts';
import type { Workload } from '../interfaces.ts';
import { withoutContext } from '../shrink.ts';
import type { CaseContext } from './context.ts';
import { failedFirst, isSameKind } from './result.ts';
import type { CaseFailure, Checked, Goal } from './target.ts';

/** One case, or several that the target runs together. */
export interface CaseTrial<Case> {
  readonly cases: readonly fc.Value<Case>[];
  /** The number of the first, from 1; 0 unless it was generated. */
  readonly run: number;
  readonly source?: string;
  readonly onChecked?: (checked: Checked<CaseFailure>) => void;
}

type Trials<Case, Result = void> = Generator<readonly CaseTrial<Case>[], Result>;

/** The stored cases, then those of the goals, then generated ones. */
export function caseWorkload<Case, Run, F extends CaseFailure>(
  context: CaseContext<Case, Run, F>,
): Workload<CaseTrial<Case>> {
  const { target, options } = context;
  const { seed, runs, shard } = options;
  const { batch, arbitrary } = target;
  const size = batch?.size ?? 1;
  const generate = (job: number): readonly fc.Value<Case>[] => {
    // Like fast-check's runner, it favours small and extreme values less and less.
    if (batch === undefined)
      return [arbitrary.generate(chanceFor(seed, 'cases', job), 2 + Math.floor(Math.log10(job + 1)))];
    const together = batch.arbitrary(Math.min(size, runs - job * size));
    return sample(together, { seed, skipped: job, numRuns: 1, unbiased: true }).flatMap((all) =>
      all.map(withoutContext),
    );
  };
  return {
    fixed: () => new FixedCases(context).all(),
    jobs: { count: Math.ceil(runs / size), shard },
    job: (number) => [[{ cases: generate(number), run: number * size + 1 }]],
  };
}

class FixedCases<Case, Run, F extends CaseFailure> {
  readonly #context: CaseContext<Case, Run, F>;
  readonly #attempts: number;
  /** The runs of each case, by its name. */
  readonly #runs = new Map<string, Checked<CaseFailure>[]>();
  /** For each bug, the place of the case that has last shown its situation. Its other goals begin there. */
  readonly #proven = new Map<string, number>();

  constructor(context: CaseContext<Case, Run, F>) {
    this.#context = context;
    this.#attempts = context.target.attempts ?? 1;
  }

  *all(): Trials<Case> {
    const { target, options, result } = this.#context;
    for (const [nth, scenario] of (options.stored ?? []).entries())
      for (let attempt = 0; attempt < this.#attempts; attempt += 1)
        yield* this.#run(`stored case ${nth + 1}`, scenario, attempt);
    if (options.skipsGoals) return;
    for (const [nth, { cases, ...goal }] of (target.goals ?? []).entries()) {
      const obstacle = goal.obstacle ?? (yield* this.#pursue({ ...goal, cases }));
      if (obstacle === undefined) result.goals[nth] = goal;
      else if (!this.#context.budget.isSearchOver) result.goals[nth] = { ...goal, obstacle };
    }
  }

  /** Gives what has kept the cases from showing the situation, if anything. */
  *#pursue({ bug, situation, cases }: Goal<Case>): Trials<Case, string | undefined> {
    const first = this.#proven.get(bug) ?? 0;
    const ordered = [...cases.slice(first), ...cases.slice(0, first)];
    let obstacle = 'its fixed cases did not bring that about';
    for (let attempt = 0; attempt < this.#attempts; attempt += 1)
      for (const each of ordered) {
        const checked = yield* this.#run(each.name, each.scenario, attempt);
        if (checked?.situations?.includes(situation)) {
          this.#proven.set(bug, cases.indexOf(each));
          return undefined;
        }
        const [failure] = checked?.failures ?? [];
        obstacle = failure ? failedFirst(failure.property) : (checked?.obstacle ?? obstacle);
      }
    return obstacle;
  }

  /** A case is not repeated once it has shown a failure that stands. */
  *#run(name: string, scenario: Case, attempt: number): Trials<Case, Checked<CaseFailure> | undefined> {
    const runs = this.#runs.get(name) ?? [];
    this.#runs.set(name, runs);
    const stands = (failure: CaseFailure): boolean =>
      this.#context.result.findings.some(
        (each) => isSameKind(each.failure, failure) && each.status !== 'unconfirmed' && each.status !== 'note',
      );
    if (attempt >= runs.length && !runs.at(-1)?.failures.some(stands))
      yield [{ cases: [withoutContext(scenario)], run: 0, source: name, onChecked: (checked) => runs.push(checked) }];
    return runs[attempt];
  }
}
