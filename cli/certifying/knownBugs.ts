import { type CampaignResult, type Deviations, isTolerated, type Shard } from '../../engine/index.ts';
import { ListedBugs } from '../../fixtures/deviations/presence.ts';
import { type KnownBuild, type Presence, type ReplayedBugs, replayedBugs } from '../../fixtures/deviations/replayed.ts';
import { listFor } from '../../fixtures/deviations/stepped.ts';
import { profileNamed } from '../../model/profile.ts';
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
  /** They name each deviation that the search has met and no replay has decided. */
  readonly remarks: readonly string[];
  /** The list to search with again, if the result rests on a bug that the build lacks. */
  readonly corrected?: Listing;
}

const whyUndecided: readonly (readonly [Presence, string])[] = [
  ['inconclusive', 'their fixtures neither show them nor rule them out'],
  ['no fixture', 'no fixture is replayed for them on this target'],
  ['other settings', 'their fixtures were made with other settings'],
];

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
  if (build === undefined) return listingWith({ added: [], settled: new Map() }, target, list);
  const { added, settled } = await replayedBugs(build);
  const bugs = new ListedBugs(build, settled);
  const afterAllReplays = async (): Promise<Listing> => ({
    ...listingWith({ added, settled: await bugs.presenceOf(list.deviations) }, target, list),
    review: async (result) => ({ remarks: remarksOnUndecided(await bugs.presenceOf(metIn(result))) }),
  });
  // All shards must have one list, whatever each meets.
  if (options.shard !== undefined) return afterAllReplays();
  const review = async (result: CampaignResult): Promise<Review> => {
    if (result.verdict === 'violates' || result.interrupted !== undefined) return { remarks: [] };
    const met = await bugs.presenceOf(metIn(result));
    if (restsOn(namesOf('absent', met), result)) return { remarks: [], corrected: await afterAllReplays() };
    return { remarks: remarksOnUndecided(met) };
  };
  return { ...listingWith({ added, settled }, target, list), review };
}

function metIn({ deviations }: CampaignResult): Deviations['deviations'] {
  return (deviations?.known ?? []).filter(({ seen, unjudged }) => seen || unjudged !== undefined);
}

function namesOf(wanted: Presence, found: ReplayedBugs['settled']): readonly string[] {
  return [...found].flatMap(([name, presence]) => (presence === wanted ? [name] : []));
}

function remarksOnUndecided(met: ReplayedBugs['settled']): readonly string[] {
  return whyUndecided.flatMap(([presence, why]) => {
    const names = namesOf(presence, met).join(', ');
    return names === '' ? [] : [`these known deviations are tolerated by the list alone, since ${why}: ${names}`];
  });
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

function listingWith(replayed: ReplayedBugs, target: OpenTarget, list: Deviations): Listing {
  const kept = list.deviations.filter(({ habit = '' }) => replayed.settled.get(habit) !== 'absent');
  return {
    deviations: listFor(target.adapter.target, { ...list, deviations: [...kept, ...replayed.added] }),
    remarks: remarksOn(replayed, target),
  };
}

function remarksOn({ added, settled }: ReplayedBugs, { release }: OpenTarget): readonly string[] {
  const absent = namesOf('absent', settled);
  const shown = [...new Set(added.map(({ habit }) => habit))].map(
    (name) => `a replay shows the known bug ${name}, so it is tolerated beyond the list of ${release}`,
  );
  const passed = `the fixtures of these known bugs of ${release} pass, so they are not tolerated: ${absent.join(', ')}`;
  return absent.length === 0 ? shown : [...shown, passed];
}

/** Undefined unless the target is a stepped frontend. */
function buildOf(
  target: OpenTarget,
  { deviations: listed }: Deviations,
  { profile }: ProfileOptions,
): KnownBuild | undefined {
  const { adapter, isReconfigured, configItemsOfMain: configItems = new Set<string>() } = target;
  const release = profileNamed(target.release ?? '');
  if (adapter.mode === 'sync' || adapter.stepping === undefined || release === undefined) return undefined;
  return { adapter, profile: adapter.inForce ?? profile, release, configItems, listed, isReconfigured };
}
