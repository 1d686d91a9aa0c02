/**
 * Says why a change is untried, and how to have it tried. It never says how to make the change: a recipe that nobody has
 * run can cost data.
 */

import { listed } from '../../../reports/outline/sentences.ts';
import { placeOf } from '../compose/file/read.ts';
import { needsVolumeByHand } from './containers.ts';
import { isMergeable, nodesOf, nodesOutOfReach, type Proposal, serviceOf } from './saferFile.ts';
import type { TrialSite } from './site.ts';

const WARNING =
  'Make no untried change on a deployment that has data: a restart or a new container can start without that data.';
const BY_A_WHOLE_RUN =
  'To have it tried, run certify again without --bail, --shard or --baseline, and give it enough --time.';
const BY_THE_USER =
  'The kit cannot make such a change itself. To have it tried, certify a copy of your files that has it, and let a procedure in x-tabletproof rehearse the way there.';

const needingVolumes = (site: TrialSite, proposal: Proposal): readonly string[] =>
  nodesOf(proposal).filter((node) => needsVolumeByHand(site, node, proposal));

/** Whether the kit can make a change by itself. */
export function canTry(site: TrialSite, proposal: Proposal): boolean {
  return isMergeable(site, proposal) && needingVolumes(site, proposal).length === 0;
}

function placesOf(site: TrialSite, nodes: readonly string[]): string {
  return listed([...new Set(nodes.map((node) => placeOf(site.cluster.files, `/services/${serviceOf(site, node)}`)))]);
}

/** What stands in the way of a trial. */
function obstaclesTo(site: TrialSite, proposal: Proposal): readonly string[] {
  const [outOfReach, withoutVolume] = [nodesOutOfReach(site, proposal), needingVolumes(site, proposal)];
  if (outOfReach.length > 0)
    return [
      `The kit edits no mounted script, no command that it is unsure of, and none with a password (${placesOf(site, outOfReach)}). It tries the change where command starts the server itself, and has its password as $\{NAME}.`,
    ];
  if (withoutVolume.length > 0)
    return [
      `No named volume holds the data of ${listed(withoutVolume)}, and only an env_file names its folder (${placesOf(site, withoutVolume)}). The kit tries the change once .env has that variable too.`,
    ];
  return canTry(site, proposal) ? [] : [proposal.obstacle ?? [], BY_THE_USER].flat();
}

/**
 * @param wasCutShort whether the run has left no room for trials.
 * @param triedInstead the other store that has had the trial of this run.
 */
export function remarksOnUntried(
  site: TrialSite,
  untried: readonly Proposal[],
  wasCutShort: boolean,
  triedInstead?: string,
): readonly string[] {
  if (untried.length === 0) return [];
  const isWaiting = wasCutShort && untried.some((each) => canTry(site, each));
  const obstacles = untried.flatMap((each) => obstaclesTo(site, each));
  const how =
    triedInstead === undefined
      ? BY_A_WHOLE_RUN
      : `A run rehearses the change of one store. To have this one tried, make that of ${triedInstead}, and run certify again.`;
  return [isWaiting ? `${WARNING} ${how}` : WARNING, ...new Set(obstacles)];
}
