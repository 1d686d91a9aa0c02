import { counted } from '../../reports/text.ts';
import { type Evidence, evidenceOf, type Told } from './evidence/evidence.ts';
import { type Snapshots, snapshotsIn } from './evidence/snapshots.ts';
import { says } from './evidence/tasks.ts';
import { type Examination, type Examined, examine } from './forecast/examine.ts';
import { grounded } from './guards/grounds.ts';
import { doubtsOfHealth } from './guards/health.ts';
import { withSafeRemedies } from './guards/risks.ts';
import { notesOn, seenIn } from './limits.ts';
import {
  type Cause,
  type Doubt,
  type Finding,
  harms,
  isDoubt,
  isProblem,
  type Problem,
  type Question,
  tabletsTold,
} from './problem.ts';
import { backendProblems } from './problems/backends.ts';
import { balanceProblems } from './problems/balance.ts';
import { colocatedIn, doubtsBeyond } from './problems/beyond.ts';
import { diskFindings } from './problems/disks.ts';
import { compactedProblems, errorFindings, withMessages, writeProblems } from './problems/errors.ts';
import { sortedOut } from './problems/exceptions.ts';
import { loadFindings } from './problems/loads.ts';
import { type Obstacle, obstacleOf, ofClones } from './problems/obstacles.ts';
import { blocklistProblems, reportFindings } from './problems/reachability.ts';
import { unexplainedTablets } from './problems/rest.ts';
import { snapshotFindings } from './problems/snapshots.ts';
import { tabletProblems } from './problems/tablets.ts';
import { taskProblems } from './problems/tasks.ts';
import { backendsQuestion, inFull } from './questions.ts';
import { distinct } from './words.ts';

/** What the answers of a cluster tell about it. */
export interface Explanation {
  readonly verdict: 'healthy' | 'problem' | 'unknown';
  /** The profile whose rules were asked. */
  readonly profile: string;
  /** The worst first. */
  readonly problems: readonly Problem[];
  readonly doubts: readonly Doubt[];
  /** What was looked at, in words. */
  readonly seen: readonly string[];
  /** Where the kit's knowledge ends. */
  readonly notes: readonly string[];
}

/** Says what is wrong with a cluster, why, and what would end it. Questions that the answers hold already are left out. */
export function explain(told: Told): Explanation {
  const { tabletId } = told;
  const evidence = narrowed(evidenceOf(told), tabletId);
  const snapshots = tabletId === undefined ? snapshotsIn(evidence, told.answers) : undefined;
  const examination = examine(evidence);
  const found = findingsIn(evidence, examination, snapshots, tabletId);
  const open = openIn(told, evidence);
  const ofViews = withMessages(evidence, found.filter(isProblem));
  const ofErrors = errorFindings(evidence, examination.well, ofViews);
  const all = [...ofViews.map((problem) => grounded(evidence, snapshots, problem)), ...ofErrors.filter(isProblem)];
  const problems = all.sort(worstFirst).map((problem) => {
    const { questions = [], provisos = [] } = problem;
    return { ...problem, questions: open([...questions, ...provisos.map(({ question }) => question)]) };
  });
  const own = [...found, ...ofErrors].filter(isDoubt);
  const doubts = [
    ...(problems.length + own.length === 0 ? doubtsOfHealth(evidence, snapshots, told) : own),
    ...(tabletId === undefined ? doubtsBeyond(evidence) : []),
  ].map((doubt) => ({ ...doubt, questions: open(doubt.questions) }));
  const verdict = problems.length > 0 ? 'problem' : doubts.length > 0 ? 'unknown' : 'healthy';
  return {
    verdict,
    profile: evidence.config.name,
    problems: withSafeRemedies(evidence, problems, doubts, open),
    doubts,
    seen: seenIn(evidence, snapshots),
    notes: notesOn(evidence, told, verdict === 'healthy'),
  };
}

/** Where these are told, tablets that are only counted may well have the same cause. */
const ofManyTablets: readonly Cause[] = ['too-few-backends', 'backend-dead', 'heartbeat-refused', 'undecided'];

function findingsIn(
  evidence: Evidence,
  examination: Examination,
  snapshots: Snapshots | undefined,
  tabletId: number | undefined,
): readonly Finding[] {
  const ofTablets = problemsOfTablets(evidence, examination);
  const told = [...ofTablets, ...writeProblems(evidence, ofTablets), ...compactedProblems(evidence)];
  if (tabletId !== undefined) return [...told, ...unexplainedTablets(evidence, examination, told)];
  const ofLoads = loadFindings(evidence, ofTablets);
  const ofBackends = backendProblems(evidence, ofTablets);
  const ofReach = [...reportFindings(evidence), ...blocklistProblems(evidence)];
  const ofDisks = diskFindings(evidence, [...ofTablets, ...ofReach.filter(isProblem)]);
  const causes = [
    ...told,
    ...ofLoads.filter(isProblem),
    ...ofBackends.filter(({ cause }) => ofManyTablets.includes(cause)),
  ];
  return [
    ...told,
    ...ofLoads,
    ...ofBackends,
    ...ofReach,
    ...ofDisks,
    ...unexplainedTablets(evidence, examination, causes),
    ...balanceProblems(evidence, [...ofTablets, ...ofDisks.filter(isProblem)]),
    ...(snapshots === undefined ? [] : snapshotFindings(evidence, snapshots)),
  ];
}

