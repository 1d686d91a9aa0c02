/*
 * Balancing (R23 to R27), from the statistics to the end of a move:
 *
 * 1. Once a minute each backend gets a load score and a class, LOW, MID or HIGH, for each medium (`decisions/loadScore.ts`).
 * 2. Right after that, moves from HIGH to LOW backends are picked and queued (this file, `movable.ts`).
 * 3. A later round of the scheduler starts each move as a full clone (`move.ts`).
 * 4. Then the tablet has a replica too many. A repair task removes the one that was moved.
 *
 * Releases pick other moves in step 2. Their way is in `releases/`.
 */

import { endOf } from '../replication/choices/destinations.ts';
import { type BackendLoad, type MediumLoad, mediums } from '../replication/decisions/clusterLoad.ts';
import { removesReplica } from '../replication/decisions/health.ts';
import type { LoadAverages } from '../replication/decisions/loadScore.ts';
import { backendById, type Draft, pick } from '../replication/draft.ts';
import { hasLoadNews, rememberInputs } from '../replication/shortcuts/loadNews.ts';
import type { Backend, Tablet, Task } from '../replication/state.ts';
import { enqueueMove } from '../replication/tasks.ts';
import { bytesOn } from '../replication/usage.ts';
import type { Medium } from '../scenario.ts';
import { memoizedByValue } from '../util/memo.ts';
import { type ChosenMove, destinationOn, movableOn } from './movable.ts';
import { movesByDiskAndTablet } from './releases/betweenBackends.ts';
import { makeStatistics } from './statistics.ts';

/** Makes load statistics anew when they are old (R25), and then picks moves for a later round (R27). */
export function refreshStatistics(draft: Draft): void {
  const { state, rules } = draft;
  if (!rules.areStale(state.nowMs - state.statistics.madeMs, state.config.statisticsIntervalMs)) return;
  if (!hasLoadNews(state)) return;
  makeStatistics(draft);
  // Where replicas go by rank, a removal may have waited for scores that single one out.
  if (state.config.replicaBy === 'rank' && state.pending.some(({ status }) => removesReplica(status)))
    draft.changes += 1;
  queueMoves(draft);
  rememberInputs(draft);
}

/** When load statistics are made next; never while nothing has changed. */
export function nextStatisticsMs({ state }: Draft): number {
  return hasLoadNews(state) ? state.statistics.madeMs + state.config.statisticsIntervalMs : Number.POSITIVE_INFINITY;
}

/** No move is picked while balancing is switched off, or while an earlier move waits or runs. Repairs do not hold it up. */
export function queueMoves(draft: Draft): void {
  const { state, rules, planted } = draft;
  const isMoving = state.pending.some(isMove) || state.running.some(isMove);
  if (!rules.balances(state.config.disableBalance) || isMoving) return;
  if (planted.holdsBalancing?.(draft)) return;
  const most = planted.mostMoves(state.config.maxBalancingTablets);
  const moves = state.config.balanceBy === 'loadScore' ? movesByScore(draft, most) : movesByDiskAndTablet(draft, most);
  for (const move of moves) enqueueMove(draft, move.tablet, move);
}

function isMove({ type }: Task): boolean {
  return type === 'BALANCE';
}

/** A backend with the load of one medium. The class stays as the statistics have it; the two numbers follow the moves picked. */
interface Standing {
  readonly backend: Backend;
  readonly load: BackendLoad;
  replicas: number;
  usedBytes: number;
}

/** Two backends of which one may give replicas to the other. */
interface Pair {
  readonly medium: Medium;
  readonly averages: LoadAverages;
  readonly source: Standing;
  readonly destination: Standing;
}

/** Each medium is balanced by itself (R24). The highest score gives first, and the lowest takes first (interpretation 19). */
function movesByScore(draft: Draft, most: number): ChosenMove[] {
  const moves: ChosenMove[] = [];
  for (const medium of mediums) {
    const load = draft.state.statistics.load[medium];
    if (load === undefined) continue;
    const highestFirst = standingsOf(draft, load).sort((left, right) => right.load.score - left.load.score);
    const lowestFirst = draft.planted.takers(highestFirst.toReversed());
    for (const source of highestFirst) {
      for (const destination of lowestFirst) {
        if (!draft.rules.balancesBetween(source.load.loadClass, destination.load.loadClass)) continue;
        addMoves(draft, { medium, averages: load.averages, source, destination }, most, moves);
      }
    }
  }
  return moves;
}

