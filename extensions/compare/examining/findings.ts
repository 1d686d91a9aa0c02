import { DisagreementError } from '../../../adapters/adapter.ts';
import { findingKey } from '../../../engine/index.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { consequencesFor, rankOf } from '../recovery/consequences.ts';
import { modelledPartOf, type Recovery } from '../recovery/recovery.ts';
import { aspectOf, isGauge } from '../traces/differences.ts';
import {
  type Divergence,
  differsCosmetically,
  differsOnlyInWords,
  divergenceOf,
  isPaused,
  stepsBeforePause,
} from '../traces/divergence.ts';
import { type Acceptance, comparedPromises, opposite, type Side, type StepFailure, type Symptom } from '../types.ts';
import type { Accusation, Examiner, Run } from './examiner.ts';
import { IncidentFindings } from './incidentFindings.ts';
import { brokenOnlyBy } from './promises.ts';

/** So often a promise is followed up in vain, before it counts as one that both builds can break. */
const ATTEMPTS = 3;

/** So many runs with one kind of difference are all given a recovery. After that each wait for the next is twice as long. */
const RECOVERIES = 4;

const promisesOf = { base: 'fixes', target: 'breaks' } as const;

/** What the runs of a comparison have shown so far. */
export class Findings {
  readonly counts = { commands: 0, compared: 0, cosmetic: 0, freeChoices: 0 };
  readonly incidents: IncidentFindings;
  /** The runs in which the builds have differed, if only by a free choice. */
  readonly parted = new WeakSet<Run>();
  readonly #examiner: Examiner;
  readonly #accepted: readonly Acceptance[];
  readonly #symptoms: Symptom[] = [];
  readonly #accusations: (Accusation & { side: Side; promise: StepFailure })[] = [];
  readonly #attempts = new Map<string, number>();
  /** The promises that each build has broken in any run. */
  readonly #failed = { base: new Set<string>(), target: new Set<string>() };

  /** @param accepted those that hold for these builds */
  constructor(examiner: Examiner, accepted: readonly Acceptance[]) {
    this.#examiner = examiner;
    this.#accepted = accepted;
    this.incidents = new IncidentFindings(examiner, accepted);
  }

  /** All that stand and are not accepted. */
  get symptoms(): readonly Symptom[] {
    const upheld = this.#accusations.flatMap(({ after, side, promise, symptom }) => {
      if (this.#mayCount(after, side, promise)) return [symptom];
      // What is no fix after all is still a change.
      const isReported = [...this.#accepted, ...this.#symptoms].some(({ kind }) => kind === symptom.kind);
      return after === 'change' && !isReported ? [{ ...symptom, fixes: [] }] : [];
    });
    return [...this.incidents.symptoms, ...this.#symptoms, ...upheld];
  }

  /**
   * Looks into all that differs in a run.
   * @param goesOn asked whenever there may be a new symptom
   * @throws DisagreementError if a build differs from itself. Only an incident, which has come again by then, stays of such a run.
   */
  async add(run: Run, goesOn = (): boolean => true): Promise<void> {
    const [symptoms, accusations] = [this.#symptoms.length, this.#accusations.length];
    try {
      await this.#examine(run, goesOn);
    } catch (error) {
      if (error instanceof DisagreementError) {
        this.#symptoms.splice(symptoms);
        this.#accusations.splice(accusations);
        this.parted.delete(run);
      }
      throw error;
    }
  }

  async #examine(run: Run, goesOn: () => boolean): Promise<void> {
    const first = divergenceOf(run.scenario, run);
    this.#count(run, first);
    await this.incidents.add(run);
    if (!goesOn() || (first !== undefined && this.incidents.explains(run, first.step))) return;
    if (first !== undefined) await this.#examiner.expectRepeatable(run, first.scenario);
    const kinds = await this.#followDifferences(run, first, goesOn);
    if (first !== undefined && kinds.length === 0) this.counts.freeChoices += 1;
    if (goesOn()) await this.#followPromises(run, 'target', kinds);
    if (goesOn() && first !== undefined) await this.#followRecovery(run, first, kinds);
    if (goesOn() && !this.#accepted.some(({ kind }) => kinds.includes(kind)))
      await this.#followPromises(run, 'base', kinds);
  }

  #count(run: Run, first: Divergence | undefined): void {
    if (first !== undefined) this.parted.add(run);
    this.counts.commands += run.target.steps;
    this.counts.compared += stepsUpTo(first, run);
    if (first === undefined && differsCosmetically(run.scenario, run)) this.counts.cosmetic += 1;
    this.#noteBroken(run);
  }

  #noteBroken(run: Run): void {
    for (const side of ['base', 'target'] as const)
      for (const promise of run[side].broken) this.#failed[side].add(findingKey(promise));
  }

