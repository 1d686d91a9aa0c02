import { TargetError, UnreliableError } from '../../adapters/adapter.ts';
import { search } from '../../engine/search/index.ts';
import { awaitUntil, isOver, never } from '../../engine/search/pacing/timeLimit.ts';
import { type Sides, sidesOf } from './bases.ts';
import { changesOf } from './examining/causes.ts';
import type { Run } from './examining/examiner.ts';
import { Findings } from './examining/findings.ts';
import { holdingOf, isAboutUpgrade, isAccepted } from './results/acceptances.ts';
import { triedAfresh, UnconfirmedError } from './results/confirm.ts';
import { Deadlines, Enough } from './results/deadlines.ts';
import { NOT_CONFIRMED, verdictOf, withoutRealTime } from './results/verdict.ts';
import { FIXTURES_AT_ONCE } from './scenarios/bugFixtures.ts';
import { type ChangeCoverage, changeCoverageOf } from './scenarios/changeCoverage.ts';
import { runNumbers } from './scenarios/draw.ts';
import { needsWorkloads, upgradePaceFor, upgradePointsIn } from './scenarios/extras.ts';
import { brokenLaws, lawSymptoms } from './scenarios/laws.ts';
import type { Acceptance, Change, ComparisonOptions, ComparisonResult, Example, Symptom } from './types.ts';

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
    await comparison.find();
    await comparison.confirm();
    return comparison.result();
  } catch (error) {
    if (error instanceof TargetError) return comparison.result(error);
    throw error;
  }
}

/** The next fixture of a known bug, or the number of a generated scenario. */
type Trial = 'fixture' | number;

class Comparison {
  readonly #options: ComparisonOptions;
  readonly #deadlines: Deadlines;
  readonly #sides: Sides;
  readonly #hasSharedData: boolean;
  #findings: Findings;
  #coverage: ChangeCoverage | undefined;
  #laws: readonly Symptom[] = [];
  #holding: readonly Acceptance[] = [];
  readonly #announced = new Set<Example | Symptom>();
  readonly #workloads = { due: 0, done: 0 };
  readonly #upgrades = { due: 0, done: 0 };
  #scenarios = 0;
  #wasBrokenOff = false;
  /** Set once the search has ended. */
  #changes: readonly Change[] | undefined;

  constructor(options: ComparisonOptions) {
    this.#options = options;
    this.#hasSharedData = options.target.topology?.sharedData !== undefined;
    this.#deadlines = new Deadlines(options);
    const { shrinkingMs: endMs, leastShrinkingMs: leastMs } = this.#deadlines;
    this.#sides = sidesOf(options, { endMs, leastMs, isHurried: () => this.#deadlines.endsShrinking() });
    this.#findings = new Findings(this.#sides.examiner, []);
  }

