import { grouped } from '../../../model/util/lists.ts';
import { counted } from '../../../reports/text.ts';
import { type Evidence, type ExplainInput, evidenceOf, isBefore4, says } from './evidence/index.ts';
import { type Examined, examine, type Known } from './forecast/examine.ts';
import { grounded } from './guards/grounds.ts';
import { unjudgedBeside, unjudgedIn, unseenIn } from './guards/health.ts';
import {
  type Cause,
  type Doubt,
  type Finding,
  harms,
  isProblem,
  type Problem,
  type Question,
  reportedTablets,
} from './problem.ts';
import { backendProblems } from './problems/backends.ts';
import { balanceProblems } from './problems/balance.ts';
import { colocatedIn, hasColocation } from './problems/beyond.ts';
import { withRepeats, withThrottles } from './problems/delays.ts';
import { diskProblems } from './problems/disks.ts';
import {
  compactedProblems,
  errorFindings,
  unexplainedTablets,
  withMessages,
  writeProblems,
} from './problems/errors.ts';
import { loadFindings } from './problems/loads.ts';
import { type Obstacle, obstacleOf, ofClones } from './problems/obstacles.ts';
import { openLoadFindings } from './problems/openLoads.ts';
import { blocklistProblems, reportProblems } from './problems/reachability.ts';
import { snapshotProblems } from './problems/snapshots.ts';
import { sortedOut, tabletProblems } from './problems/tablets.ts';
import { taskProblems } from './problems/tasks.ts';
import * as ask from './questions.ts';
import { checksOf, notesOn, seenIn } from './scope.ts';

/** What the answers of a cluster tell about it. */
export interface Explanation {
  /** `healthy` means only that the checks have found nothing. */
  readonly verdict: 'healthy' | 'problem' | 'unknown';
  readonly profile: string;
  readonly problems: readonly Problem[];
  readonly doubts: readonly Doubt[];
  readonly seen: readonly string[];
  readonly notes: readonly string[];
  /** With the verdict `healthy`: the checks that have passed, and what was not looked at. */
  readonly passed?: readonly string[];
  readonly unchecked?: readonly string[];
}

/** Says what is wrong with a cluster, why, and what would end it. Questions that the answers hold already are left out. */
export function explain(input: ExplainInput): Explanation {
  const evidence = examine(narrowed(evidenceOf(input)));
  const [found, open] = [findingsIn(evidence), openIn(evidence)];
  const ofViews = found.filter(isProblem).map(withoutGuess);
  const ofErrors = errorFindings(evidence, ofViews);
  const all = [
    ...withMessages(evidence, ofViews).map((problem) => grounded(evidence, problem)),
    ...ofErrors.filter(isProblem).map(withoutGuess),
  ];
  const problems = all.sort(worstFirst).map((problem) => withWayOn(evidence, withThrottles(evidence, problem), open));
  const own = [...found, ...ofErrors].flatMap((each) => (isProblem(each) ? [] : each));
  const doubts = [
    ...(problems.length + own.length === 0 ? unseenIn(evidence) : own),
    ...(problems.length === 0 ? unjudgedIn(evidence) : unjudgedBeside(evidence, problems)),
  ].map((doubt) => ({ ...doubt, questions: open(doubt.questions) }));
  const verdict = problems.length > 0 ? 'problem' : doubts.length > 0 ? 'unknown' : 'healthy';
  return {
    verdict,
    profile: evidence.config.name,
    problems,
    doubts,
    seen: seenIn(evidence),
    notes: notesOn(evidence, problems),
    ...(verdict === 'healthy' && checksOf(evidence)),
  };
}

/** A problem that is not recognised gets no remedy, because what helps with one cause may double or lose rows with another. */
function withoutGuess(problem: Problem): Problem {
  return problem.cause === 'undecided' ? { ...problem, remedies: [] } : problem;
}

/** A problem without a cause is no dead end. It asks for what the rules leave out, and at last points to the log. */
function withWayOn(evidence: Evidence, problem: Problem, open: Open): Problem {
  const { cause, questions: own = [], provisos = [], remedies = [], tablets = [] } = problem;
  const questions = open([...own, ...provisos.map(({ question }) => question)]);
  if (cause !== 'undecided' || questions.length + remedies.length > 0) return { ...problem, questions };
  const mayBeColocated = tablets.length > 0 && !hasColocation(evidence);
  const last = open([...(mayBeColocated ? [ask.colocation] : []), ask.frontends]);
  return { lookAt: 'read fe.log of the leader, which has more than the views', ...problem, questions: last };
}

/** Where these are told, tablets that are only counted may well have the same cause. */
const ofManyTablets: readonly Cause[] = ['too-few-backends', 'backend-dead', 'heartbeat-refused', 'undecided'];

