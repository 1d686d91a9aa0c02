import { cutAfter, identityOf } from '../../../engine/scenarios/edits.ts';
import { isOver } from '../../../engine/search/pacing/timeLimit.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { schedulesFor } from '../../simulation/virtualTime/schedules.ts';
import { consequencesFor, rankOf } from '../recovery/consequences.ts';
import { brokenBy, harmIn, hasNewSwitch } from '../recovery/harm.ts';
import { type Recovery, recoveryAfter } from '../recovery/recovery.ts';
import type { Build } from '../traces/build.ts';
import { type Divergence, differsOnlyInWords, divergenceOf, isPaused } from '../traces/divergence.ts';
import { otherHolds } from '../traces/holds/otherPauses.ts';
import { expectRepeatable, type Pair } from '../traces/pair.ts';
import type { Trace } from '../traces/trace.ts';
import { endingWith, lastWait } from '../traces/waits.ts';
import { type Both, opposite, type Side, type StepFailure, type Symptom } from '../types.ts';
import { asRecorded, examined, type Suspicion, type UpheldSymptom } from './incidents.ts';
import { breaking, brokenOnlyBy, isAmong, recurring } from './promises.ts';
import { isWithinBase } from './schedules.ts';
import { type ShrinkLimits, shrunk, usesOnly } from './shrink.ts';
import { fixedIn, recordedSymptomIn, symptomIn } from './symptoms.ts';
import { isTie } from './ties.ts';

/** A scenario of the search, and what both builds did in it. */
export interface Run extends Both<Trace> {
  /** From 1; 0 for a fixture. */
  readonly number: number;
  /** The name of the source that has made the scenario; absent if it was recorded. */
  readonly source?: string;
  readonly scenario: Scenario;
}

/** A promise that only one build breaks, and how the builds have parted before that. */
export interface Accusation {
  readonly symptom: Symptom;
  /** `unknown` where no other schedule can be tried, or only other wording may have led a property astray. */
  readonly after: 'change' | 'choice' | 'unknown';
}

/** Decides whether a difference is a change. It can find out more where the base runs than where it was recorded. */
export interface Examiner {
  /** @throws DisagreementError if a build does not repeat the start of a run */
  expectRepeatable(run: Run, start: Scenario): Promise<void>;
  /** The first moment of a divergence. */
  narrowed(found: Divergence): Promise<Divergence>;
  /** Whether the builds have chosen among equals. */
  isTie(found: Divergence): boolean;
  /** Whether a scenario has every kind of command that an example is known to need. */
  covers(example: Scenario, scenario: Scenario): boolean;
  /** Undefined if it is a free choice after all. */
  symptomOf(run: Run, found: Divergence): Promise<Symptom | undefined>;
  /** Undefined if the other build can break it too. */
  accusationOf(run: Run, side: Side, promise: StepFailure): Promise<Accusation | undefined>;
  /** What both builds do in a scenario and after its faults; undefined if that cannot be tried. */
  recoveryAfter(scenario: Scenario): Promise<Recovery | undefined>;
  /** An example of what only the target does not recover from after a run; undefined if that is due to chance. */
  harmOf(run: Run, recovery: Recovery): Promise<Symptom | undefined>;
  /** Undefined if the other build may have the same bug. */
  incidentOf(suspicion: Suspicion): Promise<UpheldSymptom | undefined>;
}

/** How many schedules are tried before shrinking, after it, and for a lasting harm. */
const schedules = { first: 5, last: 28, harm: 8 };

/** Under so many of those the target may end no worse than the base. */
const MOST_RECOVERIES = 2;

/** Damage is lasting if a recovery that is so many times longer leaves it too. */
const LONGER_RECOVERY = 3;

/** Examines with a base that runs. */
export class LiveExaminer implements Examiner {
  readonly #pair: Pair;
  readonly #given: ShrinkLimits;
  #endMs: number | undefined;
  /** The divergences that have stood all schedules. */
  readonly #changes = new Set<string>();

  constructor(pair: Pair, budget: ShrinkLimits) {
    this.#pair = pair;
    this.#given = budget;
  }

  /** It is first asked for when something has been found. */
  get #budget(): ShrinkLimits {
    const { endMs, leastMs = 0 } = this.#given;
    this.#endMs ??= Math.max(endMs, performance.now() + leastMs);
    return { ...this.#given, endMs: this.#endMs };
  }

