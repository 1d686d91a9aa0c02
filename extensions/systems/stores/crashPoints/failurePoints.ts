/**
 * Lists the calls in a strace recording of a store's servers that a later run can fail, each with the ways in which a
 * full or broken disk fails it, in the order in which they are tried.
 */

import { grouped } from '../../../../model/util/lists.ts';
import { eachFormFirst, inTurns, spread } from '../../../../model/util/sampling.ts';
import {
  type Injection,
  injectionAt,
  type Operation,
  PAGE,
  type Recording,
  type TraceOptions,
} from '../../../host/fileSystem/index.ts';
import type { Choice, Period } from '../driver/crashPoints.ts';
import { callOf, isIn } from './calls.ts';
import type { RecordedDisk } from './instant.ts';

/** One call of one program, with one way to fail. */
export interface FailurePoint {
  /** The index of the server's disk. */
  readonly disk: number;
  /** The place of the program among those that were started on that disk. */
  readonly program: number;
  /** Ways to hit the call, the most exact first. */
  readonly attempts: readonly Pick<TraceOptions, 'injection' | 'fileSizeLimit'>[];
  readonly form: string;
}

/** How a call can fail. The lower its rank, the more often that shows a flaw. */
interface Failure extends Pick<FailurePoint, 'attempts'> {
  readonly how: string;
  readonly rank: number;
}

/** Beside writes and syncs, these calls need room or the disk. A removal that fails only leaves a file behind. */
const OTHER_CALLS = /^(rename|open|creat|mkdir|link|f?truncate|fallocate)/;

/** The limits of a file's size that cut a write short where it needs a new page, by the write. */
function cutsIn({ before, operations }: Recording): ReadonlyMap<Operation, number> {
  const sizes = new Map<number, number>();
  const cuts = new Map<Operation, number>();
  for (const operation of operations) {
    if (operation.kind === 'resize') sizes.set(operation.inode, operation.size);
    if (operation.kind !== 'write') continue;
    const { inode, offset, data } = operation;
    const size = sizes.get(inode) ?? before.get(inode)?.size ?? 0;
    const border = PAGE * Math.ceil(Math.max(size, offset + 1) / PAGE);
    if (border < offset + data.length) cuts.set(operation, border);
    sizes.set(inode, Math.max(size, offset + data.length));
  }
  return cuts;
}

function failuresOf({ kind, place }: Operation, cut: number | undefined): readonly Failure[] {
  const failing = (error: Injection['effect'], rank: number, ...aims: readonly ('path' | 'count')[]): Failure => ({
    how: `fails with ${error}`,
    rank,
    attempts: aims.map((aim) => ({ injection: injectionAt(place, error, aim) })),
  });
  // What a failed sync has dropped shows only in a whole recording, which an injection by path does not give.
  if (/^f(data)?sync$/.test(place.call)) return [failing('EIO', 0, 'count'), failing('ENOSPC', 1, 'count')];
  if (OTHER_CALLS.test(place.call)) return [failing(/truncate/.test(place.call) ? 'EIO' : 'ENOSPC', 1, 'count')];
  if (kind !== 'write' || !place.call.includes('write')) return [];
  const inPart = cut === undefined ? [] : [{ how: 'is cut short', rank: 0, attempts: [{ fileSizeLimit: cut }] }];
  return [failing('ENOSPC', 0, 'path', 'count'), ...inPart, failing('EIO', 1, 'path', 'count')];
}

function pointsOn({ model, role }: RecordedDisk, disk: number, servingMs: number, period: Period) {
  const { operations } = model.recording;
  const cuts = cutsIn(model.recording);
  const known = new Set(operations.filter(({ beganMs }) => period.isNewOnly && beganMs < period.fromMs).map(callOf));
  return operations
    .filter((each) => isIn(period, each) && !known.has(callOf(each)))
    .flatMap((operation) => {
      const isEarly = operation.beganMs < servingMs;
      const phase = isEarly ? 'at the start' : 'during writes';
      return failuresOf(operation, cuts.get(operation)).map(({ how, rank, attempts }) => ({
        disk,
        program: operation.place.program,
        attempts,
        form: `${role}: ${callOf(operation)} ${how} ${period.name ?? phase}`,
        sort: `${phase} ${role} ${operation.kind} ${how}`,
        rank: (isEarly ? 4 : 0) + (role === 'leader' ? 0 : 2) + rank,
      }));
    });
}

/** Calls that serve writes come before those of the start, and the leader's before the others'. One of each form comes first. */
export function failurePoints(disks: readonly RecordedDisk[], choice: Choice, period: Period): readonly FailurePoint[] {
  const points = disks.flatMap((disk, nth) => pointsOn(disk, nth, choice.acknowledged[0]?.ms ?? 0, period));
  // A call that is the last of its form is followed by no write that could be wrongly acknowledged.
  const forms = [...grouped(points.toReversed(), ({ form }) => form).values()];
  const sorts = grouped(
    forms.sort(([one], [other]) => one.rank - other.rank),
    ([{ sort }]) => sort,
  );
  const mixed = inTurns([...sorts.values()].map((sort) => spread(sort, choice.offset)));
  const ordered = eachFormFirst(mixed.flat(), ({ form }) => form, choice.offset);
  return [...new Set([...ordered.filter(({ form }) => form === choice.form), ...ordered])];
}
