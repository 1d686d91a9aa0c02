import { referenceRules as reference } from '../../model/replication/rules.ts';
import { type Mutant, withFault } from './mutant.ts';

/** Faults in cells of the views that nothing else depends on (R18, R28). */
export const cellMutants: readonly Mutant[] = [
  {
    name: 'ends-of-tasks-swapped',
    clauses: ['R28'],
    expected: ['SQL-21'],
    story: 'The lists of tasks show the source of a clone as its destination, and the other way round.',
    rules: withFault({
      listedTasks: (tasks, most) =>
        reference
          .listedTasks(tasks, most)
          .map((task) => ({ ...task, source: task.destination, destination: task.source })),
    }),
  },
  {
    name: 'row-count-never-gathered',
    clauses: ['R18', 'R20'],
    expected: ['SQL-22'],
    story: 'Every replica is shown with no rows, however long ago they were loaded.',
    rules: withFault({ shownRows: () => 0 }),
  },
  {
    name: 'start-is-no-visit',
    clauses: ['R28'],
    expected: ['SQL-24'],
    story: 'A task that starts its clone keeps the LstVisit that it had before.',
    rules: withFault({ forgetsVisit: (list) => list === 'running' }),
  },
  {
    name: 'failed-attempt-is-no-visit',
    clauses: ['R28'],
    expected: ['SQL-24'],
    story: 'A task that cannot be scheduled shows no LstVisit, however often it was tried.',
    rules: withFault({ forgetsVisit: (list) => list === 'pending' }),
  },
  {
    name: 'rate-never-shown',
    clauses: ['R28'],
    expected: ['SQL-23'],
    story: 'Backends do not report what they have copied, so that no clone has a rate.',
    source: 'https://github.com/StarRocks/starrocks/issues/62074',
    rules: withFault({ bytesTold: () => -1 }),
  },
];
