/**
 * Reads from the scheduler's tasks for a tablet why its repair does not get done.
 */

import { NO_DESTINATION } from '../../../../model/replication/choices/destinations.ts';
import { NO_SOURCE } from '../../../../model/replication/choices/sources.ts';
import { startDelayMs } from '../../../../model/replication/decisions/repairDelay.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import { ALTERING } from '../../../../model/replication/scheduler.ts';
import { PATH_BUSY } from '../../../../model/replication/tasks.ts';
import { allTasks, type Evidence, isOpen, type SeenTask, says } from '../evidence/index.ts';
import { type Proviso, provided } from '../problem.ts';
import * as ask from '../questions.ts';

/** What the tasks of a tablet say stands in their way. `other`: a reason that only the replicas can make sense of. */
export type ObstacleKind =
  (typeof reasons)[number][0] | 'overdue' | 'timeouts' | 'failures' | 'location' | 'other' | 'none';

/** The kinds that come from clones. No state of the frontend predicts them. */
export const ofClones: readonly ObstacleKind[] = ['overdue', 'timeouts', 'failures'];

export interface Obstacle {
  readonly kind: ObstacleKind;
  readonly task: SeenTask;
  /** The clones that have failed since the last one that succeeded. */
  readonly failed: readonly SeenTask[];
}

/** A round of the scheduler may be late. */
const LATE_MS = 60_000;

const reasons = [
  ['destination', NO_DESTINATION],
  ['source', NO_SOURCE],
  ['slots', PATH_BUSY],
  ['altering', ALTERING],
  // scheduler.md#waiting-for-loads
  ['loads', 'set watermark txn'],
  ['loads', 'wait txn before'],
  ['loads', 'wait for earlier loads'],
] as const;

/** With these a task is cancelled because it is no longer needed (scheduler.md#outdated-tasks). */
export const needless = /^tablet is healthy|does not exist|is dropped/;

/** What keeps a tablet from being repaired, according to its tasks, oldest first. Undefined if even the latest task is out of date. */
export function obstacleOf(evidence: Evidence, tasks: readonly SeenTask[], isColocated: boolean): Obstacle | undefined {
  const task = tasks.at(-1);
  if (task === undefined || !isPresent(evidence, task)) return undefined;
  const failed = tasks
    .slice(tasks.findLastIndex(({ state }) => state === 'FINISHED') + 1)
    .filter((each) => hasFailed(evidence, each));
  const last = failed.at(-1);
  // The scheduler should have ended a clone that runs past its timeout.
  if (task.state === 'RUNNING' && isPast(task, LATE_MS)) return { kind: 'overdue', task, failed };
  // The task is about location labels, which the model does not know, and no failed clone explains it.
  if (task.status === 'LOCATION_MISMATCH' && task.state !== 'RUNNING' && last === undefined)
    return { kind: 'location', task, failed };
  // Only a task that has not got as far as a clone says in its message why it could not start.
  const reason = task.state === 'RUNNING' || task === last ? 'none' : reasonOf(task);
  // The destinations of a colocated table follow other rules, so the usual advice would be wrong.
  if (reason === 'destination' && isColocated) return { kind: 'other', task, failed };
  // Failed clones explain more than a wait for a slot does, but less than any other reason.
  if (last === undefined || (reason !== 'none' && reason !== 'slots')) return { kind: reason, task, failed };
  return { kind: hasTimedOut(last) ? 'timeouts' : 'failures', task: last, failed };
}

/** A task that has ended still counts while its tablet may be unhealthy, and the next one would not be there yet. */
function isPresent({ statistic, catalog, config }: Evidence, task: SeenTask): boolean {
  if (isOpen(task)) return true;
  const isOver =
    ['FINISHED', 'EXPIRED'].includes(task.state) || needless.test(task.message) || catalog.gone.has(task.tabletId);
  const areAllNamed = statistic.tablets !== undefined && statistic.unhealthyIds.size >= statistic.unhealthy;
  const isWell = areAllNamed && !statistic.unhealthyIds.has(task.tabletId) && !task.isMove;
  const nextWithinMs =
    startDelayMs('REPLICA_RELOCATING', 'LOW', config.repairDelayMs) + 3 * config.checkerIntervalMs + LATE_MS;
  return !isOver && !isWell && task.agoMs <= nextWithinMs;
}

/** What the message of a task says stands in its way. */
export function reasonOf(task: SeenTask): ObstacleKind {
  return reasons.find(([, reason]) => says(task, reason))?.[0] ?? (task.message === '' ? 'none' : 'other');
}

/** A clone with a backend that is dead by now has failed for that reason, and the next one goes elsewhere. */
function hasFailed({ backends }: Evidence, task: SeenTask): boolean {
  if (isOpen(task) || backends.some(({ id, alive }) => !alive && [task.row.id('SrcBe'), task.destination].includes(id)))
    return false;
  return hasTimedOut(task) || (Number(task.row.id('FailedRunning')) > 0 && !needless.test(task.message));
}

/** Releases say CANCELLED and nothing else (scheduler.md#task-states). Times are shown in whole seconds. */
function hasTimedOut(task: SeenTask): boolean {
  return task.state === 'TIMEOUT' || (task.state === 'CANCELLED' && task.message === '' && isPast(task, -1000));
}

function isPast({ ranMs, timeoutMs }: SeenTask, slackMs: number): boolean {
  return ranMs !== undefined && timeoutMs !== undefined && referenceRules.timesOut(ranMs, 0, timeoutMs + slackMs);
}

/** No view tells when an open load ends, and until then no replica that was replaced can go. */
export const loadsEnd = provided('the loads that are running come to an end', [ask.tasks('pending')]);

/** That proviso, where a task shows that a load is open. */
export function ifLoadsEnd(evidence: Evidence): readonly Proviso[] {
  return allTasks(evidence).some((task) => task.state === 'PENDING' && reasonOf(task) === 'loads') ? loadsEnd : [];
}
