import type { TaskRow } from '../../model/views/replication.ts';
import { Tasks } from '../questions/index.ts';

/**
 * A system may give a tablet several tasks in one moment, one for each replica that it lacks. The lists have no id of a task, so
 * such twins can be counted, but not told apart.
 */

/** The rows that may show this task. */
export function twinsIn(tasks: readonly TaskRow[], task: TaskRow): readonly TaskRow[] {
  return tasks.filter((other) => Tasks.isSame(other, task));
}

/** The row of an earlier list that showed this task; of twins one whose priorities are still the same. */
export function earlierRowOf(task: TaskRow, earlier: readonly TaskRow[]): TaskRow | undefined {
  const isUnchanged = (row: TaskRow): boolean => row.OrigPrio === task.OrigPrio && row.DynmPrio === task.DynmPrio;
  const first = Tasks.sameIn(earlier, task);
  if (first === undefined || isUnchanged(first)) return first;
  const twins = twinsIn(earlier, task);
  return twins.find(isUnchanged) ?? twins.find((row) => row.OrigPrio === task.OrigPrio) ?? first;
}
