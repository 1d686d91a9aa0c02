import { TargetError, UnreliableError } from '../../adapters/adapter.ts';
import { endAfter, isOver } from '../running/pacing/timeLimit.ts';
import { yielding } from '../running/pacing/yielding.ts';
import { type Sides, sidesOf } from './bases.ts';
import { changesOf } from './examining/causes.ts';
import type { Run } from './examining/examiner.ts';
import { Findings } from './examining/findings.ts';
import { holdingOf, isAccepted } from './results/acceptances.ts';
import { triedAfresh, UnconfirmedError } from './results/confirm.ts';
import { verdictOf, withoutRealTime } from './results/verdict.ts';
import { type ChangeCoverage, changeCoverageOf } from './scenarios/changeCoverage.ts';
import { runNumbers } from './scenarios/draw.ts';
import { needsWorkloads, upgradePaceFor, upgradePointsIn } from './scenarios/extras.ts';
import { brokenLaws, lawSymptoms } from './scenarios/laws.ts';
import type { Acceptance, Change, ComparisonOptions, ComparisonResult, Example, Symptom } from './types.ts';
import { isAboutUpgrade } from './upgrades/upgrades.ts';

/** The ends of the time limit that are kept for the last scenario: to shrink and check its differences, to check them, or just to run it. */
const reserves = {
  search: { share: 0.15, mostMs: 30_000 },
  shrinking: { share: 0.06, mostMs: 10_000 },
  alike: { share: 0.06, mostMs: 2_000 },
};

/** So many scenarios of the search come before the workloads, since they are the likeliest to show a change. */
const AIMED_RUNS = 5;
/** And so many before the large cluster, which costs about as much as they do. */
const RUNS_BEFORE_LARGE = 20;
/** So many scenarios try an upgrade where nothing else is compared, and no option says how many. */
const UPGRADE_RUNS = { replicas: 20, sharedData: 3 };

/**
 * Runs the same scenarios on two builds, and tells what the target does differently. The adapters stay open.
 * @throws TargetError if a build has no virtual clock. One that breaks off later gives a result with a `reason`.
 */
export async function compareBuilds(options: ComparisonOptions): Promise<ComparisonResult> {
  const comparison = new Comparison(options);
  options.onStart?.((reason) => comparison.result(new TargetError('unable', reason)));
  try {
    await (options.upgrade === true ? comparison.tryUpgrades() : comparison.search());
    await comparison.confirm();
    return comparison.result();
  } catch (error) {
    if (error instanceof TargetError) return comparison.result(error);
    throw error;
  }
}

class Comparison {
  readonly #options: ComparisonOptions;
  readonly #endMs: number;
  /** Builds that have never differed are searched until then, since they are unlikely to need the reserve. */
  readonly #latestEndMs: number;
  readonly #sides: Sides;
  readonly #hasSharedData: boolean;
  #findings: Findings;
  #coverage: ChangeCoverage | undefined;
  #laws: readonly Symptom[] = [];
  #holding: readonly Acceptance[] = [];
  readonly #announced = new Set<Example | Symptom>();
  readonly #workloads = { due: 0, done: 0 };
  readonly #upgrades = { due: 0, done: 0 };
  /** Set once the search has ended. */
  #changes: readonly Change[] | undefined;

  constructor(options: ComparisonOptions) {
    this.#options = options;
    this.#hasSharedData = options.target.topology?.sharedData !== undefined;
    this.#endMs = endOf(options, reserves.search);
    // With shared data, one scenario can outlast the whole reserve.
    this.#latestEndMs = this.#hasSharedData ? this.#endMs : endOf(options, reserves.alike);
    const leastMs = msOf(options, reserves.search) - msOf(options, reserves.shrinking);
    this.#sides = sidesOf(options, { endMs: endOf(options, reserves.shrinking), leastMs });
    this.#findings = new Findings(this.#sides.examiner, []);
  }

