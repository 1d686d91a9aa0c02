import { memoizedByValue } from '../../model/util/memo.ts';
import type { TaskRow } from '../../model/views/replication.ts';

/** A value for each task, in whichever row it is shown: a task is known by its tablet and the moment of its creation. */
export class TaskMap<Value> {
  readonly #byTablet = new Map<string, Map<TaskRow['Create'], Value>>();

  get isEmpty(): boolean {
    return this.#byTablet.size === 0;
  }

  get({ TabletId, Create }: TaskRow): Value | undefined {
    return this.#byTablet.get(TabletId)?.get(Create);
  }

  /** Returns the value that the task had before. */
  put({ TabletId, Create }: TaskRow, value: Value): Value | undefined {
    const ofTablet = this.#byTablet.get(TabletId);
    const before = ofTablet?.get(Create);
    if (ofTablet === undefined) this.#byTablet.set(TabletId, new Map<TaskRow['Create'], Value>().set(Create, value));
    else ofTablet.set(Create, value);
    return before;
  }

  clear(): void {
    if (!this.isEmpty) this.#byTablet.clear();
  }
}

/** A map for each type of task. A move may follow a repair of its tablet within the same moment. */
export function taskMapsByType<Value>(): (type: string) => TaskMap<Value> {
  return memoizedByValue((_type: string) => new TaskMap<Value>());
}
