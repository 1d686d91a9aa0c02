import * as fc from 'fast-check';
import type { LawCall } from '../../adapters/adapter.ts';
import { type Priority, priorities } from '../../model/replication/decisions/priority.ts';
import { convention, implied, type Property, Tasks } from '../questions/index.ts';

/** A task as far as the order of the queue depends on it. */
interface Queued {
  readonly id: number;
  readonly priority: Priority;
  readonly lastVisitedMs: number;
}

/** Never, some time, and so far apart that differences do not fit into 32 bits. */
const visits = fc.constantFrom(-1, 0, 1_000, 20_000, 3_000_000_000, 9_000_000_000_000);

const queued = fc.tuple(fc.constantFrom(...priorities), visits);

/** Three tasks, each compared with each. */
const comparisons = fc.tuple(queued, queued, queued).map((drawn): readonly LawCall[] => {
  const tasks = drawn.map(([priority, lastVisitedMs], nth): Queued => ({ id: nth + 1, priority, lastVisitedMs }));
  return tasks.flatMap((left) => tasks.map((right) => ({ law: 'compareTasks' as const, args: [left, right] })));
});

function isQueued(value: unknown): value is Queued {
  return (
    typeof value === 'object' && value !== null && 'priority' in value && 'lastVisitedMs' in value && 'id' in value
  );
}

/** Negative when the first goes first, 0 when the documents leave it open. */
function expectedOrder(left: Queued, right: Queued): number {
  const byPriority = Tasks.urgency(right.priority) - Tasks.urgency(left.priority);
  return Math.sign(byPriority !== 0 ? byPriority : left.lastVisitedMs - right.lastVisitedMs);
}

function judgeOrder(calls: readonly LawCall[], answers: readonly unknown[]): string | undefined {
  const signs = answers.map((answer) => (typeof answer === 'number' ? Math.sign(answer) : Number.NaN));
  const size = 3;
  for (const [nth, { args }] of calls.entries()) {
    const [left, right] = args;
    const sign = signs[nth];
    if (!isQueued(left) || !isQueued(right) || sign === undefined) return 'no tasks';
    const expected = expectedOrder(left, right);
    const opposite = signs[(nth % size) * size + Math.floor(nth / size)] ?? Number.NaN;
    if (expected === 0 ? sign + opposite === 0 : sign === expected) continue;
    return `${JSON.stringify(left)} and ${JSON.stringify(right)} compare as ${answers[nth]}`;
  }
  return isTransitive(signs, size)
    ? undefined
    : `the order goes in circles: ${JSON.stringify(calls.map((call) => call.args[0]))}`;
}

function judgeUrgency(calls: readonly LawCall[], answers: readonly unknown[]): string | undefined {
  for (const [nth, { args }] of calls.entries()) {
    const [left, right] = args;
    if (!isQueued(left) || !isQueued(right) || left.priority === right.priority) continue;
    if (Math.sign(Number(answers[nth])) !== expectedOrder(left, right))
      return `${JSON.stringify(left)} and ${JSON.stringify(right)} compare as ${answers[nth]}`;
  }
  return undefined;
}

function isTransitive(signs: readonly number[], size: number): boolean {
  const isFirst = (left: number, right: number): boolean => (signs[left * size + right] ?? 0) < 0;
  const all = Array.from({ length: size }, (_, nth) => nth);
  return all.every((a) => all.every((b) => all.every((c) => !isFirst(a, b) || !isFirst(b, c) || isFirst(a, c))));
}

/** The order of the queue as the target decides it (R09; scheduler.md#order-of-tasks). */
export const taskOrderLaws: readonly Property[] = [
  {
    form: 'law',
    needs: ['laws'],
    id: 'SC-4',
    title: 'waiting tasks are ordered by priority, then by when the scheduler last looked at them',
    clauses: ['R09'],
    basis: convention('TabletSchedCtx', 'of equally urgent tasks the one visited longest ago comes first'),
    basisOfKinds: {
      'less urgent first': implied(
        'Set replica priority level',
        'a high priority is given so that a tablet is repaired first',
      ),
    },
    level: 'must',
    suite: 'replication',
    questions: () => comparisons,
    judge: judgeOrder,
    essence: { kind: 'less urgent first', judge: judgeUrgency },
  },
];
