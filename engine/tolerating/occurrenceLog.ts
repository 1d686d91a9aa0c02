import type { Inspection } from '../../adapters/adapter.ts';
import { distinctBy } from '../../model/util/lists.ts';
import { type Facts, losesRows, type Property } from '../../properties/questions/index.ts';
import type { Failure, FailureWithFacts, Judge } from '../running/checker/judge.ts';
import type { Toleration } from '../running/findings.ts';
import { type Causes, causeNames, concerns } from './causes/causes.ts';
import { excuses, type KnownDeviation, names } from './deviation.ts';
import { joined } from './occurrences.ts';
import { byList } from './tolerate.ts';
import { reasonAfter, Unjudged } from './unjudged.ts';

function keyOf({ failure, facts }: FailureWithFacts): string {
  return JSON.stringify([failure.property, failure.kind, facts]);
}

/** The first of those that are alike. A long wait can have hundreds, and each is compared with all of the other judge. */
function distinct(occurrences: readonly FailureWithFacts[]): readonly FailureWithFacts[] {
  return distinctBy(occurrences, keyOf);
}

/** Notes the facts of each occurrence of a failure in one run, and lays the objections by the documents beside those by the release. */
export class OccurrenceLog {
  readonly unjudged: Unjudged;
  readonly failures: Failure[] = [];
  readonly byPromise: FailureWithFacts[] = [];
  readonly byRelease: FailureWithFacts[] = [];
  readonly #properties: readonly Property[];
  readonly #known: readonly KnownDeviation[];
  readonly #habits: readonly KnownDeviation[];
  readonly #release: string | undefined;
  readonly #skip: Judge['skip'];
  readonly #incidents: FailureWithFacts[] = [];
  /** The habits that this run has shown. */
  readonly #shown = new Set<string | undefined>();
  /** Objections of the second judge that do not count yet: a target that keeps the promise need not have the habit. */
  readonly #held = new Map<string, FailureWithFacts>();

  constructor(
    properties: readonly Property[],
    known: readonly KnownDeviation[],
    habits: readonly KnownDeviation[],
    release: string | undefined,
    skip: Judge['skip'],
  ) {
    this.unjudged = new Unjudged(known);
    this.#properties = properties;
    this.#skip = skip;
    this.#known = known;
    this.#habits = habits;
    this.#release = release;
  }

  /** Takes in what the judges have said of a step. A deviation that shows in it covers the other failures of its subject in that step too. */
  endStep(causes: Causes): void {
    this.unjudged.noteCauses(causes);
    if (this.byPromise.length + this.byRelease.length === 0) return;
    const taken = (said: FailureWithFacts[]) => said.splice(0).map((each) => this.#withCauses(each, causes));
    const [promised, released] = [taken(this.byPromise), taken(this.byRelease)];
    for (const { failure, facts } of promised) this.unjudged.noteFailure(failure, facts);
    const marked = (said: readonly FailureWithFacts[]) =>
      distinct(said.map((each) => this.#withUnjudged(each, this.unjudged.after(each.failure.subject))));
    const [byPromise, byRelease] = [marked(promised), marked(released)];
    for (const each of byPromise) this.#weigh(each, byRelease);
    for (const each of byRelease) this.#hold(each);
    const index = (byPromise[0] ?? byRelease[0])?.failure.index ?? 0;
    for (const [key, { failure, facts }] of this.#held) {
      if (!this.#habitsOf(failure).some(({ habit }) => this.#shown.has(habit))) continue;
      this.#held.delete(key);
      this.#note({ failure: { ...this.#unexplained(failure, facts), index }, facts });
    }
  }

  /** Takes in incidents. No model has a part in them, so only their own kinds and facts can excuse them, or damage to their table. */
  endInspection({ tablesByFact }: Inspection): void {
    const incidents = this.byPromise.splice(0);
    for (const { failure, facts } of incidents) this.unjudged.noteFailure(failure, facts, tablesByFact);
    this.#incidents.push(...incidents);
    for (const each of incidents)
      this.#note(this.#withUnjudged(each, this.unjudged.afterDamage(each.failure) ?? this.#bugBefore(each.failure)));
  }

  /** The known bug that this run has shown, and that is known to bring such an incident about. */
  #bugBefore(incident: Failure): string | undefined {
    const hasShown = (entry: KnownDeviation): boolean =>
      this.#incidents.some(({ failure, facts }) => excuses(entry, failure, facts));
    return this.#known
      .filter((entry) => entry.when?.unjudgedAfter !== undefined && excuses(entry, incident, undefined))
      .find(({ habit }) => this.#known.some((entry) => entry.habit === habit && hasShown(entry)))?.habit;
  }

  /** Only what an entry asks for is noted, so that a failure has few circumstances. */
  #withCauses({ failure, facts }: FailureWithFacts, causes: Causes): FailureWithFacts {
    const entries = this.#known.filter(({ property }) => property === failure.property);
    const asked = causeNames.filter((name) => entries.some(({ when }) => when?.[name] !== undefined));
    const found = asked.map((name) => [name, causes[name].some((cause) => concerns(failure.subject, cause))]);
    return { failure, facts: { ...facts, ...Object.fromEntries(found) } };
  }

  #withUnjudged({ failure, facts }: FailureWithFacts, unjudgedAfter: string | undefined): FailureWithFacts {
    const isJudged = unjudgedAfter === undefined || losesRows(this.#properties, failure);
    return { failure, facts: isJudged ? facts : { ...facts, unjudgedAfter } };
  }

  #weigh({ failure, facts }: FailureWithFacts, byRelease: readonly FailureWithFacts[]): void {
    const habits = this.#habitsOf(failure);
    if (habits.length === 0 || this.#release === undefined) {
      this.#note({ failure, facts });
      return;
    }
    for (const { habit } of habits) this.#shown.add(habit);
    const objections = byRelease.filter((each) => each.failure.property === failure.property);
    if (!objections.some((each) => each.failure.kind === failure.kind))
      this.#note({ failure, facts: { ...facts, explainedBy: this.#release } });
    for (const each of objections) this.#note({ ...each, failure: this.#unexplained(each.failure, each.facts) });
  }

  #hold(occurrence: FailureWithFacts): void {
    const key = keyOf(occurrence);
    if (!this.#held.has(key) && this.#habitsOf(occurrence.failure).length > 0) this.#held.set(key, occurrence);
  }

  #habitsOf({ property, kind }: Failure): readonly KnownDeviation[] {
    return this.#habits.filter((each) => each.property === property && names(each, kind));
  }

  #unexplained(failure: Failure, facts: Facts): Failure {
    if (this.#ruleFor(failure, facts) !== undefined) return failure;
    return { ...failure, message: `${failure.message}; ${this.#release} is not known to do that` };
  }

  #ruleFor(failure: Failure, facts: Facts): Toleration['rule'] | undefined {
    return byList(this.#known, { ...failure, circumstances: [facts] })?.rule;
  }

  #note({ failure, facts }: FailureWithFacts): void {
    const rule = this.#ruleFor(failure, facts);
    if (rule === 'subject not judged') this.#skip(failure.property, reasonAfter(String(facts.unjudgedAfter)));
    const next: Failure = { ...failure, circumstances: [facts], ...(rule !== undefined && { isKnown: true }) };
    const nth = this.failures.findIndex(({ property, kind }) => property === failure.property && kind === failure.kind);
    const first = this.failures[nth];
    if (first === undefined) this.failures.push(next);
    else this.failures[nth] = first.isKnown && !next.isKnown ? joined(next, first) : joined(first, next);
  }
}
