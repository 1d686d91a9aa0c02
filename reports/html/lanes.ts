import type { Row, Subject } from '../../engine/index.ts';
import { priorities } from '../../model/replication/decisions/priority.ts';
import { differs } from '../story/comparison.ts';
import type { ComparedFrame, Course } from '../story/course.ts';
import { bearsOn, relevance, type Topic } from '../story/relevance.ts';
import { type Bar, bar, barOf } from './bars.ts';
import { type Effect, effectsAt } from './commandLanes.ts';

const MOST_COLUMNS = 12;
const MOST_LANES = 20;
const MOST_REFERENCE_LANES = 4;

type Bars = readonly (Bar | undefined)[];

/** One thing through time. */
export interface Lane {
  readonly group: string;
  readonly label: string;
  readonly bars: Bars;
  /** The same on the reference, where that differs. */
  readonly expected?: Bars;
}

/** What a picture shows. */
export interface Chart {
  readonly columns: readonly ComparedFrame[];
  readonly lanes: readonly Lane[];
  /** For each column, whether moments before it had to be left out. */
  readonly afterGaps: readonly boolean[];
  /** Whether lanes had to be left out. */
  readonly isCut: boolean;
}

/** Chooses the moments and the lanes that have most to do with a topic. */
export function chartOf(course: Course, topic: Topic): Chart {
  const ranked = rankedRows(course.frames.slice(-5 * MOST_COLUMNS), topic);
  const rows = ranked.slice(0, MOST_LANES);
  const eventful = eventfulFrames(course, rows);
  const columns = fewest(eventful, course);
  const different = new Set(columns.flatMap(({ comparisons }) => comparisons.filter(differs).map(({ name }) => name)));
  const compared = rows.filter(({ name }) => different.has(name)).slice(0, MOST_REFERENCE_LANES);
  const lanes = [
    ...commandLanes(course, columns),
    ...rows.toSorted(inOrder).map((row) => rowLane(row, columns, compared.includes(row))),
  ];
  return {
    columns,
    lanes: lanes.filter(({ bars, expected }) => expected !== undefined || bars.some(Boolean)).sort(byGroup),
    isCut: ranked.length > rows.length,
    afterGaps: columns.map((frame, nth) => eventful[eventful.indexOf(frame) - 1] !== columns[nth - 1]),
  };
}

function rankedRows(frames: readonly ComparedFrame[], topic: Topic): Row[] {
  const rows = new Map(frames.flatMap((frame) => [...frame.expected, ...frame.rows]));
  const ranks = new Map<string, number>();
  for (const row of frames.flatMap(({ comparisons }) => comparisons))
    ranks.set(row.name, Math.max(ranks.get(row.name) ?? 0, relevance(row, topic)));
  const rankOf = (row: Row): number => {
    const { name, subject } = row;
    // Scores have a plot of their own. Of the rest, only backends are shown although they prove nothing.
    if (subject === 'score' || (subject !== 'backend' && !bearsOn(row, topic))) return 0;
    const states = new Set(frames.flatMap((frame) => barOf(subject, frame.rows.get(name)?.cells)?.text ?? []));
    return (ranks.get(name) ?? 0) + Number(states.size > 1);
  };
  return [...rows.values()]
    .map((row) => ({ row, rank: rankOf(row) }))
    .filter(({ rank }) => rank > 0)
    .sort((left, right) => right.rank - left.rank)
    .map(({ row }) => row);
}

function eventfulFrames({ frames, parting }: Course, rows: readonly Row[]): ComparedFrame[] {
  const looks = frames.map((frame) =>
    rows
      .flatMap(({ subject, name }) =>
        [frame.rows, frame.expected].map((side) => barOf(subject, side.get(name)?.cells)?.text),
      )
      .join(),
  );
  return frames.filter(
    (frame, nth) => frame === parting || (frame.step > 0 && (frame.isEnd || looks[nth] !== looks[nth - 1])),
  );
}

