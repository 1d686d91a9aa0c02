import type { Evidence } from '../evidence/evidence.ts';
import { mayBeSame } from '../evidence/homes.ts';
import { has, type Sheet } from '../evidence/sheets.ts';
import type { Snapshots } from '../evidence/snapshots.ts';
import type { SeenReplica, SeenTablet } from '../evidence/tablets.ts';
import type { Cause, Problem, Question } from '../problem.ts';
import { flawOf } from '../problems/tabletWords.ts';
import { anew, inFull, partitionQuestions, questionsBehind } from '../questions.ts';
import { distinct } from '../words.ts';

/* The one place that decides whether the answers are complete and current enough to name a cause. */

type List = 'backends' | 'disks' | 'replicas' | 'tasks' | 'snapshots';

/** The lists in which one more row could overturn a cause. The other causes stand in the rows that are there. */
const restsOnAllOf: Partial<Record<Cause, readonly List[]>> = {
  'no-complete-replica': ['replicas'],
  'source-on-dead-backend': ['replicas'],
  'load-not-published': ['replicas'],
  'too-few-backends': ['backends'],
  'no-free-backend': ['backends', 'replicas'],
  'no-room': ['backends', 'disks'],
  'recycle-bin': ['backends'],
  'slots-leaked': ['tasks'],
  'below-threshold': ['backends', 'disks'],
  'nothing-can-move': ['backends', 'disks'],
  'other-medium': ['disks'],
  'snapshot-jobs-fail': ['snapshots'],
  'snapshot-job-hangs': ['snapshots'],
  'snapshot-overdue': ['snapshots'],
  'snapshots-off': ['snapshots'],
};

/** A problem whose answers may be outdated or cut keeps its words under that condition, loses its cause, and asks for them again. */
export function grounded(evidence: Evidence, snapshots: Snapshots | undefined, problem: Problem): Problem {
  const behind = (sheet: Sheet) => questionsBehind(evidence, sheet, problem.tablets);
  const old = answersBehind(evidence, problem).find((sheet) => evidence.outdated.has(sheet));
  if (old !== undefined) {
    const why = 'The text shows that the cluster has changed since one of these answers.';
    return conditional(problem, 'If the older answers still hold', why, behind(old).map(anew));
  }
  const unsure = tabletsOf(evidence, problem).find((tablet) => mayBeReadable(evidence, problem, tablet));
  if (unsure !== undefined) {
    const why = 'The text does not show the visible version.';
    return conditional(
      problem,
      'If the newest version is the visible one',
      why,
      partitionQuestions(evidence, unsure.id),
    );
  }
  const lists =
    problem.cause === 'snapshots-off' && snapshots?.isOn === false ? [] : (restsOnAllOf[problem.cause] ?? []);
  const cut = lists
    .flatMap((list) => sheetsOf(evidence, snapshots, problem, list))
    .find(
      ({ isComplete, sql = '' }) => !isComplete && !(problem.cause === 'snapshot-jobs-fail' && newestJobs.test(sql)),
    );
  if (cut === undefined) return problem;
  const why = `Nothing shows that the answer at line ${cut.line} has all its rows.`;
  return conditional(problem, 'If no row was left out', why, behind(cut).map(inFull));
}

/** No older job overturns that the latest ones have failed. */
const newestJobs = /_jobs\s+ORDER\s+BY\s+(?:created_time|job_id)\s+DESC\s+LIMIT\s+\d+$/i;

/** A replica that is only behind another one can be read while the newer version is not visible. */
function mayBeReadable(
  evidence: Evidence,
  { cause }: Problem,
  { visibleVersion, home, replicas }: SeenTablet,
): boolean {
  if ((cause !== 'no-complete-replica' && cause !== 'source-on-dead-backend') || visibleVersion !== undefined)
    return false;
  const harmless = ['leaving', undefined, ...(cause === 'no-complete-replica' ? ['dead'] : [])];
  const isSound = (replica: SeenReplica): boolean =>
    replica.state !== 'CLONE' && replica.lastFailedVersion <= 0 && harmless.includes(flawOf(evidence, replica, false));
  return replicas.some(isSound) && !evidence.catalog.partitions.some((each) => mayBeSame(each.home, home));
}

function conditional(problem: Problem, condition: string, why: string, questions: readonly Question[]): Problem {
  const following = (text: string): string => `${text.charAt(0).toLowerCase()}${text.slice(1)}`;
  const { what, outlook } = problem;
  return {
    ...problem,
    cause: 'undecided',
    what: `${condition}, ${following(what)}`,
    why: `${problem.why} ${why}`,
    outlook:
      outlook.ends === 'unknown' ? outlook : { ends: 'unknown', text: `In that case ${following(outlook.text)}` },
    questions: [...questions, ...(problem.questions ?? [])],
  };
}

/** The tablets of a problem of which replicas were shown. */
function tabletsOf({ tablets }: Evidence, problem: Problem): readonly SeenTablet[] {
  return problem.tablets?.flatMap((id) => tablets.get(id) ?? []) ?? [];
}

function answersBehind(evidence: Evidence, problem: Problem): readonly Sheet[] {
  if (problem.harm === 'unrestorable') return [];
  const lists: readonly List[] = problem.cause === 'no-room' ? ['backends', 'disks'] : ['backends'];
  return distinct([
    ...lists.flatMap((list) => sheetsOf(evidence, undefined, problem, list)),
    ...tabletsOf(evidence, problem).map(({ sheet }) => sheet),
    ...problem.quotes.map(({ row }) => row.sheet),
  ]);
}

function sheetsOf(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  problem: Problem,
  list: List,
): readonly Sheet[] {
  switch (list) {
    case 'backends':
      return [...evidence.backends.slice(0, 1), ...problem.quotes.filter(({ row }) => has(row.sheet, 'BeId'))].map(
        ({ row }) => row.sheet,
      );
    case 'disks':
      return evidence.disks.map(({ row }) => row.sheet);
    case 'replicas':
      return tabletsOf(evidence, problem).map(({ sheet }) => sheet);
    case 'tasks':
      return [evidence.lists.get('running') ?? []].flat();
    default:
      return [snapshots?.jobs, snapshots?.listed].flatMap((rows) => rows?.[0]?.sheet ?? []);
  }
}
