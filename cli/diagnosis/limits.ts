import { counted } from '../../reports/text.ts';
import type { Evidence, Told } from './evidence/evidence.ts';
import type { Snapshots } from './evidence/snapshots.ts';
import { hasColocation, hasLabels, ofColocation } from './problems/beyond.ts';

/* How far the text and the knowledge of the kit reach. */

/** What was looked at, in words. */
export function seenIn(
  { backends, disks, tablets, tasks, statistic }: Evidence,
  snapshots: Snapshots | undefined,
): readonly string[] {
  const some = (count: number, noun: string, before = ''): readonly string[] =>
    count === 0 ? [] : [`${before}${counted(count, noun)}`];
  return [
    ...some(backends.length, 'backend'),
    ...some(disks.length, 'disk'),
    ...(statistic.tablets === undefined ? [] : [`the statistic of ${counted(statistic.tablets, 'tablet')}`]),
    ...some(tablets.size, 'tablet', 'the replicas of '),
    ...some(tasks.size, 'tablet', 'the tasks of '),
    ...some(snapshots?.jobs?.length ?? 0, 'snapshot job'),
    ...some(snapshots?.listed?.length ?? 0, 'snapshot'),
  ];
}

/** Where the knowledge of the kit ends, as far as that matters here. */
export function notesOn(evidence: Evidence, told: Told, isHealthy: boolean): readonly string[] {
  const { statistic, backends, catalog, version = '' } = evidence;
  const notes = [
    hasColocation(evidence) && `The cluster has colocate groups. ${ofColocation}`,
    told.profile === undefined &&
      /^(?:[12]\.\d|3\.[0-3]\.)/.test(version) &&
      `The kit does not know release ${version}, and has used the rules of 3.4.`,
    !isHealthy &&
      hasLabels(evidence) &&
      'Backends have location labels, for which the kit has no rules. They can make a tablet with intact replicas unhealthy, and keep replicas from a backend.',
    isHealthy &&
      statistic.tablets !== undefined &&
      catalog.unpublished === undefined &&
      'Nothing was shown about loads.',
    isHealthy &&
      backends[0]?.row.sheet.isComplete === false &&
      'The list of backends has no count of its rows. It accounts for all replicas, but an empty backend may be missing.',
  ];
  return notes.filter((note) => note !== false);
}
