import { carriesOut } from '../../../adapters/adapter.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import { isOver, never } from '../../../engine/search/pacing/timeLimit.ts';
import { recoveryMs } from '../../../engine/shrinking/recovery/measure.ts';
import type { MeasureName } from '../../../fixtures/documents.ts';
import { wait } from '../../../model/commands/script.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { counted } from '../../../model/util/words.ts';
import type { Run } from '../examining/examiner.ts';
import { exampleOf } from '../examining/example.ts';
import { hasNewSwitch } from '../recovery/harm.ts';
import { isPaused } from '../traces/divergence.ts';
import { isLarge, withOtherChoices } from '../traces/execute.ts';
import type { Pair } from '../traces/pair.ts';
import { followedBy, joined, lastWait } from '../traces/waits.ts';
import { type Both, comparedPromises, type Regression, type StepFailure, type Symptom } from '../types.ts';
import { largeScenario, largeSizes } from './large.ts';
import { type Course, courseOf, curveOf } from './measures.ts';
import { regressionIn, worseMeasures } from './regression.ts';
import { sampled } from './sampling.ts';
import { areSkewable, type Workload, workloadsFor } from './workloads.ts';

/** A repair is stuck if it has not come after so many times the longest that it may take. */
const PATIENCE = 4;
/** So many scenarios of the search are all followed up. After that each wait for the next is twice as long. */
const ATTEMPTS = 4;

/** A run of the large cluster is begun only if so much time is left. */
const LARGE_MS = 60_000;

const ofRepair: readonly MeasureName[] = ['unrepaired', 'underReplication', 'draining'];

type Origin = Pick<Symptom, 'run' | 'source'>;

/** Judges repair and balancing by what they achieve, whichever choices have led there. */
export class Outcomes {
  readonly symptoms: Symptom[] = [];
  /** What has become of the large cluster. */
  readonly remarks = new Set<string>();
  /** Whether both builds can run that, and have not yet. */
  #isLargeDue: boolean;
  readonly #pair: Pair;
  readonly #endMs: number;
  #attempts = 0;

