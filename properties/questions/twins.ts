import type { Observation } from '../../adapters/adapter.ts';
import { memoizedLatest } from '../../model/util/memo.ts';
import type { TaskRow } from '../../model/views/replication.ts';
import { declines, excuses } from './excuses.ts';
import type { Say } from './property.ts';
import { TaskMap } from './taskMap.ts';
import { allIn } from './tasks.ts';

/**
 * The documentation does not limit a tablet to one task: a checker may queue one for each failed replica. Tasks show no id, so
 * of two that were made for a tablet in one moment nobody can tell from look to look which is which.
 */
export class Twins {
  readonly #known = new TaskMap<true>();

  /** Notes the twins that are listed. */
  note(seen: Observation): void {
    const tasks = allIn(seen);
    if (tasks.length > 1) for (const task of twinsAmong(tasks)) this.#known.put(task, true);
  }

  /** Whether the row may be that of another task than it seems, which is then said. */
  excuse(say: Say, task: TaskRow): boolean {
    return declines(say, this.#known.get(task) && 'a tablet got two tasks in one moment');
  }
}

/**
 * A system that acts on events can end a task in the moment in which it made it, and make the next one in the same. So a later row
 * with the tablet and the time of creation of such a task need not show it once more.
 */
export const mayHaveSuccessor = excuses<[ended: TaskRow]>({
  'a task ended in the moment of its creation': ({ Create, Finished }) => Create !== null && Finished === Create,
});

const twinsAmong = memoizedLatest((tasks: readonly TaskRow[]): readonly TaskRow[] => {
  const latest = new TaskMap<TaskRow>();
  return tasks.filter((task) => {
    const other = latest.put(task, task);
    return other !== undefined && areTwins(other, task);
  });
});

/** A row in the history with the same destination may be the same task once more. */
function areTwins(one: TaskRow, other: TaskRow): boolean {
  const areOpen = [one, other].every(({ State }) => State === 'PENDING' || State === 'RUNNING');
  return one.Type === other.Type && (areOpen || one.DestBe !== other.DestBe);
}
