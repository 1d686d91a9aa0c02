import { heardAtMs } from '../evidence/backends.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { latestIn } from '../evidence/sheets.ts';
import { allTasks, isOpen } from '../evidence/tasks.ts';
import type { Examined } from '../forecast/examine.ts';
import { asking, type Problem, type Question } from '../problem.ts';
import { colocateQuestion, partitionQuestions, tableQuestions, unseenTasks } from '../questions.ts';
import { durationText } from '../words.ts';
import { ofColocation } from './beyond.ts';
import { tabletProblems } from './tablets.ts';

/** The tablets for which the forecast of the model holds, and the problems of those for which the text speaks against it. */
export interface Sorted {
  readonly usual: readonly Examined[];
  readonly problems: readonly Problem[];
}

/** Longer than any delay before a repair. */
const LONG_MS = 3_600_000;

const waitsForLoad = {
  cause: 'waits-for-loads',
  why: 'A clone copies only what is visible. These replicas have missed a load that is committed and not visible yet.',
  outlook: { ends: 'unknown', text: 'It ends by itself once that load has become visible.' },
} as const;

export function sortedOut(
  evidence: Evidence,
  unwell: readonly Examined[],
  isColocated: (tabletId: number) => boolean,
): Sorted {
  // What cannot be read cannot be repaired by any checker.
  const colocated = unwell.filter(({ tablet, harm }) => harm !== 'unreadable' && isColocated(tablet.id));
  const waitedMs = createWaits(evidence);
  const overdue = unwell.filter((each) => waitedMs(each) > LONG_MS && !isColocated(each.tablet.id));
  const elsewhere = new Set([...colocated, ...overdue]);
  const heldUp = unwell.filter((each) => !elsewhere.has(each) && each.forecasts.every(({ needsLoad }) => needsLoad));
  const apart = new Set([...elsewhere, ...heldUp]);
  const [first] = overdue;
  return {
    usual: unwell.filter((each) => !apart.has(each)),
    problems: [
      ...undecided(evidence, colocated, `The table belongs to one of the colocate groups. ${ofColocation}`, []),
      ...(first === undefined ? [] : overdueProblems(evidence, overdue, first.tablet.id, waitedMs(first))),
      ...undecided(evidence, heldUp, waitsForLoad.why, []).map((problem) => ({ ...problem, ...waitsForLoad })),
    ],
  };
}

/** For how long a repair that the model would make has been due. It is 0 while the scheduler is at work, and since a backend has started. */
function createWaits(evidence: Evidence): (examined: Examined) => number {
  const { backends, config } = evidence;
  const nowMs = heardAtMs(backends);
  if (nowMs === undefined || allTasks(evidence).some((task) => isOpen(task) || task.agoMs < LONG_MS)) return () => 0;
  const rows = backends.map(({ row }) => row);
  const steadyMs = nowMs - (latestIn(rows, 'LastStartTime') ?? Number.NEGATIVE_INFINITY);
  const downMs = new Map(backends.map(({ id, alive, downMs = 0 }) => [id, alive ? 0 : downMs]));
  return ({ cause, tablet }) => {
    if (cause !== 'repair-under-way') return 0;
    const waits = tablet.replicas.flatMap(({ row, backendId, lastFailedVersion }) => [
      (downMs.get(backendId) ?? 0) - config.backendDownToleranceMs,
      lastFailedVersion > 0 ? nowMs - (row.moment('LstFailedTime') ?? nowMs) : 0,
    ]);
    return Math.min(steadyMs, Math.max(0, ...waits));
  };
}

function overdueProblems(evidence: Evidence, overdue: readonly Examined[], id: number, ms: number): readonly Problem[] {
  const why = `By the rules the repair has been due for ${durationText(ms)}, and nothing that the text shows stands in its way. So something else does.`;
  return undecided(evidence, overdue, why, [
    ...unseenTasks(evidence, 'history', 'pending', 'running'),
    ...partitionQuestions(evidence, id),
    ...tableQuestions(evidence, id),
    colocateQuestion,
  ]);
}

function undecided(
  evidence: Evidence,
  examined: readonly Examined[],
  why: string,
  questions: readonly Question[],
): readonly Problem[] {
  const withoutCause = examined.map((each) => ({ ...each, cause: 'undecided' as const }));
  const open = { why, remedies: [], ...asking(...questions) };
  return tabletProblems(evidence, withoutCause, []).map((problem) => ({ ...problem, ...open }));
}
