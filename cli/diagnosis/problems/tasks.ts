import { grouped } from '../../../model/lists.ts';
import { pathsFor } from '../../../model/replication/choices/destinations.ts';
import { isAvailable } from '../../../model/replication/state.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { backendOf, clusterOf, opened } from '../forecast/cluster.ts';
import { asking, endedBy, type Problem, provided, type Question, stuck, untold } from '../problem.ts';
import { backendsQuestion, disksQuestion, replicaQuestions, unseenTasks } from '../questions.ts';
import { endingOfChanges, stepOf } from '../remedies.ts';
import { backendsText, sentence, tabletsText } from '../words.ts';
import { shortageRemedies } from './backends.ts';
import { byPace, failingProblem, type Obstacles, overdueProblem, shownBy, slotsProblem } from './clones.ts';
import { meanings } from './meanings.ts';
import { type Obstacle, type ObstacleKind, ofClones, reasonOf } from './obstacles.ts';
import { ifLoadsEnd, loadsEnd } from './openLoads.ts';
import { problemMeaning } from './refusals.ts';
import { readable, tabletRules } from './rules.ts';
import { hostsLeft, shortageText } from './tabletWords.ts';

const problemsByKind: Readonly<Record<ObstacleKind, (evidence: Evidence, obstacles: Obstacles) => Problem>> = {
  overdue: overdueProblem,
  timeouts: failingProblem,
  failures: failingProblem,
  slots: slotsProblem,
  destination: destinationProblem,
  source: sourceProblem,
  altering: alteringProblem,
  loads: loadsProblem,
  location: locationProblem,
  other: undecidedProblem,
  none: underWayProblem,
};

/** What the tasks tell by themselves, one problem for each kind of obstacle. */
export function taskProblems(evidence: Evidence, obstacles: readonly Obstacle[]): readonly Problem[] {
  const kinds = grouped(obstacles, ({ kind }) => kind);
  // Tasks that wait behind clones which do not end, or run beside them, have no cause of their own.
  const first = [...ofClones, 'slots' as const].find((kind) => kinds.has(kind));
  const isBehind = (kind: ObstacleKind): boolean =>
    first !== undefined && kind !== first && (kind === 'slots' || kind === 'none');
  const behind = obstacles.filter(({ kind }) => isBehind(kind)).map(({ task }) => task.tabletId);
  return [...kinds].flatMap(([kind, same]) => {
    if (isBehind(kind)) return [];
    const found = unlessFutile(evidence, same, problemsByKind[kind](evidence, same));
    const problem = {
      ...found,
      checks: replicaQuestions(evidence, unseenAmong(evidence, [...(found.tablets ?? []), ...behind])),
    };
    if (kind !== first || behind.length === 0) return [problem];
    const why = `${problem.why} The repair of ${tabletsText(behind)} needs the same slots.`;
    return [{ ...problem, why, alike: behind }];
  });
}

/** A task shows that a clone will end, but not that the tablet is well afterwards. */
function unlessFutile(evidence: Evidence, obstacles: Obstacles, problem: Problem): Problem {
  const ids = obstacles.filter(lacksPublishedVersion).map(({ task }) => task.tabletId);
  if (problem.outlook.ends !== 'by itself' || ids.length === 0) return problem;
  const why = `${problem.why} A committed load of ${tabletsText(ids)} is not visible, and a clone may not bring its version.`;
  if (problem.cause !== 'repair-under-way') return { ...problem, why, outlook: untold };
  return { ...problem, why, provisos: [], ...asking(...questionsOf(evidence, ids)) };
}

function lacksPublishedVersion({ task: { status, row } }: Obstacle): boolean {
  return status === 'VERSION_INCOMPLETE' && (row.id('CmtVer') ?? 0) > (row.id('VisibleVer') ?? Infinity);
}

function unseenAmong({ tablets }: Evidence, ids: readonly number[]): readonly number[] {
  return ids.filter((id) => tablets.get(id)?.isWhole !== true);
}

/** The way to the replicas of these tablets, and then to the disks, which is all that a task depends on. */
function questionsOf(evidence: Evidence, ids: readonly number[]): readonly Question[] {
  const unseen = unseenAmong(evidence, ids);
  const diskless = evidence.backends.filter(({ alive, disks }) => alive && disks.length === 0);
  return [
    ...(evidence.hasAllBackends ? [] : [backendsQuestion]),
    ...replicaQuestions(evidence, unseen),
    ...diskless.map(({ id }) => disksQuestion(id)),
  ];
}

function undecidedProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const what = sentence(`the repair of ${tabletsText(shown.tablets)} cannot be carried out`);
  return { ...shown, what, ...tabletRules.undecided, ...asking(...questionsOf(evidence, shown.tablets)) };
}

/** From here on a disk may be too full for a large replica. */
const FILLING = 0.8;

