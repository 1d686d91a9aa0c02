import { findingKey } from '../../../engine/index.ts';
import { failureOf, type StepIncident } from '../../../engine/running/checker/incidents.ts';
import { cutAfter } from '../../../engine/scenarios/edits.ts';
import { isAboutReplay } from '../../../properties/incidents.ts';
import { isPaused } from '../traces/divergence.ts';
import { type Acceptance, opposite, type SetAside, type Side, type StepFailure, type Symptom } from '../types.ts';
import { covers, hasCounterpart, incidentKey, newCyclesIn, shownOnlyBy, stepsAlike } from './counterparts.ts';
import type { Examiner, Run } from './examiner.ts';
import { isOfThread, type UpheldSymptom } from './incidents.ts';

/** So often an incident is followed up in vain, before it counts as one that both builds can show. */
const ATTEMPTS = 3;

interface UpheldIncident extends UpheldSymptom {
  readonly side: Side;
  readonly key: string;
  readonly symptom: Symptom;
}

/** The first occurrence of an incident. */
interface SeenIncident extends Pick<Run, 'scenario'> {
  readonly incident: StepIncident;
  readonly isRenamed: boolean;
}

/** What the checks inside two builds have shown so far. It needs no list: in each scenario, one build is the measure of the other. */
export class IncidentFindings {
  readonly #examiner: Examiner;
  readonly #findings: UpheldIncident[] = [];
  readonly #attempts = new Map<string, number>();
  readonly #shown = { base: new Map<string, SeenIncident>(), target: new Map<string, SeenIncident>() };
  readonly #accepted: readonly Acceptance[];
  /** The runs whose cycles are still to be followed up. */
  readonly #withCycles: Run[] = [];

  constructor(examiner: Examiner, accepted: readonly Acceptance[]) {
    this.#examiner = examiner;
    this.#accepted = accepted;
  }

  get symptoms(): readonly Symptom[] {
    return this.#standing().map(({ symptom }) => symptom);
  }

  /** The cycles in the order of locks that the base has shown in no run. */
  get cycles(): readonly StepFailure[] {
    return this.#onlyOfTarget().flatMap(({ incident }) => (incident.check === 'cycle' ? [failureOf(incident)] : []));
  }

