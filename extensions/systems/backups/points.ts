/**
 * Turns the requests that a backup job made in a run without faults into points at which a fault can be injected. It
 * orders the points so that those most likely to show a flaw are tried first, since a job with many gets a sample.
 */

import { createHash } from 'node:crypto';
import { eachFormFirst } from '../../../model/util/sampling.ts';
import type { RequestFault } from './driver.ts';
import { formOf } from './interception.ts';
import type { SeenRequest } from './observations.ts';
import { END } from './steps.ts';

/** A request of a clean run. */
export interface Point extends Pick<SeenRequest, 'text' | 'kind' | 'needsRoom'> {
  readonly row: number;
  readonly like: string;
  /** Its number among those of its form, which changes less from run to run than its row. */
  readonly at: number;
}

/** The requests of a run as points, in their order. */
export function pointsOf(
  requests: readonly Pick<SeenRequest, 'number' | 'text' | 'kind' | 'needsRoom'>[],
): readonly Point[] {
  const counts = new Map<string, number>();
  return requests
    .toSorted((one, other) => one.number - other.number)
    .map(({ number: row, text, kind, needsRoom = false }) => {
      const like = formOf(text);
      const at = (counts.get(like) ?? 0) + 1;
      counts.set(like, at);
      return { row, text, like, at, kind, needsRoom };
    });
}

/** The points at which a fault can happen. */
export function pointsFor(fault: RequestFault, points: readonly Point[]): readonly Point[] {
  if (fault === 'full-disk') return points.filter(({ needsRoom }) => needsRoom);
  return fault === 'power' ? [...points, { row: points.length + 1, text: END, like: END, at: 1, kind: 'put' }] : points;
}

/** Where a fault that is tried only once most likely shows a flaw: at the end of the new backup's data. */
export function mostTelling(points: readonly Point[]): Point | undefined {
  return (
    points.find(({ like }) => like === END) ??
    points.findLast(({ needsRoom }) => needsRoom) ??
    points.findLast(({ kind }) => kind === 'put') ??
    points.at(-1)
  );
}

/**
 * The fault to which a form falls. That depends on the form alone, since the sweeps may run on several copies of the
 * job, whose clean runs differ.
 */
function faultFor(form: string, sharing: readonly RequestFault[]): RequestFault | undefined {
  return sharing[createHash('sha256').update(form).digest().readUInt32BE() % sharing.length];
}

/**
 * The order in which points are tried. Those that are `certain` are in every sample: the last two, and those
 * where a flaw most likely shows. Then comes the fault's `share` of the forms, then one request of each other form, then a
 * second; changes before reads, and late before early.
 *
 * @param sharing the faults that share the forms, so that each form meets one of them.
 */
export function byPriority(points: readonly Point[], fault: RequestFault, sharing: readonly RequestFault[]) {
  const isChange = ({ kind }: Point): boolean => kind === 'put' || kind === 'delete';
  const lastOfForm = new Map(points.map((point) => [point.like, point]));
  const forms = [...lastOfForm.values()].sort(
    (one, other) => Number(isChange(other)) - Number(isChange(one)) || other.row - one.row,
  );
  const likely =
    fault === 'refuse'
      ? forms.slice(0, 8)
      : forms.filter(({ kind }) => kind === 'put').slice(0, fault === 'kill' ? 2 : 1);
  const share = new Set(forms.filter(({ like }) => faultFor(like, sharing) === fault));
  const certain = new Set([...points.slice(-2), ...likely]);
  return {
    certain,
    share,
    all: new Set([...certain, ...share, ...forms, ...eachFormFirst(points, ({ like }) => like)]),
  };
}

/** Up to so many points, a sweep tries all. A tool makes far more file operations than requests for the same work. */
const ALL_POINTS = { inFolder: 48, inBucket: 20 };

/**
 * How many tries a sweep must make, however slow the machine is. A job with more points is a tool whose runs take longer
 * too, so that its sample shrinks until only the points are left that {@link byPriority} demands.
 */
export function requiredTries(points: number, storesFiles = false): number {
  const all = storesFiles ? ALL_POINTS.inFolder : ALL_POINTS.inBucket;
  return Math.ceil(all * Math.min(1, all / points) ** 1.5);
}

/**
 * Without the requests for the times of listed objects. A tool such as rclone takes the real time for one that it cannot read.
 * That is harmless in production, but by the job's moved clock a new backup would look old.
 */
export function withoutTimes(points: readonly Point[]): readonly Point[] {
  const listing = points.findIndex(({ kind }) => kind === 'list');
  return points.filter(({ text }, nth) => listing < 0 || nth < listing || !text.startsWith('HEAD'));
}
