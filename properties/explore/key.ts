import { missedHeartbeats } from '../../model/replication/backends.ts';
import { hasLoadNews } from '../../model/replication/balancing/statistics.ts';
import type { Backend, Config, State } from '../../model/replication/state.ts';
import { addPrint, type Fingerprint, mix, mixPrint, mixText, newFingerprint, restart } from './fingerprint.ts';
import type { Frame } from './frame.ts';
import type { History } from './history.ts';
import { mixHistory } from './keyHistory.ts';
import { mixLoads } from './keyLoads.ts';
import { mixPools, mixStatistics } from './keyPools.ts';
import { mixTables, mixTablets } from './keyTablets.ts';
import { mixTasks } from './keyTasks.ts';

/**
 * The canonical key of a state: equal for states that differ only in what can never matter again. That is the absolute
 * value of ids and times, the names of loads, the order of records, the list of ended tasks, what is counted from other parts, and
 * which of several interchangeable backends is which.
 *
 * @param spent what has been used of the scope's budgets.
 * @returns the frame's own print, which the next call overwrites.
 */
export function stateKey(frame: Frame, state: State, history: History, spent: number): Fingerprint {
  const { whole } = frame;
  restart(whole, spent);
  restart(frame.gone, 0);
  for (let nth = 0; nth < state.backends.length; nth += 1) mixBackend(frame, state, nth);
  mixClock(frame, state);
  mixTables(frame, state);
  mixTablets(frame, state, history);
  if (state.loads.length > 0) mixLoads(frame, state, history);
  mixTasks(frame, state);
  mixPools(frame, state);
  mixStatistics(frame, state);
  mixHistory(frame, state, history);
  return gathered(frame, state);
}

/** The sum forgets the order of backends; their classes are in their prints. */
function gathered(frame: Frame, { backends }: State): Fingerprint {
  const { whole, gone } = frame;
  mixPrint(whole, gone);
  for (let nth = 0; nth < backends.length; nth += 1) {
    const print = frame.backends[nth];
    if (print !== undefined) addPrint(whole, print);
  }
  return whole;
}

/** Daemons run at multiples of their periods, so the time of day matters as far as these; ids of times do not. */
function mixClock({ whole, roundMs }: Frame, state: State): void {
  mix(whole, state.nowMs % roundMs);
  const { statistics, config } = state;
  mix(whole, Math.min(state.nowMs - statistics.madeMs, config.statisticsIntervalMs));
  mix(whole, hasLoadNews(state) ? 1 : 0);
  mixPrint(whole, printOf(config));
  mix(whole, state.slotsPerPath);
}

const configPrints = new WeakMap<Config, Fingerprint>();

/** The print of all numbers in force. A configuration is shared by the states that follow it, so it is read once. */
function printOf(config: Config): Fingerprint {
  const known = configPrints.get(config);
  if (known !== undefined) return known;
  const print = newFingerprint();
  mixText(print, JSON.stringify({ ...config, others: undefined }));
  configPrints.set(config, print);
  return print;
}

function mixBackend(frame: Frame, state: State, nth: number): void {
  const print = frame.backends[nth];
  const backend = state.backends[nth];
  if (print === undefined || backend === undefined) return;
  restart(print, frame.classes.get(backend.name) ?? -1);
  mix(print, flagsOf(backend));
  mix(print, state.avoided.has(backend.id) ? 1 : 0);
  // How long it has been silent stops to matter once it is dead.
  const downMs = backend.alive ? 0 : state.nowMs - backend.lastHeartbeatMs;
  mix(print, Math.min(downMs, state.config.backendDownToleranceMs + 1));
  mix(print, backend.alive ? missedHeartbeats(state, backend) : 0);
  for (const disk of backend.disks) {
    mix(print, disk.usedBytes);
    mix(print, disk.online ? 1 : 0);
  }
}

function flagsOf({ running, alive, decommissioned, faults }: Backend): number {
  return (
    (running ? 1 : 0) |
    (alive ? 2 : 0) |
    (decommissioned ? 4 : 0) |
    (faults.writesFail ? 8 : 0) |
    (faults.clonesFail ? 16 : 0) |
    (faults.clonesStall ? 32 : 0) |
    (faults.publishStalls ? 64 : 0) |
    (faults.reportsTwice ? 128 : 0)
  );
}
