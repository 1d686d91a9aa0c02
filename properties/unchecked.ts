/** A property that would make sense but that no target can be judged by, and why. */
export interface Unchecked {
  readonly id: string;
  readonly clauses: readonly string[];
  readonly reason: string;
}

const colocate = 'the documentation says nothing of colocate tables, and the reference does not model them';

/** What is not judged although systems could get it wrong. */
export const unchecked: readonly Unchecked[] = [
  { id: 'TH-14', clauses: ['R06'], reason: colocate },
  { id: 'CK-12', clauses: ['R21'], reason: colocate },
  {
    id: 'SQL-17',
    clauses: [],
    reason: 'the documentation says nothing of privileges; which user may run the statements is left to each system',
  },
  {
    id: 'SJ-16',
    clauses: ['S09'],
    reason: 'the kit reads a view only while nothing else happens, so it cannot make a read race with a snapshot job',
  },
  {
    id: 'RS-15',
    clauses: ['S12'],
    reason:
      'every restore in a scenario names a snapshot, and the documentation does not say what a restore file without one should do',
  },
  {
    id: 'RS-21',
    clauses: ['S12'],
    reason:
      'the documentation of 4.0 forbids running the original and the restored cluster at once, which is a rule for operators and no promise of the system',
  },
  {
    id: 'BS-4',
    clauses: ['R32', 'R34'],
    reason: 'the reference has no colocate groups or labels, whose balance the views of 4.0 also show',
  },
];