  /** What only the target has shown, and is no finding all the same. */
  get setAside(): readonly SetAside[] {
    return this.#onlyOfTarget()
      .filter(({ incident }) => !incident.isHarmless && !this.#isReported(incident) && !this.#isAcceptedCycle(incident))
      .map((each) => ({
        incident: failureOf(each.incident),
        scenario: cutAfter(each.scenario, each.incident.index),
        reason: this.#reasonFor(each),
      }));
  }

  #onlyOfTarget(): readonly SeenIncident[] {
    return [...this.#shown.target].flatMap(([key, each]) => (this.#shown.base.has(key) ? [] : [each]));
  }

  #reasonFor({ incident, isRenamed }: SeenIncident): string {
    if (!this.#attempts.has(incidentKey(incident)))
      return isRenamed ? 'the base shows it under other names' : 'it came beside another failure, and was not examined';
    const rarity = isOfThread(incident) ? 'it does not recur' : 'it seldom recurs';
    return `the base shows it too, later or under another schedule or pause, or ${rarity}`;
  }

  /** Follows up the new incidents of each build until one stands. Cycles wait for `followCycles`. */
  async add(run: Run): Promise<void> {
    for (const side of ['target', 'base'] as const) this.#note(run, side);
    if (newCyclesIn(run).length > 0) this.#withCycles.push(run);
    await this.#follow(run, 'target');
    // A race that the target has lost has fixed nothing.
    if (isPaused(run.scenario) && shownOnlyBy('target', run.scenario, run).some((each) => this.#isReported(each)))
      return;
    await this.#follow(run, 'base');
  }

  /** Follows up the new cycles of the runs so far. One that has hung meanwhile needs no example of its own. */
  async followCycles(): Promise<void> {
    for (const run of this.#withCycles.splice(0)) {
      const areAlike = stepsAlike(run.scenario, run) === run.scenario.commands.length;
      for (const cycle of newCyclesIn(run))
        if (this.#isOpen('target', cycle) && (areAlike || !this.#shown.base.has(incidentKey(cycle))))
          await this.#examine(run, 'target', cycle);
    }
  }

  /** Whether a reported violation has struck a thread of the target within so many steps. What differs from then on is its effect. */
  explains({ target }: Run, steps: number): boolean {
    const causes = this.#standing().flatMap(({ symptom, incidents }) => (symptom.breaks.length > 0 ? incidents : []));
    return target.incidents.some(
      (each) => each.index < steps && !isAboutReplay(each.check) && causes.some((cause) => covers(each, cause)),
    );
  }

  #note(run: Run, side: Side): void {
    const [own, others] = [run[side].incidents, run[opposite[side]].incidents];
    for (const incident of own) {
      const key = incidentKey(incident);
      if (this.#shown[side].has(key)) continue;
      this.#shown[side].set(key, {
        incident,
        scenario: run.scenario,
        isRenamed: hasCounterpart(incident, own, others),
      });
    }
  }

  /** An old bug must not hide a new exception behind it. Of the other incidents, which come in crowds, only the first is examined. */
  async #follow(run: Run, side: Side): Promise<void> {
    const open = shownOnlyBy(side, run.scenario, run).filter((each) => this.#isOpen(side, each));
    for (const incident of open.filter((each, nth) => nth === 0 || (side === 'target' && isOfThread(each))))
      if ((await this.#examine(run, side, incident))?.symptom.breaks.length) return;
  }

  async #examine(run: Run, side: Side, incident: StepIncident): Promise<UpheldSymptom | undefined> {
    const [{ scenario, number, source }, key] = [run, incidentKey(incident)];
    const upheld = await this.#examiner.incidentOf({ side, incident, scenario, traces: run });
    this.#attempts.set(key, (this.#attempts.get(key) ?? 0) + 1);
    if (upheld === undefined || (upheld.symptom.isRare && this.#isReported(incident))) return undefined;
    this.#findings.push({
      ...upheld,
      side,
      key,
      symptom: { ...upheld.symptom, run: number, ...(source && { source }) },
    });
    return upheld;
  }

  /** Beside a violation, harmless incidents and cycles most likely have its cause. A rare incident may still prove to be a violation. */
  #isOpen(side: Side, incident: StepIncident): boolean {
    const [key, standing] = [incidentKey(incident), this.#standing()];
    if ((this.#attempts.get(key) ?? 0) >= ATTEMPTS || (side === 'base' && this.#shown.target.has(key))) return false;
    const isMinor = incident.isHarmless === true || incident.check === 'cycle';
    if (isMinor && standing.some(({ symptom }) => symptom.breaks.length > 0)) return false;
    const settled = standing.filter(({ symptom }) => !symptom.isRare);
    return !this.#isAcceptedCycle(incident) && !this.#isReported(incident, settled);
  }

  /** The kind of a cycle names its locks, so its acceptance holds in any scenario. */
  #isAcceptedCycle(incident: StepIncident): boolean {
    return incident.check === 'cycle' && this.#accepted.some(({ kind }) => kind === findingKey(failureOf(incident)));
  }

  #isReported(incident: StepIncident, findings = this.#standing()): boolean {
    return findings.some(({ incidents }) => incidents.some((each) => covers(each, incident)));
  }

  /** Nothing is fixed that the target still shows elsewhere. */
  #standing(): readonly UpheldIncident[] {
    return this.#findings.filter(
      ({ side, key, isUsual }) => (isUsual && side === 'target') || !this.#shown[opposite[side]].has(key),
    );
  }
}
