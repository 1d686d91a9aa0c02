import { askTexts } from '../../../../adapters/starrocks/connection/ask.ts';
import type { Wire } from '../../../../adapters/starrocks/connection/wire.ts';
import { neededOfTasks } from '../../../../adapters/starrocks/views/needed.ts';
import { balance } from '../../../../adapters/starrocks/views/reader.ts';
import { createRowReader, createSpareReader } from '../../../../adapters/starrocks/views/rowCache.ts';
import { type SlotsRow, slotsView, type TaskRow, tasksView } from '../../../../model/views/replication.ts';

/** What the scheduler shows of its tasks and slots. */
export interface TaskLists {
  readonly pending: readonly TaskRow[];
  readonly running: readonly TaskRow[];
  readonly history: readonly TaskRow[];
  readonly scheduled: readonly string[];
  readonly slots: readonly SlotsRow[];
}

/** Reads the lists one after the other; what moved meanwhile is left out, so that the rest is of one moment. */
export class TaskListReader {
  readonly #pending = createRowReader(tasksView, neededOfTasks);
  readonly #running = createRowReader(tasksView, neededOfTasks);
  readonly #history = createRowReader(tasksView, neededOfTasks);
  readonly #slots = createSpareReader(slotsView);

  /** All lists: seven statements. Rejects with a TargetError when one cannot be had. */
  async lists(wire: Wire): Promise<TaskLists> {
    const history = await this.history(wire);
    const pending = await balance(wire, 'pending_tablets', this.#pending);
    const running = await balance(wire, 'running_tablets', this.#running);
    const scheduled = await askTexts(wire, "SHOW PROC '/cluster_balance/all_tablets'");
    const slots = await this.slots(wire);
    const runningThen = await balance(wire, 'running_tablets', this.#running);
    const pendingThen = await balance(wire, 'pending_tablets', this.#pending);
    const moved = movedBetween([...pending, ...running], [...pendingThen, ...runningThen]);
    return restingIn({ pending, running, history, scheduled, slots }, moved);
  }

  async history(wire: Wire): Promise<readonly TaskRow[]> {
    return balance(wire, 'history_tablets', this.#history);
  }

  async slots(wire: Wire): Promise<readonly SlotsRow[]> {
    return balance(wire, 'working_slots', this.#slots);
  }
}

/** Tasks that began, started to run, went back or ended between two readings. */
function movedBetween(first: readonly TaskRow[], then: readonly TaskRow[]): readonly TaskRow[] {
  const keys = (tasks: readonly TaskRow[]): ReadonlySet<string> => new Set(tasks.map(stateKey));
  const [before, after] = [keys(first), keys(then)];
  return [...first.filter((task) => !after.has(stateKey(task))), ...then.filter((task) => !before.has(stateKey(task)))];
}

function stateKey({ TabletId, Create, State }: TaskRow): string {
  return `${TabletId}@${Create} ${State}`;
}

/** The lists without the tasks that moved and the paths that those use. */
function restingIn(lists: TaskLists, moved: readonly TaskRow[]): TaskLists {
  if (moved.length === 0) return lists;
  const tablets = new Set(moved.map(({ TabletId }) => TabletId));
  const paths = new Set(moved.flatMap((task) => [`${task.SrcBe}/${task.SrcPath}`, `${task.DestBe}/${task.DestPath}`]));
  const rests = ({ TabletId }: TaskRow): boolean => !tablets.has(TabletId);
  return {
    history: lists.history,
    pending: lists.pending.filter(rests),
    running: lists.running.filter(rests),
    scheduled: lists.scheduled.filter((id) => !tablets.has(id)),
    slots: lists.slots.filter(({ BeId, PathHash }) => !paths.has(`${BeId}/${PathHash}`)),
  };
}
