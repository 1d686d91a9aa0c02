import { counted } from '../text.ts';
import { type Evidence, evidenceOf, type Told } from './evidence/evidence.ts';
import { rowsWith } from './evidence/sheets.ts';
import { type Snapshots, snapshotsIn } from './evidence/snapshots.ts';
import { examine } from './forecast/examine.ts';
import { type Doubt, type Finding, harms, isProblem, type Problem, type Question, tabletsTold } from './problem.ts';
import { backendProblems } from './problems/backends.ts';
import { balanceProblems } from './problems/balance.ts';
import { diskFindings } from './problems/disks.ts';
import { loadFindings } from './problems/loads.ts';
import { obstacleOf, ofClones } from './problems/obstacles.ts';
import { unexplainedTablets } from './problems/rest.ts';
import { snapshotFindings } from './problems/snapshots.ts';
import { tabletProblems } from './problems/tablets.ts';
import { taskProblems } from './problems/tasks.ts';
import { backendsQuestion, replicaQuestions, statisticQuestion } from './questions.ts';
import { distinct, durationText, listed } from './words.ts';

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
  const evidence = narrowed(evidenceOf(told), told.tabletId);
  const snapshots = told.tabletId === undefined ? snapshotsIn(evidence) : undefined;
  const found = findingsIn(evidence, snapshots, told.tabletId);
  const isNew = newIn(told);
  const problems = withMessages(evidence, found.filter(isProblem).sort(worstFirst)).map((problem) =>
    withQuestions(problem, isNew),
  );
  const open = found.flatMap((finding) => (isProblem(finding) ? [] : [finding]));
  const doubts = [...open, ...(found.length === 0 ? doubtsOfHealth(evidence, snapshots, told.tabletId) : [])].map(
    (doubt) => ({ ...doubt, questions: doubt.questions.filter(isNew) }),
  );
  const verdict = problems.length > 0 ? 'problem' : doubts.length > 0 ? 'unknown' : 'healthy';
  return {
    verdict,
    profile: evidence.config.name,
    problems,
    doubts,
    seen: seenIn(evidence, snapshots),
    notes: notesOn(evidence, snapshots, told, verdict),
  };
}

function findingsIn(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  tabletId: number | undefined,
): readonly Finding[] {
  const examination = examine(evidence);
  const obstacles = [...evidence.tasks.values()].flatMap((tasks) => obstacleOf(evidence, tasks) ?? []);
  const byTablet = new Map(obstacles.map((obstacle) => [obstacle.task.tabletId, obstacle]));
  // What the model would repair, and the cluster does not, has a cause that only the tasks show.
  const decided = examination.unwell.filter(
    ({ cause, tablet }) => cause !== 'repair-under-way' || (byTablet.get(tablet.id)?.kind ?? 'none') === 'none',
  );
  const repairs = obstacles.filter(({ kind, task }) => !task.isMove || ofClones.includes(kind));
  const unseen = repairs.filter(
    ({ task, failed }) =>
      evidence.tablets.get(task.tabletId)?.isWhole !== true && failed.length === 0 && task.state !== 'RUNNING',
  );
  const ofTablets = tabletProblems(
    evidence,
    decided,
    unseen.map(({ task }) => task),
  );
  const done = tabletsTold(ofTablets);
  const isOver = (id: number): boolean => examination.well.has(id) && !evidence.statistic.unhealthyIds.has(id);
  const ofTasks = taskProblems(
    evidence,
    repairs.filter(
      ({ kind, task }) =>
        kind === 'overdue' ||
        !(done.has(task.tabletId) || (isOver(task.tabletId) && !task.isMove && task.state !== 'PENDING')),
    ),
  );
  const told = merged([...ofTablets, ...ofTasks]);
  const ofLoads = loadFindings(evidence, told);
  if (tabletId !== undefined) return [...told, ...unexplainedTablets(evidence, examination, told)];
  const ofBackends = backendProblems(evidence, told);
  const ofDisks = diskFindings(evidence, told);
  const causes = [
    ...told,
    ...ofLoads.filter(isProblem),
    ...ofBackends.filter(({ cause }) => cause === 'too-few-backends' || cause === 'undecided'),
  ];
  return [
    ...told,
    ...ofLoads,
    ...ofBackends,
    ...ofDisks,
    ...unexplainedTablets(evidence, examination, causes),
    ...balanceProblems(evidence, [...told, ...ofDisks.filter(isProblem)]),
    ...(snapshots === undefined ? [] : snapshotFindings(evidence, snapshots)),
  ];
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
  const statistic = { rows: [], tablets: undefined, unhealthy: unhealthyIds.size, unhealthyIds };
  return {
    ...evidence,
    tablets: only(evidence.tablets),
    tasks: only(evidence.tasks),
    statistic,
    messages: evidence.messages.filter(({ tabletId }) => tabletId === id),
  };
}

function worstFirst(one: Problem, other: Problem): number {
  const rank = ({ harm, outlook }: Problem): number => 2 * harms.indexOf(harm) + Number(outlook.ends === 'by itself');
  return rank(one) - rank(other);
}

/** An error goes to the problem with the tablet that it names. One that names none goes to a full disk on the backend that it names. */
function withMessages({ messages, backends }: Evidence, problems: readonly Problem[]): readonly Problem[] {
  return problems.map((problem) => {
    const tablets = tabletsTold([problem]);
    const names = backends
      .filter(({ id }) => problem.backends?.includes(id))
      .flatMap(({ id, host }) => [String(id), host ?? String(id)]);
    const own = messages.filter(({ tabletId, text }) =>
      tabletId === undefined ? names.some((name) => text.split(/[^\w.-]+/).includes(name)) : tablets.has(tabletId),
    );
    return {
      ...problem,
      messages: distinct([...own.map(({ text }) => text), ...(problem.messages ?? [])]).filter((text) => text !== ''),
    };
  });
}

