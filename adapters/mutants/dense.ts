import { type Mutant, withFault } from './mutant.ts';

/** Mutants that only the commands of dense scenarios reach. */
export const denseMutants: readonly Mutant[] = [
  {
    name: 'stale-report-drops-clone',
    clauses: ['R10', 'R11'],
    expected: ['CL-14', 'SC-16'],
    story: 'A tablet report that was made before a clone deletes the new replica.',
    isDense: true,
    rules: withFault({ staleReportEffect: () => 'dropsReplica' }),
  },
  {
    name: 'late-report-sets-replica-back',
    clauses: ['R10', 'R11'],
    expected: ['CL-11'],
    story: 'A tablet report that comes late sets the version of a replica back.',
    isDense: true,
    rules: withFault({ staleReportEffect: () => 'lowersVersion' }),
  },
  {
    name: 'lost-answer-holds-load',
    clauses: ['R02'],
    expected: ['WQ-16'],
    story: 'A load stays invisible while the answers to its publication are lost, although reports show its version.',
    isDense: true,
    rules: withFault({ learnsFromReports: () => false }),
  },
  {
    name: 'lost-version-never-noticed',
    clauses: ['R06', 'R14'],
    expected: ['DU-2'],
    story: 'A replica stays OK although its backend reports a lower version than before.',
    isDense: true,
    rules: withFault({ noticesLostVersion: () => false }),
  },
  {
    name: 'only-replica-dropped-without-force',
    clauses: ['R01'],
    expected: ['DDL-1'],
    story: 'DROP BACKEND takes the only replica of a tablet with it, even without FORCE.',
    isDense: true,
    rules: withFault({ keepsOnlyReplica: () => false }),
  },
  {
    name: 'recycled-table-erased',
    clauses: ['R01'],
    expected: ['DDL-1'],
    story: 'A table that is dropped without FORCE cannot be recovered.',
    isDense: true,
    rules: withFault({ keepsRecycled: () => false }),
  },
  {
    name: 'dropped-under-committed-load',
    clauses: ['R01', 'R02'],
    expected: ['DDL-1'],
    story: 'A drop without FORCE is accepted although a committed load is not visible yet.',
    isDense: true,
    rules: withFault({ sparesCommitted: () => false }),
  },
];
