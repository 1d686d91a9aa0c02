import { type Mutant, withFault } from './mutant.ts';

/** Faults that only a rare event shows: a load into several partitions, a late report, a cancelled move (R02, R11, R23). */
export const rareEventMutants: readonly Mutant[] = [
  {
    name: 'order-of-first-partition-only',
    clauses: ['R02'],
    expected: ['WQ-9', 'WQ-8'],
    story: 'A load into several partitions waits for earlier loads in the first of them only.',
    rules: withFault({ publicationCovers: (part, nth) => part !== 'order' || nth === 0 }),
  },
  {
    name: 'published-by-first-partition',
    clauses: ['R02', 'R03'],
    expected: ['WQ-3'],
    story: 'A load into several partitions is visible as soon as the first of them has published it.',
    rules: withFault({ publicationCovers: (part, nth) => part !== 'quorum' || nth === 0 }),
  },
  {
    name: 'visible-in-first-partition-only',
    clauses: ['R02'],
    expected: ['WQ-8', 'DU-1'],
    story: 'A load into several partitions raises the visible version of the first one only.',
    rules: withFault({ publicationCovers: (part, nth) => part !== 'version' || nth === 0 }),
  },
  {
    name: 'late-report-finishes-next-task',
    clauses: ['R10', 'R11'],
    expected: ['CL-10', 'CL-3'],
    story:
      'The report of a clone that has timed out is taken for that of the next clone, which has copied nothing yet.',
    rules: withFault({ lateReportEffect: () => 'finishes' }),
  },
  {
    name: 'late-report-finishes-clone-elsewhere',
    clauses: ['R10', 'R11'],
    expected: ['CL-15'],
    story:
      'The report of a clone that has timed out finishes the next clone of its tablet, if that goes to another backend.',
    rules: withFault({ lateReportEffect: () => 'finishesElsewhere' }),
  },
  {
    name: 'late-report-frees-slots-of-next-task',
    clauses: ['R11', 'R29'],
    expected: ['SL-2', 'SL-3'],
    story: 'The report of a clone that has timed out frees the slots of the next clone of its tablet.',
    rules: withFault({ lateReportEffect: () => 'freesSlots' }),
  },
  {
    name: 'late-report-frees-tablet-of-next-task',
    clauses: ['R09', 'R11'],
    expected: ['SC-1'],
    story: 'After the report of a clone that has timed out, its tablet counts as idle although the next clone runs.',
    rules: withFault({ lateReportEffect: () => 'freesTablet' }),
  },
  {
    name: 'failed-move-keeps-slots',
    clauses: ['R23', 'R31'],
    expected: ['LB-19', 'SL-4'],
    story: 'A move that fails keeps its slots, until no move can run any more.',
    source: 'https://github.com/apache/doris/issues/755',
    rules: withFault({ releasesSlots: (ended, type) => type !== 'BALANCE' || ended === 'FINISHED' }),
  },
  {
    name: 'cancelled-move-keeps-its-tablet',
    clauses: ['R09', 'R23'],
    expected: ['SC-1'],
    story: 'The tablet of a cancelled move never gets another task.',
    rules: withFault({ freesTablet: (ended, type) => type !== 'BALANCE' || ended !== 'CANCELLED' }),
  },
  {
    name: 'cancelled-move-leaves-copy',
    clauses: ['R10', 'R23'],
    expected: ['CL-9'],
    story: 'A cancelled move leaves its unfinished copy behind.',
    rules: withFault({ removesUnfinishedCopy: (_ended, type) => type !== 'BALANCE' }),
  },
];
