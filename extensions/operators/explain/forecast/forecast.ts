import { suffers } from '../../../../model/replication/backendFaults.ts';
import { isDestination, pathsFor } from '../../../../model/replication/choices/destinations.ts';
import { healthyReplicas } from '../../../../model/replication/choices/sources.ts';
import { backendById, tabletAt } from '../../../../model/replication/draft.ts';
import { diagnosisOf } from '../../../../model/replication/facts.ts';
import { referenceRules } from '../../../../model/replication/rules.ts';
import {
  type Backend,
  type Config,
  isAvailable,
  type State,
  type Tablet,
} from '../../../../model/replication/state.ts';
import { step } from '../../../../model/replication/step.ts';
import { bytesToPlace } from '../../../../model/replication/usage.ts';
import type { Command } from '../../../../model/scenario.ts';
import { targetsOf } from '../../../../model/writeQuorum/loads.ts';
import type { Act, Cause, Harm } from '../problem.ts';
import { distinct, idsOf } from '../words.ts';
import { type Case, NOW_MS, opened, stateOf, TABLE, VISIBLE } from './cases.ts';

/*
 * No rule is written down here. The model is left to itself until the tablet is well or nothing more can happen. If it stays unwell, each
 * thing that an operator could do is tried on it. Those that help are the remedies, and the first of them tells the cause.
 */

/** Something that an operator does, in the commands of the model. */
export interface Measure {
  readonly act: Act;
  /** What stood in the way, if this helps. */
  readonly cause: Cause;
  readonly backends: readonly number[];
  readonly count?: number;
  readonly commands: readonly Command[];
}

/** What becomes of a tablet. */
export interface Forecast {
  readonly cause: Cause;
  readonly harm: Harm;
  /** As the checker calls it now. */
  readonly status: string;
  /** After how long it is well by itself, apart from the time that copying takes. */
  readonly inMs?: number;
  /** It gets well only once a committed load is visible, which other tablets may hold up. */
  readonly needsLoad?: boolean;
  /** What its task says for now, if that has to wait although the tablet gets well. */
  readonly waitsWith?: string | undefined;
  /** Left alone, the rules remove the complete replicas that lie on dead backends. */
  readonly losesSource?: boolean;
  readonly cures: readonly (readonly Measure[])[];
}

/** What the model makes of a case; undefined when nothing is wrong with it. */
export function forecastOf(given: Case, config: Config): Forecast | undefined {
  const state = stateOf(given, forForecasts(config));
  if (isWell(state) || isOnlyPublishing(state)) return undefined;
  const now = { harm: harmIn(state, given), status: diagnosisOf(opened(state), tabletIn(state))?.status ?? '' };
  const inMs = wellAfterMs(state);
  if (inMs !== undefined) {
    const needsLoad = given.waitingLoads > 0 && wellAfterMs({ ...state, loads: [] }) === undefined;
    return { ...now, cause: 'repair-under-way', inMs, needsLoad, waitsWith: messageNow(state), cures: [] };
  }
  const cures = helping(measuresFor(state), (taken) => wellAfterMs(after(state, taken, 0)) !== undefined);
  if (now.harm !== 'unreadable') return { ...now, cause: cures[0]?.[0]?.cause ?? 'undecided', cures };
  if (!comesBack(state)) return { ...now, cause: 'no-complete-replica', cures };
  const losesSource = !comesBack(after(state, [], ROUNDS * state.config.checkerIntervalMs));
  return { ...now, cause: 'source-on-dead-backend', losesSource, cures };
}

function messageNow(state: State): string | undefined {
  const { config } = state;
  const [task] = after({ ...state, config: { ...config, repairDelayMs: 0 } }, [], config.checkerIntervalMs).pending;
  return task?.message || undefined;
}

function comesBack(state: State): boolean {
  return hasSource(after(state, [startBackends(state)], state.config.heartbeatIntervalMs));
}

/** So many rounds of the checker see any repair through. Where they would not outlast the delays, the rounds are made longer. */
const ROUNDS = 100;
const ROUNDS_OF_WORK = 20;

/** One tablet says nothing about balance, nor about when a backend is empty. */
function forForecasts(config: Config): Config {
  const delaysMs = config.backendDownToleranceMs + 10 * config.repairDelayMs;
  const checkerIntervalMs = Math.max(
    config.checkerIntervalMs,
    Math.ceil(delaysMs / (ROUNDS - ROUNDS_OF_WORK) / 20_000) * 20_000,
  );
  const unhurried = { priorityAgingMs: NOW_MS, cloneTimeoutMinMs: NOW_MS, cloneTimeoutMaxMs: NOW_MS };
  return { ...config, ...unhurried, checkerIntervalMs, disableBalance: true, dropsDecommissioned: false };
}

function wellAfterMs(start: State): number | undefined {
  let state = start;
  for (let round = 0; round < ROUNDS; round += 1) {
    state = after(state, [], state.config.checkerIntervalMs);
    if (isWell(state)) return state.nowMs - NOW_MS;
  }
  return undefined;
}

function after(start: State, measures: readonly Measure[], waitMs: number): State {
  const wait: Command = { do: 'advance', seconds: waitMs / 1000 };
  const commands = [...measures.flatMap((measure) => measure.commands), wait];
  return commands.reduce((state, command) => step(referenceRules, state, command, () => 0).state, start);
}

