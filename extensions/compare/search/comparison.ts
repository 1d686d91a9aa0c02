import { DisagreementError, TargetError } from '../../../adapters/adapter.ts';
import { Budget, type Oracle } from '../../../engine/search/index.ts';
import { endAfter, isOver, partOf } from '../../../engine/search/pacing/timeLimit.ts';
import { type Sides, sidesOf } from '../bases.ts';
import { changesOf } from '../examining/causes.ts';
import type { Run } from '../examining/examiner.ts';
import { Findings } from '../examining/findings.ts';
import { Unrepeatable } from '../examining/unrepeatable.ts';
import { holdingOf, isAboutUpgrade, isAccepted } from '../results/acceptances.ts';
import { type ChangeCoverage, changeCoverageOf } from '../scenarios/changeCoverage.ts';
import { brokenLaws, lawSymptoms } from '../scenarios/laws.ts';
import type { Acceptance, Change, ComparisonOptions, Example, Symptom } from '../types.ts';

/** The ends of the time limit that are kept for the last scenario: to shrink and check its differences, to check them, or just to run it. */
const reserves = {
  examining: { share: 0.15, mostMs: 30_000 },
  checking: { share: 0.06, mostMs: 10_000 },
  running: { share: 0.06, mostMs: 2_000 },
};
/** With `bail`, so long after a first change the kit may still shrink, and still look for a violation behind that change. */
const afterBail = { shrinkingMs: 10_000, examiningMs: 30_000 };

/** Runs something on both builds. Upgrades and measurements check themselves, and give no run. */
export type Attempt = () => Promise<Run | undefined>;

/** Ends an examination whose time is over. What was found before it stands. */
class OutOfTime extends Error {}

/** The oracle of a comparison, with all that it has shown so far. */
export class Comparison implements Oracle<Attempt, Run | undefined> {
  readonly options: ComparisonOptions;
  readonly budget: Budget;
  readonly sides: Sides;
  readonly hasSharedData: boolean;
  /** How long a run on fresh processes takes. */
  readonly confirmingMs: number;
  /** The time that is kept to examine a difference. */
  readonly examiningMs: number;
  readonly workloads = { due: 0, done: 0 };
  readonly upgrades = { due: 0, done: 0 };
  readonly unrepeatable = new Unrepeatable();
  /** How many generated scenarios both builds have run. */
  scenarios = 0;
  findings: Findings;
  coverage: ChangeCoverage | undefined;
  /** The acceptances that hold. */
  holding: readonly Acceptance[] = [];
  wasBrokenOff = false;
  /** Whether a run is being judged. That takes no time unless the builds have differed in it. */
  isExamining = false;
  /** Whether the fixtures are running whose fix the change could have undone. */
  isReplayingRequired = false;
  /** The changes as fresh processes have left them, once their confirmation has begun. */
  confirmed: readonly Change[] | undefined;
  #laws: readonly Symptom[] = [];
  readonly #announced = new Set<Example | Symptom>();

  constructor(options: ComparisonOptions) {
    const { timeLimitMs, target, confirm, bail } = options;
    const msFor = (work: keyof typeof reserves): number => partOf(timeLimitMs, reserves[work]);
    const endMs = endAfter(timeLimitMs);
    this.options = options;
    this.hasSharedData = target.topology?.sharedData !== undefined;
    this.confirmingMs = confirm === false ? 0 : (target.stepping?.startMs ?? 0);
    this.examiningMs = msFor('examining') - msFor('running');
    this.budget = new Budget(
      { endMs: endMs - msFor('running'), bail, hasRequiredCases: () => this.#needsScenario() },
      { shrinkingMs: () => this.#reservedMs(), closingMs: () => 0, afterBailMs: afterBail.shrinkingMs },
    );
    this.sides = sidesOf(options, {
      endMs: endMs - msFor('checking'),
      leastMs: msFor('examining') - msFor('checking'),
      isHurried: () => isOver(this.budget.shrinkEndMs),
    });
    this.findings = new Findings(this.sides.examiner, []);
    for (const build of [this.sides.target, this.sides.base ?? []].flat())
      build.onDisagreement = (error) => this.#leaveOut(error);
  }

  /** How many fixtures both builds have run. */
  get replayed(): number {
    return this.sides.live?.replayed ?? 0;
  }

  /** Whether something stands, and ends the search by `bail` or by the time that it needs. */
  get hasFoundEnough(): boolean {
    return this.#symptoms.length > 0 && (this.budget.hasBailed || isOver(this.budget.plannedSearchEndMs));
  }

  /** Whether a fixture, an upgrade or a measurement may begin. */
  get goesOn(): boolean {
    return !this.hasFoundEnough && this.budget.hasTimeFor(this.examiningMs);
  }

  /** The symptoms by their causes. The violations of stepped builds are not confirmed yet. */
  get changes(): readonly Change[] {
    const isStepped = this.sides.target.adapter.stepping !== undefined;
    return changesOf(this.#symptoms).map(({ severity, symptoms: [first, ...others] }) => ({
      severity,
      symptoms: [isStepped && isViolation(first) ? { ...first, isConfirmed: false } : first, ...others],
    }));
  }

