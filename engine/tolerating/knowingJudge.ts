import type { Adapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Property } from '../../properties/questions/index.ts';
import { type Judge, newJudge } from '../running/checker/judge.ts';
import { watchCauses } from './causes/causes.ts';
import type { KnownDeviation } from './deviation.ts';
import { OccurrenceLog } from './occurrenceLog.ts';
import { asRelease, releaseOf } from './release.ts';
import { reasonAfter } from './unjudged.ts';

/** By what a run is judged. */
export interface Judging {
  readonly adapter: Pick<Adapter, 'capabilities' | 'stepping'>;
  readonly profile: Profile;
  /** The known deviations that hold for the target today. */
  readonly known?: readonly KnownDeviation[] | undefined;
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
  const log = new OccurrenceLog(properties, known, habits, release?.name, (id, reason) => first.skip(id, reason));
  const first = newJudge(properties, profile, {
    hear: (failure, facts) => log.byPromise.push({ failure, facts }),
    whyUnjudged: (tablet) => {
      const deviation = log.unjudged.after({ tablet });
      return deviation && reasonAfter(deviation);
    },
  });
  const judges = [first];
  if (release !== undefined && excused.length > 0) {
    const behaviour = asRelease(release, profile, adapter);
    judges.push(newJudge(excused, behaviour, { hear: (failure, facts) => log.byRelease.push({ failure, facts }) }));
  }
  const causesIn = watchCauses();
  return {
    ...first,
    failures: log.failures,
    unjudged: log.unjudged.counts,
    feed: (command, outcome, before, after) => {
      for (const judge of judges) judge.feed(command, outcome, before, after);
      log.endStep(causesIn(before, after, command, outcome));
    },
    feedBlurred: (command, outcome, before, after, company) => {
      for (const judge of judges) judge.feedBlurred(command, outcome, before, after, company);
      log.endStep(causesIn(before, after, command, outcome));
    },
    breakDown: (breakdown, index) => {
      first.breakDown(breakdown, index);
      log.endInspection({ checked: [], incidents: [] });
    },
    ...(first.inspect && {
      inspect: (inspection, index) => {
        first.inspect?.(inspection, index);
        log.endInspection(inspection);
      },
    }),
    pass: (before, after) => {
      for (const judge of judges) judge.pass(before, after);
      log.endStep(causesIn(before, after));
    },
  };
}

/** The properties that are needed to see a failure of this one again: itself, those in which the same habits show, and those whose failures leave a subject unjudged. */
export function neededFor(id: string, known: readonly KnownDeviation[] = []): ReadonlySet<string> {
  const habits = known.filter(({ property, habit }) => property === id && habit !== undefined);
  const siblings = known.filter(
    ({ habit, subject }) => subject !== undefined || habits.some((own) => own.habit === habit),
  );
  return new Set([id, ...siblings.map(({ property }) => property)]);
}
