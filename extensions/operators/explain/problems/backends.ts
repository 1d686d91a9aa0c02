import { grouped } from '../../../../model/util/lists.ts';
import { counted } from '../../../../reports/text.ts';
import {
  allTasks,
  deadIds,
  type Evidence,
  heardAtMs,
  heldBy,
  isOpen,
  type Row,
  replicationNumOf,
  type SeenBackend,
  settingOf,
  sharesData,
  ZONES_MS,
} from '../evidence/index.ts';
import {
  asking,
  endedBy,
  type Problem,
  passing,
  provided,
  quotesOf,
  type Reason,
  type Remedy,
  stuck,
} from '../problem.ts';
import * as ask from '../questions.ts';
import { addition, cancelDecommissionStep, settingStep, startBackendsStep } from '../remedies.ts';
import { causedBy, leaves } from '../rules.ts';
import { backendsText, backendsThat, durationText, idsOf } from '../words.ts';
import { hasColocation } from './beyond.ts';
import { objectionIn } from './heartbeats.ts';
import { loadsEnd } from './obstacles.ts';
import { backendColumns } from './tablets.ts';
import { hostsLeft, shortageText } from './tabletWords.ts';

/** Dead and leaving backends, unless a problem with tablets has told of them. */
export function backendProblems(evidence: Evidence, reported: readonly Problem[]): readonly Problem[] {
  const known = new Set(reported.flatMap(({ cause, backends = [] }) => (cause === 'repair-under-way' ? [] : backends)));
  const others = evidence.backends.filter(({ id }) => !known.has(id));
  const dead = others.filter(({ alive, decommissioned }) => !alive && !decommissioned);
  const empty = others.filter(({ decommissioned, replicas }) => decommissioned && replicas === 0);
  const leaving = others.filter(({ decommissioned, replicas }) => decommissioned && replicas !== 0);
  const shortage = evidence.tablets.size === 0 ? shortageProblem(evidence, [...dead, ...leaving]) : undefined;
  const byObjection = grouped(dead, ({ row }) => objectionIn(row) ?? '');
  const each = [...byObjection.values()].map((same) => deadProblem(evidence, same));
  if (leaving.length > 0) each.push(leavingProblem(evidence, leaving, reported));
  return [...(shortage ? [shortage] : each), ...(empty.length > 0 ? [emptiedProblem(evidence, empty)] : [])];
}

function shownBy(backends: readonly SeenBackend[]) {
  return {
    harm: 'weakened',
    quotes: quotesOf(backends, backendColumns),
    messages: backends.map(({ row }) => row.text('ErrMsg') ?? ''),
    backends: idsOf(backends),
  } as const;
}

/** What gives tablets with so many replicas enough backends. */
export function shortageRemedies(evidence: Evidence, wanted: number): readonly Remedy[] {
  const lacking = wanted - hostsLeft(evidence);
  const dead = deadIds(evidence.backends.filter(({ decommissioned }) => !decommissioned));
  const leaving = idsOf(evidence.backends.filter(({ alive, decommissioned }) => alive && decommissioned));
  return [
    dead.length >= lacking && startBackendsStep(evidence, dead),
    leaving.length >= lacking && cancelDecommissionStep(evidence, leaving),
    // No new backend helps a tablet that lies on dead ones only.
    dead.length < wanted && addition(lacking),
  ].flatMap((step) => (step ? [[step]] : []));
}

/** Without any replica: a partition asks for more than there are hosts, or the tablets of a database have more on average. */
function shortageProblem(evidence: Evidence, failing: readonly SeenBackend[]): Problem | undefined {
  const asking = evidence.catalog.partitions.map((each) => ({ row: each.row, wanted: replicationNumOf(each) ?? 0 }));
  // Rounded down, so that some surplus replicas do not count.
  const average = (row: Row) => Math.floor((row.id('ReplicaNum') ?? 0) / (row.id('TabletNum') || Infinity));
  const having = evidence.statistic.rows.map((row) => ({ row, wanted: average(row) }));
  const short = [...asking, ...having].find(({ wanted }) => wanted > hostsLeft(evidence));
  if (short === undefined || failing.length === 0 || !evidence.hasAllBackends) return undefined;
  const shown = shownBy(failing);
  return {
    ...shown,
    what: shortageText(
      evidence,
      'tablets',
      counted(short.wanted, 'replica'),
      `${backendsThat(shown.backends, 'is')} dead; `,
    ),
    quotes: [...shown.quotes, ...quotesOf([short.row], 'PartitionName|ReplicationNum|DbName|TabletNum|ReplicaNum')],
    ...causedBy('too-few-backends'),
    ...endedBy(...shortageRemedies(evidence, short.wanted)),
    provisos: asking.includes(short)
      ? []
      : provided('the tablets are meant to have as many replicas as they have', ask.unhealthy(evidence)),
  };
}