  /** @param endMs when runs of the large cluster must have ended */
  constructor(pair: Pair, endMs = never) {
    this.#pair = pair;
    this.#endMs = endMs;
    this.#isLargeDue = [pair.base, pair.target].every(
      ({ adapter }) => adapter.stepping?.openLarge !== undefined && adapter.topology === undefined,
    );
  }

  /** The workloads that both builds can run. */
  workloads(seed: number): Workload[] {
    const { base, target } = this.#pair;
    return workloadsFor(base, seed, areSkewable([base.adapter, target.adapter])).filter(
      ({ scenario }) => this.#fits(scenario) && this.#canJudge(scenario),
    );
  }

  /** Runs a workload. */
  async measure({ name, scenario }: Workload): Promise<void> {
    await this.#examine(scenario, { run: 0, source: `the workload with ${name}` });
  }

  /** Whether the large cluster is to be run now. It gets one chance. */
  takeLarge(): boolean {
    const [isDue, isLate] = [this.#isLargeDue, isOver(this.#endMs - LARGE_MS)];
    this.#isLargeDue = false;
    if (isDue && isLate) this.remarks.add('no time was left for the large cluster');
    return isDue && !isLate;
  }

  /** Runs the large cluster. A proof takes eight more runs at least, so it is first tried with fewer tablets. */
  async measureLarge(seed: number): Promise<void> {
    const sized = (tablets: number): Scenario => largeScenario(this.#pair.base.profile.name, seed, tablets);
    const [full, origin] = [sized(largeSizes.full), { run: 0, source: 'the large cluster' }];
    if (!this.#fits(full)) return void this.remarks.add('the large cluster needs a command that was left out');
    const usual = await this.#pair.both(async (build) => courseOf(full, await build.measure(sampled(full))));
    this.remarks.add(
      `a cluster of ${full.topology.backends.length} backends and over ${largeSizes.full} tablets was measured`,
    );
    if (this.#suspected(usual).length === 0) return;
    // How long thousands of repairs may take is not promised, so none is called stuck.
    const prove = (scenario: Scenario, courses: Both<Course>) =>
      this.#prove(
        scenario,
        courses,
        this.#suspected(courses).filter((each) => each !== 'unrepaired'),
        origin,
      );
    const reduced = sized(largeSizes.reduced);
    if (!(await prove(reduced, await this.#coursesIn(reduced)))) await prove(full, usual);
  }

  /** Looks at a run in which the builds have parted. That costs no further run unless the target has done clearly worse. */
  async add({ scenario, base, target, number, source }: Run): Promise<void> {
    if (!this.#canJudge(scenario) || this.#isStuck() || base.steps !== target.steps) return;
    if (this.#suspected({ base: courseOf(scenario, base), target: courseOf(scenario, target) }).length === 0) return;
    this.#attempts += 1;
    if (this.#attempts <= ATTEMPTS || Number.isInteger(Math.log2(this.#attempts)))
      await this.#examine(scenario, { run: number, ...(source && { source }) });
  }

  #fits({ commands }: Scenario): boolean {
    return [this.#pair.base, this.#pair.target].every(
      ({ adapter }) => adapter.topology === undefined && commands.every((each) => carriesOut(adapter, each)),
    );
  }

  #canJudge(scenario: Scenario): boolean {
    const { base, target } = this.#pair;
    const hasSchedules = base.hasSchedulesFor(scenario) && target.hasSchedulesFor(scenario);
    return (
      hasSchedules &&
      scenario.topology.sharedData === undefined &&
      !isPaused(scenario) &&
      !hasNewSwitch(this.#pair, scenario)
    );
  }

  #isStuck(): boolean {
    return this.symptoms.some(({ breaks }) => breaks.length > 0);
  }

  #suspected({ base, target }: Both<Course>): MeasureName[] {
    const reported = this.#isStuck() ? ofRepair : this.symptoms.map(({ regression }) => regression?.measure);
    return worseMeasures([base], target).filter((measure) => !reported.includes(measure));
  }

  async #examine(scenario: Scenario, origin: Origin): Promise<void> {
    const usual = await this.#coursesIn(scenario);
    if (this.#suspected(usual).some((measure) => ofRepair.includes(measure))) {
      const longer = this.#prolonged(await this.#cutAtWorst(scenario));
      if (await this.#prove(longer, await this.#coursesIn(longer), ['unrepaired'], origin)) return;
    }
    await this.#prove(
      scenario,
      usual,
      this.#suspected(usual).filter((measure) => measure !== 'unrepaired'),
      origin,
    );
  }

  #coursesIn(scenario: Scenario): Promise<Both<Course>> {
    return this.#pair.both(async (build) => courseOf(scenario, await build.run(sampled(scenario))));
  }

  /** Up to the last step at which the target is furthest behind. Later ones may end the fault. */
  async #cutAtWorst(scenario: Scenario): Promise<Scenario> {
    const { base, target } = await this.#pair.both(async (build) =>
      curveOf('unrepaired', courseOf(scenario, await build.run(scenario)).slice(1)),
    );
    const gaps = target.map(({ value }, nth) =>
      scenario.commands[nth]?.do === 'advance' ? value - (base[nth]?.value ?? value) : 0,
    );
    return cutAfter(scenario, gaps.lastIndexOf(Math.max(...gaps)));
  }

  /** Without decisions for the wait, a model would take the first of its choices for ever. */
  #prolonged(scenario: Scenario): Scenario {
    const { base, target, isStepped } = this.#pair;
    const ms = Math.max(...[base, target].map(({ adapter, profile }) => recoveryMs(adapter, scenario, profile)));
    const longer = joined(followedBy(scenario, [wait(PATIENCE * ms - 1000 * lastWait(scenario))]));
    return isStepped ? longer : withOtherChoices(longer, { number: 1, from: longer.commands.length - 1 });
  }

  async #prove(
    scenario: Scenario,
    usual: Both<Course>,
    measures: readonly MeasureName[],
    origin: Origin,
  ): Promise<boolean> {
    const goesOn = (): boolean => {
      if (!isLarge(scenario) || !isOver(this.#endMs)) return true;
      this.remarks.add(
        `in the large cluster the target seemed worse (${measures.join(', ')}), but the time ran out before chance was ruled out`,
      );
      return false;
    };
    const regression = await regressionIn(this.#pair, scenario, usual, measures, goesOn);
    if (regression === undefined) return false;
    this.symptoms.push({
      ...{ ...origin, kind: `outcome ${regression.measure}: higher`, aspects: ['outcome'], regression, fixes: [] },
      breaks: regression.measure === 'unrepaired' ? [stuckIn(scenario, regression)] : [],
      example: exampleOf(scenario, await this.#pair.both((build) => build.measure(scenario)), []),
    });
    return true;
  }
}

function stuckIn({ commands }: Scenario, { curves }: Regression): StepFailure {
  const { value = 0, seconds = 0 } = curves.target[0]?.at(-1) ?? {};
  const message = `after ${seconds} s it has still to repair or move ${counted(value, 'replica')}, and the base none`;
  return { property: comparedPromises.repair.id, kind: 'repair stuck', message, index: commands.length - 1 };
}
