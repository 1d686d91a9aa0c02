import { grouped } from '../../../model/lists.ts';
import { memoized } from '../../../model/memo.ts';
import type { Evidence } from '../evidence/evidence.ts';
import type { SeenTablet } from '../evidence/tablets.ts';
import { type Cause, type Harm, harms } from '../problem.ts';
import { distinct } from '../words.ts';
import type { Case } from './cases.ts';
import { type BackendState, NOW_MS } from './cluster.ts';
import { type Forecast, forecastOf } from './forecast.ts';
import { createReadings, type Readings } from './readings.ts';

/** A tablet with something wrong, and what the model makes of each way to read its rows. */
export interface Examined extends Readings {
  readonly tablet: SeenTablet;
  readonly forecasts: readonly Forecast[];
  /** The cause that all readings have; otherwise `undecided`. */
  readonly cause: Cause;
  /** The least harm that they have. */
  readonly harm: Harm;
}

/** What became of the tablets of which all replicas were shown. */
export interface Examination {
  readonly unwell: readonly Examined[];
  readonly well: ReadonlySet<number>;
}

/** Asks the model about every tablet of which all replicas were shown. Tablets that are alike are one question. */
export function examine(evidence: Evidence): Examination {
  const [readingsOf, forecast] = [createReadings(evidence), createForecasts(evidence)];
  const outcomeOf = memoized((readings: Readings) => outcomeIn(readings.cases.map(forecast)));
  const unwell: Examined[] = [];
  const well = new Set<number>();
  for (const tablet of evidence.tablets.values()) {
    if (!tablet.isWhole) continue;
    const readings = readingsOf(tablet);
    const { forecasts, cause, harm } = outcomeOf(readings);
    if (forecasts.length === 0) well.add(tablet.id);
    else unwell.push({ cases: readings.cases, gaps: readings.gaps, tablet, forecasts, cause, harm });
  }
  return { unwell, well };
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
  const apart = new Set(special.map(({ id }) => id));
  const kindOf = ({ id, alive, decommissioned, downMs = NOW_MS, row }: BackendState): string => {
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
