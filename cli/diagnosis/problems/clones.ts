import { referenceRules } from '../../../model/replication/rules.ts';
import { counted } from '../../../reports/text.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { has, type Row } from '../evidence/sheets.ts';
import { allTasks } from '../evidence/tasks.ts';
import { asking, endedBy, type Outlook, type Problem, provided, quotesOf, type Remedy, type Step } from '../problem.ts';
import { repeated, slotsQuestion, tasksQuestion, unseenTasks } from '../questions.ts';
import { restartLeader, settingStep, stepOf } from '../remedies.ts';
import { agreeing, backendsText, distinct, durationText, sentence, soMany, tabletsText } from '../words.ts';
import type { Obstacle } from './obstacles.ts';
import { taskColumns } from './tablets.ts';

/** The tablets that have one kind of obstacle. */
export type Obstacles = readonly [Obstacle, ...Obstacle[]];

/** What every problem with tasks has. */
export function shownBy(obstacles: Obstacles, columns = taskColumns) {
  const tasks = obstacles.map(({ task }) => task);
  return {
    harm: tasks.every(({ isMove }) => isMove) ? 'uneven' : 'weakened',
    quotes: quotesOf(tasks.slice(0, 3), columns),
    messages: tasks.map(({ message }) => message),
    tablets: tasks.map(({ tabletId }) => tabletId),
  } as const;
}

const forgetTasks: Step = {
  act: 'other',
  text: 'make the scheduler forget all its tasks',
  statements: ['ALTER SYSTEM CLEAN TABLET SCHEDULER QUEUE'],
};

export function overdueProblem(_evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles, 'TabletId|State|SrcBe|DestBe|Timeout|LstSched|LstVisit');
  const { ranMs = 0, timeoutMs = 0, tabletId } = obstacles[0].task;
  const more = obstacles.length === 1 ? '' : `, and ${soMany(obstacles.length - 1, 'other', 'is', 'are')} overdue too`;
  return {
    ...shown,
    cause: 'clone-overdue',
    what: `The clone of tablet ${tabletId} has run for ${durationText(ranMs)} with a timeout of ${durationText(timeoutMs)}${more}.`,
    why: 'A clone that has not reported within its timeout is given up, so that the tablet can get a new task. This scheduler has not done that, which breaks the property SC-9. Meanwhile the task keeps its slots, and the tablet gets no other.',
    clauses: ['R28'],
    ...endedBy([forgetTasks], [restartLeader]),
  };
}

/** So many failures, and no success beside them, are no accident, even if each tablet has had only one. */
const MANY = 10;

const triedAgain: Outlook = {
  ends: 'not by itself',
  text: 'It is tried again without end, and fails again until the backend is fixed.',
};

export function failingProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles, 'TabletId|State|SrcBe|DestBe|Timeout|Finished');
  const failed = obstacles.flatMap((obstacle) => obstacle.failed);
  const timesOut = obstacles[0].kind === 'timeouts';
  const ends = failed.map(({ row, destination }) => (timesOut ? [destination] : [row.id('SrcBe'), destination]));
  const [backends, others] = suspectsOf(ends);
  const verb = `${agreeing(failed.length, 'has', 'have')} ${timesOut ? 'timed out' : 'failed'}`;
  const where = backends.length === 0 ? '' : `, ${timesOut ? 'on' : 'from or to'} ${backendsText(backends)}`;
  const lead = shown.harm === 'uneven' ? 'balancing gets nowhere: ' : '';
  const what = sentence(`${lead}${counted(failed.length, 'clone')} of ${tabletsText(shown.tablets)} ${verb}${where}`);
  const why = `A backend copies the replica, and reports when it is done. If it ${timesOut ? 'has not reported within the timeout' : 'reports an error'}, the task is given up, and the checker makes a new one. Only the backend knows more.`;
  const base = { ...shown, what, why, clauses: ['R10', 'R28'], backends } as const;
  const hasSuccess = allTasks(evidence).some(({ state, ranMs }) => state === 'FINISHED' && ranMs !== undefined);
  if (failed.length === obstacles.length && (failed.length < MANY || hasSuccess))
    return { ...base, ...asking(repeated(tasksQuestion('history'), 'if you ask again in some minutes')) };
  const text = `if clones go on failing, do the same at their other end, on ${backendsText(others)}`;
  const mending: Remedy = [
    stepOf(evidence, { act: 'mend backends', backends }),
    ...(others.length === 0 ? [] : [{ act: 'mend backends', backends: others, text } as const]),
  ];
  return {
    ...base,
    cause: timesOut ? 'clones-time-out' : 'clones-fail',
    outlook: triedAgain,
    remedies: [timesOut ? [...mending, moreTime(evidence, obstacles[0].task.timeoutMs)] : mending],
    questions:
      backends.length === 0 ? [{ ...tasksQuestion('history'), tells: 'which backends the clones go from and to' }] : [],
  };
}

