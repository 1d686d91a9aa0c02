/** Finds the declarations of a design under which a finding would go away. */

import type { Adapter } from '../../adapters/adapter.ts';
import { allQuorums, type Departures, designOf, MOST_KEPT, withDesign } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { type Judge, newJudge } from '../running/checker/judge.ts';
import { runOn } from '../running/execute.ts';

/** Each other value of one key. Fewer write quorums are tried one at a time, and `keep` for every number. */
function alternativesTo(profile: Profile, { topology }: Scenario): readonly Departures[] {
  const { writeQuorums, reads, keep, slots, groups } = designOf(profile);
  if (topology.sharedData !== undefined)
    return Array.from({ length: MOST_KEPT }, (_, nth) => ({ keep: nth + 1 })).filter((each) => each.keep !== keep);
  const toggled = allQuorums.map((quorum) =>
    allQuorums.filter((each) => writeQuorums.includes(each) !== (each === quorum)),
  );
  return [
    ...toggled.filter(({ length }) => length > 0 && groups === 'tables').map((each) => ({ writeQuorums: each })),
    { reads: reads === 'any' ? 'quorum' : 'any' },
    // Whatever is wrong with slots that are taken in turn is no better if they are taken together.
    ...(slots === 'together' ? [{ slots: 'in turn' } as const] : []),
    ...(groups === 'tables' ? [{ groups: 'one', writeQuorums } as const] : []),
  ];
}

/**
 * Runs the scenario once more, and judges that one run by each alternative as well. So the answer holds also where a target does not
 * repeat itself. Gives the first value of each key under which the property has nothing to object to, and no other
 * objects that did not before.
 *
 * @param judged all properties of the run.
 * @throws TargetError when the target breaks off.
 */
export async function excusingDesigns(
  adapter: Adapter,
  profile: Profile,
  scenario: Scenario,
  property: Property,
  judged: readonly Property[],
): Promise<readonly Departures[]> {
  const own = newJudge(judged, profile);
  const others = alternativesTo(profile, scenario)
    .map((departures) => ({ departures, judge: newJudge(judged, withDesign(profile, departures)) }))
    // Leaving a promise out is not what it takes to keep it.
    .filter(({ judge }) => property.appliesTo?.(judge.profile) !== false);
  await runOn(
    adapter,
    scenario,
    together(
      own,
      others.map(({ judge }) => judge),
      property,
    ),
  );
  const broken = new Set(own.failures.map((failure) => failure.property));
  if (!broken.delete(property.id)) return [];
  const content = others.filter(({ judge }) => judge.failures.every((failure) => broken.has(failure.property)));
  const byKey = Map.groupBy(content, ({ departures }) => Object.keys(departures)[0]);
  return [...byKey.values()].flatMap(([first]) => {
    if (first === undefined) return [];
    return first.departures.groups === undefined ? first.departures : { groups: first.departures.groups };
  });
}

/** The first judge, which tells the others all that it is told of the run. One that has seen the property fail need hear no more. */
function together(first: Judge, others: readonly Judge[], { id }: Property): Judge {
  const all = () => [first, ...others.filter(({ failures }) => failures.every(({ property }) => property !== id))];
  return {
    ...first,
    feed: (...step) => {
      for (const judge of all()) judge.feed(...step);
    },
    feedBlurred: (...step) => {
      for (const judge of all()) judge.feedBlurred(...step);
    },
    pass: (...step) => {
      for (const judge of all()) judge.pass(...step);
    },
  };
}