/** Dead and decommissioned backends count in the averages, but neither give nor take. */
function standingsOf({ state }: Draft, { backends }: MediumLoad): Standing[] {
  const standings: Standing[] = [];
  for (const load of backends) {
    const backend = load.available ? backendById(state, load.id) : undefined;
    if (backend !== undefined) standings.push({ backend, load, replicas: load.replicas, usedBytes: load.usedBytes });
  }
  return standings;
}

/** Which tablet moves is left open. The reference chooses among so many. */
const CHOICE = 4;

/** Picks one move after the other between two backends, as long as there is one that brings their scores closer. */
function addMoves(draft: Draft, pair: Pair, most: number, moves: ChosenMove[]): void {
  if (moves.length >= most) return;
  const { source, destination } = pair;
  const bytesOf = (tablet: Tablet): number =>
    draft.planted.bytesOfMove(bytesOn(tablet, source.backend.id), tablet, draft.state);
  let helps = helpsAsItStands(draft, pair);
  const candidates = possibleMoves(
    draft,
    pair,
    (tablet) => helps(bytesOf(tablet)),
    new Set(moves.map(({ tablet }) => tablet)),
  );
  let offered: ChosenMove[] = [];
  while (moves.length < most) {
    const chosen = pick(draft, fillUp(offered, candidates));
    if (chosen === undefined) return;
    moves.push(chosen);
    shift(source, destination, bytesOf(chosen.tablet));
    helps = helpsAsItStands(draft, pair);
    offered = offered.filter((other) => other !== chosen && helps(bytesOf(other.tablet)));
  }
}

/** Whether the move of a replica of some size narrows the gap between the two scores without turning it round. */
function helpsAsItStands({ rules, state }: Draft, { averages, source, destination }: Pair): (bytes: number) => boolean {
  const score = ({ load, replicas, usedBytes }: Standing, moreReplicas: number, moreBytes: number): number => {
    const usedShare = load.totalBytes === 0 ? 0 : (usedBytes + moreBytes) / load.totalBytes;
    return rules.loadScore({ usedShare, replicas: replicas + moreReplicas }, averages, state.config.capacityHighWater)
      .score;
  };
  return memoizedByValue((bytes: number) =>
    rules.improves(
      { before: score(source, 0, 0), after: score(source, -1, -bytes) },
      { before: score(destination, 0, 0), after: score(destination, 1, bytes) },
    ),
  );
}

/** The moves of healthy tablets that the destination can take. A tablet that is `taken` has a move already. */
function* possibleMoves(
  draft: Draft,
  pair: Pair,
  helps: (tablet: Tablet) => boolean,
  taken: ReadonlySet<Tablet>,
): Generator<ChosenMove> {
  const { medium, source, destination } = pair;
  for (const tablet of movableOn(draft, source.backend, medium, helps)) {
    const path = taken.has(tablet) ? undefined : destinationOn(draft, destination.backend, tablet, medium);
    const replica = tablet.replicas.find(({ backendId }) => backendId === source.backend.id);
    if (path === undefined || replica === undefined) continue;
    yield { tablet, balance: 'INTER_NODE_LOAD_SCORE', source: endOf(replica), destination: path };
  }
}

function fillUp(offered: ChosenMove[], candidates: Iterator<ChosenMove>): ChosenMove[] {
  while (offered.length < CHOICE) {
    const next = candidates.next();
    if (next.done === true) break;
    offered.push(next.value);
  }
  return offered;
}

function shift(source: Standing, destination: Standing, bytes: number): void {
  source.replicas -= 1;
  source.usedBytes -= bytes;
  destination.replicas += 1;
  destination.usedBytes += bytes;
}