function deadProblem(evidence: Evidence, dead: readonly SeenBackend[]): Problem {
  const shown = shownBy(dead);
  const objection = objectionIn(dead[0]?.row);
  const each = `${dead.length > 1 ? 'each of the ' : ''}${backendsText(shown.backends)}`;
  const downMs = dead[0]?.downMs;
  const since = downMs === undefined || dead.length > 1 ? '' : `, and has been silent for ${durationText(downMs)}`;
  const toleranceMs = evidence.config.backendDownToleranceMs;
  const when = toleranceMs === 0 ? 'They' : `After ${durationText(toleranceMs)} of silence they`;
  return {
    ...shown,
    cause: 'backend-dead',
    what: `${backendsThat(shown.backends, 'is')} dead${since}`,
    why: sharesData(evidence.backends)
      ? 'With shared data a backend holds no replicas. The others do its work meanwhile.'
      : `Replicas on a dead backend are neither read nor written. ${when} are made anew, where a complete copy lives and another backend is free. A tablet whose only replica lies there has no source and is never made anew, so keep the disks of the backend.`,
    clauses: ['R08'],
    outlook: { ...stuck, text: 'The frontend does not start a backend, and keeps a dead one on its list.' },
    remedies: [[startBackendsStep(evidence, shown.backends)]],
    questions:
      dead.some(({ replicas }) => replicas !== 0) && evidence.tablets.size === 0 ? ask.unhealthy(evidence) : [],
    ...(objection && {
      cause: 'heartbeat-refused',
      what: objection.what.replace('a backend', each),
      why: objection.why,
      outlook: stuck,
    }),
  };
}

function leavingProblem(evidence: Evidence, leaving: readonly SeenBackend[], reported: readonly Problem[]): Problem {
  const shown = shownBy(leaving);
  const left = heldBy(leaving);
  const still = left === 0 ? '' : `, with ${counted(left, 'replica')} still there`;
  const what = `${backendsThat(shown.backends, 'is')} being decommissioned${still}`;
  const base = { ...shown, what, why: leaves, clauses: ['R08', 'R11'] } as const;
  const { statistic, config } = evidence;
  if (reported.length > 0) return { ...base, cause: 'decommission-under-way', ...afterRepairs(evidence, reported) };
  const isBusy = allTasks(evidence).some((task) => isOpen(task) || task.agoMs < 3 * config.checkerIntervalMs);
  const questions = [...ask.unhealthy(evidence), ...ask.unseenTasks(evidence, 'pending', 'running', 'history')];
  const mayBeOthers = hasColocation(evidence) || sharesData(evidence.backends);
  if (statistic.tablets === undefined || statistic.unhealthy > 0 || isBusy || mayBeOthers)
    return { ...base, ...asking(...questions) };
  const isAbove = Number(statistic.rows[0]?.sheet.line) < Number(leaving[0]?.row.sheet.line);
  if (isAbove || !areAllElsewhere(evidence)) {
    const why = `${leaves} The statistic calls no tablet unhealthy, but nothing shows that it is newer than the decommission.`;
    return { ...base, why, ...asking(...(isAbove ? [ask.anew(ask.statistic)] : []), ...questions, ask.colocation) };
  }
  return { ...base, ...ofLeftovers(evidence, shown.backends) };
}

