import { profiles } from '../../../../model/profile.ts';
import { configOf } from '../../../../model/replication/config.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { type Evidence, isOpen, isStalled, type Row, rowsWith, type SeenTask, settingOf } from '../evidence/index.ts';
import { advice, asking, type Cause, type Problem, quotesOf, reportedTablets, unknownOutlook } from '../problem.ts';
import { settingStep } from '../remedies.ts';
import { backendsText, distinct, listed, tabletsText } from '../words.ts';

/* What keeps repairs and moves from ending, although each of their tasks succeeds. */

/** Like copies of one tablet are no accident if there are so many within some hours, and the last is recent or under way. */
const REPEATED = { times: 3, withinMs: 6 * 3_600_000, lastMs: 600_000 };

/** What makes copies alike: their destination, or the two disks between which they go to and fro. */
const likenesses = [
  ({ row, isMove }: SeenTask) => `${isMove} ${diskIn(row, 'Dest')}`,
  ({ row, isMove }: SeenTask) => (isMove ? [diskIn(row, 'Src'), diskIn(row, 'Dest')].sort().join() : undefined),
];
const diskIn = (row: Row, end: 'Src' | 'Dest') => `${row.text(`${end}Be`)} ${row.text(`${end}Path`)}`;

/** The copies among the tasks of a tablet that repeat. */
function repeatsAmong(tasks: readonly SeenTask[]): readonly SeenTask[] {
  const { times, withinMs, lastMs } = REPEATED;
  const copies = tasks.filter(
    ({ state, agoMs, destination }) => state === 'FINISHED' && agoMs < withinMs && destination,
  );
  const repeats = (same: readonly SeenTask[]) => {
    const all = [...same, ...tasks.filter((task) => isOpen(task) && task.status === same[0]?.status)];
    return all.length >= times && all.some(({ agoMs }) => agoMs < lastMs);
  };
  return distinct(likenesses.flatMap((keyOf) => [...grouped(copies, keyOf).values()].filter(repeats).flat()));
}

/** Adds the tablets that are copied again and again. No problem with those is said to end by itself. */
export function withRepeats(evidence: Evidence, problems: readonly Problem[]): readonly Problem[] {
  const explained = reportedTablets(problems.filter(({ outlook }) => outlook.ends === 'not by itself'));
  const series = [...evidence.tasks].flatMap(([id, tasks]) => (explained.has(id) ? [] : repeatsAmong(tasks)));
  const repeats = [...grouped(series, ({ isMove }) => (isMove ? 'moved' : 'repaired'))].map(
    ([verb, tasks]): Problem => {
      const tablets = distinct(tasks.map(({ tabletId }) => tabletId));
      const backends = distinct(tasks.flatMap(({ destination }) => destination ?? []));
      const { harm, why, lookAt } = repeating[verb];
      const what = `within a few hours the scheduler has ${verb} ${tabletsText(tablets)} at least ${tasks.length} times, on ${backendsText(backends)}`;
      const quotes = quotesOf(tasks.slice(-3), 'TabletId|Type|SrcBe|DestBe|Finished|VisibleVer');
      return { ...asking(), harm, what, why, quotes, lookAt, tablets, backends };
    },
  );
  const repeated = reportedTablets(repeats);
  const isHit = ({ tablets = [], outlook }: Problem) =>
    outlook.ends === 'by itself' && (isStalled(evidence) || tablets.some((id) => repeated.has(id)));
  return [...repeats, ...problems.map((each) => (isHit(each) ? { ...each, outlook: unknownOutlook } : each))];
}

const repeating = {
  moved: {
    harm: 'uneven',
    why: 'Each move succeeds, and a later one takes it back.',
    lookAt: 'look for the reason of each move in fe.log of the leader, and at the thresholds of the balancer',
  },
  repaired: {
    harm: 'weakened',
    why: 'Each clone succeeds, and soon another is needed. The replica may never catch up: loads outrun it, or its backend fails or restarts.',
    lookAt: 'look for the tablet in be.WARNING of that backend, and at how often it is loaded during a clone',
  },
} as const;

/** Each with the direction in which it slows repairs down. */
const throttles = [
  ['tablet_sched_max_scheduling_tablets', -1],
  ['tablet_sched_slot_num_per_path', -1],
  ['tablet_sched_checker_interval_seconds', 1],
  ['tablet_sched_repair_delay_factor_second', 1],
] as const;

/** The settings that were shown, and make repairs slower than their defaults do. */
export function throttlesIn({ settings, config }: Evidence) {
  return throttles.flatMap(([name, direction]) => {
    const [row, usual] = [settings.get(name), Number(settingOf(configOf(profiles[config.name]), name))];
    const value = row?.whole('Value') ?? usual;
    const step = settingStep('restore the default', name, usual);
    return row !== undefined && Math.sign(value - usual) === direction ? { name, row, value, step } : [];
  });
}

const [SPEED, USUAL_SPEED] = ['max_download_speed_kbps', 50_000];

/** A lowered limit of any backend for the speed of clones. */
function speedLimitIn({ sheets }: Evidence) {
  const rows = rowsWith(sheets, 'Key|NAME', 'Value').filter((each) => each.text('Key', 'NAME') === SPEED);
  const latest = new Map(rows.map((row) => [row.id('BE_ID'), row.id('Value') || USUAL_SPEED]));
  const value = Math.min(...latest.values());
  const step = advice(`set ${SPEED} of the backends back to ${USUAL_SPEED}`);
  return value < USUAL_SPEED ? [{ name: SPEED, value, step }] : [];
}

const ofRepairs: readonly Cause[] = ['repair-under-way', 'slots-busy', 'decommission-under-way', 'undecided'];

/** A problem that waits for repairs names the settings that throttle them, and promises no time. */
export function withThrottles(evidence: Evidence, problem: Problem): Problem {
  const found = [...throttlesIn(evidence), ...speedLimitIn(evidence)];
  const { cause, harm, outlook, why, quotes = [], remedies = [] } = problem;
  if (found.length === 0 || !ofRepairs.includes(cause) || harm === 'uneven' || quotes.length === 0) return problem;
  const ends = outlook.ends === 'by itself' && found.some(({ value }) => value <= 0) ? 'unknown' : outlook.ends;
  return {
    ...problem,
    why: `${why} Repairs are throttled: ${listed(found.map(({ name, value }) => `${name} is ${value}`))}.`,
    outlook: ends === 'not by itself' ? outlook : { ends, text: 'No time can be told while repairs are throttled.' },
    remedies: cause === 'undecided' ? remedies : [...remedies, found.map(({ step }) => step)],
  };
}