  /** Finds out which code has changed, which laws are broken, and which acceptances hold. */
  async prepare(): Promise<void> {
    const [{ accepted = [], upgrade }, sides] = [this.options, this.sides];
    if (upgrade === true) {
      if (sides.upgrades === undefined) throw new TargetError('unable', 'an upgrade needs two frontends');
      this.holding = accepted.filter(({ kind }) => isAboutUpgrade(kind));
      return;
    }
    this.coverage = await changeCoverageOf(this.options);
    sides.target.changed = this.coverage?.ofTarget ?? [];
    sides.target.onHits = (hits) => this.coverage?.note('target', hits);
    if (sides.base !== undefined) sides.base.onHits = (hits) => this.coverage?.note('base', hits);
    this.#laws = lawSymptoms({ base: await sides.lawsOfBase(), target: await brokenLaws(sides.target, sides.seed) });
    this.holding = await holdingOf(accepted, sides, this.#laws);
    this.findings = new Findings(sides.examiner, this.holding);
    sides.live?.fixtures.prefer(this.coverage?.files ?? [], this.coverage);
    this.#announce();
  }

  async check(_: Attempt, run: Run | undefined): Promise<void> {
    if (run !== undefined) await this.inTime(() => this.#examine(run));
    this.#announce();
  }

  /** Does work that runs the builds many times. Undefined if the budget ends it between two runs, or a build differs from itself. */
  async inTime<T>(work: () => Promise<T>): Promise<T | undefined> {
    const builds = [this.sides.target, this.sides.base ?? []].flat();
    for (const build of builds) build.beforeRun = () => this.#expectTime();
    try {
      return await work();
    } catch (error) {
      if (error instanceof DisagreementError) this.#leaveOut(error);
      else if (error instanceof OutOfTime) this.wasBrokenOff = true;
      else throw error;
      return undefined;
    } finally {
      for (const build of builds) build.beforeRun = undefined;
    }
  }

  #leaveOut(error: DisagreementError): void {
    this.unrepeatable.keep(error, this.scenarios + this.replayed);
  }

  async #examine(run: Run): Promise<void> {
    const goesOn = (): boolean => !(this.#announce().some(isViolation) && this.budget.hasBailed);
    const add = (each: Run): Promise<unknown> => {
      this.isExamining = true;
      return this.findings.add(each, goesOn).finally(() => {
        this.isExamining = false;
      });
    };
    await add(run);
    for await (const attempt of this.sides.live?.hangsAfter(run, this.coverage) ?? []) await add(attempt);
    await this.findings.incidents.followCycles();
  }

  /** While nothing stands, an examination is never broken off, since the verdict depends on it. */
  #expectTime(): void {
    // A broken law stands from the start, and the first scenario shows what follows from it.
    if (this.scenarios + this.replayed + this.upgrades.done === 0) return;
    const [found, budget] = [this.#announce(), this.budget];
    budget.beginShrinking();
    const isLate = found.some(isViolation)
      ? budget.hasBailed || !budget.hasTimeFor(this.confirmingMs)
      : found.length > 0 && isOver(budget.endAfterBail(afterBail.examiningMs));
    if (isLate) throw new OutOfTime();
  }

  /** However late it is, one scenario runs, unless a fixture has shown a change. While there is time, an incomparable one does not count. */
  #needsScenario(): boolean {
    if (this.options.upgrade === true || this.scenarios > 0) return false;
    if (this.sides.otherKit?.incomparable) return !isOver(this.budget.plannedSearchEndMs);
    return this.replayed === 0 || this.#symptoms.length === 0;
  }

  /** Builds that have never differed are unlikely to need a reserve. But with shared data, one scenario can outlast all of it. */
  #reservedMs(): number {
    if (this.#symptoms.length > 0) return this.examiningMs + this.confirmingMs;
    return this.findings.counts.freeChoices > 0 || this.hasSharedData ? this.examiningMs : 0;
  }

  /** Tells the user and the budget of the new symptoms, and gives all. */
  #announce(): readonly Symptom[] {
    const symptoms = this.#symptoms;
    if (symptoms.length > 0) this.budget.noteViolation();
    else this.budget.withdrawViolations();
    for (const symptom of symptoms.filter((each) => !this.#announced.has(each.example ?? each))) {
      this.#announced.add(symptom.example ?? symptom);
      for (const change of changesOf([symptom])) this.options.onFinding?.(change);
    }
    return symptoms;
  }

  get #symptoms(): readonly Symptom[] {
    const { live, outcomes, upgrades } = this.sides;
    return [
      ...this.findings.symptoms.filter(({ isRare, kind }) => !(isRare && live?.fixtures.mayBeOld(kind))),
      ...(outcomes?.symptoms ?? []),
      ...(upgrades?.symptoms ?? []),
      ...this.#laws,
    ].filter((symptom) => !isAccepted(symptom, this.holding));
  }
}

function isViolation({ breaks }: Symptom): boolean {
  return breaks.length > 0;
}
