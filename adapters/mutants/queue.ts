import { type Mutant, withFault } from './mutant.ts';

/** Faults in purging the scheduler's queue and in its summaries (R28, R29). */
export const queueMutants: readonly Mutant[] = [
  {
    name: 'purge-frees-all-slots',
    clauses: ['R29'],
    expected: ['SL-13'],
    story: 'Purging a waiting task from the queue frees every slot, also those of clones that still run.',
    rules: withFault({ purgeKeepsSlots: () => false }),
  },
  {
    name: 'summary-counts-nothing',
    clauses: ['R28'],
    expected: ['SQL-20'],
    story: "SHOW PROC '/cluster_balance' shows 0 for every list, however many tasks there are.",
    rules: withFault({ itemNumber: () => 0 }),
  },
  {
    name: 'always-called-balanced',
    clauses: ['R28'],
    expected: ['SQL-20'],
    story: 'balance_stat calls the cluster balanced while tablets are being moved to balance it.',
    profile: 'starrocks-main',
    rules: withFault({ isCalledBalanced: () => true }),
  },
];
