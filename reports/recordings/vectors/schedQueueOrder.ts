import type { Draft } from '../../../model/replication/draft.ts';
import { knownCluster } from '../../../model/replication/recorded.ts';
import type { Tablet, Task } from '../../../model/replication/state.ts';
import { newTask } from '../../../model/replication/tasks.ts';
import { type Fitting, listOf, record } from '../../../model/util/schema.ts';
import { firstDisagreement } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { integer, priority } from './schema.ts';

const schema = record({
  case: integer,
  in: listOf(record({ tablet_id: integer, priority, last_visited: integer })),
  poll_order: listOf(integer),
});
type QueueRow = Fitting<typeof schema>;
type QueuedTablet = QueueRow['in'][number];

/** R09, R21: the order in which the pending queue gives its tasks out. */
export const schedQueueOrder = recordingFormat(
  'sched_queue_order',
  'tasks in a queue, and the tablet ids in the order in which they came out',
  schema,
  (row, decisions) => firstDisagreement(pairsInOrder(row, decisions)),
);

function* pairsInOrder(row: QueueRow, { rules, profile }: Decisions): Generator<RowResult> {
  const { draft, tablet } = knownCluster(rules, profile, { backends: [] });
  const queued = new Map(row.in.map((task) => [task.tablet_id, task]));
  const polled = row.poll_order.map((id) => queued.get(id));
  yield sameTasks(row, queued.size);
  for (const [index, earlier] of polled.entries()) {
    for (const later of polled.slice(index + 1)) {
      if (earlier === undefined || later === undefined) continue;
      const order = rules.compareTasks(taskOf(earlier, draft, tablet), taskOf(later, draft, tablet));
      yield inOrder(row, earlier, later, Math.sign(order));
    }
  }
}

function sameTasks(row: QueueRow, tasks: number): RowResult {
  const known = new Set(row.in.map((task) => task.tablet_id));
  const polled = new Set(row.poll_order);
  const same = row.poll_order.length === tasks && polled.size === tasks && [...polled].every((id) => known.has(id));
  if (same) return 'agree';
  return {
    where: `case ${row.case}`,
    expected: 'every queued task once',
    actual: `polled ${row.poll_order.join(' ')}`,
  };
}

/** Tasks that differ in nothing that the order depends on may come out either way. */
function inOrder(row: QueueRow, earlier: QueuedTablet, later: QueuedTablet, order: number): RowResult {
  const equal = earlier.priority === later.priority && earlier.last_visited === later.last_visited;
  if (order === (equal ? 0 : -1)) return 'agree';
  return {
    where: `case ${row.case}`,
    expected: `tablet ${earlier.tablet_id} ${equal ? 'level with' : 'before'} tablet ${later.tablet_id}`,
    actual: `compared as ${order}`,
  };
}

/** The queue looks at nothing else of a task, but breaks ties by its id. */
function taskOf({ priority: dynamic, last_visited }: QueuedTablet, draft: Draft, tablet: Tablet): Task {
  return { ...newTask(draft, tablet), id: 0, priority: dynamic, lastVisitedMs: last_visited };
}