/** Keeps the ends of the last steps, and what lies nearest to the first difference or to the violation. */
function fewest(frames: readonly ComparedFrame[], { parting }: Course): ComparedFrame[] {
  const last = frames.length - 1;
  const parts = parting === undefined ? last : frames.indexOf(parting);
  const ends = frames.filter(({ isEnd }) => isEnd).slice(-8);
  const distances = frames.map((frame, nth) => ({
    frame,
    distance: ends.includes(frame) ? 0 : Math.min(Math.abs(nth - parts), last - nth),
  }));
  const kept = distances.sort((left, right) => left.distance - right.distance).slice(0, MOST_COLUMNS);
  return frames.filter((frame) => kept.some((each) => each.frame === frame));
}

const groups: Partial<Record<Subject, string>> = {
  table: 'Catalog',
  tablet: 'Catalog',
  catalog: 'Catalog',
  task: 'Tasks',
  hint: 'Tasks',
  cluster: 'Cluster',
  job: 'Jobs',
  snapshot: 'Jobs',
  folder: 'Bucket',
  data: 'Bucket',
};

function rowLane({ subject, name, owners, cells }: Row, columns: readonly ComparedFrame[], isCompared: boolean): Lane {
  const group = groups[subject] ?? owners[0] ?? '';
  const short = name.replace(` on ${group}`, '').replace(` of ${group}`, '').replace(`backend ${group}`, 'state');
  const label = cells.Type === 'BALANCE' ? `${short} (move)` : short;
  const bars = columns.map(({ rows }) => barOf(subject, rows.get(name)?.cells));
  return laneOf(
    group,
    label,
    bars,
    isCompared ? columns.map(({ expected }) => barOf(subject, expected.get(name)?.cells)) : bars,
  );
}

function laneOf(group: string, label: string, bars: Bars, expected: Bars): Lane {
  const isSame = bars.every((each, nth) => each?.text === expected[nth]?.text);
  return isSame ? { group, label, bars } : { group, label, bars, expected };
}

function commandLanes({ seen, expected }: Course, columns: readonly ComparedFrame[]): Lane[] {
  const steps = columns.map(({ step }) => step);
  const [target, reference] = [effectsAt(seen.trace, steps), effectsAt(expected.trace, steps)];
  const kinds = new Map([...target, ...reference].flat().map((effect) => [`${effect.group} ${effect.lane}`, effect]));
  return [...kinds.values()].slice(-MOST_LANES).map(({ group, lane }) => {
    const barIn = (effects: readonly Effect[]): Bar | undefined =>
      effects.find((each) => each.group === group && each.lane === lane)?.bar;
    const [bars, others] = [target.map(barIn), reference.map(barIn)];
    // A command that is simply accepted gets a bar only where the other side has one.
    const filled = (own: Bars, other: Bars): Bars =>
      own.map((each, nth) => each ?? (lane === 'answer' && other[nth] ? bar('accepted') : undefined));
    return laneOf(group, lane.replace(/^fault: .*/, 'fault'), filled(bars, others), filled(others, bars));
  });
}

const natural = new Intl.Collator('en', { numeric: true }).compare;

/** Urgent tasks first. */
function inOrder(left: Row, right: Row): number {
  const names: readonly string[] = priorities;
  const urgency = ({ cells }: Row): number => names.indexOf(cells.Priority ?? '');
  return urgency(right) - urgency(left) || natural(left.name, right.name);
}

const groupOrder = ['Client', 'Faults', 'Cluster', 'Catalog', 'a backend', 'Tasks', 'Jobs', 'Bucket'];

function byGroup(left: Lane, right: Lane): number {
  const place = ({ group }: Lane): number => groupOrder.indexOf(groupOrder.includes(group) ? group : 'a backend');
  return place(left) - place(right) || natural(left.group, right.group);
}