function tabletIn(state: State): Tablet {
  const tablet = tabletAt(opened(state), 0);
  if (tablet === undefined) throw new RangeError('a case has one tablet');
  return tablet;
}

/** A backend that has only just died does not make its tablets unhealthy yet, but it will. */
function isWell(state: State): boolean {
  const tablet = tabletIn(state);
  const areAlive = tablet.replicas.every(({ backendId }) => backendById(state, backendId)?.alive === true);
  return areAlive && state.loads.length === 0 && diagnosisOf(opened(state), tablet)?.status === 'HEALTHY';
}

/** A load that has its quorum here waits for another tablet, or was caught in the middle. */
function isOnlyPublishing(state: State): boolean {
  if (state.loads.length === 0) return false;
  const next = after(state, [], state.config.schedulerIntervalMs);
  return isWell(next) || (isWell({ ...state, loads: [] }) && next.loads.length < state.loads.length);
}

function hasSource(state: State): boolean {
  return healthyReplicas(opened(state), tabletIn(state), VISIBLE).length > 0;
}

function harmIn(state: State, { replicationNum, writeQuorum, waitingLoads }: Case): Harm {
  if (!hasSource(state)) return 'unreadable';
  const { rules } = opened(state);
  const counting = targetsOf(opened(state), tabletIn(state)).filter((replica) => rules.countsAsSuccess(replica));
  if (!rules.admitsLoad(counting.length, rules.quorumSize(replicationNum, writeQuorum), replicationNum))
    return 'unwritable';
  return waitingLoads > 0 && after(state, [], state.config.schedulerIntervalMs).loads.length > 0
    ? 'invisible'
    : 'weakened';
}

/** Those that take away one obstacle come first. More backends help against several. */
function measuresFor(state: State): readonly Measure[] {
  const { backends, tables } = state;
  const wanted = tables[0]?.replicationNum ?? 0;
  const hosts = distinct(backends.filter(isAvailable).map(({ host }) => host)).length;
  const stalling = backends.filter((backend) => suffers(backend, 'publish stalls'));
  const leaving = backends.filter(({ decommissioned }) => decommissioned);
  const ending: readonly Command[] = tables[0]?.altering === true ? [{ do: 'endSchemaChange', table: TABLE }] : [];
  const added = Array.from(
    { length: Math.max(1, wanted - hosts) },
    (_, nth): Command => ({ do: 'addBackend', backend: `new${nth}` }),
  );
  const unlessShort = (cause: Cause): Cause => (hosts < wanted ? 'too-few-backends' : cause);
  const shortage = unlessShort(causeOfCrowding(state));
  const full = backends.filter((each) => lacksRoom(state, each));
  const measures: readonly Measure[] = [
    onEach('mend backends', 'load-not-published', stalling, ({ name }) => [
      { do: 'stallPublish', backend: name, on: false },
    ]),
    { act: 'end schema change', cause: 'schema-change', backends: [], commands: ending },
    onEach('free disks', unlessShort('no-room'), full, emptyDisks),
    { ...startBackends(state), cause: unlessShort(state.loads.length > 0 ? 'load-not-published' : 'backend-dead') },
    onEach('cancel decommission', shortage, leaving, ({ name }) => [{ do: 'cancelDecommission', backend: name }]),
    { act: 'add backends', cause: shortage, backends: [], count: added.length, commands: added },
  ];
  return measures.filter(({ commands }) => commands.length > 0);
}

/** Where a backend is free, one more replica helps for another reason: it completes the quorum of a load. */
function causeOfCrowding(state: State): Cause {
  const isFree = (backend: Backend) =>
    isAvailable(backend) && isDestination(opened(state), tabletIn(state), backend) && !lacksRoom(state, backend);
  if (!state.backends.some(isFree)) return 'no-free-backend';
  return state.loads.length > 0 ? 'load-not-published' : 'undecided';
}

function onEach(
  act: Act,
  cause: Cause,
  backends: readonly Backend[],
  commandsFor: (backend: Backend) => readonly Command[],
): Measure {
  return { act, cause, backends: idsOf(backends), commands: backends.flatMap(commandsFor) };
}

function startBackends({ backends }: State): Measure {
  const dead = backends.filter(({ alive }) => !alive);
  return onEach('start backends', 'backend-dead', dead, ({ name }) => [{ do: 'restartBackend', backend: name }]);
}

function lacksRoom(state: State, backend: Backend): boolean {
  const bytes = bytesToPlace(tabletIn(state), { visibleVersion: VISIBLE });
  return isAvailable(backend) && pathsFor(opened(state), backend, bytes).length === 0;
}

function emptyDisks({ name: backend, disks }: Backend): readonly Command[] {
  return disks.map(({ online }, disk) =>
    online ? { do: 'fillDisk', backend, disk, usedBytes: 0 } : { do: 'replaceDisk', backend, disk },
  );
}

/** Each that helps alone. If none does, the fewest that help together; later ones are given up first. */
export function helping<T>(all: readonly T[], helps: (taken: readonly T[]) => boolean): readonly (readonly T[])[] {
  const alone = all.map((one) => [one]).filter(helps);
  if (alone.length > 0 || !helps(all)) return alone;
  const fewest = all.reduceRight((kept, one) => {
    const others = kept.filter((other) => other !== one);
    return helps(others) ? others : kept;
  }, all);
  return [fewest];
}
