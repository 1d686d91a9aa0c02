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
    reason: 'a view is read while nothing else happens, so that a read that races with a job cannot be provoked',
  },
  {
    id: 'RS-15',
    clauses: ['S12'],
    reason:
      'every restore of a scenario names a snapshot; what a file without that section leads to the documentation leaves open',
  },
  {
    id: 'RS-21',
    clauses: ['S12'],
    reason:
      'the edition 4.0 forbids running the original and the restored cluster at once; that binds operators, and promises nothing',
  },
  {
    id: 'BS-4',
    clauses: ['R32', 'R34'],
    reason: 'the reference has no colocate groups or labels, whose balance the edition 4.0 shows as well',
  },
];
