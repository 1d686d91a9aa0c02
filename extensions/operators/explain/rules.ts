import type { Cause, Problem } from './problem.ts';

type Rule = Pick<Problem, 'why' | 'clauses'>;

export const readable =
  'Queries and clones use only a replica that has missed no load, is not bad, and lies on a living backend.';

export const writable =
  'A load succeeds only if as many replicas of each tablet store it as the write quorum asks for. Replicas that are bad, have missed a load or lie on a dead backend do not count.';

export const placeable =
  'Each replica needs a host of its own, with a backend that is alive, is not leaving, has reported a disk with room, and fits any location label of the table.';

export const leaves =
  'A backend that is decommissioned leaves when all its replicas have been made anew on other backends.';

/** What stands behind the causes that keep a tablet from being well. These are words for people: the model decides. */
export const tabletRules = {
  'no-complete-replica': { why: `${readable} There is none.`, clauses: ['R10'] },
  'source-on-dead-backend': { why: `${readable} The only ones that would do lie on dead backends.`, clauses: ['R10'] },
  'too-few-backends': { why: placeable, clauses: ['R01', 'R08'] },
  'no-free-backend': {
    why: 'A new replica needs a backend that has none of the tablet, not even a bad one. Every backend that could take it has one, and the rules remove none of these first.',
    clauses: ['R08', 'R11'],
  },
  'no-room': { why: placeable, clauses: ['R08'] },
  'schema-change': {
    why: 'While a table is being altered, only replicas that lag are repaired. Every other repair waits.',
    clauses: ['R09'],
  },
  'load-not-published': {
    why: 'A committed load becomes visible when as many replicas of each tablet have published it as the write quorum asks for. Later loads of the partition wait behind it, and fill the limit of running transactions, so that a higher limit does not help. It is never given up.',
    clauses: ['R02', 'R03'],
  },
  'backend-dead': {
    why: 'Replicas on a dead backend are neither read nor written, and no repair can replace these.',
    clauses: ['R08'],
  },
  'repair-under-way': {
    why: 'The checker finds each unhealthy tablet. A replica that lags gets the missing versions, and one that is lost or has to leave is cloned to another backend.',
    clauses: ['R07', 'R08'],
  },
  undecided: {
    why: 'A repair needs a complete replica to copy from, and a new replica needs a free backend with room. The text does not show which of these is lacking, if any.',
    clauses: ['R08', 'R10'],
  },
} as const satisfies Partial<Record<Cause, Rule>>;

export function causedBy(cause: Cause): Rule & Pick<Problem, 'cause'> {
  const rules: Partial<Record<Cause, Rule>> = tabletRules;
  return { cause, ...(rules[cause] ?? tabletRules.undecided) };
}
