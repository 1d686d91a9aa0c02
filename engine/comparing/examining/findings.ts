import { findingKey } from '../../running/findings.ts';
import { aspectOf, isGauge } from '../traces/differences.ts';
import { type Divergence, divergenceOf, stepsBeforePause } from '../traces/divergence.ts';
import { identicalLooks } from '../traces/trace.ts';
import type { Acceptance, Broken, Symptom } from '../types.ts';
import type { Accusation, Examiner, Run } from './examiner.ts';
import { IncidentFindings } from './incidentFindings.ts';
import { brokenOnlyBy, opposite, type Side } from './promises.ts';

/** So often a promise is followed up in vain, before it counts as one that both builds can break. */
const ATTEMPTS = 3;

const promisesOf = { base: 'fixes', target: 'breaks' } as const;

/** What the runs of a comparison have shown so far. */
export class Findings {
  readonly counts = { runs: 0, commands: 0, compared: 0, cosmetic: 0, freeChoices: 0 };
  readonly incidents: IncidentFindings;
  readonly #examiner: Examiner;
  readonly #accepted: readonly Acceptance[];
  readonly #symptoms: Symptom[] = [];
  readonly #accusations: (Accusation & { side: Side; property: string })[] = [];
  readonly #attempts = new Map<string, number>();
  /** The properties that each build has failed in any run. */
  readonly #failed = { base: new Set<string>(), target: new Set<string>() };

  /** @param accepted those that hold for these builds */
  constructor(examiner: Examiner, accepted: readonly Acceptance[]) {
    this.#examiner = examiner;
    this.#accepted = accepted;
    this.incidents = new IncidentFindings(examiner);
  }

  /** All that stand and are not accepted. */
  get symptoms(): readonly Symptom[] {
    const upheld = this.#accusations.filter(({ after, side, property }) => this.#mayCount(after, side, property));
    return [...this.incidents.symptoms, ...this.#symptoms, ...upheld.map(({ symptom }) => symptom)];
  }

  /** Looks into all that differs in a run. */
  async add(run: Run): Promise<void> {
    const first = divergenceOf(run.scenario, run);
    this.#count(run, first);
    await this.incidents.add(run);
    if (first !== undefined && this.incidents.explains(run, first.step)) {
      this.counts.compared += first.step;
      return;
    }
    if (first !== undefined) await this.#examiner.expectRepeatable(run, first.scenario);
    const kinds = await this.#followDifferences(run, first);
    const after = kinds.length > 0 ? 'change' : first === undefined ? 'nothing' : 'choice';
    if (after === 'choice') this.counts.freeChoices += 1;
    await this.#followPromises(run, 'target', after, kinds);
    if (!this.#accepted.some(({ kind }) => kinds.includes(kind))) await this.#followPromises(run, 'base', after, kinds);
  }

  #count(run: Run, first: Divergence | undefined): void {
    this.counts.runs += 1;
    this.counts.commands += run.target.steps;
    if (
      first === undefined &&
      identicalLooks(run) < Math.min(run.base.looks.length, stepsBeforePause(run.scenario) + 1)
    )
      this.counts.cosmetic += 1;
    for (const side of ['base', 'target'] as const)
      for (const { property } of run[side].broken) this.#failed[side].add(property);
  }

  /** Goes on beyond each gauge that differs, so that it hides nothing. Gives the kinds of the changes. */
  async #followDifferences(run: Run, coarse: Divergence | undefined): Promise<string[]> {
    const found = coarse && (await this.#examiner.narrowed(coarse));
    const kinds = found !== undefined && (await this.#isChange(run, found)) ? [found.kind] : [];
    // A gauge that differs by a free choice shows that the builds have parted, unless it is only an answer.
    if (
      found === undefined ||
      this.#isViolation(found) ||
      !isGauge(found.differences[0]) ||
      (kinds.length === 0 && found.differences[0].subject !== 'listing')
    ) {
      this.counts.compared += Math.min(run.target.steps, coarse?.step ?? stepsBeforePause(run.scenario));
      return kinds;
    }
    const next = divergenceOf(run.scenario, run, [...found.ignored, aspectOf(found.differences[0])]);
    return [...kinds, ...(await this.#followDifferences(run, next))];
  }

  /** A difference of a known kind is still new if it does without a command that the known one needs. */
  async #isChange(run: Run, found: Divergence): Promise<boolean> {
    if (this.#examiner.isTie(found)) return false;
    const known = [...this.#accepted, ...this.#symptoms].filter(({ kind }) => kind === found.kind);
    if (known.length > 0 && found.step === 0) return true;
    if (known.some(({ example }) => example !== undefined && this.#examiner.covers(example.scenario, found.scenario)))
      return true;
    if (this.#isViolation(found)) return true;
    const symptom = await this.#examiner.symptomOf(run, found);
    if (symptom !== undefined) this.#symptoms.push(symptom);
    return symptom !== undefined;
  }

  /** Nobody can accept a violation, so neither more examples of it nor its effects help anybody. */
  #isViolation(found: Divergence): boolean {
    return this.symptoms.some(({ kind, breaks }) => kind === found.kind && breaks.length > 0);
  }

  /** Follows up the first promise that only this side breaks, unless the changes of the run are known to break one. */
  async #followPromises(run: Run, side: Side, after: Accusation['after'], kinds: readonly string[]): Promise<void> {
    const known = this.symptoms.filter((symptom) => symptom[promisesOf[side]].length > 0);
    if (known.some(({ kind }) => kinds.includes(kind))) return;
    const told = known.flatMap((symptom) => symptom[promisesOf[side]].map(({ property }) => property));
    const keyOf = (promise: Broken): string => `${side} ${findingKey(promise)}`;
    const attempts = (promise: Broken): number => this.#attempts.get(keyOf(promise)) ?? 0;
    const promise = brokenOnlyBy(side, run).find(
      (each) => this.#mayCount(after, side, each.property) && attempts(each) < ATTEMPTS,
    );
    if (promise === undefined || told.includes(promise.property)) return;
    this.#attempts.set(keyOf(promise), attempts(promise) + 1);
    const accusation = await this.#examiner.accusationOf(run, side, promise);
    if (accusation !== undefined) this.#accusations.push({ ...accusation, side, property: promise.property });
  }

  /**
   * A free choice can lead to a bug that both builds have, and other wording can keep a property from excusing one. So without a change,
   * the other build must never have failed that property; and without any difference, none at all. Nor is anything fixed that the
   * target still fails elsewhere.
   */
  #mayCount(after: Accusation['after'], side: Side, property: string): boolean {
    const failed = this.#failed[opposite[side]];
    if (after === 'nothing') return failed.size === 0;
    return (after === 'change' && side === 'target') || !failed.has(property);
  }
}
