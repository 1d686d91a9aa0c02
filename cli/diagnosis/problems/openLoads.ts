import type { Evidence } from '../evidence/evidence.ts';
import { allTasks } from '../evidence/tasks.ts';
import type { Proviso } from '../problem.ts';
import { provided } from '../problem.ts';
import { tasksQuestion } from '../questions.ts';
import { reasonOf } from './obstacles.ts';

/** No view tells when an open load ends, and until then no replica that was replaced can go. */
export const loadsEnd = provided('the loads that are running come to an end', [tasksQuestion('pending')]);

/** That proviso, where a task shows that a load is open. */
export function ifLoadsEnd(evidence: Evidence): readonly Proviso[] {
  return allTasks(evidence).some((task) => task.state === 'PENDING' && reasonOf(task) === 'loads') ? loadsEnd : [];
}
