import type { Evidence } from '../evidence/evidence.ts';
import { has, type Sheet } from '../evidence/sheets.ts';
import type { Doubt, Problem, Question, Remedy } from '../problem.ts';
import { anew, backendsQuestion, disksQuestion, inFull, questionsBehind, statisticQuestion } from '../questions.ts';
import { tabletsOf } from './grounds.ts';

/* The one place that decides whether advice that can lose data is given. */

/** Whether it can lose data, be it only because the text was misleading. */
function isRisky(remedy: Remedy): boolean {
  return remedy.some(({ act, risk }) => risk !== undefined || act === 'drop backends');
}

/**
 * Such advice stays only if nothing harmless is left, not even waiting, no question is open, and the answers are complete and current.
 *
 * @param open keeps the questions that have no answer yet.
 */
export function withSafeRemedies(
  evidence: Evidence,
  problems: readonly Problem[],
  doubts: readonly Doubt[],
  open: (questions: readonly Question[]) => readonly Question[],
): readonly Problem[] {
  const isAsking = [...problems, ...doubts].some(({ questions = [] }) => questions.length > 0);
  return problems.map((problem) => {
    const { cause, outlook, remedies = [], questions = [] } = problem;
    if (!remedies.some(isRisky)) return problem;
    const harmless = remedies.filter((remedy) => !isRisky(remedy));
    if (harmless.length > 0 || outlook.ends === 'by itself' || cause === 'undecided')
      return { ...problem, remedies: harmless };
    const lacking = lackingProof(evidence, problem);
    if (lacking.length === 0 && !isAsking && !hasTroubledHolder(evidence, problem, problems)) return problem;
    const text = `${outlook.text} Remove nothing yet: the remedies that are left can lose data, and are shown only when the answers leave no doubt.`;
    return { ...problem, remedies: [], outlook: { ...outlook, text }, questions: [...open(lacking), ...questions] };
  });
}

function holdersOf(evidence: Evidence, problem: Problem): Evidence['backends'] {
  const ids = new Set(
    tabletsOf(evidence, problem).flatMap(({ replicas }) => replicas.map(({ backendId }) => backendId)),
  );
  return evidence.backends.filter(({ id }) => ids.has(id));
}

/** Of such a backend the frontend may not know the truth, so that its own remedy comes first. */
function hasTroubledHolder(evidence: Evidence, problem: Problem, all: readonly Problem[]): boolean {
  const troubled = all.flatMap(({ cause, backends = [] }) =>
    cause === 'reports-missing' || cause === 'disk-offline' ? backends : [],
  );
  return holdersOf(evidence, problem).some(({ id }) => troubled.includes(id));
}

/** By then a backend that has started has reported its replicas. */
const REPORTED_MS = 300_000;

function hasJustStarted({ row, alive }: Evidence['backends'][number]): boolean {
  return (
    alive &&
    (row.moment('LastHeartbeat') ?? Number.POSITIVE_INFINITY) - (row.moment('LastStartTime') ?? 0) < REPORTED_MS
  );
}

/** What must be shown first: all backends, the disks under the replicas, and after these the replicas themselves. */
function lackingProof(evidence: Evidence, problem: Problem): readonly Question[] {
  const { backends, hasAllBackends, statistic, outdated } = evidence;
  const unless = (sheet: Sheet | undefined, question: Question): readonly Question[] => {
    if (sheet === undefined) return [question];
    if (outdated.has(sheet)) return [anew(question)];
    return sheet.isComplete ? [] : [inFull(question)];
  };
  const [list, tablets] = [hasAllBackends ? backends[0]?.row.sheet : undefined, tabletsOf(evidence, problem)];
  const holders = holdersOf(evidence, problem);
  const latest = Math.max(list?.line ?? 0, ...holders.map(({ disks }) => disks[0]?.row.sheet.line ?? 0));
  const unsure = tablets.filter(({ sheet }) => !sheet.isComplete || !isView(sheet) || sheet.line < latest);
  const isDenied = problem.harm === 'unreadable' && statistic.tablets !== undefined && statistic.unhealthy === 0;
  const ids = unsure.map(({ id }) => id);
  const ofReplicas = unsure
    .slice(0, 1)
    .flatMap(({ sheet }) => questionsBehind(evidence, sheet, ids))
    .map(anew);
  return [
    ...unless(list, backendsQuestion),
    ...(holders.some(hasJustStarted)
      ? [
          {
            ...anew(backendsQuestion),
            tells:
              'whether the backends that have just started have had time to report, if you run it again in some minutes',
          },
        ]
      : []),
    ...holders.flatMap(({ id, disks }) => unless(disks[0]?.row.sheet, disksQuestion(id))),
    ...ofReplicas,
    ...(isDenied || (unsure.length > 0 && ofReplicas.length === 0) ? [anew(statisticQuestion)] : []),
  ];
}

/** Errors and SHOW TABLET FROM do not tell whether a replica is only marked as bad. */
function isView(sheet: Sheet): boolean {
  return has(sheet, 'IsBad', 'IsSetBadForce');
}
