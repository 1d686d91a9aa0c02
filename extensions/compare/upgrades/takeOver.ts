import { isDeepStrictEqual } from 'node:util';
import { failureOf } from '../../../engine/running/checker/incidents.ts';
import { isAboutReplay } from '../../../properties/incidents.ts';
import { Cluster } from '../../../properties/questions/index.ts';
import type { Trace } from '../traces/trace.ts';
import type { Both, StepFailure } from '../types.ts';
import type { Flaw, Trio } from './readings.ts';

/**
 * Whether one build's metadata fits the other's backends after so many steps. Each build has its own, so a take-over is true to life only
 * if both have answered alike, and have left the same data and work there.
 */
export function haveSameBackends({ base, target }: Both<Trace>, steps: number): boolean {
  const pastOf = ({ looks, handover }: Trace): unknown => {
    const past = looks.slice(0, steps + 1);
    const orders = past.flatMap(({ details }) => details?.orders ?? []);
    return [
      handover?.holdings,
      past.map(({ after, seen }) => [after?.outcome.kind, seen.backends.map(({ id }) => id)]),
      new Set(
        orders.map(({ verb, backendId, tabletId, transactionId }) => [verb, backendId, tabletId, transactionId].join()),
      ),
      past
        .slice(-1)
        .flatMap(({ seen }) =>
          Cluster.allTablets(seen).map(({ replicas }) =>
            replicas.map(({ ReplicaId, BackendId }) => `${ReplicaId} ${BackendId}`).sort(),
          ),
        ),
    ];
  };
  return isDeepStrictEqual(pastOf(base), pastOf(target));
}

/** What goes wrong from this command on under a leader with the other build's metadata, and under neither with its own. */
export function failuresAfter(
  index: number,
  { writer, reader, mixed }: Trio<Trace>,
): (Flaw & Pick<StepFailure, 'index'>)[] {
  const known = [writer, reader].flatMap(failuresIn).map(({ kind }) => kind);
  const end = Math.min(writer.steps, reader.steps);
  return failuresIn(mixed).filter((each) => each.index >= index && each.index < end && !known.includes(each.kind));
}

/** The incidents, broken promises and refused commands of a run. The kind of each tells it from the others. */
function failuresIn({ broken, incidents, looks }: Trace): (Flaw & Pick<StepFailure, 'index'>)[] {
  const harmful = incidents.filter(
    ({ check, isHarmless }) => !isHarmless && check !== 'cycle' && !isAboutReplay(check),
  );
  const refusals = looks
    .slice(1)
    .flatMap(({ after }, index) =>
      after?.outcome.kind !== 'refused' || 'activity' in after.command
        ? []
        : { kind: `step ${index + 1} is refused`, message: after.outcome.message, index },
    );
  return [
    ...[...harmful.map(failureOf), ...broken].map(({ property, ...each }) => ({
      ...each,
      kind: `${each.kind} (${property})`,
    })),
    ...refusals,
  ];
}