/** A backend that could take any replica, and does not take this one, has one of its tablet already. */
function destinationProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const undecided = undecidedProblem(evidence, obstacles);
  const { tablets: ids = [], questions = [] } = undecided;
  const finds = `the repair of ${tabletsText(ids)} finds no backend that can take a new replica`;
  const why =
    'A new replica needs a backend that is alive, is not leaving, has room, and has no replica of the tablet on its host.';
  const open = { ...undecided, what: sentence(finds), why, clauses: ['R01', 'R08'] } as const;
  if (!evidence.hasAllBackends || ids.some((id) => evidence.tablets.get(id)?.isWhole === true)) return open;
  const decided = { ...open, outlook: stuck, questions: [] };
  const full = allIfFull(evidence);
  if (full.length > 0) {
    const remedies = [[stepOf(evidence, { act: 'free disks', backends: full })]];
    const provisos = provided('one of them has no replica of the tablet yet', questions);
    const what = sentence(`${finds}: no disk of ${backendsText(full)} has room`);
    return { ...decided, cause: 'no-room', what, remedies, provisos, backends: full };
  }
  const failing = evidence.backends.filter(({ alive, decommissioned }) => !alive || decommissioned).map(({ id }) => id);
  const mayBeFull = evidence.backends.some(
    ({ id, row }) => !failing.includes(id) && (row.share('MaxDiskUsedPct') ?? 1) >= FILLING,
  );
  if (mayBeFull || failing.length === 0) return open;
  const wanted = hostsLeft(evidence) + 1;
  return {
    ...decided,
    cause: 'too-few-backends',
    what: shortageText(evidence, { ids, replicas: `at least ${wanted} replicas` }),
    ...tabletRules['too-few-backends'],
    remedies: shortageRemedies(evidence, wanted),
    provisos: provided(
      'each backend that stays has a working disk, and so a replica of these tablets already',
      questions,
    ),
    backends: failing,
  };
}

/** The backends that are alive and stay, if the model finds room on none of them. */
function allIfFull({ config, backends }: Evidence): readonly number[] {
  const known = backends.map((backend) => backendOf(backend, 'HDD'));
  const draft = opened(clusterOf(config, known, []));
  const available = draft.state.backends.filter(isAvailable);
  return available.some((backend) => pathsFor(draft, backend, 1).length > 0) ? [] : available.map(({ id }) => id);
}

function sourceProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const undecided = undecidedProblem(evidence, obstacles);
  const what = `No replica of ${tabletsText(undecided.tablets ?? [])} can be copied from, and so none can be read.`;
  const why = `${readable} The replicas show whether one can come back.`;
  return { ...undecided, harm: 'unreadable', what, why, clauses: ['R10'], outlook: stuck };
}

function locationProblem(_evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const what = `The replicas of ${tabletsText(shown.tablets)} do not lie where the location labels of the table ask for.`;
  const isStuck = obstacles.some(({ task }) => reasonOf(task) === 'destination');
  return { ...problemMeaning(meanings.location), ...shown, what, outlook: isStuck ? stuck : untold };
}

function alteringProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const what = sentence(`${tabletsText(shown.tablets)} cannot be repaired while the table is being altered`);
  const altered = evidence.catalog.tables.map(({ home }) => home).filter(({ tableState }) => tableState !== 'NORMAL');
  const provisos = provided('nothing else stands in the way', replicaQuestions(evidence, shown.tablets));
  const ending = endedBy([endingOfChanges(altered)]);
  return { ...shown, cause: 'schema-change', what, ...tabletRules['schema-change'], ...ending, provisos };
}

/** Most loads end sooner. One that does not may have a timeout of hours. */
const USUAL_LOAD_MS = 600_000;

function loadsProblem({ catalog, tasks }: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const isLong = shown.tablets.some((id) =>
    tasks.get(id)?.some((task) => reasonOf(task) === 'loads' && task.ageMs > USUAL_LOAD_MS),
  );
  const text =
    'find the oldest running load of the database, and let it finish, or cancel it if it can be loaded again';
  return {
    ...shown,
    cause: 'waits-for-loads',
    what: sentence(`a surplus replica of ${tabletsText(shown.tablets)} is not removed until earlier loads have ended`),
    why: 'A replica that has been replaced goes only when every load has ended that may still write to it.',
    clauses: ['R11'],
    outlook: {
      ends: isLong || (catalog.unpublished ?? []).length > 0 ? 'unknown' : 'by itself',
      text: 'It ends when those loads have become visible, have failed or have timed out.',
    },
    provisos: loadsEnd,
    remedies: [[{ act: 'end loads', text, statements: ["SHOW PROC '/transactions/<database>/running'"] }]],
  };
}

function underWayProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const untried = obstacles.filter(({ task }) => task.state !== 'RUNNING').map(({ task }) => task.tabletId);
  const provisos = [
    ...provided('the clones succeed', unseenTasks(evidence, 'history')),
    ...provided('those that wait find a source and a destination', replicaQuestions(evidence, untried)),
    ...ifLoadsEnd(evidence),
  ];
  const what = sentence(`the repair of ${tabletsText(shown.tablets)} is under way`);
  const outlook = byPace(evidence, obstacles.length);
  return { ...shown, cause: 'repair-under-way', what, ...tabletRules['repair-under-way'], outlook, provisos };
}
