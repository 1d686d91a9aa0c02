/**
 * Building blocks for scripts that stop a snapshot job at an exact step, on a frontend that runs in real time.
 *
 * The frontend reaches its object store through the kit's proxy. A request that `failStore` has chosen does not fail at once:
 * the proxy holds it, and so the job hangs. The next wait makes that request fail, while `heal` lets it through.
 * A wait ends early when a request hangs or a job ends. So a script reaches the same step however fast the machine is.
 */

import type { Observation } from '../../../../../adapters/adapter.ts';
import { createObject, heal, snapshotInterval, times, wait } from '../../../../../model/commands/script.ts';
import type { Command } from '../../../../../model/scenario.ts';
import type { ClusterObject } from '../../../../../model/snapshot/commands.ts';
import type { SharedDataView } from '../../../../../model/views/sharedData.ts';

type Request = Extract<Command, { do: 'failStore' }>['request'];

/** The next job begins at once. */
export const hurry = snapshotInterval(1);
/** No job begins. */
export const pause = snapshotInterval(600);
/** Waits for the next thing to happen. A request that hangs fails now. */
export const next = wait(100_000);
/** The same for longer than any deletion may take. It costs that time only where something is left. */
export const untilTidy: readonly Command[] = times(3, [wait(55_000)]);

/** One job begins, and hangs when it puts its nth file. */
export function jobUntilFile(nth: number): readonly Command[] {
  return [failing('put', nth), hurry, next, pause];
}

/** One job makes its snapshot, and hangs when it deletes the nth file of an older one. */
export function jobUntilDeletion(nth: number): readonly Command[] {
  return [...jobUntilFile(1), heal, failing('delete', nth), next];
}

/** One job, from its start to its end. */
export const oneJob: readonly Command[] = [...jobUntilFile(1), heal, next];

/** Makes successive jobs fail, each at the file with the given number. The next fault is set while a job still hangs, so that no job succeeds in between. */
export function jobsFailingAt(first: number, ...others: readonly number[]): readonly Command[] {
  const further = others.flatMap((nth) => [failing('put', nth), next]);
  return [failing('put', first), hurry, next, ...further, pause, next, heal];
}

/** The nth request of a kind fails. */
export function failing(request: Request, nth: number): Command {
  return { do: 'failStore', request, nth };
}

/** Creates objects. */
export function create(...objects: readonly ClusterObject[]): readonly Command[] {
  return objects.map(createObject);
}

/** Makes the test for a situation that shows in the view after a command. */
export function seen(isSuch: (view: SharedDataView) => boolean): (before: Observation, after: Observation) => boolean {
  return (_, { sharedData }) => sharedData !== undefined && isSuch(sharedData);
}

/** Whether a job is in this state. */
export function hasJob(state: string): (view: SharedDataView) => boolean {
  return ({ jobs }) => jobs.some(({ STATE }) => STATE === state);
}
