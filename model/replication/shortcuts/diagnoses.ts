import { memoizedLatest } from '../../util/memo.ts';
import { diagnose } from '../decisions/health.ts';
import type { BackendFacts, Diagnosis } from '../decisions/healthFacts.ts';
import { backendById, type Draft } from '../draft.ts';
import type { State, Tablet } from '../state.ts';

/**
 * A diagnosis by the reference, with everything that it depends on. The checker and the scheduler ask about the same tablets in
 * every round, and mostly nothing has changed.
 */
interface Kept extends Pick<State, 'tables' | 'backends' | 'config'> {
  readonly tablet: Tablet;
  readonly fromMs: number;
  readonly untilMs: number;
  readonly diagnosis: Diagnosis;
}

/** Tablets share these places by their ordinals, so memory stays bounded. */
const PLACES = 128;
const kept = new Array<Kept | undefined>(PLACES).fill(undefined);

type Diagnose = (draft: Pick<Draft, 'rules' | 'state'>, tablet: Tablet) => Diagnosis | undefined;

/** Gives what `find` gives, without asking it again while nothing has changed. */
export function rememberingDiagnoses(find: Diagnose): Diagnose {
  return (draft, tablet) => {
    // Another diagnosis than the reference's may depend on the time in any way.
    if (draft.rules.diagnose !== diagnose) return find(draft, tablet);
    const known = knownDiagnosis(draft.state, tablet);
    if (known !== undefined) return known;
    const diagnosis = find(draft, tablet);
    if (diagnosis !== undefined) keepDiagnosis(draft.state, tablet, diagnosis);
    return diagnosis;
  };
}

type FactsOfBackends = (state: State) => readonly BackendFacts[];

/** The same for the facts of all backends: a round judges many tablets at the same moment. */
export function rememberingBackendFacts(find: FactsOfBackends): FactsOfBackends {
  let latest: (Pick<State, 'backends' | 'nowMs'> & { readonly facts: readonly BackendFacts[] }) | undefined;
  return (state) => {
    const { backends, nowMs } = state;
    if (latest?.backends !== backends || (latest.nowMs !== nowMs && !areAllAlive(backends))) {
      latest = { backends, nowMs, facts: find(state) };
    }
    return latest.facts;
  };
}

/** The diagnosis that was kept for this tablet, if it still holds. */
function knownDiagnosis({ tables, backends, config, nowMs }: State, tablet: Tablet): Diagnosis | undefined {
  const entry = kept[tablet.ordinal % PLACES];
  if (entry === undefined || !isAlike(entry.tablet, tablet)) return undefined;
  const isSameCluster = entry.tables === tables && entry.backends === backends && entry.config === config;
  return isSameCluster && entry.fromMs <= nowMs && nowMs < entry.untilMs ? entry.diagnosis : undefined;
}

/** Keeps what the reference has found of a tablet in this state. */
function keepDiagnosis(state: State, tablet: Tablet, diagnosis: Diagnosis): void {
  const { tables, backends, config, nowMs: fromMs } = state;
  kept[tablet.ordinal % PLACES] = {
    tablet,
    tables,
    backends,
    config,
    fromMs,
    untilMs: expiryMs(state, tablet),
    diagnosis,
  };
}

function isAlike(one: Tablet, other: Tablet): boolean {
  return one.replicas === other.replicas && one.tableId === other.tableId && one.partition === other.partition;
}

/** Time alone changes a diagnosis when a mark for further repair ends, and when a backend has been silent for too long. */
function expiryMs(state: State, { replicas }: Tablet): number {
  const { nowMs, config } = state;
  const hasSilent = !areAllAlive(state.backends);
  let soonestMs = Number.POSITIVE_INFINITY;
  for (const { backendId, furtherRepairUntilMs } of replicas) {
    const backend = hasSilent ? backendById(state, backendId) : undefined;
    const deadMs = backend?.alive === false ? backend.lastHeartbeatMs + config.backendDownToleranceMs : -1;
    if (deadMs >= nowMs) soonestMs = Math.min(soonestMs, deadMs);
    if (furtherRepairUntilMs >= nowMs) soonestMs = Math.min(soonestMs, furtherRepairUntilMs);
  }
  return soonestMs;
}

/** Whether every backend is believed to be alive. */
const areAllAlive = memoizedLatest((backends: State['backends']) => backends.every(({ alive }) => alive));
