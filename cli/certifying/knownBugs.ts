import {
  type CampaignResult,
  causeNames,
  type Deviations,
  isTolerated,
  type KnownDeviation,
  type Shard,
} from '../../engine/index.ts';
import type { Presence } from '../../extensions/simulation/knownBugs/presence.ts';
import type { KnownBuild } from '../../extensions/simulation/knownBugs/replayed.ts';
import { snapshotHabits } from '../../fixtures/deviations/habits/snapshots.ts';
import { listFor } from '../../fixtures/deviations/stepped.ts';
import { profileNamed } from '../../model/profile.ts';
import { checkOf } from '../../properties/incidents.ts';
import type { ProfileOptions } from '../options.ts';
import type { OpenTarget } from '../targets/target.ts';
import { type DeviationOptions, pickedDeviations } from './deviations.ts';

/** What holds for a target once it is open. */
export interface Listing extends Pick<DeviationOptions, 'conventions'> {
  readonly deviations: Deviations | undefined;
  /** What the user must know of how the list was made. */
  readonly remarks: readonly string[];
  /** Replays the other listed bugs that a search has met, which are far fewer than all. */
  readonly review?: (result: CampaignResult) => Promise<Review>;
}

/** What the replays after a search say of its result. */
interface Review {
  readonly remarks: readonly string[];
  /** The list to search with again, if the result rests on a bug that the build lacks. */
  readonly corrected?: Listing;
}

type Answers = ReadonlyMap<string, Presence>;

/**
 * The list by which a target is judged. Beside a baseline it only says what the target cannot do, and whether the conventions of StarRocks bind it.
 *
 * @param given what `--deviations` names; nothing is added to that.
 * @throws TargetError when a frontend breaks off while known bugs are replayed on it.
 */
export async function listingFor(
  target: OpenTarget,
  given: Deviations | undefined,
  options: DeviationOptions & ProfileOptions & { readonly shard?: Shard },
): Promise<Listing> {
  const list = given ?? pickedDeviations(target, options);
  if (list === undefined) return { deviations: undefined, remarks: [] };
  if (target.baseline !== undefined) {
    const isOfRelease = list.deviations.some(({ habit }) => habit !== undefined);
    return { deviations: { ...list, deviations: [] }, remarks: [], ...(isOfRelease && { conventions: true }) };
  }
  const build = given === undefined ? buildOf(target, list, options) : undefined;
  if (build === undefined) return { deviations: listFor(target.adapter.target, list), remarks: [] };
  // All shards must have one list, whatever each meets.
  return replayedListing(build, list, options.shard !== undefined);
}

async function replayedListing(build: KnownBuild, list: Deviations, replaysAll: boolean): Promise<Listing> {
  const { ListedBugs } = await import('../../extensions/simulation/knownBugs/presence.ts');
  const { unlistedBugs } = await import('../../extensions/simulation/knownBugs/replayed.ts');
  const [added, bugs, possible] = [await unlistedBugs(build), new ListedBugs(build), possibleOn(build)];
  const absent = new Set<string>();
  const listingAfter = async (asked: readonly KnownDeviation[]): Promise<Listing> => {
    for (const name of namesOf('absent', await bugs.presenceOf(asked))) absent.add(name);
    const kept = list.deviations.filter(({ habit = '' }) => !absent.has(habit));
    return {
      deviations: listFor(build.adapter.target, { ...list, deviations: [...kept, ...added] }),
      remarks: remarksOnList(build, added, [...absent]),
      review,
    };
  };
  const review = async (result: CampaignResult): Promise<Review> => {
    if (result.verdict === 'violates' || result.interrupted !== undefined) return { remarks: [] };
    const met = metIn(result);
    const answers = await bugs.presenceOf(met);
    if (!restsOn(namesOf('absent', answers), result)) return { remarks: remarksOnMet(answers) };
    return { remarks: [], corrected: await listingAfter([...possible, ...met]) };
  };
  return listingAfter(replaysAll ? possible : possible.filter(mayActUnseen));
}

/** The listed entries that a search of this target can meet. Exceptions, locks and the journal concern both kinds of cluster. */
function possibleOn({ adapter, listed }: KnownBuild): readonly KnownDeviation[] {
  const needsSharedData = ({ habit }: KnownDeviation): boolean => snapshotHabits.some(({ name }) => name === habit);
  if (adapter.topology?.sharedData === undefined) return listed.filter((entry) => !needsSharedData(entry));
  return listed.filter((entry) => needsSharedData(entry) || (checkOf(entry) !== undefined && !mayActUnseen(entry)));
}

/** Its cause alone leaves a subject unjudged, also on a build without the bug. So it is replayed before the search. */
function mayActUnseen({ subject, when = {} }: KnownDeviation): boolean {
  return subject !== undefined && causeNames.some((name) => when[name] === true);
}

function metIn({ deviations }: CampaignResult): readonly KnownDeviation[] {
  return (deviations?.known ?? []).filter(({ seen, unjudged }) => seen || unjudged !== undefined);
}

function namesOf(wanted: Presence, answers: Answers): readonly string[] {
  return [...answers].flatMap(([name, presence]) => (presence === wanted ? [name] : []));
}

/** Whether these bugs have left something unjudged, or are the only excuse of a failure. */
function restsOn(names: readonly string[], { counterexamples, deviations, unjudged = {} }: CampaignResult): boolean {
  const known = deviations?.known ?? [];
  const others = known.filter(({ habit = '' }) => !names.includes(habit));
  return (
    names.some((name) => name in unjudged) ||
    counterexamples.some((each) => isTolerated(known, each) && !isTolerated(others, each))
  );
}

function remarksOnList(
  { release }: KnownBuild,
  added: readonly KnownDeviation[],
  absent: readonly string[],
): readonly string[] {
  const shown = [...new Set(added.map(({ habit }) => habit))].map(
    (name) => `a replay shows the known bug ${name}, so it is tolerated beyond the list of ${release.name}`,
  );
  const passed = `the fixtures of these known bugs of ${release.name} pass, so they are not tolerated: ${absent.join(', ')}`;
  return absent.length === 0 ? shown : [...shown, passed];
}

function remarksOnMet(answers: Answers): readonly string[] {
  const sentences: readonly (readonly [Presence, (names: readonly string[]) => string])[] = [
    ['present', ({ length }) => `known bugs that the search has met, and whose fixtures fail on this build: ${length}`],
    ['absent', (names) => `the fixtures of ${names.join(', ')} pass, but other known bugs explain the same failures`],
    ['not replayed', (names) => `tolerated by the list alone, since no fixture could be replayed: ${names.join(', ')}`],
  ];
  return sentences.flatMap(([presence, sentence]) => {
    const names = namesOf(presence, answers);
    return names.length === 0 ? [] : [sentence(names)];
  });
}

/** Undefined unless the target is a stepped frontend. */
function buildOf(
  target: OpenTarget,
  { deviations: listed }: Deviations,
  { profile }: ProfileOptions,
): KnownBuild | undefined {
  const { adapter, isReconfigured, withUsualSettings, configItemsOfMain: configItems = new Set<string>() } = target;
  const release = profileNamed(target.release ?? '');
  if (adapter.mode === 'sync' || adapter.stepping === undefined || release === undefined) return undefined;
  return {
    adapter,
    profile: adapter.inForce ?? profile,
    release,
    configItems,
    listed,
    isReconfigured,
    withUsualSettings,
  };
}
