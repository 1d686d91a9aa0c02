import type { BackendView, Census, Observation, TabletView } from '../../../adapters/adapter.ts';
import type { MeasureName } from '../../../fixtures/documents.ts';
import { bytesAt, rowBytesIn } from '../../../model/replication/usage.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { countOf, grouped, spreadOf, sumOf } from '../../../model/util/lists.ts';
import type { TaskRow } from '../../../model/views/replication.ts';
import { Cluster, Tablets } from '../../../properties/questions/index.ts';
import type { Trace } from '../traces/trace.ts';
import type { Point } from '../types.ts';

/** A clone that has succeeded. */
interface Clone extends TaskRow {
  readonly bytes: number;
}

/** An observation, with the clones up to then. */
interface Sample {
  readonly seen: Observation;
  readonly clones: readonly Clone[];
}

/** What a build has shown over a scenario. */
export type Course = readonly (Census & Pick<Point, 'seconds'>)[];

interface Measure {
  readonly read: (census: Census) => number;
  readonly total: (curve: readonly Point[]) => number;
  /** A smaller difference is of no account, even if it is certain. */
  readonly slack: (seconds: number) => number;
  /** It is a price, which a build may pay for a better result. */
  readonly isCost?: true;
}

const measures: Record<MeasureName, Measure> = {
  unrepaired: { read: ({ lacking, leaving }) => lacking + leaving, total: lasting, slack: () => 0 },
  underReplication: { read: (census) => census.lacking, total: area, slack: (seconds) => seconds / 2 },
  draining: { read: (census) => census.leaving, total: area, slack: (seconds) => seconds / 2 },
  diskSpread: { read: (census) => census.diskSpread, total: lasting, slack: () => 3 },
  replicaSpread: { read: (census) => census.replicaSpread, total: lasting, slack: () => 2 },
  returns: { read: (census) => census.returns, total: last, slack: () => 2, isCost: true },
  timeToBalance: {
    read: (census) => census.moves,
    total: timeOfLastChange,
    slack: (seconds) => seconds / 10,
    isCost: true,
  },
  moves: { read: (census) => census.moves, total: last, slack: () => 3, isCost: true },
  bytes: { read: (census) => census.bytes, total: last, slack: () => 2 ** 30, isCost: true },
};

/** A build is clearly worse if it exceeds so many times the other's worst value, and the slack. */
const MARGIN = 1.25;

/** The samples of a trace: its start, and the end of each step. */
export function courseOf(scenario: Scenario, { looks }: Trace): Course {
  let clones: readonly Clone[] = [];
  return looks.map(({ seen, details }) => {
    const ended = seen.ended.filter(
      ({ State, SrcBe, DestBe }) => State === 'FINISHED' && SrcBe !== '-1' && DestBe !== '-1',
    );
    clones = [...clones, ...ended.map((task) => ({ ...task, bytes: bytesOf(task, seen, scenario) }))];
    return { ...(details?.census ?? censusOf({ seen, clones })), seconds: seen.nowMs / 1000 };
  });
}

function censusOf(sample: Sample): Census {
  return {
    lacking: lacking(sample),
    leaving: leaving(sample),
    diskSpread: diskSpread(sample),
    replicaSpread: replicaSpread(sample),
    moves: moves(sample),
    returns: returns(sample),
    bytes: sumOf(sample.clones.map(({ bytes }) => bytes)),
  };
}

/** What a measure is taken from, over time. */
export function curveOf(measure: MeasureName, course: Course): Point[] {
  return course.map((sample) => ({ seconds: sample.seconds, value: measures[measure].read(sample) }));
}

/** What a measure comes to. */
export function totalOf(measure: MeasureName, course: Course): number {
  return measures[measure].total(curveOf(measure, course));
}

/** Above this value a run is clearly worse than all of these. */
export function limitOf(measure: MeasureName, courses: readonly Course[]): number {
  const slackOf = (course: Course): number => measures[measure].slack(course.at(-1)?.seconds ?? 0);
  return Math.max(...courses.map((course) => MARGIN * totalOf(measure, course) + slackOf(course)));
}

/** Whether a measure is about the work that was done, and not about its result. */
export function isCost(measure: MeasureName): boolean {
  return measures[measure].isCost === true;
}

/** The views of tasks have no sizes, so a full clone counts with what the scenario has loaded into its tablet. */
function bytesOf({ TabletId, Status, VisibleVer }: TaskRow, seen: Observation, { commands }: Scenario): number {
  const tablet = Cluster.tabletWithId(seen, TabletId);
  const created = commands.findLast((each) => each.do === 'createTable' && each.table === tablet?.table);
  return created?.do !== 'createTable' || Status === 'VERSION_INCOMPLETE'
    ? 0
    : bytesAt(VisibleVer, rowBytesIn(tablet?.bucket ?? 0, created.rowBytes ?? 0, created.isSkewed));
}

function lacking({ seen }: Sample): number {
  const usable = (tablet: TabletView): number => countOf(Tablets.completeRows(tablet), ({ Status }) => Status === 'OK');
  return sumOf(Cluster.allTablets(seen).map((tablet) => Math.max(0, tablet.replicationNum - usable(tablet))));
}

function leaving({ seen }: Sample): number {
  return sumOf(replicaCounts(seen, ({ decommissioned }) => decommissioned));
}

function replicaSpread({ seen }: Sample): number {
  return spreadOf(replicaCounts(seen, isInService));
}

function replicaCounts(seen: Observation, isMeant: (backend: BackendView) => boolean): number[] {
  const tablets = Cluster.allTablets(seen);
  return seen.backends.filter(isMeant).map(({ id }) => Tablets.countOn(tablets, id));
}

/** In percentage points. No move evens out two media. */
function diskSpread({ seen }: Sample): number {
  const disks = seen.backends
    .filter(isInService)
    .flatMap(({ disks }) => disks.filter(({ online, totalBytes }) => online && totalBytes > 0));
  const media = [...grouped(disks, ({ medium }) => medium).values()];
  return Math.max(
    0,
    ...media.map((same) => spreadOf(same.map(({ freeBytes, totalBytes }) => (100 * freeBytes) / totalBytes))),
  );
}

function isInService({ alive, decommissioned }: BackendView): boolean {
  return alive && !decommissioned;
}

function moves({ clones }: Sample): number {
  return countOf(clones, ({ Type }) => Type === 'BALANCE');
}

function returns({ clones }: Sample): number {
  const left = new Set<string>();
  return countOf(
    clones.filter(({ Type }) => Type === 'BALANCE'),
    ({ TabletId, SrcBe, SrcPath, DestBe, DestPath }) =>
      left.add(`${TabletId} ${SrcBe} ${SrcPath}`).has(`${TabletId} ${DestBe} ${DestPath}`),
  );
}

function last(curve: readonly Point[]): number {
  return curve.at(-1)?.value ?? 0;
}

/** The least of the last quarter of the time, so that a move which is under way at the end does not count. */
function lasting(curve: readonly Point[]): number {
  const from = 0.75 * (curve.at(-1)?.seconds ?? 0);
  return Math.min(last(curve), ...curve.filter(({ seconds }) => seconds >= from).map(({ value }) => value));
}

function area(curve: readonly Point[]): number {
  const between = (to: Point, from = to): number => ((from.value + to.value) / 2) * (to.seconds - from.seconds);
  return sumOf(curve.map((point, nth) => between(point, curve[nth - 1])));
}

function timeOfLastChange(curve: readonly Point[]): number {
  return curve.find(({ value }) => value === last(curve))?.seconds ?? 0;
}
