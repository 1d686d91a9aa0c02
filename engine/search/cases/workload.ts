import type * as fc from 'fast-check';
import { sample } from '../../../properties/fastCheck.ts';
import { chanceFor } from '../../scenarios/seeded.ts';
import type { Workload } from '../interfaces.ts';
import { isFirstShard } from '../jobs.ts';
import { SpentShare } from '../pacing/spentShare.ts';
import { isOver } from '../pacing/timeLimit.ts';
import { withoutContext } from '../shrink.ts';
import type { CaseContext, CaseOptions, CasePlace } from './context.ts';
import { failedFirst, type GoalObstacle, obstacles } from './obstacles.ts';
import {
  type CaseGoalResult,
  type CaseResult,
  type CaseSource,
  type FindingStatus,
  goalResult,
  isSameKind,
  missedGoal,
  reachedGoal,
} from './result.ts';
import type { CaseFailure, Checked, FixedCase, Goal } from './target.ts';

/** One case, or several that the target runs together. */
export interface CaseTrial<Case> {
  readonly cases: readonly fc.Value<Case>[];
  /** The number of the first, from 1; 0 unless it was generated. */
  readonly run: number;
  readonly source?: CaseSource;
  readonly place: CasePlace;
  readonly isMeasurement?: boolean;
  readonly outlastsBail?: boolean;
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
    if (target.generated !== undefined) return [withoutContext(target.generated(seed, job))];
    // Like fast-check's runner, it favours small and extreme values less and less.
    if (batch === undefined)
      return [arbitrary.generate(chanceFor(seed, 'cases', job), 2 + Math.floor(Math.log10(job + 1)))];
    const together = batch.arbitrary(Math.min(size, runs - job * size));
    return sample(together, { seed, skipped: job, numRuns: 1, unbiased: true }).flatMap((all) =>
      all.map(withoutContext),
    );
  };
  const placeOf = numbering(context);
  const lanes = Math.min(...[target, options.baseline ?? target].map((each) => each.lanes ?? 1));
  const share = new SpentShare(shard === undefined && runs > 0 ? (options.generatedShare ?? 0) : 0, lanes);
  const isWanted = (): boolean => share.leftMs > 0 && !(options.isTimeUsual && target.hasHadEnough?.());
  const goesOn = (): boolean => isWanted() && !hasViolation(context.result) && !isOver(context.budget.extraEndMs);
  return {
    fixedParts: () => new FixedCases(context, placeOf).parts(),
    jobs: { count: Math.ceil(runs / size), shard, lanes, goesOn },
    job(job) {
      const place = placeOf(`random scenario ${job + 1}`);
      return [[{ cases: generate(job), run: job * size + 1, place, onChecked: share.begin() }]];
    },
  };
}

type Extent = Pick<CaseOptions<never, never>, 'runs' | 'shard' | 'isTimeUsual' | 'skipsGoals'>;

function hasViolation({ findings }: CaseResult): boolean {
  return findings.some(({ status }) => status === 'violation');
}

function generatedCount({ runs, shard = { index: 1, count: 1 } }: Extent): number {
  return Math.ceil((runs - shard.index + 1) / shard.count);
}

/** Whether cases are left that only a time limit of the user may drop: the fixed ones, and a set number of generated ones. */
export function hasCountedCases(options: Extent, result: CaseResult): boolean {
  if (result.bailed || options.skipsGoals) return false;
  if (isFirstShard(options.shard) && result.goals.some(({ isPending }) => isPending)) return true;
  const isCounted = options.isTimeUsual === true && Number.isFinite(options.runs);
  return isCounted && result.runs < generatedCount(options);
}

/** @param planned the id of the case in whose place this one runs; absent for a generated one. */
type Numbering = (name: string, planned?: string) => CasePlace;

/** Numbers the cases of this shard in the order in which they begin. */
function numbering<Case, Run, F extends CaseFailure>({ target, options }: CaseContext<Case, Run, F>): Numbering {
  const { stored = [], shard, skipsGoals } = options;
  const goals = (target.goals ?? []).filter(({ obstacle }) => obstacle === undefined && !skipsGoals);
  const fixed = isFirstShard(shard) ? stored.length + new Set(goals.map(({ cases }) => cases[0]?.id)).size : 0;
  const total = fixed + generatedCount(options);
  const begun = new Set<string>();
  let generated = 0;
  return (name, planned) => {
    if (planned === undefined) generated += 1;
    else begun.add(planned);
    return { name, number: begun.size + generated, total };
  };
}

/** Goals with the same case share its runs, so they are pursued in one lane. */
function sharingCases<Case>(goals: readonly Goal<Case>[]): readonly (readonly Goal<Case>[])[] {
  const left = new Set(goals);
  const groups: Goal<Case>[][] = [];
  for (const first of left) {
    const group = new Set([first]);
    for (const goal of group) {
      left.delete(goal);
      const ids = new Set(goal.cases.map(({ id }) => id));
      for (const other of left) if (other.cases.some(({ id }) => ids.has(id))) group.add(other);
    }
    groups.push(goals.filter((goal) => group.has(goal)));
  }
  return groups;
}