  async expectRepeatable(traces: Both<Trace>, start: Scenario): Promise<void> {
    await this.#pair.both((build) =>
      expectRepeatable(build, start, build === this.#pair.base ? traces.base : traces.target),
    );
  }

  narrowed(found: Divergence): Promise<Divergence> {
    return this.#pair.narrowed(found);
  }

  /** Where the base can show what it regards as equal, little needs to be assumed. */
  isTie(found: Divergence): boolean {
    return isTie(found, this.#pair.isStepped);
  }

  covers(example: Scenario, scenario: Scenario): boolean {
    return this.#budget.executions === 0 || usesOnly(example, scenario);
  }

  async symptomOf(run: Run, found: Divergence): Promise<Symptom | undefined> {
    const isShrunk = this.#budget.executions > 0;
    if (isShrunk && (await isWithinBase(this.#pair, found, schedules.first))) return undefined;
    const best = await shrunk(found, (candidate) => this.#divergingAs(found, candidate), this.#budget);
    if (!(await this.#isChange(best, ...(isShrunk ? [] : [schedules.first])))) return undefined;
    return this.#labelledByHarm(
      foundIn(run, await symptomIn(this.#pair, { scenario: best.scenario, found: best }, best.step - 1)),
    );
  }

  async accusationOf(run: Run, side: Side, promise: StepFailure): Promise<Accusation | undefined> {
    const [pair, start] = [this.#pair, cutAfter(run.scenario, promise.index)];
    if (side === 'base' && !(await this.#mayBeFixed(promise, start))) return undefined;
    const show = async (candidate: Scenario) =>
      breaking(side, promise, candidate, await pair.both((build) => build.judge(pair.settled(candidate))));
    const { scenario } = await shrunk({ scenario: start }, show, this.#budget);
    const found = await pair.diverge(scenario, []);
    const isChange = found !== undefined && !isPaused(scenario) && (await this.#isChange(found));
    if (!isChange && !(await this.#isUsual(side, promise, scenario))) return undefined;
    const symptom = foundIn(run, await symptomIn(pair, { scenario, found }, isChange ? found.step - 1 : 0));
    if (!isAmong(side === 'target' ? symptom.breaks : symptom.fixes, promise)) return undefined;
    if (isChange) return { symptom, after: 'change' };
    const isWording =
      found === undefined && differsOnlyInWords(scenario, await pair.both((build) => build.run(scenario)));
    return { symptom, after: isWording ? 'unknown' : 'choice' };
  }

  async recoveryAfter(scenario: Scenario): Promise<Recovery | undefined> {
    return isOver(this.#budget.endMs) ? undefined : recoveryAfter(this.#pair, scenario);
  }

  async harmOf(run: Run, recovery: Recovery): Promise<Symptom | undefined> {
    const rank = rankOf(consequencesFor('target', recovery));
    const show = async (scenario: Scenario) => {
      const again = await recoveryAfter(this.#pair, scenario);
      return rankOf(consequencesFor('target', again)) <= rank ? { scenario, recovery: again } : undefined;
    };
    if (!(await this.#isHarmUsual(recovery, rank))) return undefined;
    const short = await shrunk({ scenario: run.scenario, recovery }, show, this.#budget);
    const isKept = short.recovery === recovery || (await this.#isHarmUsual(short.recovery, rank));
    const scenario = isKept ? short.scenario : run.scenario;
    const found = await this.#pair.diverge(isKept ? short.recovery.scenario : scenario, []);
    if (found === undefined || this.isTie(found)) return undefined;
    const shown = { scenario: found.step > scenario.commands.length ? found.scenario : scenario, found };
    return this.#labelledByHarm(foundIn(run, await symptomIn(this.#pair, shown, found.step - 1)));
  }

  incidentOf(suspicion: Suspicion): Promise<UpheldSymptom | undefined> {
    return examined(this.#pair, this.#budget, suspicion);
  }

  /** A change that does lasting harm is a violation, although no property names it. */
  async #labelledByHarm(symptom: Symptom): Promise<Symptom> {
    const { scenario, consequences = [] } = symptom.example ?? {};
    if (scenario === undefined || consequences.length === 0 || symptom.breaks.length > 0) return symptom;
    if (hasNewSwitch(this.#pair, scenario)) return symptom;
    const longer = await recoveryAfter(this.#pair, scenario, LONGER_RECOVERY);
    const worst = harmIn(longer).find(({ text }) => consequences.some((each) => each.text === text));
    if (worst === undefined || brokenOnlyBy('base', longer).length > 0) return symptom;
    const isUsual = await this.#isHarmUsual(await recoveryAfter(this.#pair, scenario), rankOf([worst]));
    return isUsual ? { ...symptom, breaks: [brokenBy(worst, scenario)] } : symptom;
  }

  /** Without some of its commands, a scenario may need longer to come to the same point. */
  async #divergingAs({ kind, ignored }: Divergence, candidate: Scenario): Promise<Divergence | undefined> {
    const seconds = lastWait(candidate);
    const patient = seconds === 0 ? candidate : endingWith(candidate, [seconds + this.#pair.settlingSeconds]);
    const found = await this.#pair.diverge(patient, ignored);
    return found?.kind === kind && !this.isTie(found) ? found : undefined;
  }

  async #isChange(found: Divergence, ...earlier: number[]): Promise<boolean> {
    const key = `${found.kind} ${identityOf(found.scenario)}`;
    if (this.#changes.has(key)) return true;
    if (this.isTie(found) || (await isWithinBase(this.#pair, found, ...earlier, schedules.last))) return false;
    this.#changes.add(key);
    return true;
  }

  /** Asked before shrinking, since most bugs of the base that the target avoids are only not reached. */
  async #mayBeFixed(promise: StepFailure, scenario: Scenario): Promise<boolean> {
    const recovery = await this.recoveryAfter(scenario);
    if (recovery === undefined) return false;
    const found = await this.#pair.diverge(scenario, []);
    return isAmong(await fixedIn(this.#pair, { scenario, found }, recovery), promise);
  }

  /** Chance can lead either build to a bug that both have. It does not under most schedules of one, and none of the other. */
  async #isUsual(side: Side, promise: StepFailure, given: Scenario): Promise<boolean> {
    const [pair, scenario] = [this.#pair, this.#pair.settled(given)];
    if (!pair.isStepped) return true;
    if (!pair.base.hasSchedulesFor(scenario)) return false;
    const other = pair[opposite[side]];
    for (const held of await otherHolds(scenario, [], {}, pair[side], other))
      if (isAmong((await other.judge(held)).broken, promise)) return false;
    const suspected = { side, scenario, promises: [promise] };
    return (await recurring(pair, suspected, schedulesFor(0, schedules.last), schedules.last / 2 + 1)).length > 0;
  }

  /** The same for a lasting harm, under schedules that begin where the builds part, or earlier. */
  async #isHarmUsual(recovery: Recovery, rank: number): Promise<boolean> {
    const { scenario } = recovery;
    const parted = divergenceOf(scenario, recovery)?.step;
    if (parted === undefined || !this.#pair.base.hasSchedulesFor(scenario)) return false;
    const isHarmed = (target: Trace, base: Trace): boolean =>
      rankOf(consequencesFor('target', { scenario, base, target })) <= rank;
    let recoveries = 0;
    for (const schedule of schedulesFor(Math.max(0, parted - 1), schedules.harm)) {
      const { base, target } = await this.#pair.both((build) => build.run(scenario, schedule));
      recoveries += Number(!isHarmed(target, base));
      if (recoveries > MOST_RECOVERIES || isHarmed(base, recovery.base)) return false;
    }
    return true;
  }
}

function foundIn({ number, source }: Run, symptom: Omit<Symptom, 'run'>): Symptom {
  return { ...symptom, run: number, ...(source && { source }) };
}

/** Examines with a base that was recorded: scenarios are only cut, and ties are recognised by the model alone. */
export function recordedExaminer(target: Build): Examiner {
  const asSymptom = (run: Run, scenario: Scenario, found: Divergence | undefined): Symptom =>
    foundIn(run, recordedSymptomIn(target, { scenario, found }, run));
  return {
    expectRepeatable: (run, start) => expectRepeatable(target, start, run.target),
    narrowed: async (found) => found,
    isTie: (found) => isTie(found, false),
    covers: () => true,
    recoveryAfter: async () => undefined,
    harmOf: async () => undefined,
    incidentOf: async (suspicion) => asRecorded(suspicion),
    symptomOf: async (run, found) => asSymptom(run, found.scenario, found),
    accusationOf: async (run, _, promise) => {
      const scenario = cutAfter(run.scenario, promise.index);
      const found = divergenceOf(scenario, run);
      const symptom = asSymptom(run, scenario, found);
      // No other schedule can show here that a promise which is broken some steps later is more than chance.
      return isAmong([...symptom.breaks, ...symptom.fixes], promise) ? { symptom, after: 'unknown' } : undefined;
    },
  };
}
