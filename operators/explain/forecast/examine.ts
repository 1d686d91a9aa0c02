import { ALTERING } from '../../../model/replication/scheduler.ts';
import { grouped } from '../../../model/util/lists.ts';
import { memoized, memoizedByValue } from '../../../model/util/memo.ts';
import {
  type Evidence,
  type Home,
  has,
  type Liveness,
  MOST_REPLICAS,
  mayBeSame,
  mediumNamed,
  type Placed,
  replicationNumOf,
  type SeenReplica,
  type SeenTablet,
  says,
  versionOf,
} from '../evidence/index.ts';
import { type Cause, type Harm, harms } from '../problem.ts';
import { distinct, idsOf } from '../words.ts';
import { type BackendState, type Case, caseReplica, NOW_MS } from './cases.ts';
import { type Forecast, forecastOf } from './forecast.ts';

/** A tablet with something wrong, and what the model makes of each way to read its rows. */
export interface Examined extends Readings {
  readonly tablet: SeenTablet;
  readonly forecasts: readonly Forecast[];
  readonly cause: Cause;
  /** The least harm that they have. */
  readonly harm: Harm;
}

/** The evidence, and what became of the tablets of which all replicas were shown. */
export interface Known extends Evidence {
  readonly unwell: readonly Examined[];
  readonly well: ReadonlySet<number>;
  /** Those of `well` that may lack a replica: neither their partition, their status nor the statistic tells. */
  readonly uncounted: ReadonlySet<number>;
}

/** Asks the model about every tablet of which all replicas were shown. Tablets that are alike are one question. */
export function examine(evidence: Evidence): Known {
  const [readingsOf, forecast] = [createReadings(evidence), createForecasts(evidence)];
  const outcomeOf = memoized((readings: Readings) => outcomeIn(readings.cases.map(forecast)));
  const unwell: Examined[] = [];
  const [well, uncounted] = [new Set<number>(), new Set<number>()];
  const areAllHealthy = evidence.statistic.tablets !== undefined && evidence.statistic.unhealthy === 0;
  for (const tablet of evidence.tablets.values()) {
    if (!tablet.isWhole) continue;
    const readings = readingsOf(tablet);
    const { forecasts, cause, harm } = outcomeOf(readings);
    if (forecasts.length === 0) well.add(tablet.id);
    else unwell.push({ cases: readings.cases, gaps: readings.gaps, tablet, forecasts, cause, harm });
    const isCounted = areAllHealthy || !readings.gaps.includes('replicationNum') || has(tablet.sheet, 'Status');
    if (well.has(tablet.id) && !isCounted) uncounted.add(tablet.id);
  }
  return { ...evidence, unwell, well, uncounted };
}

/** It has no forecast if the first reading, which is the likeliest, is well. */
function outcomeIn(all: readonly (Forecast | undefined)[]): Pick<Examined, 'forecasts' | 'cause' | 'harm'> {
  const forecasts = all[0] === undefined ? [] : all.filter((each) => each !== undefined);
  const [cause = 'undecided', ...others] = distinct(forecasts.map((each) => each.cause));
  const harm = harms.findLast((each) => forecasts.some((forecast) => forecast.harm === each)) ?? 'weakened';
  return { forecasts, cause: others.length > 0 ? 'undecided' : cause, harm };
}

/** Backends that have room and a host of their own may change places with those in the same state. */
function createForecasts({ config, backends }: Evidence): (given: Case) => Forecast | undefined {
  const onHost = grouped(backends, ({ host, id }) => host ?? id);
  const special = backends.filter(({ host, id, space, disks }) => {
    const isFilling = space !== undefined && space.freeBytes < space.totalBytes * (1.02 - config.diskLimit.share);
    return isFilling || disks.some(({ isOnline }) => !isOnline) || (onHost.get(host ?? id)?.length ?? 0) > 1;
  });
  const apart = new Set(idsOf(special));
  const kindOf = ({ id, alive, decommissioned, downMs = NOW_MS, row }: BackendState) => {
    // Remedies name a dead or leaving backend. One that is not listed is known to the cases of its own tablets only.
    const isNamed = apart.has(id) || (row === undefined && (!alive || decommissioned));
    const silentMs = alive ? -1 : Math.min(downMs, config.backendDownToleranceMs + 1);
    return `${isNamed ? id : ''} ${silentMs} ${decommissioned}`;
  };
  const known = new Map<string, Forecast | undefined>();
  return (given) => {
    const key = keyOf(given, kindOf);
    if (!known.has(key)) known.set(key, forecastOf(given, config));
    return known.get(key);
  };
}