/** One is still `untried` while another lane runs it again. */
const undecided: readonly FindingStatus[] = ['untried', 'unconfirmed', 'note'];

class FixedCases<Case, Run, F extends CaseFailure> {
  readonly #context: CaseContext<Case, Run, F>;
  readonly #attempts: number;
  readonly #placeOf: Numbering;
  /** The runs of each case, by its id. */
  readonly #runs = new Map<string, Checked<CaseFailure>[]>();
  /** The run of each case without the properties whose listed failures had ended it. */
  readonly #pastListed = new Map<string, Checked<CaseFailure>>();
  /** The groups of goals that a lane has taken up. */
  readonly #taken = new Set<readonly Goal<Case>[]>();
  /** For each family of goals, the place of the alternative that has last shown its situation. */
  readonly #proven = new Map<string | undefined, number>();

  constructor(context: CaseContext<Case, Run, F>, placeOf: Numbering) {
    this.#context = context;
    this.#placeOf = placeOf;
    this.#attempts = context.target.attempts ?? 1;
  }

  parts(): readonly Trials<Case>[] {
    const { target, options, measurements } = this.#context;
    const goals = options.skipsGoals ? [] : (target.goals ?? []);
    const playable = goals.filter(({ obstacle }) => obstacle === undefined);
    const groups = sharingCases(
      playable.toSorted((one, other) => Number(!one.outlastsBail) - Number(!other.outlastsBail)),
    );
    return [
      ...(options.stored ?? []).map((scenario, nth) =>
        this.#repeat({ id: `stored/${nth + 1}`, name: `stored case ${nth + 1}`, scenario }),
      ),
      ...Array.from({ length: measurements.waiting }, () => this.#measureNext(groups, goals)),
      ...groups.map((group) => this.#pursueAll(group, goals)),
    ];
  }

  /** A group that needs further runs is left for its usual turn while other measurements wait. */
  *#measureNext(groups: readonly (readonly Goal<Case>[])[], all: readonly Goal<Case>[]): Trials<Case> {
    const { measurements, options, budget, result } = this.#context;
    const goal = measurements.begin();
    if (this.#failureOfEveryStart !== undefined) return measurements.end();
    const [group, first] = [groups.find((each) => each.some((one) => one === goal)), goal?.cases[0]];
    if (group === undefined || first === undefined) return measurements.end();
    this.#taken.add(group);
    let hasEnded = false;
    // The lane may go on to confirm what the case has found, and the measurements must not wait for that.
    const end = (): void => {
      if (hasEnded) return;
      hasEnded = true;
      const wasCutShort = budget.isSearchOver;
      measurements.end();
      if (measurements.isComplete && !wasCutShort) options.onMeasured?.(result);
    };
    const checked = yield* this.#run(first, first.id, 0, end);
    end();
    this.#taken.delete(group);
    const isDone = checked !== undefined && group.every((each) => reachedGoal(each, checked));
    if (isDone || measurements.waiting === 0) yield* this.#pursueAll(group, all);
  }

  *#repeat(stored: FixedCase<Case>): Trials<Case> {
    const { target, options, budget } = this.#context;
    const attempts = target.replayAttempts?.(stored.scenario) ?? this.#attempts;
    for (let attempt = 0; attempt < attempts; attempt += 1) yield* this.#run(stored, stored.id, attempt);
    const telling = this.#runs.get(stored.id)?.filter(({ failures }) => failures.length > 0 || !budget.isSearchOver);
    options.onStored?.(stored.scenario, telling ?? []);
  }

  *#pursueAll(group: readonly Goal<Case>[], all: readonly Goal<Case>[]): Trials<Case> {
    const { budget, result } = this.#context;
    if (this.#taken.has(group)) return;
    this.#taken.add(group);
    for (const goal of group) {
      const outcome = yield* this.#pursue(goal);
      budget.noteCase();
      if (outcome.obstacle === undefined || !budget.isSearchOver) result.goals[all.indexOf(goal)] = outcome;
    }
  }

  *#pursue(goal: Goal<Case>): Trials<Case, CaseGoalResult> {
    const { cases, family } = goal;
    const needless = this.#reasonToSkip(goal);
    if (needless !== undefined) return { ...goalResult(goal), ...needless };
    const first = this.#proven.get(family) ?? 0;
    const ordered = [...cases.slice(first), ...cases.slice(0, first)];
    let missed: CaseGoalResult = { ...goalResult(goal), ...obstacles.notBroughtAbout };
    const isWorthRepeating = (): boolean => !missed.isOptional || missed.isNotInjected === true;
    for (let attempt = 0; attempt === 0 || (attempt < this.#attempts && isWorthRepeating()); attempt += 1)
      for (const each of ordered) {
        const checked = yield* this.#run(each, cases[0]?.id, attempt);
        const whole = (yield* this.#runPastListed(goal, each, checked?.failures)) ?? checked;
        const reached = whole && reachedGoal(goal, whole);
        if (reached) {
          if (family !== undefined) this.#proven.set(family, cases.indexOf(each));
          return reached;
        }
        const [failure] = checked?.failures ?? [];
        if (checked) missed = missedGoal(goal, checked, missed);
        // The other cases could only show a situation for a property that has failed.
        if (failure && goal.decides.includes(failure.property) && this.#hasStatus(failure, 'violation')) return missed;
      }
    return missed;
  }

  /** A listed failure that ends a required case must not keep the other properties of its goal from ever passing. */
  *#runPastListed(
    { decides, isOptional, cases }: Goal<Case>,
    { id, name, scenario }: FixedCase<Case>,
    failures: readonly CaseFailure[] = [],
  ): Trials<Case, Checked<CaseFailure> | undefined> {
    const listed = failures.map(({ property }) => property);
    const isHindered = failures.length > 0 && failures.every(({ isListed }) => isListed);
    if (!isHindered || isOptional || decides.every((each) => listed.includes(each))) return undefined;
    const further = this.#context.target.without?.(scenario, listed);
    if (further !== undefined && !this.#pastListed.has(id)) {
      const origin = { source: { source: name, sourceId: id }, place: this.#placeOf(name, cases[0]?.id) };
      const onChecked = (checked: Checked<CaseFailure>): void => void this.#pastListed.set(id, checked);
      yield [{ cases: [withoutContext(further)], run: 0, ...origin, onChecked }];
    }
    return this.#pastListed.get(id);
  }

  /**
   * Each failure costs a fresh target, so properties that have all failed get no optional cases, and none like the one
   * that failed. That does not hold where those cases may show another cause or a worse harm.
   */
  #reasonToSkip({ decides, isOptional, situation, cases }: Goal<Case>): GoalObstacle | undefined {
    if (cases.every(({ id }) => this.#runs.has(id))) return undefined;
    const atStart = this.#failureOfEveryStart;
    if (atStart !== undefined) return failedFirst(atStart.property);
    const { findings, goals } = this.#context.result;
    const violated = findings.flatMap(({ status, failure }) =>
      status === 'violation' && !failure.cause && !failure.mayHideWorse ? failure.property : [],
    );
    if (!decides.every((id) => violated.includes(id))) return undefined;
    const hasEndedAlike = (id: string): boolean =>
      goals.some((each) => each.situationId === situation.id && each.failedProperty === id);
    const failed = decides.find((id) => isOptional || hasEndedAlike(id));
    return failed === undefined ? undefined : failedFirst(failed);
  }

  /** A violation that has kept every case so far from beginning. Further cases would only meet it again. */
  get #failureOfEveryStart(): CaseFailure | undefined {
    return this.#context.result.findings.find(
      ({ status, failure, times }) =>
        status === 'violation' && failure.isBeforeCase && times >= Math.max(2, this.#runs.size),
    )?.failure;
  }

  #hasStatus(failure: CaseFailure, status: FindingStatus): boolean {
    return this.#context.result.findings.some((each) => isSameKind(each.failure, failure) && each.status === status);
  }

  /**
   * A case is not repeated once it has shown a failure that stands.
   * @param planned the id of the case in whose place it runs.
   */
  *#run(
    { id, name, scenario }: FixedCase<Case>,
    planned: string | undefined,
    attempt: number,
    onMeasured?: () => void,
  ): Trials<Case, Checked<CaseFailure> | undefined> {
    const place = this.#placeOf(name, planned);
    const source = { source: name, sourceId: id };
    const runs = this.#runs.get(id) ?? [];
    this.#runs.set(id, runs);
    const stands = (failure: CaseFailure): boolean =>
      this.#context.result.findings.some(
        (each) => isSameKind(each.failure, failure) && !undecided.includes(each.status),
      );
    const onChecked = (checked: Checked<CaseFailure>): void => {
      runs.push(checked);
      onMeasured?.();
    };
    if (attempt >= runs.length && !runs.at(-1)?.failures.some(stands)) {
      const isMeasurement = onMeasured !== undefined;
      const { goals = [] } = this.#context.target;
      const outlastsBail = attempt === 0 && goals.some((goal) => goal.outlastsBail && goal.cases[0]?.id === id);
      yield [{ cases: [withoutContext(scenario)], run: 0, source, place, isMeasurement, outlastsBail, onChecked }];
      yield* this.#lookBeyond({ source, place }, scenario, runs[attempt]?.failures);
    }
    return runs[attempt];
  }

  /** A lesser violation, or one that the user has listed, must not hide a graver one that its case would have shown later. These runs reach no goal. */
  *#lookBeyond(
    origin: Pick<CaseTrial<Case>, 'source' | 'place'>,
    scenario: Case,
    failures: readonly CaseFailure[] = [],
  ): Trials<Case> {
    const violations = failures.filter((each) => each.isListed || this.#hasStatus(each, 'violation'));
    const further = violations.length > 0 ? this.#context.target.beyond?.(scenario, violations) : undefined;
    if (further === undefined) return;
    let shown: readonly CaseFailure[] = [];
    const onChecked = (checked: Checked<CaseFailure>): void => {
      shown = checked.failures;
    };
    yield [{ cases: [withoutContext(further)], run: 0, ...origin, onChecked }];
    yield* this.#lookBeyond(origin, further, shown);
  }
}