  get #replayed(): number {
    return this.#sides.live?.replayed ?? 0;
  }

  /** Searches until the runs or the time are used up, or enough is found. */
  async find(): Promise<void> {
    const builds = [this.#sides.target, this.#sides.base ?? []].flat();
    for (const build of builds)
      build.beforeRun = () => {
        // A broken law stands from the start, and the first scenario shows what follows from it.
        if (this.#scenarios + this.#replayed + this.#upgrades.done === 0) return;
        if (this.#deadlines.endsExamination(this.#announce())) throw new Enough();
      };
    try {
      await (this.#options.upgrade === true ? this.#tryUpgrades() : this.#search());
    } catch (error) {
      if (!(error instanceof Enough)) throw error;
      this.#wasBrokenOff = true;
    }
    for (const build of builds) build.beforeRun = undefined;
    this.#announce();
  }

  async #prepare(): Promise<void> {
    const [options, sides] = [this.#options, this.#sides];
    this.#coverage = await changeCoverageOf(options);
    sides.target.changed = this.#coverage?.ofTarget ?? [];
    sides.target.onHits = (hits) => this.#coverage?.note('target', hits);
    if (sides.base !== undefined) sides.base.onHits = (hits) => this.#coverage?.note('base', hits);
    this.#laws = lawSymptoms({ base: await sides.lawsOfBase(), target: await brokenLaws(sides.target, sides.seed) });
    this.#holding = await holdingOf(options.accepted ?? [], sides, this.#laws);
    this.#findings = new Findings(sides.examiner, this.#holding);
    sides.live?.fixtures.prefer(this.#coverage?.files ?? []);
  }

  async #search(): Promise<void> {
    await this.#prepare();
    const budget = this.#deadlines.budget(() => ({
      ...{ scenarios: this.#scenarios + (this.#sides.otherKit?.incomparable ?? 0), replayed: this.#replayed },
      ...{ symptoms: this.#symptoms().length, freeChoices: this.#findings.counts.freeChoices },
    }));
    await search<Trial, Run | undefined, never>({
      budget,
      // Each scenario is aimed by the code that those before it have reached, so they make one job.
      workload: { jobs: { count: 1 }, job: () => this.#trials() },
      driver: { run: (trial) => this.#run(trial) },
      oracle: {
        check: async (trial, run) => {
          if (run === undefined) return;
          await this.#examine(run);
          if (trial !== 'fixture') await this.#runExtras(trial, run);
          if (this.#announce().length > 0) budget.noteViolation();
        },
      },
    });
    if (budget.error !== undefined) throw budget.error;
    if (!this.#hasFoundEnough()) await this.#runExtras(Number.POSITIVE_INFINITY);
  }

  *#trials(): Generator<readonly Trial[]> {
    const { runs: recorded, live } = this.#sides;
    // A busy machine must not turn a fix that was undone into "no change".
    while (live?.fixtures.hasRequired === true && !this.#hasFoundEnough()) yield ['fixture'];
    for (const number of runNumbers({ ...this.#options, runs: this.#options.runs ?? recorded }, never)) {
      if (number > (recorded ?? number)) return;
      yield* this.#fixtures(FIXTURES_AT_ONCE);
      yield [number];
      if (this.#scenarios > 0 && this.#hasFoundEnough()) return;
    }
    yield* this.#fixtures(Number.POSITIVE_INFINITY);
  }

  *#fixtures(most: number): Generator<readonly Trial[]> {
    const fixtures = this.#sides.live?.fixtures ?? { due: 0, done: 0 };
    const end = Math.min(fixtures.due, fixtures.done + most);
    while (fixtures.done < end && this.#goesOn()) yield ['fixture'];
  }

  async #run(trial: Trial): Promise<Run | undefined> {
    if (trial === 'fixture') return this.#sides.live?.replay(this.#coverage);
    const run = await this.#sides.run(trial, this.#coverage);
    if (run === undefined || run === 'incomparable') return undefined;
    this.#scenarios += 1;
    this.#options.onActivity?.('examining');
    return run;
  }

  /** In place of the search. */
  async #tryUpgrades(): Promise<void> {
    const { runs, timeLimitMs, accepted = [] } = this.#options;
    if (this.#sides.upgrades === undefined) throw new TargetError('unable', 'an upgrade needs two frontends');
    this.#holding = accepted.filter(({ kind }) => isAboutUpgrade(kind));
    const usual = UPGRADE_RUNS[this.#hasSharedData ? 'sharedData' : 'replicas'];
    await this.#runUpgrades(runs ?? (timeLimitMs === undefined ? usual : Number.POSITIVE_INFINITY));
  }

  async #examine(run: Run): Promise<void> {
    const findings = this.#findings;
    const goesOn = (): boolean => !(this.#announce().some(isViolation) && this.#options.bail === true);
    await findings.add(run, goesOn);
    const { haveParted } = findings;
    for await (const attempt of this.#sides.live?.hangsAfter(run, this.#coverage) ?? [])
      await findings.add(attempt, goesOn);
    await findings.incidents.followCycles();
    if (!haveParted || run.scenario.topology.sharedData !== undefined) return;
    await this.#runWorkloads();
    if (this.#goesOn()) await this.#sides.outcomes?.add(run);
  }

  /** Runs what the changed code calls for after so many scenarios of the search, whether the builds have differed or not. */
  async #runExtras(runs: number, last?: Run): Promise<void> {
    if (this.#coverage === undefined) return;
    const pace = upgradePaceFor(this.#coverage, this.#hasSharedData);
    if (runs < pace.after) return;
    if (this.#upgrades.done < pace.first) await this.#runUpgrades(pace.first);
    for (const steps of last === undefined ? [] : upgradePointsIn(last, this.#coverage))
      if (this.#goesOn()) await this.#runUpgrades(this.#upgrades.done + 1, last, steps);
    if (runs < AIMED_RUNS) return;
    if (needsWorkloads(this.#coverage)) await this.#runWorkloads();
    if (runs >= RUNS_BEFORE_LARGE && needsWorkloads(this.#coverage)) await this.#runLarge();
    if (last !== undefined && runs % pace.every === 0 && this.#goesOn())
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
    return this.#deadlines.endsSearch(this.#announce());
  }

  #goesOn(): boolean {
    return !this.#hasFoundEnough() && !isOver(this.#deadlines.searchMs);
  }

  /** Runs the first violation on fresh processes in any case. While there is time, so does it with the others, or with the first change. */
  async confirm(): Promise<void> {
    if (this.#sides.target.adapter.stepping === undefined || this.#options.confirm === false) return;
    this.#changes = this.#found();
    for (const [nth, change] of this.#changes.entries()) {
      const [isGrave, hasTime] = [change.severity === 'violation', this.#deadlines.allowsConfirmation()];
      if (!(nth === 0 ? isGrave || hasTime : isGrave && hasTime && this.#options.bail !== true)) return;
      this.#options.onActivity?.('confirming');
      const [first, ...others] = change.symptoms;
      const isDecisive = nth === 0 && isGrave;
      const endMs = this.#deadlines.confirmationEndMs(isDecisive);
      const tried = await awaitUntil(endMs, triedAfresh(first, this.#sides)).catch((error: unknown) => {
        if (error instanceof UnconfirmedError) this.#changes = this.#changes?.slice(0, nth);
        throw error;
      });
      if (tried === undefined && isDecisive) throw new TargetError('timeout', NOT_CONFIRMED);
      if (tried === undefined) return;
      this.#changes = this.#changes.with(nth, { ...change, symptoms: [tried, ...others] });
    }
  }

  /** @param error what has ended the search. Nothing counts that was found on a build which differs from itself. */
  result(error?: TargetError): ComparisonResult {
    const { base, target, accepted = [] } = this.#options;
    const { counts } = this.#findings;
    const { cycles, setAside } = this.#findings.incidents;
    const changes = error instanceof UnreliableError ? [] : (this.#changes ?? this.#found());
    const { incomparable = 0, remarks: ofKit = [] } = this.#sides.otherKit ?? {};
    const reason = (error && withoutRealTime(error.message)) ?? this.#whyIdle();
    const lapsed = this.#options.upgrade === true ? [] : accepted.filter((each) => !this.#holding.includes(each));
    return {
      verdict: verdictOf(changes, reason),
      ...(reason === undefined ? {} : { reason }),
      ...{ base: base.target, target: target.target, profile: this.#sides.target.profile.name, seed: this.#sides.seed },
      runs: this.#scenarios + this.#replayed,
      ...counts,
      ...this.#extraCounts(),
      ...(incomparable > 0 && { incomparable }),
      changes,
      accepted: this.#holding,
      ...(this.#coverage && {
        code: this.#coverage.summary(this.#sides.base === undefined ? ['target'] : ['target', 'base']),
      }),
      ...(cycles.length > 0 && { cycles }),
      ...(setAside.length > 0 && { setAside }),
      remarks: [
        ...this.#sides.remarks,
        ...this.#shortfalls(),
        ...(this.#sides.upgrades?.remarks ?? []),
        ...(this.#sides.outcomes?.remarks ?? []),
        ...ofKit,
        ...(this.#wasBrokenOff && changes[0]?.severity !== 'violation'
          ? ['the last scenario was not examined to its end, so a change may still break a promise']
          : []),
        ...setAside.map(
          (each) => `${each.incident.kind} was set aside: ${each.reason}; comparison.html has its steps and stacks`,
        ),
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

  #extraCounts(): Pick<ComparisonResult, 'replayed' | 'races' | 'workloads' | 'upgrades'> {
    const upgrades = this.#sides.upgrades?.counts;
    const [replayed, races] = [this.#replayed, this.#sides.live?.races ?? 0];
    return {
      ...(replayed > 0 && { replayed }),
      ...(races > 0 && { races }),
      ...(this.#workloads.done > 0 && { workloads: this.#workloads.done }),
      ...(upgrades !== undefined && upgrades.readings > 0 && { upgrades: { ...upgrades } }),
    };
  }

  /** What the time limit has left undone. */
  #shortfalls(): string[] {
    if (!isOver(this.#deadlines.searchMs - this.#deadlines.confirmationMs)) return [];
    const { runs: recorded, live, otherKit } = this.#sides;
    const due = Math.min(this.#options.runs ?? recorded ?? 0, recorded ?? Number.POSITIVE_INFINITY);
    const done = this.#scenarios + (otherKit?.incomparable ?? 0);
    return Object.entries({
      ...(this.#options.upgrade !== true && {
        scenarios: { due, done },
        fixtures: live?.fixtures ?? { due: 0, done: 0 },
      }),
      workloads: this.#workloads,
      upgrades: this.#upgrades,
    })
      .filter(([, count]) => count.done < count.due)
      .map(([what, count]) => `the time ran out after ${count.done} of ${count.due} ${what}`);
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
      ...this.#findings.symptoms.filter(({ isRare, kind }) => !(isRare && this.#sides.live?.fixtures.mayBeOld(kind))),
      ...(this.#sides.outcomes?.symptoms ?? []),
      ...(this.#sides.upgrades?.symptoms ?? []),
      ...this.#laws,
    ].filter((symptom) => !isAccepted(symptom, this.#holding));
  }
}

function isViolation({ breaks }: Symptom): boolean {
  return breaks.length > 0;
}
