/**
 * Lists the writes and syncs in a strace recording of a store's servers as system calls that a later run can fail with
 * `EIO` or `ENOSPC`, in the order in which they are tried.
 */

import { grouped } from '../../../../model/util/lists.ts';
import { eachFormFirst, formOfText, inTurns, spread } from '../../../../model/util/sampling.ts';
import { type Injection, injectionAt, type Operation } from '../../../host/fileSystem/index.ts';
import type { Choice } from '../driver/crashPoints.ts';
import type { RecordedDisk } from './clusterStates.ts';

/** One call of one server, with one error. */
export interface FailurePoint {
  /** The index of the server's disk. */
  readonly disk: number;
  /** Ways to hit the call, the most exact first. */
  readonly injections: readonly Injection[];
  readonly form: string;
}

function pointsAt(operation: Operation, disk: number, role: string, phase: string) {
  const { kind, place, path } = operation;
  const isSync = kind === 'sync' && /^f(data)?sync$/.test(place.call);
  if (!isSync && kind !== 'write') return [];
  // What a failed sync has dropped shows only in a whole recording, which an injection by path does not give.
  const aims = isSync ? (['count'] as const) : (['path', 'count'] as const);
  return (['EIO', 'ENOSPC'] as const).map((error) => ({
    disk,
    injections: aims.map((aim) => injectionAt(place, error, aim)),
    form: `${role}: ${place.call} ${formOfText(path)} fails with ${error} ${phase}`,
    sort: `${phase} ${role} ${kind} ${error}`,
    rank: (phase === 'at the start' ? 4 : 0) + (role === 'leader' ? 0 : 2) + Number(isSync === (error === 'ENOSPC')),
  }));
}

/** Calls that serve writes come before those of the start, and the leader's before the others'. One of each form comes first. */
export function failurePoints(disks: readonly RecordedDisk[], choice: Choice): readonly FailurePoint[] {
  const servingMs = choice.acknowledged[0]?.ms ?? 0;
  const points = disks.flatMap(({ model, role }, disk) =>
    model.recording.operations.flatMap((operation) =>
      pointsAt(operation, disk, role, operation.beganMs < servingMs ? 'at the start' : 'during writes'),
    ),
  );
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
