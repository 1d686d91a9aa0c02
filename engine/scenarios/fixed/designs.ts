/** What the fixed scenarios ask about a declared design. */

import { designOf, mostLagging, offersQuorum } from '../../../model/design.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import type { DiskSpec, Topology } from '../../../model/scenario.ts';

/** Whether a load can succeed without some replica. */
export function canLag(profile: Profile): boolean {
  return mostLagging(profile, 3) > 0;
}

/** For a scenario in which replicas miss loads. */
export function withoutLag(profile: Profile): string | undefined {
  return canLag(profile) ? undefined : 'under the only write quorum, ALL, no replica misses a load';
}

/** For a scenario with several tablets. */
export function withoutTables(profile: Profile): string | undefined {
  return designOf(profile).groups === 'one' ? 'a single replica group has only one tablet' : undefined;
}

/** A cluster in which so many backends can miss a load, for a design whose weakest quorum is MAJORITY. */
export function clusterForLagging(lagging: number, disks?: readonly DiskSpec[]) {
  return (profile: Profile): Topology | undefined =>
    canLag(profile) && !offersQuorum(profile, 'ONE')
      ? plainCluster(2 * lagging + 1, disks && (() => disks))
      : undefined;
}
