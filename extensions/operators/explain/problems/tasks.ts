import { referenceRules } from '../../../../model/replication/rules.ts';
import { roomWithin } from '../../../../model/replication/usage.ts';
import { grouped, surplus } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import { allTasks, type Evidence, lastWith, meanings, stays } from '../evidence/index.ts';
import { backendOf } from '../forecast/cases.ts';
import {
  asking,
  endedBy,
  type Outlook,
  type Problem,
  passing,
  provided,
  type Question,
  type Quote,
  quotesOf,
  type Step,
  stuck,
  unknownOutlook,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { endingOfChanges, fixBackendsStep, restartLeader, roomOn, settingStep } from '../remedies.ts';
import { causedBy, placeable, readable, tabletRules } from '../rules.ts';
import { agreeing, backendsText, backendsThat, distinct, durationText, idsOf, soMany, tabletsText } from '../words.ts';
import { shortageRemedies } from './backends.ts';
import { ifLoadsEnd, loadsEnd, type Obstacle, type ObstacleKind, ofClones, reasonOf } from './obstacles.ts';
import { USUAL_LOAD_MS } from './openLoads.ts';
import { problemMeaning } from './refusals.ts';
import { replicaColumns, taskColumns } from './tablets.ts';
import { flawOf, hostsLeft, shortageText } from './tabletWords.ts';

type Obstacles = readonly [Obstacle, ...Obstacle[]];

/** What differs from a problem without a cause. */
type Said = Partial<Problem> & Pick<Problem, 'what'>;
type Saying = (evidence: Evidence, ids: readonly number[], obstacles: Obstacles) => Said;

const sayings: Readonly<Record<ObstacleKind, Saying>> = {
  overdue: overdueProblem,
  timeouts: failingProblem,
  failures: failingProblem,
  slots: slotsProblem,
  destination: destinationProblem,
  source: sourceProblem,
  altering: alteringProblem,
  loads: loadsProblem,
  location: locationProblem,
  other: (evidence, ids) => ({
    what: `the repair of ${tabletsText(ids)} cannot be carried out`,
    questions: questionsOf(evidence, ids),
  }),
  none: underWayProblem,
};

/** What the tasks tell by themselves, one problem for each kind of obstacle. */
export function taskProblems(evidence: Evidence, obstacles: readonly Obstacle[]): readonly Problem[] {
  const kinds = grouped(obstacles, ({ kind }) => kind);
  // Tasks that wait behind clones which do not end, or run beside them, have no cause of their own.
  const first = [...ofClones, 'slots' as const].find((kind) => kinds.has(kind));
  const isBehind = (kind: ObstacleKind) =>
    first !== undefined && kind !== first && (kind === 'slots' || kind === 'none');
  const behind = obstacles.filter(({ kind }) => isBehind(kind)).map(({ task }) => task.tabletId);
  return [...kinds].flatMap(([kind, same]) => {
    if (isBehind(kind)) return [];
    const tablets = same.map(({ task }) => task.tabletId);
    const problem = unlessFutile(evidence, same, {
      harm: areMoves(same) ? 'uneven' : 'weakened',
      quotes: quoting(same, taskColumns),
      messages: same.map(({ task }) => task.message),
      tablets,
      checks: ask.replicas(evidence, unseenAmong(evidence, [...tablets, ...behind])),
      ...tabletRules.undecided,
      ...asking(),
      ...sayings[kind](evidence, tablets, same),
    });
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
  if (problem.cause !== 'repair-under-way') return { ...problem, why, outlook: unknownOutlook };
  return { ...problem, why, provisos: [], ...asking(...questionsOf(evidence, ids)) };
}

function lacksPublishedVersion({ task: { status, row } }: Obstacle): boolean {
  return status === 'VERSION_INCOMPLETE' && (row.id('CmtVer') ?? 0) > (row.id('VisibleVer') ?? Infinity);
}

function unseenAmong({ tablets }: Evidence, ids: readonly number[]): readonly number[] {
  return ids.filter((id) => tablets.get(id)?.isWhole !== true);
}

function questionsOf(evidence: Evidence, ids: readonly number[]): readonly Question[] {
  const diskless = evidence.backends.filter(({ alive, disks }) => alive && disks.length === 0);
  return [
    ...ask.unseenBackends(evidence),
    ...ask.replicas(evidence, unseenAmong(evidence, ids)),
    ...diskless.map(({ id }) => ask.disks(id)),
  ];
}

/** From here on a disk may be too full for a large replica. */
const FILLING = 0.8;

/** A backend that could take any replica, and does not take this one, has one of its tablet already. */
function destinationProblem(evidence: Evidence, ids: readonly number[]): Said {
  const questions = questionsOf(evidence, ids);
  const finds = `the repair of ${tabletsText(ids)} finds no backend that can take a new replica`;
  const open = { what: finds, why: placeable, clauses: ['R01', 'R08'], questions } as const;
  if (!evidence.hasAllBackends || ids.some((id) => evidence.tablets.get(id)?.isWhole === true))
    return { ...open, ...aboutLagging(evidence, ids, finds) };
  const decided = { ...open, outlook: stuck, questions: [] };
  const full = allIfFull(evidence);
  if (full.length > 0) {
    const provisos = provided('one of them has no replica of the tablet yet', questions);
    const what = `${finds}: no disk of ${backendsText(full)} has room`;
    return { ...decided, cause: 'no-room', what, remedies: [[roomOn(full)]], provisos, backends: full };
  }
  const failing = idsOf(evidence.backends.filter((each) => !stays(each)));
  const mayBeFull = evidence.backends.some(
    ({ id, row }) => !failing.includes(id) && (row.share('MaxDiskUsedPct') ?? 1) >= FILLING,
  );
  if (mayBeFull || failing.length === 0) return open;
  const wanted = hostsLeft(evidence) + 1;
  return {
    ...decided,
    what: shortageText(evidence, tabletsText(ids), `at least ${wanted} replicas`),
    ...causedBy('too-few-backends'),
    remedies: shortageRemedies(evidence, wanted),
    provisos: provided('each backend that stays has a replica of these tablets already', questions),
    backends: failing,
  };
}

/** A backend with a replica that lags cannot take a new one. The model would let that replica catch up, so it knows no remedy. */
function aboutLagging(evidence: Evidence, ids: readonly number[], finds: string): Partial<Problem> {
  const staying = idsOf(evidence.backends.filter(stays));
  const tablets = ids.flatMap((id) => evidence.tablets.get(id) ?? []).filter(({ isWhole }) => isWhole);
  const lagging = tablets.flatMap(
    ({ replicas, visibleVersion = Math.max(...replicas.map(({ version }) => version)) }) =>
      replicas.filter((replica) => {
        const flaw = flawOf(evidence, replica, replica.version < visibleVersion);
        return staying.includes(replica.backendId) && (flaw === 'failed' || flaw === 'behind');
      }),
  );
  if (lagging.length === 0) return {};
  const backends = distinct(lagging.map(({ backendId }) => backendId));
  const isNoneFree =
    evidence.hasAllBackends &&
    tablets.every(({ replicas }) => staying.every((id) => replicas.some(({ backendId }) => backendId === id)));
  const tasks = tablets.slice(0, 2).flatMap(({ id }) => evidence.tasks.get(id)?.at(-1) ?? []);
  return {
    what: `${finds}: ${isNoneFree ? 'each backend that stays has one, and ' : ''}${backendsThat(backends, 'has')} a replica that lags`,
    why: 'By the rules a replica that lags is repaired in place, which needs no free backend. The tasks show that this does not happen: they look for a new place.',
    quotes: [...quotesOf(tasks, taskColumns), ...quotesOf(lagging, replicaColumns)],
    lookAt: `look for the tablet in fe.log of the leader, and in be.WARNING of ${backendsText(backends)}`,
    ...(isNoneFree && { questions: [] }),
  };
}

/** The backends that are alive and stay, if none of them has room. */
function allIfFull({ config, backends }: Evidence): readonly number[] {
  const disks = backends.filter(stays).flatMap((backend) => backendOf(backend, 'HDD').disks ?? []);
  const hasRoom = disks.some(
    ({ online, totalBytes, usedBytes }) =>
      online && roomWithin(config.diskLimit, totalBytes - usedBytes, totalBytes) > 0,
  );
  return hasRoom ? [] : idsOf(backends.filter(stays));
}

function sourceProblem(evidence: Evidence, ids: readonly number[]): Said {
  const what = `no replica of ${tabletsText(ids)} can be copied from, and so none can be read`;
  return {
    harm: 'unreadable',
    what,
    why: readable,
    clauses: ['R10'],
    outlook: stuck,
    questions: questionsOf(evidence, ids),
  };
}

function locationProblem(_evidence: Evidence, ids: readonly number[], obstacles: Obstacles): Said {
  const what = `the replicas of ${tabletsText(ids)} do not lie where the location labels of the table ask for`;
  const isStuck = obstacles.some(({ task }) => reasonOf(task) === 'destination');
  return { ...problemMeaning(meanings.location), what, outlook: isStuck ? stuck : unknownOutlook };
}

function alteringProblem(evidence: Evidence, ids: readonly number[]): Said {
  const what = `${tabletsText(ids)} cannot be repaired while the table is being altered`;
  const altered = evidence.catalog.tables.map(({ home }) => home).filter(({ tableState }) => tableState !== 'NORMAL');
  const provisos = provided('nothing else stands in the way', ask.replicas(evidence, ids));
  return { ...causedBy('schema-change'), what, ...endedBy([endingOfChanges(altered)]), provisos };
}

function loadsProblem({ catalog, tasks }: Evidence, ids: readonly number[]): Said {
  const isLong = ids.some((id) =>
    tasks.get(id)?.some((task) => reasonOf(task) === 'loads' && task.ageMs > USUAL_LOAD_MS),
  );
  const text =
    'find the oldest running load of the database, and let it finish, or cancel it if it is not committed and you still have its rows';
  return {
    cause: 'waits-for-loads',
    what: `a surplus replica of ${tabletsText(ids)} is not removed until earlier loads have ended`,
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

function underWayProblem(evidence: Evidence, ids: readonly number[], obstacles: Obstacles): Said {
  const untried = obstacles.filter(({ task }) => task.state !== 'RUNNING').map(({ task }) => task.tabletId);
  const provisos = [
    ...provided('the clones succeed', ask.unseenTasks(evidence, 'history')),
    ...provided('those that wait find a source and a destination', ask.replicas(evidence, untried)),
    ...ifLoadsEnd(evidence),
  ];
  const what = `the repair of ${tabletsText(ids)} is under way`;
  return { ...causedBy('repair-under-way'), what, outlook: byPace(evidence, ids.length), provisos };
}

function quoting(obstacles: Obstacles, columns: string): readonly Quote[] {
  return obstacles.slice(0, 3).flatMap(({ task }) => quotesOf([task], columns));
}

function areMoves(obstacles: Obstacles): boolean {
  return obstacles.every(({ task }) => task.isMove);
}

const forgetTasks: Step = {
  act: 'other',
  text: 'make the scheduler forget all its tasks',
  statements: ['ALTER SYSTEM CLEAN TABLET SCHEDULER QUEUE'],
};

function overdueProblem(_evidence: Evidence, ids: readonly number[], obstacles: Obstacles): Said {
  const { ranMs = 0, timeoutMs = 0, tabletId } = obstacles[0].task;
  const more = ids.length === 1 ? '' : `, and ${soMany(ids.length - 1, 'other', 'is')} overdue too`;
  return {
    cause: 'clone-overdue',
    quotes: quoting(obstacles, 'TabletId|State|SrcBe|DestBe|Timeout|LstSched|LstVisit'),
    what: `the clone of tablet ${tabletId} has run for ${durationText(ranMs)} with a timeout of ${durationText(timeoutMs)}${more}`,
    why: 'A clone that has not reported within its timeout is given up. This scheduler has not done that, which breaks the property SC-9. Meanwhile the task keeps its slots, and the tablet gets no other.',
    clauses: ['R28'],
    ...endedBy([forgetTasks], [restartLeader]),
  };
}

/** So many failures, and no success beside them, are no accident, even if each tablet has had only one. */
const MANY = 10;

function failingProblem(evidence: Evidence, ids: readonly number[], obstacles: Obstacles): Said {
  const quotes = quoting(obstacles, 'TabletId|State|SrcBe|DestBe|Timeout|Finished');
  const failed = obstacles.flatMap((obstacle) => obstacle.failed);
  const timesOut = obstacles[0].kind === 'timeouts';
  const ends = failed.map(({ row, destination }) => (timesOut ? [destination] : [row.id('SrcBe'), destination]));
  const involved = distinct(ends.flat()).filter((id) => id !== undefined);
  // The suspects had a part in every clone. If there is none, all are.
  const common = involved.filter((id) => ends.every((own) => own.includes(id)));
  const backends = common.length > 0 ? common : involved;
  const verb = `${agreeing(failed.length, 'has')} ${timesOut ? 'timed out' : 'failed'}`;
  const isLocal = failed.every(({ row, destination }) => row.id('SrcBe') === destination);
  const relation = isLocal ? 'between the disks of' : 'from or to';
  const where = backends.length === 0 ? '' : `, ${timesOut ? 'on' : relation} ${backendsText(backends)}`;
  const lead = areMoves(obstacles) ? 'balancing gets nowhere: ' : '';
  const what = `${lead}${counted(failed.length, areMoves(obstacles) ? 'move' : 'clone')} of ${tabletsText(ids)} ${verb}${where}`;
  const why = `A backend copies the replica, and reports when it is done. If it ${timesOut ? 'has not reported within the timeout' : 'reports an error'}, the task is given up, and the checker makes a new one.`;
  const base = { quotes, what, why, clauses: ['R10', 'R28'], backends } as const;
  const hasSuccess = allTasks(evidence).some(({ state, ranMs }) => state === 'FINISHED' && ranMs !== undefined);
  if (failed.length === obstacles.length && (failed.length < MANY || hasSuccess))
    return { ...base, ...asking(ask.repeated(ask.tasks('history'), 'if you ask again in some minutes')) };
  const others = surplus(involved, backends);
  const text = `if clones go on failing, do the same at their other end, on ${backendsText(others)}`;
  const steps = [fixBackendsStep(backends), ...(others.length === 0 ? [] : [{ ...fixBackendsStep(others), text }])];
  return {
    ...base,
    cause: timesOut ? 'clones-time-out' : 'clones-fail',
    outlook: { ...stuck, text: 'It is tried again without end, and fails again until the backend is fixed.' },
    remedies: [timesOut ? [...steps, moreTime(evidence, obstacles[0].task.timeoutMs)] : steps],
    questions:
      backends.length === 0 ? [{ ...ask.tasks('history'), tells: 'which backends the clones go from and to' }] : [],
  };
}

/** The timeout is raised to the least one and then cut to the greatest one, so that the greatest has the last word. */
function moreTime({ config }: Evidence, timeoutMs = config.cloneTimeoutMinMs): Step {
  const longerMs = 4 * timeoutMs;
  const bounds = (['max', 'min'] as const).filter((bound) =>
    bound === 'max' ? longerMs > config.cloneTimeoutMaxMs : timeoutMs < config.cloneTimeoutMaxMs,
  );
  const names = bounds.map((bound) => `tablet_sched_${bound}_clone_task_timeout_sec` as const);
  return settingStep('if the copying is only slow, give it more time', names, Math.ceil(longerMs / 1000));
}

function slotsProblem(evidence: Evidence, ids: readonly number[], obstacles: Obstacles): Said {
  const rule =
    'A clone takes one slot on the disk of its source, and one on that of its destination. A task that finds none waits.';
  const waiting = `the repair of ${tabletsText(ids)} waits for a clone slot`;
  const running = allTasks(evidence).filter(({ state }) => state === 'RUNNING');
  const slots = lastWith(evidence.sheets, 'AvailSlots', 'TotalSlots')?.rows ?? [];
  const taken = slots.filter((row) => (row.whole('AvailSlots') ?? 1) <= 0);
  const isIdle = evidence.lists.get('running')?.isWhole === true && running.length === 0;
  const base = { what: waiting, why: rule, clauses: ['R29', 'R30'] } as const;
  if (isIdle && taken.length > 0) {
    const quotes = [
      ...quotesOf(taken.slice(0, 3), 'BeId|PathHash|AvailSlots|TotalSlots'),
      ...quoting(obstacles, taskColumns),
    ];
    const what = `${waiting}, and ${soMany(taken.length, 'disk', 'has')} none free although no clone runs`;
    const why = `${rule} Both slots must come back when the clone ends. These have not, which breaks the property SL-2.`;
    return { ...base, cause: 'slots-leaked', what, quotes, why, ...endedBy([restartLeader]) };
  }
  // Slots that no listed clone holds may have leaked, or be shown at another moment.
  const holders = running.flatMap(({ row, destination }) => [row.id('SrcBe'), destination]);
  if (running.length === 0 || taken.some((row) => !holders.includes(row.id('BeId'))))
    return { ...base, ...asking(...ask.unseenTasks(evidence, 'running'), ask.slots) };
  const more = referenceRules.clampSlots(2 * (slots[0]?.id('TotalSlots') ?? evidence.config.slotsPerPath));
  const text = 'allow more clones at a time, which puts more load on the disks';
  const remedies = [[settingStep(text, 'tablet_sched_slot_num_per_path', more)]];
  const provisos = provided('the clones succeed', ask.unseenTasks(evidence, 'history'));
  const outlook = byPace(evidence, obstacles.length + running.length);
  return { ...base, cause: 'slots-busy', outlook, remedies, provisos };
}

/** When so many tasks will be done, at the pace that the history of the last hour shows. */
export function byPace(evidence: Evidence, open: number): Outlook {
  const done = allTasks(evidence).filter(
    ({ state, ranMs, agoMs }) => state === 'FINISHED' && ranMs !== undefined && agoMs < 3_600_000,
  );
  const spanMs = done.reduce((most, { agoMs, ranMs = 0 }) => Math.max(most, agoMs + ranMs), 0);
  if (done.length < 2 || spanMs === 0)
    return passing('It ends by itself, as fast as the backends copy. The text does not show that pace.');
  const inMs = (open * spanMs) / done.length;
  const text = `It ends by itself. At the pace of the last ${done.length} clones, the tasks that are listed take about ${durationText(inMs)}.`;
  return passing(text, inMs);
}