function keyOf(given: Case, kindOf: (backend: BackendState) => string): string {
  const { backends, replicas, replicationNum, writeQuorum, altering, medium, bytes, waitingLoads } = given;
  const places = replicas.map(({ backendId, version, lastFailedVersion, state, bad, setBadForce }) => {
    const backend = backends.find(({ id }) => id === backendId);
    const name = waitingLoads > 0 ? backendId : '';
    return `${name} ${backend && kindOf(backend)} ${version} ${lastFailedVersion} ${state} ${bad} ${setBadForce}`;
  });
  return [backends.length, replicationNum, writeQuorum, altering, medium, bytes, waitingLoads, places].join();
}

/** What the text leaves open about a tablet. */
export type Gap = 'replicationNum' | 'writeQuorum' | 'tableState';

/** The cases that the rows of a tablet may stand for. A cause is named only if all of them have it. */
interface Readings {
  readonly cases: readonly [Case, ...Case[]];
  readonly gaps: readonly Gap[];
}

interface Surroundings extends Pick<Evidence['catalog'], 'partitions' | 'unpublished'> {
  readonly writeQuorum: Case['writeQuorum'] | undefined;
  readonly tableState: string | undefined;
}

/** Where there are more kinds of tablets, as on many backends, few are alike. */
const MOST_KEPT = 1_000;

/** Finds the readings of tablets. Many have one home, which is looked up once. Tablets that are alike get the same object. */
function createReadings(evidence: Evidence): (tablet: SeenTablet) => Readings {
  const aroundKey = memoizedByValue((key: string) => surroundingsOf(evidence, JSON.parse(key)));
  const around = memoized((home: Home) => aroundKey(JSON.stringify(home)));
  const known = new Map<string, Readings>();
  return (tablet) => {
    const shown = shownOf(evidence, tablet, around(tablet.home));
    const key = JSON.stringify(shown);
    const readings = known.get(key) ?? readingsOf(evidence, shown);
    if (known.size < MOST_KEPT) known.set(key, readings);
    return readings;
  };
}

function surroundingsOf({ catalog }: Evidence, home: Home): Surroundings {
  const at = <T extends Placed>(all: readonly T[]): readonly T[] => all.filter((each) => mayBeSame(each.home, home));
  const named = <T extends Placed>(all: readonly T[]): readonly T[] =>
    at(all).filter((each) => isNamedIn(each.home, home));
  const partitions = at(catalog.partitions);
  // An error names no table. Partitions tell nothing of its tablet if it may be of a table whose own were not shown.
  const mayLieElsewhere = at([...catalog.tables, ...catalog.quorums]).some(
    (table) => !partitions.some((each) => mayBeSame(each.home, table.home)),
  );
  return {
    partitions: mayLieElsewhere ? [] : partitions,
    writeQuorum: named(catalog.quorums).at(-1)?.writeQuorum,
    tableState: named(catalog.tables).at(-1)?.row.word('State'),
    unpublished: catalog.unpublished && at(catalog.unpublished),
  };
}

function isNamedIn(one: Home, other: Home): boolean {
  return (['table', 'tableId'] as const).some((part) => one[part] !== undefined && other[part] !== undefined);
}

function agreed<T>(values: readonly T[]): T | undefined {
  return distinct(values).length === 1 ? values[0] : undefined;
}

/** All that the readings of a tablet depend on. */
interface Shown {
  readonly given: Omit<Case, 'backends' | 'replicationNum'>;
  readonly numbers: readonly number[];
  /** Its backends that the list lacks, if that may be cut. */
  readonly unlisted: readonly Pick<SeenReplica, 'backendId' | 'liveness'>[];
  readonly gaps: readonly Gap[];
}

function shownOf(evidence: Evidence, tablet: SeenTablet, around: Surroundings): Shown {
  const { backends, hasAllBackends } = evidence;
  // The model begins an unfinished clone anew.
  const seen = tablet.replicas.filter(({ state }) => state !== 'CLONE');
  const shownNum = agreed(around.partitions.map(replicationNumOf));
  const wanted = tablet.missing > 0 ? tablet.replicas.length + tablet.missing : shownNum;
  const gaps: readonly (Gap | false)[] = [
    wanted === undefined && 'replicationNum',
    around.writeQuorum === undefined && 'writeQuorum',
    around.tableState === undefined && 'tableState',
  ];
  const unlisted = hasAllBackends ? [] : seen.filter(({ backendId }) => !backends.some(({ id }) => id === backendId));
  return {
    given: caseOf(evidence, tablet, seen, around),
    numbers: wanted === undefined ? numbersFor(evidence, tablet, seen) : [wanted],
    unlisted: unlisted.map(({ backendId, liveness }) => ({ backendId, liveness })),
    gaps: gaps.filter((gap) => gap !== false),
  };
}