function ofLeftovers(evidence: Evidence, ids: readonly number[]): Reason {
  const inMs = Number(settingOf(evidence.config, 'catalog_trash_expire_second')) * 1000;
  const stayedMs = stayedMsIn(evidence, ids);
  if (stayedMs > inMs) {
    const why = `${leaves} The log shows the same tablets there for ${durationText(stayedMs)}, longer than the recycle bin keeps any. So they have leaked, and nothing repairs or removes them.`;
    const text =
      'check with SHOW TABLET that no table has them, and restart the leader FE, which builds its index of tablets anew';
    return { cause: 'outside-model', why, ...endedBy([{ act: 'restart leader', text }]) };
  }
  const text = `It ends by itself, at the latest when the bin lets them go, ${durationText(inMs)} after they were dropped. Any that stay longer have leaked.`;
  return {
    cause: 'recycle-bin',
    why: `${leaves} No tablet of any database is unhealthy, so these belong to dropped tables or partitions in the recycle bin.`,
    outlook: passing(text, inMs),
    provisos: [
      ...provided('no surplus replica waits for its removal', ask.unseenTasks(evidence, 'pending')),
      ...provided('none of them belongs to a colocate group', [ask.colocation]),
    ],
  };
}

/** For how long the leader has logged that one of the tablets which it names last keeps these backends from leaving. */
function stayedMsIn({ messages, backends }: Evidence, ids: readonly number[]): number {
  const logged = messages.flatMap(({ text, atMs }) => {
    const [, id, tablets = ''] = /backend (\d+) lefts [^[]*\[?([\d, ]*)/.exec(text) ?? [];
    return atMs !== undefined && ids.includes(Number(id)) ? [{ atMs, tablets: tablets.split(/, ?/) }] : [];
  });
  const last = logged.sort((one, other) => one.atMs - other.atMs).at(-1);
  const first = logged.find(({ tablets }) => tablets.some((id) => last?.tablets.includes(id)));
  return first && last ? Math.max(last.atMs, (heardAtMs(backends) ?? 0) - ZONES_MS) - first.atMs : 0;
}

/** Whether the statistic is current, and the backends that stay have as many replicas as it counts. */
function areAllElsewhere({ backends, statistic, outdated }: Evidence): boolean {
  const held = heldBy(backends.filter(({ decommissioned }) => !decommissioned));
  return held >= statistic.replicas && !statistic.rows.some(({ sheet }) => outdated.has(sheet));
}

/** A backend leaves only when every one of its tablets is repaired. So it rests on all that those repairs rest on, and on the unseen ones. */
function afterRepairs(evidence: Evidence, reported: readonly Problem[]): Pick<Problem, 'outlook' | 'provisos'> {
  const text = 'It ends when the repairs of its tablets do.';
  if (!evidence.config.dropsDecommissioned || reported.some(({ outlook }) => outlook.ends !== 'by itself'))
    return { outlook: { ends: 'unknown', text } };
  const { tablets, unhealthy } = evidence.statistic;
  const hasAll = tablets !== undefined && reported.flatMap((each) => each.tablets ?? []).length >= unhealthy;
  const provisos = [
    ...reported.flatMap((each) => each.provisos ?? []),
    ...provided('the tablets that were not shown can be repaired too', hasAll ? [] : ask.unhealthy(evidence)),
    ...ifDropping(evidence),
    // A load that is open shows in no view until a task waits for it.
    ...loadsEnd,
  ];
  return { outlook: passing(text), provisos };
}

const dropping = 'drop_backend_after_decommission';

const ifDropping = ({ settings }: Evidence) =>
  provided(`${dropping} is true`, settings.has(dropping) ? [] : [ask.settings(dropping, 'whether that is so')]);

function emptiedProblem(evidence: Evidence, empty: readonly SeenBackend[]): Problem {
  const shown = shownBy(empty);
  const what = `${backendsThat(shown.backends, 'is')} decommissioned and empty, but still listed`;
  const why = `An empty backend is dropped after its decommission only while ${dropping} is true.`;
  const base = { ...shown, harm: 'uneven', what, why, clauses: ['R11'] } as const;
  if (!evidence.config.dropsDecommissioned)
    return {
      ...base,
      cause: 'backend-kept',
      ...endedBy([settingStep('let the frontend take it off the list', dropping, true)]),
    };
  const inMs = evidence.config.statisticsIntervalMs;
  const outlook = passing(`It ends by itself, in about ${durationText(inMs)}.`, inMs);
  return { ...base, cause: 'decommission-under-way', outlook, provisos: ifDropping(evidence) };
}
