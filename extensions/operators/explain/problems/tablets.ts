import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import { allTasks, type Evidence, heardAtMs, isOpen, latestIn, type SeenTask, stays } from '../evidence/index.ts';
import { VISIBLE } from '../forecast/cases.ts';
import type { Examined, Gap } from '../forecast/examine.ts';
import type { Measure } from '../forecast/forecast.ts';
import {
  advice,
  asking,
  harms,
  type Outlook,
  type Problem,
  type Proviso,
  passing,
  provided,
  type Question,
  quotesOf,
  type Remedy,
  type Step,
  stuck,
  uncertain,
  unknownOutlook,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { stepOf } from '../remedies.ts';
import { causedBy } from '../rules.ts';
import { backendsText, distinct, durationText, idsOf } from '../words.ts';
import { ofColocation } from './beyond.ts';
import { aboutLost, salvage } from './lostData.ts';
import { ifLoadsEnd } from './obstacles.ts';
import { type Group, whatOf } from './tabletWords.ts';

export const replicaColumns = 'TabletId|BackendId|Version|LastFailedVersion|LstFailedVersion|IsBad|Status';
export const backendColumns = 'BackendId|Alive|SystemDecommissioned|TabletNum|LastHeartbeat';
export const taskColumns = 'TabletId|Status|State|FailedSched';

/**
 * One problem for each cause that the model has found.
 *
 * @param unseen the latest tasks of tablets whose replicas were not shown. Those that say the same as the task of an examined one go with it.
 */
export function tabletProblems(
  evidence: Evidence,
  unwell: readonly Examined[],
  unseen: readonly SeenTask[],
): readonly Problem[] {
  const worstFirst = unwell.toSorted((one, other) => harms.indexOf(one.harm) - harms.indexOf(other.harm));
  const groups = [...grouped(worstFirst, ({ cause }) => cause).values()];
  const alike = grouped(unseen, wordsOf);
  const said = groups.map((group) => distinct(tasksOf(evidence, group).flatMap((task) => wordsOf(task) ?? [])));
  // A load needs all its tablets, so one without a known remedy may hold it up after the others are well.
  const open = unwell.find(({ cause, cases: [{ waitingLoads }] }) => cause === 'undecided' && waitingLoads > 0);
  const further = `if the load still waits, look into tablet ${open?.tablet.id}, whose cause is not known`;
  return groups.map((group, nth) => {
    const own = said[nth]?.filter((words) => said.every((others, at) => at === nth || !others.includes(words))) ?? [];
    const more = own.flatMap((words) => alike.get(words) ?? []);
    return problemOf(evidence, group, more, group[0].cause === 'load-not-published' && open ? [advice(further)] : []);
  });
}

/** Releases add the replicas of the tablet to some messages. A task that has not been tried says nothing yet. */
function wordsOf({ status, message }: SeenTask): string | undefined {
  return message === '' ? undefined : `${status} ${message.replace(/\d.*/s, '')}`;
}

function tasksOf({ tasks }: Evidence, group: Group): readonly SeenTask[] {
  return group.flatMap(({ tablet }) => tasks.get(tablet.id)?.at(-1) ?? []).filter(({ state }) => state !== 'FINISHED');
}

function problemOf(evidence: Evidence, group: Group, alike: readonly SeenTask[], lastSteps: readonly Step[]): Problem {
  const [{ cause, harm }] = group;
  const examined = group.map(({ tablet }) => tablet);
  const [tablets, more] = [idsOf(examined), alike.map(({ tabletId }) => tabletId)];
  const cures = curesOf(group);
  const backends = distinct([...cures.flat().flatMap((measure) => measure.backends), ...failingHolders(group)]);
  const named = evidence.backends.filter(({ id }) => backends.includes(id));
  const remedies = cures.map((cure) => [
    ...cure.map((measure) => stepOf(evidence, measure, examined)),
    ...forLaterLoads(group),
    ...lastSteps,
  ]);
  const [tasks, rule] = [tasksOf(evidence, group), causedBy(cause)];
  const others = more.length === 0 ? '' : ` The tasks of ${counted(more.length, 'more tablet')} say the same.`;
  return {
    harm,
    what: whatOf(evidence, group, cures.flat().find(({ act }) => act === 'free disks')?.backends ?? []),
    quotes: quotesFor(named, group, tasks),
    messages: [...tasks.map(({ message }) => message), ...named.map(({ row }) => row.text('ErrMsg') ?? '')],
    ...rule,
    why: `${rule.why}${others}`,
    outlook: outlookOf(evidence, group),
    remedies: withLastResort(evidence, group, remedies),
    provisos: cause === 'undecided' ? [] : provisosOf(evidence, group),
    questions: cause === 'undecided' ? questionsOf(evidence, group) : [],
    checks: [...about(evidence, group, 'tableState'), ...ask.replicas(evidence, more)],
    tablets,
    alike: more,
    backends,
    ...(cause === 'no-complete-replica' ? aboutLost(evidence, examined) : {}),
  };
}

const ifStillInvisible = {
  replace:
    'if the load still waits, the replica may have been cloned without it and must be replaced: while all backends are alive, one is spare and drop_backend_after_decommission is off, decommission its backend, and cancel that once the load is visible',
  resend:
    'no replica of such a tablet has published, so look in fe.log whether the leader FE has discarded the task, and if so restart it, which sends the task anew',
  copy: 'if the load still waits, as it does when its partition was dropped and recovered, keep the table, copy its rows into a new one, and load there what the copy lacks',
};

/** Where no replica has published, the backends may never have been told to. None may be replaced then: a clone would lack the load. */
function withLastResort(evidence: Evidence, group: Group, remedies: readonly Remedy[]): readonly Remedy[] {
  const [{ cause, tablet }] = group;
  if (cause === 'source-on-dead-backend') return [...remedies, salvage(evidence, [tablet], 'if that fails, ')];
  if (cause !== 'load-not-published') return remedies;
  const { replace, resend, copy } = ifStillInvisible;
  if (group.every(({ cases: [{ replicas }] }) => replicas.some(({ version }) => version > VISIBLE)))
    return remedies.map((steps) =>
      steps[0]?.act === 'mend backends' ? [...steps, { act: 'mend backends', text: replace }] : steps,
    );
  const place = evidence.messages.some(({ complaint }) => complaint === 'discarded') ? 0 : remedies.length;
  return remedies.toSpliced(place, 0, [{ act: 'restart leader', text: resend }, advice(copy)]);
}

/** A load is published only after the one before it. So nothing shows whether those who have published the first still do. */
function forLaterLoads(group: Group): readonly Step[] {
  const holders = group.flatMap(({ cause, cases: [{ replicas, waitingLoads }] }) =>
    cause === 'load-not-published' && waitingLoads > 1 ? replicas.filter(({ version }) => version === VISIBLE + 1) : [],
  );
  const backends = distinct(holders.map(({ backendId }) => backendId));
  const text = `if a later load then waits, look for the error in be.WARNING of ${backendsText(backends)}, which had no chance to publish it yet`;
  return backends.length === 0 ? [] : [{ act: 'mend backends', backends, text }];
}

function failingHolders(group: Group): readonly number[] {
  return group.flatMap(({ cases: [{ backends, replicas }] }) =>
    idsOf(backends.filter((each) => !stays(each) && replicas.some(({ backendId }) => backendId === each.id))),
  );
}

function quotesFor(backends: Evidence['backends'], [{ tablet, cause }]: Group, tasks: readonly SeenTask[]) {
  const columns = cause === 'no-room' ? 'BackendId|Alive|AvailCapacity|MaxDiskUsedPct' : backendColumns;
  return [
    ...quotesOf(backends.slice(0, 3), columns),
    ...quotesOf(tablet.rows, replicaColumns),
    ...quotesOf(tasks.slice(0, 2), taskColumns),
  ];
}

/** The cures that help every one of the tablets, in every reading. If there is none, all that each needs, together. */
function curesOf(group: Group): readonly (readonly Measure[])[] {
  const needy = distinct(group.flatMap(({ forecasts }) => forecasts)).filter(({ inMs }) => inMs === undefined);
  const byActs = grouped(
    needy.flatMap(({ cures }) => cures),
    (cure) => cure.map(({ act }) => act).join(),
  );
  const common = [...byActs.values()].filter((cures) => cures.length === needy.length);
  if (common.length > 0) return common.map((cures) => merged(cures.flat()));
  const isCurable = needy.length > 0 && needy.every(({ cures }) => cures.length > 0) && group[0].cause !== 'undecided';
  return isCurable ? [merged(needy.flatMap(({ cures }) => cures[0] ?? []))] : [];
}

function merged(measures: readonly Measure[]): readonly Measure[] {
  return [...grouped(measures, ({ act }) => act).values()].map((same) => ({
    ...same[0],
    backends: distinct(same.flatMap(({ backends }) => backends)),
    count: Math.max(...distinct(same.map(({ count = 1 }) => count))),
  }));
}

function outlookOf({ config }: Evidence, group: Group): Outlook {
  const times = distinct(group.flatMap(({ forecasts }) => forecasts.map(({ inMs }) => inMs)));
  if (group.some(({ forecasts }) => forecasts.some(({ losesSource }) => losesSource))) {
    const text = `${stuck.text} Do not wait: once a backend has been silent for ${durationText(config.backendDownToleranceMs)}, the rules may remove its replica to make room, even the only complete one.`;
    return { ...stuck, text };
  }
  if (times.includes(undefined)) return times.length === 1 ? stuck : unknownOutlook;
  const inMs = Math.max(...times.map((ms = 0) => ms));
  const copying = `Copying adds to that: each disk takes ${config.slotsPerPath} clones at a time.`;
  return passing(`It ends by itself, in about ${durationText(inMs)}. ${copying}`, inMs);
}

function questionsOf(evidence: Evidence, group: Group): readonly Question[] {
  return [
    ...ask.unseenBackends(evidence),
    ...about(evidence, group, 'replicationNum'),
    ...ask.unseenTasks(evidence, 'pending', 'history'),
  ];
}

/** The questions that would close a gap, if one of the tablets has it. */
function about(evidence: Evidence, group: Group, gap: Gap): readonly Question[] {
  const questions = { replicationNum: ask.partition, writeQuorum: ask.quorum, tableState: ask.tableState };
  const lacking = group.find(({ gaps }) => gaps[gap]);
  return lacking === undefined ? [] : questions[gap](evidence, lacking.tablet.id);
}

/** What could be otherwise without the text showing it, and would change the outcome. */
function provisosOf(evidence: Evidence, group: Group): readonly Proviso[] {
  const [{ cause, harm, cases }] = group;
  if (harm === 'unreadable') return [];
  const heals = cause === 'repair-under-way';
  const makesReplica =
    heals && group.some(({ forecasts }) => forecasts.some(({ status }) => status !== 'VERSION_INCOMPLETE'));
  const replicas = counted(cases[0].replicationNum, 'replica');
  return [
    ...provided('the backends are alive', ask.unseenBackends(evidence)),
    ...provided('the clones succeed', heals ? cloneQuestions(evidence) : []),
    ...provided(`the partition asks for ${replicas}`, about(evidence, group, 'replicationNum')),
    ...provided('the write quorum is MAJORITY', harm === 'weakened' ? [] : about(evidence, group, 'writeQuorum')),
    ...provided('the table is not being altered', makesReplica ? about(evidence, group, 'tableState') : []),
    ...(makesReplica ? ifLoadsEnd(evidence) : []),
    ...provided('the backends have a disk with room', makesReplica ? unseenDisks(evidence) : []),
  ];
}

/** A backend that has failed at the clone of one tablet may fail at that of the next. */
function cloneQuestions(evidence: Evidence): readonly Question[] {
  const hasFailed = allTasks(evidence).some(
    ({ row, state }) => state === 'TIMEOUT' || (row.id('FailedRunning') ?? 0) > 0,
  );
  return [...ask.unseenTasks(evidence, 'history', 'pending', 'running'), ...(hasFailed ? [ask.tasks('history')] : [])];
}

/** The sums of a backend do not tell whether one of its disks has room, once the fullest one is at the limit. */
function unseenDisks({ backends, config }: Evidence): readonly Question[] {
  const filling = backends.filter(
    ({ row, disks }) => disks.length === 0 && (row.share('MaxDiskUsedPct') ?? 0) >= config.diskLimit.share,
  );
  return filling.map(({ id }) => ask.disks(id));
}

/** Longer than any delay before a repair. */
const LONG_MS = 3_600_000;

const colocated = { why: `The table belongs to one of the colocate groups. ${ofColocation}` };

const waitsForLoad = {
  cause: 'waits-for-loads',
  why: 'A clone copies only what is visible. These replicas have missed a load that is committed and not visible yet.',
  outlook: uncertain('It ends by itself once that load has become visible.'),
} as const;

/** The tablets for which the forecast of the model holds, and the problems of those for which the text speaks against it. */
export function sortedOut(evidence: Evidence, unwell: readonly Examined[], isColocated: (id: number) => boolean) {
  const waitedMs = createWaits(evidence);
  const groups = grouped(unwell, (each) => {
    // What cannot be read cannot be repaired by any checker.
    if (each.harm !== 'unreadable' && isColocated(each.tablet.id)) return colocated;
    if (waitedMs(each) > LONG_MS) return 'overdue';
    return each.forecasts.every(({ needsLoad }) => needsLoad) ? waitsForLoad : 'usual';
  });
  const problems = [...groups].flatMap(([reason, group]) => {
    if (reason === 'usual') return [];
    const wording = reason === 'overdue' ? overdue(evidence, group[0].tablet.id, waitedMs(group[0])) : reason;
    const withoutCause = group.map((each): Examined => ({ ...each, cause: 'undecided' }));
    return tabletProblems(evidence, withoutCause, []).map((each) => ({
      ...each,
      remedies: [],
      ...asking(),
      ...wording,
    }));
  });
  return { usual: groups.get('usual') ?? [], problems };
}

/** For how long a repair that the model would make has been due. It is 0 while the scheduler is at work, and since a backend has started. */
function createWaits(evidence: Evidence): (examined: Examined) => number {
  const { backends, config } = evidence;
  const nowMs = heardAtMs(backends);
  if (nowMs === undefined || allTasks(evidence).some((task) => isOpen(task) || task.agoMs < LONG_MS)) return () => 0;
  const steadyMs = nowMs - (latestIn(backends[0]?.row.sheet.rows ?? [], 'LastStartTime') ?? -Infinity);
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

function overdue(evidence: Evidence, id: number, ms: number): Partial<Problem> {
  const why = `By the rules the repair has been due for ${durationText(ms)}, and nothing that the text shows stands in its way.`;
  const questions = [
    ...ask.unseenTasks(evidence, 'history', 'pending', 'running'),
    ...ask.partition(evidence, id),
    ...ask.tableState(evidence, id),
    ask.colocation,
  ];
  return { why, questions };
}
