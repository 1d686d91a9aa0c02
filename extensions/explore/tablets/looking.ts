import type { Observation } from '../../../adapters/adapter.ts';
import { firstObservation, nextObservation, noTouch, scheduledIds } from '../../../adapters/views.ts';
import type { Backend, State } from '../../../model/replication/state.ts';
import { at, emptyVector } from '../../../model/util/vector.ts';

/** What a client sees before anything has happened. */
export function firstLook(state: State): Observation {
  return firstObservation(state, new Map());
}

/** What a client sees of a state. Rows are reused from `look`, which shows another state of the same search. */
export function lookAt(state: State, shown: State, look: Observation): Observation {
  const isSameTablets =
    state.tablets === shown.tablets && state.tables === shown.tables && state.backends === shown.backends;
  if (isSameTablets) return atRest(nextObservation(state, shown, look, noTouch));
  const ordinals: number[] = [];
  for (let ordinal = 0; ordinal < state.tablets.size; ordinal += 1) ordinals.push(ordinal);
  const hasSameIds =
    state.tablets.size === shown.tablets.size &&
    ordinals.every((ordinal) => at(state.tablets, ordinal)?.id === at(shown.tablets, ordinal)?.id);
  const base = hasSameIds
    ? look
    : { ...look, tablets: emptyVector<undefined>(), indices: indicesOf(state), scheduled: scheduledIds(state) };
  return atRest(nextObservation(state, shown, base, ordinals));
}

/**
 * What a client sees after a step: the very same as before where the step is one that no client can see. Unlike within one
 * run, tablets of different branches may have the same ids.
 *
 * @param previous what it saw before, at rest.
 */
export function nextLook(state: State, shown: State, previous: Observation, touched: ReadonlySet<number>): Observation {
  if (touched.size === 0 && isInvisible(state, shown)) return previous;
  const look = nextObservation(state, shown, previous, touched.size === 0 ? noTouch : [...touched]);
  return state.tablets.size === shown.tablets.size ? look : { ...look, indices: indicesOf(state) };
}

/** Whether a client sees nothing of what has changed, if no tablet was touched. */
export function isInvisible(state: State, shown: State): boolean {
  return (
    state.nowMs === shown.nowMs &&
    state.tables === shown.tables &&
    state.pending === shown.pending &&
    state.running === shown.running &&
    state.history === shown.history &&
    state.scheduled === shown.scheduled &&
    state.slots === shown.slots &&
    state.hints === shown.hints &&
    state.statistics === shown.statistics &&
    (state.backends === shown.backends || lookAlike(state.backends, shown.backends))
  );
}

/** Whether a client sees the same of the backends: whether they run and which faults they have shows later. */
function lookAlike(backends: readonly Backend[], shown: readonly Backend[]): boolean {
  if (backends.length !== shown.length) return false;
  for (let nth = 0; nth < backends.length; nth += 1) {
    const is = backends[nth];
    const was = shown[nth];
    if (is === was) continue;
    if (is?.id !== was?.id || is?.alive !== was?.alive) return false;
    if (is?.decommissioned !== was?.decommissioned || is?.disks !== was?.disks) return false;
  }
  return true;
}

function indicesOf({ tablets }: State): ReadonlyMap<string, number> {
  const indices = new Map<string, number>();
  for (let ordinal = 0; ordinal < tablets.size; ordinal += 1) {
    const tablet = at(tablets, ordinal);
    if (tablet !== undefined) indices.set(String(tablet.id), ordinal);
  }
  return indices;
}

/** What a client sees when it looks again before anything else has happened. */
export function atRest(look: Observation): Observation {
  return look.touched.length === 0 && look.ended.length === 0 ? look : { ...look, touched: noTouch, ended: noRows };
}

const noRows: Observation['ended'] = [];

/** Which parts of a look are the very same objects after a step, as bits. Properties tell by this that nothing has happened. */
export function sharedParts(state: State, other: State): number {
  const { backends, tables, tablets, statistics } = state;
  const isHomeShared = backends === other.backends && tables === other.tables;
  return (
    (backends === other.backends && statistics.usedBytes === other.statistics.usedBytes ? 1 : 0) |
    (tables === other.tables ? 2 : 0) |
    (tablets === other.tablets && isHomeShared ? 4 : 0) |
    (hasSameTasks(state, other) ? 8 : 0) |
    (state.slots === other.slots ? 16 : 0) |
    (state.hints.length === 0 && other.hints.length === 0 ? 32 : 0) |
    (statistics.load === other.statistics.load ? 64 : 0)
  );
}

/** Ages of tasks change with the time. */
function hasSameTasks(state: State, other: State): boolean {
  const { pending, running, scheduled } = state;
  if (pending !== other.pending || running !== other.running || scheduled !== other.scheduled) return false;
  return state.nowMs === other.nowMs || (pending.length === 0 && running.length === 0);
}
