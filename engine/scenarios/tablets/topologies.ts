import { plainCluster } from '../../../model/plainCluster.ts';
import type { Profile } from '../../../model/profile.ts';
import type { DiskSpec, Medium, Topology } from '../../../model/scenario.ts';
import { oneIn, oneOf, type Random } from '../random.ts';

const terabyte = 1_099_511_627_776;

/** Backends with one or two disks of any medium, one of them perhaps full. */
export function unevenTopology(random: Random): Topology {
  const count = 3 + random.below(4);
  const disks = oneIn(random, 4) ? 2 : 1;
  const full = oneIn(random, 6) ? random.below(count) : -1;
  return plainCluster(count, (nth) =>
    Array.from({ length: disks }, () => {
      const disk = { medium: oneOf(random, ['HDD', 'HDD', 'SSD'] as const), totalBytes: terabyte };
      return nth === full ? { ...disk, usedBytes: terabyte } : disk;
    }),
  );
}

/** Three to five backends with one disk each, because few slots make tasks wait. */
export function smallTopology(random: Random): Topology {
  return plainCluster(3 + random.below(3));
}

/**
 * Four to six backends with the same media: empty, some of them filled or of another size, or all filled alike, so that only
 * the number of replicas tells them apart.
 */
export function balancedTopology(random: Random): Topology {
  const media = oneOf(random, mediaOfBackends);
  const diskOf = oneOf(random, [emptyDisk, unevenDisk, alikeDisk(oneOf(random, [0.1, 0.3]))]);
  return plainCluster(4 + random.below(3), () => media.map((medium) => diskOf(medium, random)));
}

const mediaOfBackends: readonly (readonly Medium[])[] = [
  ['HDD'],
  ['HDD'],
  ['HDD', 'HDD'],
  ['HDD', 'HDD', 'HDD'],
  ['HDD', 'SSD'],
  ['HDD', 'SSD'],
  ['HDD', 'HDD', 'SSD'],
  ['SSD'],
];

function emptyDisk(medium: Medium): DiskSpec {
  return { medium, totalBytes: terabyte };
}

function unevenDisk(medium: Medium, random: Random): DiskSpec {
  const totalBytes = oneIn(random, 4) ? terabyte / 2 : terabyte;
  return oneIn(random, 3) ? filled({ medium, totalBytes }, oneOf(random, shares)) : { medium, totalBytes };
}

function alikeDisk(share: number): (medium: Medium) => DiskSpec {
  return (medium) => filled(emptyDisk(medium), share);
}

const shares: readonly number[] = [0.1, 0.3, 0.6, 0.8, 0.95];

function filled(disk: DiskSpec, share: number): DiskSpec {
  return { ...disk, usedBytes: Math.round(disk.totalBytes * share) };
}

/** The same backends, each with disks of its own: up to three, of either medium, of unequal sizes, and some at a bound of the load score. */
export function withVariedDisks({ backends }: Topology, profile: Profile, random: Random): Topology {
  const bounds = boundsOf(profile);
  // With every backend near one share, a hair decides which of them counts as HIGH or LOW.
  const usual = oneIn(random, 3) ? oneOf(random, bounds) : 0;
  const spread = [1, 1, 1 - profile.loadScoreThreshold, 1 + profile.loadScoreThreshold];
  const diskOf = (medium: Medium): DiskSpec => {
    const share = oneIn(random, 5) ? oneOf(random, bounds) : usual * oneOf(random, spread);
    const disk = { medium, totalBytes: terabyte * oneOf(random, [0.25, 0.5, 1, 1, 2, 4]) };
    return share === 0 ? disk : filled(disk, Math.min(1, share + oneOf(random, [-HAIR, 0, HAIR])));
  };
  return { backends: backends.map(({ name }) => ({ name, disks: oneOf(random, mixedMedia).map(diskOf) })) };
}

/** A part of a disk by which it lies beside a bound. */
const HAIR = 0.001;

const mixedMedia: readonly (readonly Medium[])[] = [
  ['HDD', 'SSD'],
  ['HDD', 'SSD'],
  ['SSD', 'HDD'],
  ['SSD', 'HDD'],
  ['HDD', 'HDD', 'SSD'],
  ['SSD', 'SSD', 'HDD'],
  ['HDD'],
  ['SSD'],
];

/** The used parts of a disk from which its use counts more than its replicas, at which nothing else counts, and at which it takes no more. */
function boundsOf({ diskSafeThreshold, capacityHighWater, diskLimit }: Profile): readonly number[] {
  return [0.5, diskSafeThreshold, capacityHighWater, capacityHighWater, diskLimit.share];
}