/** What the replicas and the tasks tell. */
function problemsOfTablets(evidence: Evidence, { unwell, well }: Examination): readonly Problem[] {
  const isColocated = colocatedIn(evidence);
  const obstacles = [...evidence.tasks.values()]
    .flatMap((tasks) => obstacleOf(evidence, tasks) ?? [])
    .map((each) =>
      each.kind === 'destination' && isColocated(each.task.tabletId) ? { ...each, kind: 'other' as const } : each,
    );
  const byTablet = new Map(obstacles.map((obstacle) => [obstacle.task.tabletId, obstacle]));
  // What the model would repair, and the cluster does not, has a cause that only the tasks show.
  const decided = unwell.filter(
    (each) => each.cause !== 'repair-under-way' || foresees(each, byTablet.get(each.tablet.id)),
  );
  const repairs = obstacles.filter(({ kind, task }) => !task.isMove || ofClones.includes(kind));
  const unseen = repairs.filter(
    ({ task, failed }) =>
      evidence.tablets.get(task.tabletId)?.isWhole !== true && failed.length === 0 && task.state !== 'RUNNING',
  );
  const { usual, problems: exceptions } = sortedOut(evidence, decided, isColocated);
  const unseenTasks = unseen.map(({ task }) => task);
  const ofReplicas = [...tabletProblems(evidence, usual, unseenTasks), ...exceptions];
  const done = tabletsTold(ofReplicas);
  const isOver = (id: number): boolean => well.has(id) && !evidence.statistic.unhealthyIds.has(id);
  const ofTasks = taskProblems(
    evidence,
    repairs.filter(
      ({ kind, task }) =>
        kind === 'overdue' ||
        !(done.has(task.tabletId) || (isOver(task.tabletId) && !task.isMove && task.state !== 'PENDING')),
    ),
  );
  return merged([...ofReplicas, ...ofTasks]);
}

/** Whether the model's task would say what the cluster's does, or has to wait for a load anyway. */
function foresees({ forecasts }: Examined, obstacle: Obstacle | undefined): boolean {
  if (obstacle === undefined || obstacle.kind === 'none') return true;
  const { kind, task } = obstacle;
  return forecasts.every(
    ({ waitsWith, needsLoad }) =>
      (needsLoad === true && kind === 'other') || (waitsWith !== undefined && says(task, waitsWith)),
  );
}

/** Replicas and tasks may each show a part of one problem. */
function merged(problems: readonly Problem[]): readonly Problem[] {
  return problems.flatMap((problem) => {
    const [first = problem, ...others] = problems.filter(
      ({ cause }) => cause === problem.cause && cause !== 'undecided',
    );
    if (first !== problem) return [];
    const more = others.flatMap(({ tablets = [] }) => tablets);
    const why = `${problem.why} The tasks of ${counted(more.length, 'more tablet')} show the same.`;
    return [
      more.length === 0
        ? problem
        : {
            ...problem,
            why,
            tablets: [...(problem.tablets ?? []), ...more],
            checks: [problem, ...others].flatMap(({ checks = [] }) => checks),
          },
    ];
  });
}

/** With one tablet of interest, the others are left out. */
function narrowed(evidence: Evidence, id: number | undefined): Evidence {
  if (id === undefined) return evidence;
  const only = <T>(all: ReadonlyMap<number, T>) => new Map([...all].filter(([key]) => key === id));
  const unhealthyIds = new Set(evidence.statistic.unhealthyIds.has(id) ? [id] : []);
  const statistic = { rows: [], tablets: undefined, replicas: 0, unhealthy: unhealthyIds.size, unhealthyIds };
  return {
    ...evidence,
    tablets: only(evidence.tablets),
    tasks: only(evidence.tasks),
    statistic,
    messages: evidence.messages.filter(({ tabletId = id }) => tabletId === id),
  };
}

function worstFirst(one: Problem, other: Problem): number {
  const rank = ({ harm, outlook }: Problem): number => 2 * harms.indexOf(harm) + Number(outlook.ends === 'by itself');
  return rank(one) - rank(other);
}

/** Keeps the questions that have no answer yet, not even a refusal. A list of backends that may be cut is asked for again. */
function openIn(
  { answers, isCopied }: Told,
  { hasAllBackends, hasNoBackend }: Evidence,
): (questions: readonly Question[]) => readonly Question[] {
  const plain = (sql: string): string =>
    sql
      .toLowerCase()
      .replace(/[\s;`]|\\g/g, '')
      .replaceAll('"', "'");
  const statements = distinct(answers.map(({ sql, gap }) => (gap === undefined ? (sql ?? '') : '')));
  const asked = new Set(statements.map(plain));
  const refused = new Set(answers.flatMap(({ sql = '', error }) => (error === undefined ? [] : [plain(sql)])));
  const mayBeCut = isCopied === true && !hasAllBackends && !hasNoBackend && !refused.has('showbackends');
  return (questions) =>
    questions.flatMap((question) => {
      if (!(question.isRepeated === true ? refused : asked).has(plain(question.statement))) return [question];
      return question === backendsQuestion && mayBeCut ? [inFull(question)] : [];
    });
}
