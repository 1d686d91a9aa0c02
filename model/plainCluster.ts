import type { DiskSpec, Topology } from './scenario.ts';

/** An empty disk of 1 TiB, which a backend has that nobody describes. */
export const plainDisk: DiskSpec = { medium: 'HDD', totalBytes: 2 ** 40 };

/** So many backends called `b1`, `b2` and so on, by default with one such disk each. */
export function plainCluster(backends: number, disksOf = (_nth: number): readonly DiskSpec[] => [plainDisk]): Topology {
  return { backends: Array.from({ length: backends }, (_, nth) => ({ name: `b${nth + 1}`, disks: disksOf(nth) })) };
}
