import { ALTERING } from '../../../../model/replication/scheduler.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { memoizedByValue } from '../../../../model/util/memo.ts';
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
  type Snapshots,
  says,
  snapshotsIn,
  versionOf,
} from '../evidence/index.ts';
import { type Cause, type Harm, harms } from '../problem.ts';
import { distinct } from '../words.ts';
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
  readonly snapshots: Snapshots | undefined;
  readonly unwell: readonly Examined[];
  readonly well: ReadonlySet<number>;
  /** Those of `well` that may lack a replica: neither their partition, their status nor the statistic tells. */
  readonly uncounted: ReadonlySet<number>;
}

/** Asks the model about every tablet of which all replicas were shown. Tablets that are alike are one question. */
export function examine(evidence: Evidence): Known {
  const forecast = createForecasts(evidence);
  // Many tablets have one home, which is looked up once.
  const around = memoizedByValue((key: string) => surroundingsOf(evidence, JSON.parse(key)));
  const unwell: Examined[] = [];
  const [well, uncounted] = [new Set<number>(), new Set<number>()];
  const areAllHealthy = evidence.statistic.tablets !== undefined && evidence.statistic.unhealthy === 0;
  for (const tablet of evidence.tablets.values()) {
    if (!tablet.isWhole) continue;
    const readings = readingsOf(evidence, tablet, around(JSON.stringify(tablet.home)));
    // The first reading is the likeliest.
    if (forecast(readings.cases[0]) !== undefined) {
      unwell.push({ tablet, ...readings, ...outcomeIn(readings.cases.flatMap((each) => forecast(each) ?? [])) });
      continue;
    }
    well.add(tablet.id);
    if (!areAllHealthy && readings.gaps.replicationNum && !has(tablet.sheet, 'Status')) uncounted.add(tablet.id);
  }
  return {
    ...evidence,
    snapshots: evidence.tabletId === undefined ? snapshotsIn(evidence) : undefined,
    unwell,
    well,
    uncounted,
  };
}

function outcomeIn(forecasts: readonly Forecast[]): Pick<Examined, 'forecasts' | 'cause' | 'harm'> {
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
  const kindOf = ({ id, alive, decommissioned, downMs = NOW_MS, row }: BackendState) => {
    // Remedies name a dead or leaving backend. One that is not listed is known to the cases of its own tablets only.
    const isNamed = special.some((each) => each.id === id) || (row === undefined && (!alive || decommissioned));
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

function keyOf({ backends, replicas, ...table }: Case, kindOf: (backend: BackendState) => string): string {
  const places = replicas.map(({ backendId, ...replica }) => {
    const backend = backends.find(({ id }) => id === backendId);
    return [table.waitingLoads > 0 && backendId, backend && kindOf(backend), Object.values(replica)];
  });
  return [backends.length, Object.values(table), places].join();
}

/** What the text leaves open about a tablet. */
export type Gap = 'replicationNum' | 'writeQuorum' | 'tableState';

/** The cases that the rows of a tablet may stand for. A cause is named only if all of them have it. */
interface Readings {
  readonly cases: readonly [Case, ...Case[]];
  readonly gaps: Readonly<Record<Gap, boolean>>;
}

type Surroundings = ReturnType<typeof surroundingsOf>;

function surroundingsOf({ catalog }: Evidence, home: Home) {
  const at = <T extends Placed>(all: readonly T[]): readonly T[] => all.filter((each) => mayBeSame(each.home, home));
  const isNamed = (other: Home) => (home.table && other.table) || (home.tableId && other.tableId);
  const named = <T extends Placed>(all: readonly T[]) => at(all).findLast((each) => isNamed(each.home));
  const partitions = at(catalog.partitions);
  // An error names no table. Partitions tell nothing of its tablet if it may be of a table whose own were not shown.
  const mayLieElsewhere = at([...catalog.tables, ...catalog.quorums]).some(
    (table) => !partitions.some((each) => mayBeSame(each.home, table.home)),
  );
  return {
    partitions: mayLieElsewhere ? [] : partitions,
    writeQuorum: named(catalog.quorums)?.writeQuorum,
    tableState: named(catalog.tables)?.row.word('State'),
    unpublished: catalog.unpublished && at(catalog.unpublished),
  };
}

function agreed<T>(values: readonly T[]): T | undefined {
  return distinct(values).length === 1 ? values[0] : undefined;
}

function readingsOf(evidence: Evidence, tablet: SeenTablet, around: Surroundings): Readings {
  // The model begins an unfinished clone anew.
  const seen = tablet.replicas.filter(({ state }) => state !== 'CLONE');
  const shownNum = agreed(around.partitions.map(replicationNumOf));
  const wanted = tablet.missing > 0 ? tablet.replicas.length + tablet.missing : shownNum;
  const given = caseOf(evidence, tablet, seen, around);
  const [first, ...others] = (
    wanted === undefined ? numbersFor(evidence, tablet, seen) : [Math.min(wanted, MOST_REPLICAS)]
  ).flatMap((replicationNum) =>
    clustersFor(evidence, seen).map((backends) => ({ backends, replicationNum, ...given })),
  );
  if (first === undefined) throw new RangeError('every tablet has a reading');
  const gaps = { replicationNum: !wanted, writeQuorum: !around.writeQuorum, tableState: !around.tableState };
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
function clustersFor({ backends, hasAllBackends }: Evidence, seen: readonly SeenReplica[]): Case['backends'][] {
  if (hasAllBackends) return [backends];
  const unlisted = seen.filter(({ backendId }) => !backends.some(({ id }) => id === backendId));
  const isOpen = unlisted.some(({ liveness }) => liveness === 'unavailable');
  const meanings: readonly Liveness[] = isOpen ? ['dead', 'leaving', 'dropped'] : ['dead'];
  return meanings.flatMap((meaning) => {
    const holders = unlisted.flatMap(({ backendId: id, liveness }) => {
      const state = liveness === 'unavailable' ? meaning : liveness;
      return state === 'dropped' ? [] : { id, alive: state !== 'dead', decommissioned: state === 'leaving' };
    });
    return [[], spares].map((free) => [...backends, ...holders, ...free]);
  });
}

const spares: readonly BackendState[] = [-2, -3, -4].map((id) => ({ id, alive: true, decommissioned: false }));