function readingsOf(evidence: Evidence, { given, numbers, unlisted, gaps }: Shown): Readings {
  const clusters = clustersFor(evidence, unlisted);
  const [first, ...others] = numbers
    .map((wanted) => Math.min(wanted, MOST_REPLICAS))
    .flatMap((replicationNum) => clusters.map((backends) => ({ backends, replicationNum, ...given })));
  if (first === undefined) throw new RangeError('every tablet has a reading');
  return { cases: [first, ...others], gaps };
}

function caseOf(evidence: Evidence, tablet: SeenTablet, seen: readonly SeenReplica[], around: Surroundings) {
  const visibleVersion = visibleVersionOf(tablet, around);
  const task = evidence.tasks.get(tablet.id)?.at(-1);
  const saidAltering = task !== undefined && says(task, ALTERING);
  const medium = agreed(around.partitions.map(({ row }) => row.text('StorageMedium'))) ?? task?.row.text('Medium');
  return {
    replicas: seen.map((replica) => caseReplica(replica, visibleVersion)),
    writeQuorum: around.writeQuorum ?? 'MAJORITY',
    altering: around.tableState === undefined ? saidAltering : around.tableState !== 'NORMAL',
    medium: mediumNamed(medium) ?? 'HDD',
    // Up to the next power of two, so that tablets of about one size are one case.
    bytes: 2 ** Math.ceil(Math.log2(Math.max(1, ...seen.map(({ row }) => row.bytes('DataSize') ?? 0)))),
    waitingLoads: waitingLoadsOf(tablet, around, visibleVersion),
  };
}

function newestOf({ replicas }: SeenTablet): number {
  return Math.max(1, ...replicas.map(({ state, version }) => (state === 'CLONE' ? 1 : version)));
}

/** Rows of a whole table do not name their partition. Then the version that waits must be theirs, and no other partition's. */
function waitingLoadsOf(tablet: SeenTablet, { partitions, unpublished }: Surroundings, visibleVersion: number): number {
  const isAhead = newestOf(tablet) > (tablet.visibleVersion ?? Infinity);
  if (unpublished === undefined) return Number(isAhead);
  const own = unpublished.filter((each) => each.visibleVersion === visibleVersion);
  const alike = partitions.filter((each) => versionOf(each) === visibleVersion);
  const isSure = tablet.home.partition !== undefined || isAhead || alike.length <= own.length;
  return own[0] === undefined || !isSure ? 0 : Math.min(2, own[0].committedVersion - visibleVersion);
}

/** Loads go on between two statements. So a version that was shown later is believed only as far as a replica has it. */
function visibleVersionOf(tablet: SeenTablet, { partitions, unpublished = [] }: Surroundings): number {
  const newest = newestOf(tablet);
  const shown = agreed(partitions.map(versionOf)) ?? agreed(unpublished.map(versionOf)) ?? newest;
  const wasEarlier = partitions.length > 0 && partitions.every(({ row }) => row.sheet.line < tablet.sheet.line);
  return tablet.visibleVersion ?? (wasEarlier ? shown : Math.min(shown, newest));
}

/** A replica too many is removed at once, so that a tablet is taken to want those that it has. More than usual may be one too many. */
function numbersFor({ config, tasks }: Evidence, { id }: SeenTablet, seen: readonly SeenReplica[]): readonly number[] {
  const staying = seen.filter(({ state }) => state !== 'DECOMMISSION').length;
  const task = tasks.get(id)?.at(-1);
  const isSurplus = task?.status === 'REDUNDANT' && task.state === 'PENDING' && staying === seen.length;
  const own = Math.max(1, isSurplus ? staying - 1 : staying);
  return own > config.defaultReplicationNum ? [own, own - 1] : [own];
}

/** Without the whole list of backends there may or may not be a spare one, and one that is shown as DEAD may be leaving or gone. */
function clustersFor({ backends, hasAllBackends }: Evidence, unlisted: Shown['unlisted']): readonly Case['backends'][] {
  if (hasAllBackends) return [backends];
  const isOpen = unlisted.some(({ liveness }) => liveness === 'unavailable');
  const meanings: readonly Liveness[] = isOpen ? ['dead', 'leaving', 'dropped'] : ['dead'];
  return meanings.flatMap((meaning) => {
    const holders = unlisted.flatMap(({ backendId, liveness }) =>
      holder(backendId, liveness === 'unavailable' ? meaning : liveness),
    );
    return [[], spares].map((free) => [...backends, ...holders, ...free]);
  });
}

const spares: readonly BackendState[] = [-2, -3, -4].map((id) => ({ id, alive: true, decommissioned: false }));

function holder(id: number, liveness: Liveness | undefined): readonly BackendState[] {
  return liveness === 'dropped' ? [] : [{ id, alive: liveness !== 'dead', decommissioned: liveness === 'leaving' }];
}