  async search(): Promise<void> {
    const [options, sides, yieldNowAndThen] = [this.#options, this.#sides, yielding()];
    this.#coverage = await changeCoverageOf(options);
    sides.target.changed = this.#coverage?.ofTarget ?? [];
    sides.target.onHits = (hits) => this.#coverage?.note('target', hits);
    if (sides.base !== undefined) sides.base.onHits = (hits) => this.#coverage?.note('base', hits);
    this.#laws = lawSymptoms({ base: await sides.lawsOfBase(), target: await brokenLaws(sides.target, sides.seed) });
    this.#holding = await holdingOf(options.accepted ?? [], sides, this.#laws);
    this.#findings = new Findings(sides.examiner, this.#holding);
    if (this.#coverage !== undefined)
      await this.#runUpgrades(upgradePaceFor(this.#coverage, this.#hasSharedData).first);
    if (this.#upgrades.done > 0 && this.#hasFoundEnough()) return;
    for (const number of runNumbers(
      { ...options, runs: options.runs ?? sides.runs },
      this.#latestEndMs,
      sides.replayed,
    )) {
      const run = await sides.run(number, this.#coverage);
      if (run === undefined) return;
      if (run === 'incomparable') continue;
      await this.#examine(run);
      await this.#runExtras(number - (sides.replayed ?? 0), run);
      if (this.#hasFoundEnough()) return;
      if (this.#findings.counts.freeChoices > 0 && isOver(this.#endMs)) break;
      await yieldNowAndThen();
    }
    await this.#runExtras(Number.POSITIVE_INFINITY);
  }

  /** In place of the search. */
  async tryUpgrades(): Promise<void> {
    const { runs, timeLimitMs, accepted = [] } = this.#options;
    if (this.#sides.upgrades === undefined) throw new TargetError('unable', 'an upgrade needs two frontends');
    this.#holding = accepted.filter(({ kind }) => isAboutUpgrade(kind));
    const usual = UPGRADE_RUNS[this.#hasSharedData ? 'sharedData' : 'replicas'];
    await this.#runUpgrades(runs ?? (timeLimitMs === undefined ? usual : Number.POSITIVE_INFINITY));
    this.#announce();
  }

  async #examine(run: Run): Promise<void> {
    const { onActivity, bail } = this.#options;
    if (run.number > (this.#sides.replayed ?? 0)) onActivity?.('examining');
    await this.#findings.add(run, () => !(this.#announce().some(isViolation) && bail === true));
    if (!this.#findings.haveParted || run.scenario.topology.sharedData !== undefined) return;
    await this.#runWorkloads();
    if (this.#goesOn()) await this.#sides.outcomes?.add(run);
  }

  /** Runs what the changed code calls for after so many scenarios of the search, whether the builds have differed or not. */
  async #runExtras(runs: number, last?: Run): Promise<void> {
    if (this.#coverage === undefined) return;
    for (const steps of last === undefined ? [] : upgradePointsIn(last, this.#coverage))
      if (this.#goesOn()) await this.#runUpgrades(this.#upgrades.done + 1, last, steps);
    if (runs < AIMED_RUNS) return;
    if (needsWorkloads(this.#coverage)) await this.#runWorkloads();
    if (runs >= RUNS_BEFORE_LARGE && needsWorkloads(this.#coverage)) await this.#runLarge();
    if (last !== undefined && runs % upgradePaceFor(this.#coverage, this.#hasSharedData).every === 0 && this.#goesOn())
      await this.#runUpgrades(this.#upgrades.done + 1, last);
  }

  async #runLarge(): Promise<void> {
    const { outcomes, seed } = this.#sides;
    if (outcomes?.isLargeDue !== true || this.#hasFoundEnough()) return;
    this.#options.onExtra?.('measuring a large cluster');
    await outcomes.measureLarge(seed);
  }

  async #runUpgrades(count: number, run?: Run, steps?: number): Promise<void> {
    const [{ upgrades, seed }, tally] = [this.#sides, this.#upgrades];
    if (upgrades === undefined) return;
    tally.due = Number.isFinite(count) ? count : 0;
    for (; tally.done < count && this.#goesOn(); tally.done += 1) {
      this.#options.onExtra?.(`trying upgrade ${tally.done + 1}`);
      await upgrades.try(upgrades.plan(seed, tally.done, run, steps));
    }
  }

  async #runWorkloads(): Promise<void> {
    const { outcomes, seed } = this.#sides;
    if (this.#workloads.done > 0) return;
    const all = outcomes?.workloads(seed) ?? [];
    this.#workloads.due = all.length;
    for (const workload of all) {
      if (!this.#goesOn()) return;
      this.#options.onExtra?.(`measuring the workload with ${workload.name}`);
      await outcomes?.measure(workload);
      this.#workloads.done += 1;
    }
  }

  #hasFoundEnough(): boolean {
    return this.#announce().length > 0 && (this.#options.bail === true || isOver(this.#endMs - this.#confirmationMs()));
  }

  #goesOn(): boolean {
    return !this.#hasFoundEnough() && !isOver(this.#endMs);
  }

  /** Runs the first change on fresh processes in any case, and the other violations while there is time. */
  async confirm(): Promise<void> {
    if (this.#sides.target.adapter.stepping === undefined || this.#options.confirm === false) return;
    this.#changes = this.#found();
    for (const [nth, change] of this.#changes.entries()) {
      if (nth > 0 && (change.severity !== 'violation' || isOver(this.#endMs))) return;
      this.#options.onActivity?.('confirming');
      const [first, ...others] = change.symptoms;
      const tried = await triedAfresh(first, this.#sides).catch((error: unknown) => {
        if (error instanceof UnconfirmedError) this.#changes = this.#changes?.slice(0, nth);
        throw error;
      });
      this.#changes = this.#changes.with(nth, { ...change, symptoms: [tried, ...others] });
    }
  }

  /** @param error what has ended the search. Nothing counts that was found on a build which differs from itself. */
  result(error?: TargetError): ComparisonResult {
    const { base, target, accepted = [] } = this.#options;
    const { counts } = this.#findings;
    const { cycles, remarks } = this.#findings.incidents;
    const changes = error instanceof UnreliableError ? [] : (this.#changes ?? this.#found());
    const { incomparable = 0, remarks: ofKit = [] } = this.#sides.otherKit ?? {};
    const reason = (error && withoutRealTime(error.message)) ?? this.#whyIdle();
    const lapsed = this.#options.upgrade === true ? [] : accepted.filter((each) => !this.#holding.includes(each));
    return {
      verdict: verdictOf(changes, reason),
      ...(reason === undefined ? {} : { reason }),
      ...{ base: base.target, target: target.target, profile: this.#sides.target.profile.name, seed: this.#sides.seed },
      ...counts,
      ...this.#extraCounts(),
      ...(incomparable > 0 && { incomparable }),
      changes,
      accepted: this.#holding,
      ...(this.#coverage && {
        code: this.#coverage.summary(this.#sides.base === undefined ? ['target'] : ['target', 'base']),
      }),
      ...(cycles.length > 0 && { cycles }),
      remarks: [
        ...this.#sides.remarks,
        ...this.#shortfalls(),
        ...(this.#sides.upgrades?.remarks ?? []),
        ...(this.#sides.outcomes?.remarks ?? []),
        ...ofKit,
        ...remarks,
        ...new Set(lapsed.map(({ kind }) => `the entry '${kind}' accepts nothing: its example goes differently now`)),
      ],
    };
  }

  #whyIdle(): string | undefined {
    const { incomparable = 0, isInDoubt = false } = this.#sides.otherKit ?? {};
    if (this.#options.upgrade === true)
      return this.#sides.upgrades?.counts.readings ? undefined : 'no upgrade could be tried';
    if (this.#findings.counts.commands > 0 && !isInDoubt) return undefined;
    return incomparable > 0
      ? 'the kit has changed too much since the base was recorded: record it again'
      : 'no command was run';
  }

  #extraCounts(): Pick<ComparisonResult, 'replayed' | 'workloads' | 'upgrades'> {
    const upgrades = this.#sides.upgrades?.counts;
    const replayed = Math.min(this.#findings.counts.runs, this.#sides.replayed ?? 0);
    return {
      ...(replayed > 0 && { replayed }),
      ...(this.#workloads.done > 0 && { workloads: this.#workloads.done }),
      ...(upgrades !== undefined && upgrades.readings > 0 && { upgrades: { ...upgrades } }),
    };
  }

  /** What the time limit has left undone. */
  #shortfalls(): string[] {
    if (!isOver(this.#endMs - this.#confirmationMs())) return [];
    const { runs: recorded, replayed = 0, otherKit } = this.#sides;
    const due = Math.min(this.#options.runs ?? recorded ?? 0, recorded ?? Number.POSITIVE_INFINITY);
    const done = Math.max(0, this.#findings.counts.runs + (otherKit?.incomparable ?? 0) - replayed);
    return Object.entries({
      scenarios: { due: this.#options.upgrade === true ? 0 : due, done },
      workloads: this.#workloads,
      upgrades: this.#upgrades,
    })
      .filter(([, count]) => count.done < count.due)
      .map(([what, count]) => `the time ran out after ${count.done} of ${count.due} ${what}`);
  }

  #confirmationMs(): number {
    return this.#options.confirm === false ? 0 : (this.#sides.target.adapter.stepping?.startMs ?? 0);
  }

  #found(): Change[] {
    const isStepped = this.#sides.target.adapter.stepping !== undefined;
    return changesOf(this.#symptoms()).map(({ severity, symptoms: [first, ...others] }) => ({
      severity,
      symptoms: [isStepped && isViolation(first) ? { ...first, isConfirmed: false } : first, ...others],
    }));
  }

  /** Tells of the new symptoms, and gives all. */
  #announce(): Symptom[] {
    const symptoms = this.#symptoms();
    for (const symptom of symptoms.filter((each) => !this.#announced.has(each.example ?? each))) {
      this.#announced.add(symptom.example ?? symptom);
      for (const change of changesOf([symptom])) this.#options.onFinding?.(change);
    }
    return symptoms;
  }

  #symptoms(): Symptom[] {
    return [
      ...this.#findings.symptoms,
      ...(this.#sides.outcomes?.symptoms ?? []),
      ...(this.#sides.upgrades?.symptoms ?? []),
      ...this.#laws,
    ].filter((symptom) => !isAccepted(symptom, this.#holding));
  }
}

function endOf(options: ComparisonOptions, reserve: typeof reserves.search): number {
  return endAfter(options.timeLimitMs && options.timeLimitMs - msOf(options, reserve));
}

function msOf({ timeLimitMs = 0 }: ComparisonOptions, { share, mostMs }: typeof reserves.search): number {
  return Math.min(mostMs, share * timeLimitMs);
}

function isViolation({ breaks }: Symptom): boolean {
  return breaks.length > 0;
}
