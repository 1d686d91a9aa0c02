import type { Adapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Facts, Property } from '../../properties/questions/index.ts';
import { type Failure, type Judge, newJudge } from '../running/checker/judge.ts';
import { type Situation, watchSituation } from './causes/situation.ts';
import { excuses, type KnownDeviation, names } from './deviation.ts';
import { joined } from './occurrences.ts';
import { asRelease, releaseOf } from './release.ts';

/** By what a run is judged. */
export interface Judging {
  readonly adapter: Pick<Adapter, 'capabilities' | 'stepping'>;
  readonly profile: Profile;
  /** The known deviations that hold for the target today. */
  readonly known?: readonly KnownDeviation[] | undefined;
}

/** One occurrence of a failure. */
interface Occurrence {
  readonly failure: Failure;
  readonly facts: Facts;
}

/**
 * A judge for one run. With known deviations it looks at every occurrence of a failure, and keeps the first of each kind that they do
 * not excuse.
 *
 * Where they name the habits of a release, the run is judged a second time, by the profile of that release. A habit explains a failure
 * only if that judge has no such objection. And a target that shows a habit is held to it: what the second judge objects to counts.
 */
export function judgeOf({ adapter, profile, known }: Judging, properties: readonly Property[]): Judge {
  if (known === undefined) return newJudge(properties, profile);
  const release = releaseOf(known);
  const habits = known.filter(({ when }) => when?.explainedBy !== undefined);
  const excused = properties.filter(({ id }) => habits.some(({ property }) => property === id));
  const hearing = new Hearing(known, habits, release?.name);
  const first = newJudge(properties, profile, (failure, facts) => hearing.byPromise.push({ failure, facts }));
  const judges = [first];
  if (release !== undefined && excused.length > 0) {
    const behaviour = asRelease(release, profile, adapter);
    judges.push(newJudge(excused, behaviour, (failure, facts) => hearing.byRelease.push({ failure, facts })));
  }
  const situationIn = watchSituation();
  return {
    ...first,
    failures: hearing.failures,
    feed: (command, outcome, before, after) => {
      for (const judge of judges) judge.feed(command, outcome, before, after);
      hearing.endStep(situationIn(before, after, command));
    },
    feedBlurred: (command, outcome, before, after) => {
      for (const judge of judges) judge.feedBlurred(command, outcome, before, after);
      hearing.endStep(situationIn(before, after, command));
    },
    pass: (before, after) => {
      for (const judge of judges) judge.pass(before, after);
      hearing.endStep(situationIn(before, after));
    },
  };
}

/** The properties that are needed to see a failure of this one again: itself, and those in which the same habits show. */
export function neededFor(id: string, known: readonly KnownDeviation[] = []): ReadonlySet<string> {
  const habits = known.filter(({ property, habit }) => property === id && habit !== undefined);
  const siblings = known.filter(({ habit }) => habits.some((own) => own.habit === habit));
  return new Set([id, ...siblings.map(({ property }) => property)]);
}

function keyOf({ failure, facts }: Occurrence): string {
  return JSON.stringify([failure.property, failure.kind, facts]);
}

/** The first of those that are alike. A long wait can have hundreds, and each is compared with all of the other judge. */
function distinct(occurrences: readonly Occurrence[]): readonly Occurrence[] {
  const seen = new Set<string>();
  return occurrences.filter((each) => seen.size < seen.add(keyOf(each)).size);
}

/** Lays what the two judges say of a step side by side. */
class Hearing {
  readonly failures: Failure[] = [];
  readonly byPromise: Occurrence[] = [];
  readonly byRelease: Occurrence[] = [];
  readonly #known: readonly KnownDeviation[];
  readonly #habits: readonly KnownDeviation[];
  readonly #release: string | undefined;
  /** The habits that this run has shown. */
  readonly #shown = new Set<string | undefined>();
  /** Objections of the second judge that do not count yet: a target that keeps the promise need not have the habit. */
  readonly #held = new Map<string, Occurrence>();

  constructor(known: readonly KnownDeviation[], habits: readonly KnownDeviation[], release: string | undefined) {
    this.#known = known;
    this.#habits = habits;
    this.#release = release;
  }

  endStep(situation: Situation): void {
    if (this.byPromise.length + this.byRelease.length === 0) return;
    const taken = (said: Occurrence[]): readonly Occurrence[] =>
      distinct(
        said.splice(0).map(({ failure, facts }) => ({
          failure,
          facts: { ...facts, ...this.#askedOf(failure, situation(failure)) },
        })),
      );
    const [byPromise, byRelease] = [taken(this.byPromise), taken(this.byRelease)];
    for (const each of byPromise) this.#weigh(each, byRelease);
    for (const each of byRelease) this.#hold(each);
    const index = (byPromise[0] ?? byRelease[0])?.failure.index ?? 0;
    for (const [key, { failure, facts }] of this.#held) {
      if (!this.#habitsOf(failure).some(({ habit }) => this.#shown.has(habit))) continue;
      this.#held.delete(key);
      this.#note({ failure: { ...this.#unexplained(failure, facts), index }, facts });
    }
  }

  /** Only what an entry asks for is noted, so that a failure has few circumstances. */
  #askedOf({ property }: Failure, situation: Facts): Facts {
    const entries = this.#known.filter((each) => each.property === property);
    const isAsked = (fact: string): boolean => entries.some(({ when }) => when?.[fact] !== undefined);
    return Object.fromEntries(Object.entries(situation).filter(([fact]) => isAsked(fact)));
  }

  #weigh({ failure, facts }: Occurrence, byRelease: readonly Occurrence[]): void {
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

  #hold(occurrence: Occurrence): void {
    const key = keyOf(occurrence);
    if (!this.#held.has(key) && this.#habitsOf(occurrence.failure).length > 0) this.#held.set(key, occurrence);
  }

  #habitsOf({ property, kind }: Failure): readonly KnownDeviation[] {
    return this.#habits.filter((each) => each.property === property && names(each, kind));
  }

  #unexplained(failure: Failure, facts: Facts): Failure {
    if (this.#isExcused(failure, facts)) return failure;
    return { ...failure, message: `${failure.message}; ${this.#release} is not known to do that` };
  }

  #isExcused(failure: Failure, facts: Facts): boolean {
    return this.#known.some((each) => excuses(each, failure, facts));
  }

  #note({ failure, facts }: Occurrence): void {
    const next: Failure = {
      ...failure,
      circumstances: [facts],
      ...(this.#isExcused(failure, facts) && { isKnown: true }),
    };
    const nth = this.failures.findIndex(({ property, kind }) => property === failure.property && kind === failure.kind);
    const first = this.failures[nth];
    if (first === undefined) this.failures.push(next);
    else this.failures[nth] = first.isKnown && !next.isKnown ? joined(next, first) : joined(first, next);
  }
}
