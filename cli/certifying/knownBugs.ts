import { type CampaignResult, type Deviations, isTolerated, type Shard } from '../../engine/index.ts';
import { type KnownBuild, type ReplayedBugs, refutedBugs, replayedBugs } from '../../fixtures/deviations/replayed.ts';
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
  /**
   * Replays the other listed bugs that a search has met, which are far fewer than all. Gives the list to search with again, if the
   * result rests on a bug that the build lacks.
   */
  readonly correctedAfter?: (result: CampaignResult) => Promise<Listing | undefined>;
}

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
  if (build === undefined) return listingWith({ added: [], absent: [] }, target, list);
  const { added, absent } = await replayedBugs(build);
  const without = (refuted: readonly string[]) => listingWith({ added, absent: [...absent, ...refuted] }, target, list);
  // All shards must have one list, whatever each meets.
  if (options.shard !== undefined) return without(await refutedBugs(build, list.deviations));
  const correctedAfter = async (result: CampaignResult): Promise<Listing | undefined> => {
    if (result.verdict === 'violates' || result.interrupted !== undefined) return undefined;
    const met = (result.deviations?.known ?? []).filter(({ seen, unjudged }) => seen || unjudged !== undefined);
    const refuted = await refutedBugs(build, met);
    return restsOn(refuted, result) ? without(await refutedBugs(build, list.deviations)) : undefined;
  };
  return { ...without([]), correctedAfter };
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
  const kept = list.deviations.filter(({ habit = '' }) => !replayed.absent.includes(habit));
  return {
    deviations: listFor(target.adapter.target, { ...list, deviations: [...kept, ...replayed.added] }),
    remarks: remarksOn(replayed, target),
  };
}

function remarksOn({ added, absent }: ReplayedBugs, { release }: OpenTarget): readonly string[] {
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
