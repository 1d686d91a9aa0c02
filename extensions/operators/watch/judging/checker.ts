import type { Observation } from '../../../../adapters/adapter.ts';
import { byList, type Failure, judgeOf, type KnownDeviation } from '../../../../engine/index.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Overview } from '../../../../model/views/overview.ts';
import type { Unlisted } from '../../../../model/views/unlisted.ts';
import { properties } from '../../../../properties/catalog.ts';
import { overviewJudges } from '../../../../properties/operations/index.ts';
import type { Property, Say } from '../../../../properties/questions/index.ts';
import { type IsDropped, withTabletsLookedUp } from './dropped.ts';
import { judgeUnlisted, unlistedProperty } from './unlisted.ts';

/**
 * What can be judged of a system that others use: from the lists of the scheduler and the load statistics, or from the views of
 * snapshots and the folders that they name, whatever was loaded, broken or configured between two looks. A test judges the reference from the same seat, with every command that there is.
 */
const soundForObservers: readonly string[] = [
  'CK-2',
  'SC-1',
  'SC-8',
  'SC-9',
  'SC-14',
  'SC-23',
  'SL-2',
  'SL-3',
  'SL-4',
  'SL-5',
  'SQL-15',
  'SN-6',
  'SN-7',
  'SN-17',
  'SJ-2',
  'SJ-6',
  'SL-9',
  'LB-6',
  'SJ-1',
  'SJ-3',
  'SJ-4',
  'SJ-14',
  'SP-3',
  'SP-8',
];

/** The properties that an observer judges by. */
export const observerProperties: readonly Property[] = properties.filter(
  ({ id }) => soundForObservers.includes(id) || overviewJudges.has(id) || id === unlistedProperty,
);

/** Of the others an overview reports a part. */
const judgedByLists = observerProperties.filter(({ id }) => soundForObservers.includes(id));

/** Two successive looks at a system that others use. */
export interface Looks {
  readonly before: Observation;
  readonly after: Observation;
  readonly profile: Profile;
  /** What was seen of all tables together, and at the look before; absent where there are none or nobody has looked. */
  readonly overview?: { readonly before?: Overview; readonly after: Overview };
  /** Finished snapshots that no view lists, where data is shared. */
  readonly unlisted?: Unlisted;
}

/** What two looks prove. */
export interface Judgement {
  readonly failures: readonly Failure[];
  /** Failures that a list tolerates, each with the names of its deviations. They are not among `failures`. */
  readonly known?: readonly (Failure & { readonly deviations: readonly string[] })[];
  /** How often each property had something to judge, in the order of {@link observerProperties}. */
  readonly exercised: readonly number[];
}

/**
 * Judges two looks by themselves: nothing is known of what was done to the system.
 *
 * @param known deviations whose facts are noted with each failure.
 */
export function judgeLooks(
  { before, after, profile, overview, unlisted }: Looks,
  known?: readonly KnownDeviation[],
): Judgement {
  const judge = judgeOf({ adapter: { capabilities: new Set() }, profile, known }, judgedByLists);
  const seconds = Math.max(0, after.nowMs - before.nowMs) / 1000;
  // A new list, because lists are only judged when they have changed.
  const seen = { ...after, slots: [...after.slots] };
  // Lists name failures by the kinds that they have on a running cluster.
  if (known === undefined) judge.feed({ do: 'advance', seconds }, { kind: 'done' }, before, seen);
  else judge.pass(before, seen);
  const failures = [...judge.failures];
  const exercised = new Map(judgedByLists.map(({ id }, nth) => [id, judge.exercised[nth] ?? 0]));
  const sayFor = (property: string): Say => ({
    exercised: () => void exercised.set(property, (exercised.get(property) ?? 0) + 1),
    skipped: () => undefined,
    violated: (kind, message, facts = {}) =>
      void failures.push({ property, kind, message, index: 0, circumstances: [facts] }),
  });
  if (overview !== undefined) {
    for (const [property, judgeOverview] of overviewJudges)
      judgeOverview(overview.before, overview.after, sayFor(property), profile);
  }
  if (unlisted !== undefined) judgeUnlisted(after.sharedData?.jobs ?? [], unlisted, sayFor(unlistedProperty));
  return { failures, exercised: observerProperties.map(({ id }) => exercised.get(id) ?? 0) };
}

/** Somebody who can look at a system, and once more in place of the latest look. */
export interface Poller<Poll extends Looks> {
  look(): Promise<Poll>;
  lookAgain(): Promise<Poll>;
}

/** What it takes to tell known deviations from violations. */
export interface Tolerance {
  /** The deviations of a system that is judged by this profile; undefined when none are tolerated. */
  readonly knownFor: (profile: Profile) => readonly KnownDeviation[] | undefined;
  readonly isDropped: IsDropped;
}

async function judgeTolerating(looks: Looks, tolerance: Tolerance | undefined): Promise<Judgement> {
  const list = tolerance?.knownFor(looks.profile);
  const judgement = judgeLooks(looks, list);
  if (tolerance === undefined || list === undefined) return judgement;
  const found = await Promise.all(
    judgement.failures.map((each) => withTabletsLookedUp(each, looks.after, tolerance.isDropped)),
  );
  const named = found.map((failure) => ({ ...failure, deviations: byList(list, failure)?.deviations ?? [] }));
  return {
    ...judgement,
    failures: named.filter(({ deviations }) => deviations.length === 0),
    known: named.filter(({ deviations }) => deviations.length > 0),
  };
}

/**
 * Looks and judges. The lists of a working system are read one after the other, so that they may contradict each other for a
 * moment: what fails counts only when a second look, at once, shows it again.
 */
export async function pollAndCheck<Poll extends Looks>(
  poller: Poller<Poll>,
  tolerance?: Tolerance,
): Promise<{ readonly poll: Poll; readonly judgement: Judgement }> {
  const poll = await poller.look();
  const judgement = await judgeTolerating(poll, tolerance);
  if (judgement.failures.length === 0) return { poll, judgement };
  const again = await poller.lookAgain();
  const second = await judgeTolerating(again, tolerance);
  const failures = second.failures.filter((failure) => judgement.failures.some((first) => isSame(first, failure)));
  return { poll: again, judgement: { ...second, failures } };
}

function isSame(one: Failure, other: Failure): boolean {
  return one.property === other.property && one.kind === other.kind;
}