  /** Goes on beyond each gauge that differs, so that it hides nothing. Gives the kinds of the changes. */
  async #followDifferences(run: Run, coarse: Divergence | undefined, goesOn: () => boolean): Promise<string[]> {
    const found = coarse && (await this.#examiner.narrowed(coarse));
    const kinds = found !== undefined && (await this.#isChange(run, found)) ? [found.kind] : [];
    // A gauge that differs by a free choice shows that the builds have parted, unless it is only an answer.
    if (
      found === undefined ||
      !goesOn() ||
      this.#isViolation(found) ||
      !isGauge(found.differences[0]) ||
      (kinds.length === 0 && found.differences[0].subject !== 'listing')
    )
      return kinds;
    const next = divergenceOf(run.scenario, run, [...found.ignored, aspectOf(found.differences[0])]);
    this.counts.compared += stepsUpTo(next, run) - stepsUpTo(coarse, run);
    return [...kinds, ...(await this.#followDifferences(run, next, goesOn))];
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

  /** The example of a change ends with its first difference. Its worst consequence may need the whole run, and time after that. */
  async #followRecovery(run: Run, first: Divergence, kinds: readonly string[]): Promise<void> {
    const times = this.#attempt(`recovery ${kinds[0] ?? 'after a choice'}`);
    const own = (): Symptom[] =>
      this.symptoms.filter(
        (each) => kinds.includes(each.kind) || (each.run === run.number && each.source === run.source),
      );
    const isOpen = (): boolean =>
      own().every(({ breaks }) => breaks.every(({ property }) => property === comparedPromises.harm.id));
    const worstKnown = (): number => Math.min(rankOf(), ...own().map(({ example }) => rankOf(example?.consequences)));
    const follow = async (scenario: Scenario | undefined) =>
      scenario !== undefined && isOpen() ? this.#followPromisesAfter(run, scenario, kinds) : undefined;
    if (isPaused(run.scenario) || (times > RECOVERIES && !Number.isInteger(Math.log2(times)))) return;
    if (worstKnown() < rankOf()) await follow(modelledPartOf(first.scenario));
    const recovery = await follow(run.scenario);
    const rank = rankOf(recovery && consequencesFor('target', recovery));
    if (rank < rankOf()) await follow(modelledPartOf(run.scenario));
    if (recovery === undefined || !isOpen() || rank >= worstKnown()) return;
    const symptom = await this.#examiner.harmOf(run, recovery);
    const isAccepted = this.#accepted.some(({ kind }) => kinds.includes(kind));
    if (symptom !== undefined && (symptom.breaks.length > 0 || !isAccepted)) this.#symptoms.push(symptom);
  }

  async #followPromisesAfter(run: Run, given: Scenario, kinds: readonly string[]): Promise<Recovery | undefined> {
    const recovery = await this.#examiner.recoveryAfter(given);
    if (recovery === undefined) return undefined;
    const { scenario, base, target } = recovery;
    const longer = { ...run, scenario, base, target };
    this.#noteBroken(longer);
    await this.incidents.add(longer);
    if (this.incidents.explains(longer, scenario.commands.length)) return undefined;
    await this.#followPromises(longer, 'target', kinds, given === run.scenario ? given.commands.length : 0);
    return recovery;
  }

  /**
   * Follows up the first promise that only this side breaks, unless the changes of the run are known to break one.
   * @param from the index of the first command that has not been looked at
   */
  async #followPromises(run: Run, side: Side, kinds: readonly string[], from = 0): Promise<void> {
    const known = this.symptoms.filter((symptom) => symptom[promisesOf[side]].length > 0);
    const own = brokenOnlyBy(side, run).filter(({ index }) => index >= from);
    if (own.length === 0 || known.some(({ kind }) => kinds.includes(kind))) return;
    const after = kinds.length > 0 ? 'change' : differsOnlyInWords(run.scenario, run) ? 'unknown' : 'choice';
    const reported = known.flatMap((symptom) => symptom[promisesOf[side]].map(({ property }) => property));
    const keyOf = (promise: StepFailure): string => `${side} ${findingKey(promise)}`;
    const promise = own.find(
      (each) => this.#mayCount(after, side, each) && (this.#attempts.get(keyOf(each)) ?? 0) < ATTEMPTS,
    );
    if (promise === undefined || reported.includes(promise.property)) return;
    this.#attempt(keyOf(promise));
    const accusation = await this.#examiner.accusationOf(run, side, promise);
    if (accusation !== undefined) this.#accusations.push({ ...accusation, side, promise });
  }

  /** Counts one, and tells how many there were. */
  #attempt(key: string): number {
    const times = (this.#attempts.get(key) ?? 0) + 1;
    this.#attempts.set(key, times);
    return times;
  }

  /**
   * A free choice can lead to a bug that both builds have, and other wording can keep a property from excusing one. So without a change,
   * the other build must never have broken that promise; and after other wording, none at all. Nor is anything fixed that the
   * target still fails elsewhere.
   */
  #mayCount(after: Accusation['after'], side: Side, promise: StepFailure): boolean {
    const failed = this.#failed[opposite[side]];
    if (after === 'unknown') return failed.size === 0;
    return (after === 'change' && side === 'target') || !failed.has(findingKey(promise));
  }
}

function stepsUpTo(found: Divergence | undefined, { target, scenario }: Run): number {
  return Math.min(target.steps, found?.step ?? stepsBeforePause(scenario));
}