function findingsIn(evidence: Known): readonly Finding[] {
  const { snapshots, tabletId } = evidence;
  const ofTablets = problemsOfTablets(evidence);
  const input = [...ofTablets, ...writeProblems(evidence, ofTablets), ...compactedProblems(evidence)];
  if (tabletId !== undefined) return [...input, ...unexplainedTablets(evidence, input)];
  const ofLoads = loadFindings(evidence, ofTablets);
  const ofBackends = backendProblems(evidence, ofTablets);
  const ofReach = [...reportProblems(evidence), ...blocklistProblems(evidence)];
  const ofDisks = diskProblems(evidence, [...ofTablets, ...ofReach]);
  const ofMany = ofBackends.filter(({ cause }) => ofManyTablets.includes(cause));
  return [
    ...input,
    ...ofLoads,
    ...openLoadFindings(evidence),
    ...ofBackends,
    ...ofReach,
    ...ofDisks,
    ...unexplainedTablets(evidence, [...input, ...ofLoads.filter(isProblem), ...ofMany]),
    ...balanceProblems(evidence, [...ofTablets, ...ofDisks]),
    ...(snapshots === undefined ? [] : snapshotProblems(snapshots)),
  ];
}

function problemsOfTablets(evidence: Known): readonly Problem[] {
  const isColocated = colocatedIn(evidence);
  const obstacles = [...evidence.tasks].flatMap(([id, tasks]) => obstacleOf(evidence, tasks, isColocated(id)) ?? []);
  const byTablet = new Map(obstacles.map((obstacle) => [obstacle.task.tabletId, obstacle]));
  // What the model would repair, and the cluster does not, has a cause that only the tasks show.
  const decided = evidence.unwell.filter(
    (each) => each.cause !== 'repair-under-way' || foresees(each, byTablet.get(each.tablet.id)),
  );
  const repairs = obstacles.filter(({ kind, task }) => !task.isMove || ofClones.includes(kind));
  const unseen = repairs.flatMap(({ task, failed }) =>
    evidence.tablets.get(task.tabletId)?.isWhole || failed.length > 0 || task.state === 'RUNNING' ? [] : task,
  );
  const { usual, problems: exceptions } = sortedOut(evidence, decided, isColocated);
  const ofReplicas = [...tabletProblems(evidence, usual, unseen), ...exceptions];
  const done = reportedTablets(ofReplicas);
  const isOver = (id: number) => evidence.well.has(id) && !evidence.statistic.unhealthyIds.has(id);
  const isOpen = ({ kind, task: { tabletId, isMove, state } }: Obstacle) =>
    kind === 'overdue' || !(done.has(tabletId) || (isOver(tabletId) && !isMove && state !== 'PENDING'));
  const ofTasks = taskProblems(evidence, repairs.filter(isOpen));
  return withRepeats(evidence, merged([...ofReplicas, ...ofTasks]));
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
  const groups = grouped(problems, (problem) => (problem.cause === 'undecided' ? problem : problem.cause));
  return [...groups.values()].map(([first, ...others]) => {
    const more = others.flatMap(({ tablets = [] }) => tablets);
    const why = `${first.why} The tasks of ${counted(more.length, 'more tablet')} show the same.`;
    const checks = [first, ...others].flatMap((each) => each.checks ?? []);
    return more.length === 0 ? first : { ...first, why, tablets: [...(first.tablets ?? []), ...more], checks };
  });
}

function narrowed(evidence: Evidence): Evidence {
  const id = evidence.tabletId;
  if (id === undefined) return evidence;
  const only = <T>(all: ReadonlyMap<number, T>) => new Map([...all].filter(([key]) => key === id));
  const unhealthyIds = new Set(evidence.statistic.unhealthyIds.has(id) ? [id] : []);
  const statistic = { rows: [], tablets: undefined, replicas: 0, unhealthy: unhealthyIds.size, unhealthyIds };
  const messages = evidence.messages.filter(({ tabletId = id }) => tabletId === id);
  return { ...evidence, tablets: only(evidence.tablets), tasks: only(evidence.tasks), statistic, messages };
}

function worstFirst(one: Problem, other: Problem): number {
  const rank = ({ harm, outlook }: Problem) => 2 * harms.indexOf(harm) + Number(outlook.ends === 'by itself');
  return rank(one) - rank(other);
}

type Open = (questions: readonly Question[]) => readonly Question[];

/** Keeps the questions that have no answer yet, not even a refusal. A list of backends that may be cut is asked for again. */
function openIn(evidence: Evidence): Open {
  const { answers, isCopied } = evidence;
  const plain = (sql: string) => sql.replace(/[\s;`'"]|\\g/gi, '').toLowerCase();
  const asked = new Set(answers.flatMap(({ sql = '', gap }) => (gap === undefined ? plain(sql) : [])));
  const refused = new Set(answers.flatMap(({ sql = '', error }) => (error === undefined ? [] : [plain(sql)])));
  const mayBeCut = isCopied && !evidence.hasAllBackends && !evidence.hasNoBackend && !refused.has('showbackends');
  return (questions) =>
    questions.flatMap((question) => {
      if (question === ask.schedule && isBefore4(evidence)) return [];
      if (!(question.isRepeated === true ? refused : asked).has(plain(question.statement))) return [question];
      return question === ask.backends && mayBeCut ? [ask.inFull(question)] : [];
    });
}