/** The timeout is raised to the least one and then cut to the greatest one, so that the greatest has the last word. */
function moreTime({ config }: Evidence, timeoutMs = config.cloneTimeoutMinMs): Step {
  const longerMs = 4 * timeoutMs;
  const text = 'if the copying is only slow, give it more time';
  const stepFor = (bound: 'min' | 'max'): Step =>
    settingStep(text, `tablet_sched_${bound}_clone_task_timeout_sec`, Math.ceil(longerMs / 1000));
  const [greatest, least] = [stepFor('max'), stepFor('min')];
  if (timeoutMs >= config.cloneTimeoutMaxMs) return greatest;
  if (longerMs <= config.cloneTimeoutMaxMs) return least;
  return { ...greatest, statements: [greatest, least].flatMap(({ statements = [] }) => statements) };
}

/** The backends that had a part in every one of these clones; all that had any, if there is none. And the others. */
function suspectsOf(
  ends: readonly (readonly (number | undefined)[])[],
): readonly [suspects: readonly number[], others: readonly number[]] {
  const all = distinct(ends.flat()).filter((id) => id !== undefined);
  const common = all.filter((id) => ends.every((own) => own.includes(id)));
  return common.length > 0 ? [common, all.filter((id) => !common.includes(id))] : [all, []];
}

export function slotsProblem(evidence: Evidence, obstacles: Obstacles): Problem {
  const shown = shownBy(obstacles);
  const rule =
    'A clone takes one slot on the disk of its source, and one on that of its destination. A task that finds none waits.';
  const waiting = `the repair of ${tabletsText(shown.tablets)} waits for a clone slot`;
  const running = allTasks(evidence).filter(({ state }) => state === 'RUNNING');
  const leaked = evidence.lists.get('running')?.isWhole === true && running.length === 0 ? fullPaths(evidence) : [];
  const base = { ...shown, what: sentence(waiting), why: rule, clauses: ['R29', 'R30'] } as const;
  if (leaked.length > 0) {
    const quotes = [...quotesOf(leaked.slice(0, 3), 'BeId|PathHash|AvailSlots|TotalSlots'), ...shown.quotes];
    const what = `${waiting}, and ${soMany(leaked.length, 'disk', 'has', 'have')} none free although no clone runs`;
    const why = `${rule} Both slots must come back when the clone ends. These have not, which breaks the property SL-2.`;
    return { ...base, cause: 'slots-leaked', what: sentence(what), quotes, why, ...endedBy([restartLeader]) };
  }
  if (running.length === 0) return { ...base, ...asking(...unseenTasks(evidence, 'running'), slotsQuestion) };
  const more = referenceRules.clampSlots(2 * slotsPerPath(evidence));
  const text = 'allow more clones at a time, which puts more load on the disks';
  const remedies = [[settingStep(text, 'tablet_sched_slot_num_per_path', more)]];
  const provisos = provided('the clones succeed', unseenTasks(evidence, 'history'));
  const outlook = byPace(evidence, obstacles.length + running.length);
  return { ...base, cause: 'slots-busy', outlook, remedies, provisos };
}

function slotRows({ sheets }: Evidence): readonly Row[] {
  return sheets.findLast((sheet) => has(sheet, 'AvailSlots', 'TotalSlots'))?.rows ?? [];
}

function slotsPerPath(evidence: Evidence): number {
  return slotRows(evidence)[0]?.id('TotalSlots') ?? evidence.config.slotsPerPath;
}

function fullPaths(evidence: Evidence): readonly Row[] {
  return slotRows(evidence).filter(
    (row) =>
      !referenceRules.hasFreeSlot({ available: row.whole('AvailSlots') ?? 1, total: row.whole('TotalSlots') ?? 1 }),
  );
}

/** When so many tasks will be done, at the pace that the history of the last hour shows. */
export function byPace(evidence: Evidence, open: number): Outlook {
  const done = allTasks(evidence).filter(
    ({ state, ranMs, agoMs }) => state === 'FINISHED' && ranMs !== undefined && agoMs < 3_600_000,
  );
  const spanMs = done.reduce((most, { agoMs, ranMs = 0 }) => Math.max(most, agoMs + ranMs), 0);
  const unknown = 'It ends by itself, as fast as the backends copy. The text does not show that pace.';
  if (done.length < 2 || spanMs === 0) return { ends: 'by itself', text: unknown };
  const inMs = (open * spanMs) / done.length;
  const text = `It ends by itself. At the pace of the last ${done.length} clones, the tasks that are listed take about ${durationText(inMs)}.`;
  return { ends: 'by itself', inMs, text };
}