/** Whether a question has no answer yet, not even a refusal. */
function newIn({ answers }: Told): (question: Question) => boolean {
  const plain = (sql: string): string =>
    sql
      .toLowerCase()
      .replace(/[\s;`]|\\g/g, '')
      .replaceAll('"', "'");
  const asked = new Set(
    answers.flatMap(({ sql, gap }) => (sql === undefined || gap !== undefined ? [] : [plain(sql)])),
  );
  return ({ statement, isRepeated }) => isRepeated === true || !asked.has(plain(statement));
}

function withQuestions(problem: Problem, isNew: (question: Question) => boolean): Problem {
  const { questions = [], provisos = [] } = problem;
  return { ...problem, questions: [...questions, ...provisos.map(({ question }) => question)].filter(isNew) };
}

/** Nothing is wrong in the text. That makes a cluster healthy only if the text speaks of all of it. */
function doubtsOfHealth(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  tabletId: number | undefined,
): readonly Doubt[] {
  const { statistic, tablets, messages, hasAllBackends } = evidence;
  if (tabletId !== undefined) {
    if (tablets.get(tabletId)?.isWhole !== true)
      return [
        {
          text: evidence.catalog.gone.has(tabletId)
            ? `The cluster has no tablet ${tabletId}.`
            : `The replicas of tablet ${tabletId} were not shown.`,
          questions: replicaQuestions(evidence, [tabletId]),
        },
      ];
    return hasAllBackends
      ? []
      : [
          {
            text: `The replicas of tablet ${tabletId} look well, if their backends are.`,
            questions: [backendsQuestion],
          },
        ];
  }
  const questions = [
    ...(hasAllBackends ? [] : [backendsQuestion]),
    ...(statistic.tablets === undefined ? [statisticQuestion] : []),
  ];
  const [error] = messages.filter(({ tabletId: id }) => id === undefined);
  if (error !== undefined)
    return [{ text: `Nothing in the text explains the error in line ${error.line}.`, questions }];
  if (statistic.tablets !== undefined || snapshots !== undefined) return [];
  const text =
    seenIn(evidence, snapshots).length === 0
      ? 'The text has no answer that tells how the cluster is.'
      : 'Nothing is wrong in what the text shows, but it does not show whether all tablets are healthy.';
  return [{ text, questions: questions.toReversed() }];
}

function seenIn(
  { backends, disks, tablets, tasks, statistic }: Evidence,
  snapshots: Snapshots | undefined,
): readonly string[] {
  const some = (count: number, noun: string, before = ''): readonly string[] =>
    count === 0 ? [] : [`${before}${counted(count, noun)}`];
  return [
    ...some(backends.length, 'backend'),
    ...some(disks.length, 'disk'),
    ...(statistic.tablets === undefined ? [] : [`the statistic of ${counted(statistic.tablets, 'tablet')}`]),
    ...some(tablets.size, 'tablet', 'the replicas of '),
    ...some(tasks.size, 'tablet', 'the tasks of '),
    ...some(snapshots?.jobs?.length ?? 0, 'snapshot job'),
    ...some(snapshots?.listed?.length ?? 0, 'snapshot'),
  ];
}

function notesOn(
  evidence: Evidence,
  snapshots: Snapshots | undefined,
  told: Told,
  verdict: Explanation['verdict'],
): readonly string[] {
  const { sheets, statistic, hasAllBackends, tasks, version = '' } = evidence;
  const isColocated =
    rowsWith(sheets, 'GroupId', 'IsStable').length > 0 ||
    [...tasks.values()].flat().some(({ status }) => status.startsWith('COLOCATE')) ||
    rowsWith(sheets, 'Create Table|TabletBalanceStat').some((row) =>
      /"colocate_with"|COLOCATION_GROUP/.test(row.text('Create Table', 'TabletBalanceStat') ?? ''),
    ) ||
    rowsWith(sheets, 'BalanceType').some(
      (row) => row.flag('Balanced') === false && /colocat/i.test(row.text('BalanceType') ?? ''),
    );
  const inconsistent = statistic.rows.reduce(
    (sum, row) => sum + (row.id('InconsistentTabletNum') ?? 0) + (row.id('ErrorStateTabletNum') ?? 0),
    0,
  );
  const unseen = [!hasAllBackends && 'backends', evidence.catalog.unpublished === undefined && 'loads'].filter(
    (each) => each !== false,
  );
  const notes = [
    isColocated &&
      'The cluster has colocate groups. The kit does not know them: they have a checker and a balancer of their own, so what it says may not hold for their tablets.',
    inconsistent > 0 &&
      `The statistic counts ${counted(inconsistent, 'tablet')} as inconsistent or in an error state. The kit knows no rule about those.`,
    told.profile === undefined &&
      /^(?:[12]\.\d|3\.[0-3]\.)/.test(version) &&
      `The kit does not know release ${version}, and has used the rules of 3.4.`,
    verdict === 'healthy' &&
      statistic.tablets !== undefined &&
      unseen.length > 0 &&
      `Nothing was shown about ${listed(unseen)}.`,
    verdict === 'healthy' &&
      snapshots?.hasClock === false &&
      `The newest snapshot is of ${snapshots.newest?.text('CREATED_TIME')}. If that is much more than ${durationText(snapshots.intervalMs)} ago, add the answer to SELECT NOW().`,
  ];
  return notes.filter((note) => note !== false);
}
