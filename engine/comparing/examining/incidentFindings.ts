import { isAboutReplay } from '../../../properties/incidents.ts';
import { failureOf, type StepIncident } from '../../running/checker/incidents.ts';
import { isPaused } from '../traces/divergence.ts';
import { type Broken, opposite, type Side, type Symptom } from '../types.ts';
import { covers, incidentKey, shownOnlyBy } from './counterparts.ts';
import type { Examiner, Run } from './examiner.ts';
import type { Upheld } from './incidents.ts';

/** So often an incident is followed up in vain, before it counts as one that both builds can show. */
const ATTEMPTS = 3;

interface Finding extends Upheld {
  readonly side: Side;
  readonly key: string;
  readonly symptom: Symptom;
}

/** What the checks inside two builds have shown so far. It needs no list: in each scenario, one build is the measure of the other. */
export class IncidentFindings {
  readonly #examiner: Examiner;
  readonly #findings: Finding[] = [];
  readonly #attempts = new Map<string, number>();
  /** The first of each kind in any run. */
  readonly #shown = { base: new Map<string, StepIncident>(), target: new Map<string, StepIncident>() };

  constructor(examiner: Examiner) {
    this.#examiner = examiner;
  }

  get symptoms(): readonly Symptom[] {
    return this.#standing().map(({ symptom }) => symptom);
  }

  /** The cycles in the order of locks that the base has shown in no run. */
  get cycles(): readonly Broken[] {
    const { base, target } = this.#shown;
    return [...target].flatMap(([key, each]) => (each.check === 'cycle' && !base.has(key) ? [failureOf(each)] : []));
  }

  /** What only the target has shown, and is no finding all the same. */
  get remarks(): readonly string[] {
    const { base, target } = this.#shown;
    const own = [...target].flatMap(([key, each]) =>
      base.has(key) || each.isHarmless || this.#isTold(each) ? [] : [each],
    );
    return own.map(({ check, kind }) =>
      check === 'cycle'
        ? `only the target has shown this order of locks: ${kind}`
        : `only the target has shown this, but the base may have the same bug: ${kind}`,
    );
  }

  /** Follows up the first new incident of each build. */
  async add(run: Run): Promise<void> {
    for (const side of ['target', 'base'] as const)
      for (const each of run[side].incidents)
        if (!this.#shown[side].has(incidentKey(each))) this.#shown[side].set(incidentKey(each), each);
    await this.#follow(run, 'target');
    // A race that the target has lost has fixed nothing.
    if (isPaused(run.scenario) && shownOnlyBy('target', run.scenario, run).some((each) => this.#isTold(each))) return;
    await this.#follow(run, 'base');
  }

  /** Whether a reported violation has struck a thread of the target within so many steps. What differs from then on is its effect. */
  explains({ target }: Run, steps: number): boolean {
    const causes = this.#standing().flatMap(({ symptom, incidents }) => (symptom.breaks.length > 0 ? incidents : []));
    return target.incidents.some(
      (each) => each.index < steps && !isAboutReplay(each.check) && causes.some((cause) => covers(each, cause)),
    );
  }

  async #follow(run: Run, side: Side): Promise<void> {
    const { scenario, number, source } = run;
    const incident = shownOnlyBy(side, scenario, run).find((each) => this.#isOpen(side, each));
    if (incident === undefined) return;
    const key = incidentKey(incident);
    this.#attempts.set(key, (this.#attempts.get(key) ?? 0) + 1);
    const upheld = await this.#examiner.incidentOf({ side, incident, scenario, traces: run });
    if (upheld !== undefined)
      this.#findings.push({
        ...upheld,
        side,
        key,
        symptom: { ...upheld.symptom, run: number, ...(source && { source }) },
      });
  }

  /** Beside a violation, harmless incidents are most likely its effects. */
  #isOpen(side: Side, incident: StepIncident): boolean {
    const [key, standing] = [incidentKey(incident), this.#standing()];
    if ((this.#attempts.get(key) ?? 0) >= ATTEMPTS || (side === 'base' && this.#shown.target.has(key))) return false;
    if (incident.isHarmless && standing.some(({ symptom }) => symptom.breaks.length > 0)) return false;
    return !this.#isTold(incident);
  }

  #isTold(incident: StepIncident): boolean {
    return this.#standing().some(({ incidents }) => incidents.some((each) => covers(each, incident)));
  }

  /** Nothing is fixed that the target still shows elsewhere. */
  #standing(): readonly Finding[] {
    return this.#findings.filter(
      ({ side, key, isUsual }) => (isUsual && side === 'target') || !this.#shown[opposite[side]].has(key),
    );
  }
}
