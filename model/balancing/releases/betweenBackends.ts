import { type BackendLoad, mediums } from '../../replication/decisions/clusterLoad.ts';
import { backendById, type Draft, tabletsOf } from '../../replication/draft.ts';
import type { Backend, BalanceKind, Partition, Tablet } from '../../replication/state.ts';
import { bytesOn } from '../../replication/usage.ts';
import { type ChosenMove, destinationOn, isMovable, isTaken, movableOn } from '../movable.ts';
import { moveBetweenDisks } from './betweenDisks.ts';
import { type DiskUse, diskUse, isBalanced, keepsDisksEven } from './diskUse.ts';

/**
 * Moves that even out the use of disks and, where that is even enough, the numbers of replicas of each partition
 * (balancing.md#which-moves-are-chosen, between backends).
 *
 * @param most how many at the most.
 */
export function movesByDiskAndTablet(draft: Draft, most: number): ChosenMove[] {
  const moves: ChosenMove[] = [];
  for (const medium of mediums) {
    const load = draft.state.statistics.load[medium];
    if (load === undefined) continue;
    const backends = load.backends.filter(({ available, totalBytes }) => available && totalBytes > 0);
    const before = moves.length;
    if (isBalanced(draft.state.config, backends)) moveTablets(draft, medium, backends, most, moves);
    else moveBytes(draft, medium, backends, most, moves);
    if (moves.length === before) moveBetweenDisks(draft, medium, backends, most, moves);
  }
  return moves;
}

/** From backends above the average to others, as long as neither end crosses it. */
function moveBytes(
  draft: Draft,
  medium: Tablet['medium'],
  backends: readonly BackendLoad[],
  most: number,
  moves: ChosenMove[],
): void {
  if (!draft.rules.balancesBetween('HIGH', 'LOW')) return;
  const average = backends.reduce((sum, { usedShare }) => sum + usedShare, 0) / backends.length;
  const used = new Map(backends.map(({ id, usedBytes }) => [id, usedBytes]));
  const shareAfter = ({ id, totalBytes }: BackendLoad, bytes: number): number =>
    ((used.get(id) ?? 0) + bytes) / totalBytes;
  const sources = backends.filter(({ usedShare }) => usedShare > average);
  const destinations = backends.filter(({ usedShare }) => usedShare <= average);
  for (const source of sources) {
    const from = backendById(draft.state, source.id);
    const isWorth = (tablet: Tablet): boolean => {
      const bytes = bytesOn(tablet, source.id);
      return bytes > 0 && shareAfter(source, -bytes) >= average;
    };
    for (const tablet of from === undefined ? [] : movableOn(draft, from, medium, isWorth)) {
      if (moves.length >= most) return;
      const bytes = bytesOn(tablet, source.id);
      const destination = destinations.find((other) => {
        const to = backendById(draft.state, other.id);
        return (
          shareAfter(other, bytes) <= average && to !== undefined && destinationOn(draft, to, tablet) !== undefined
        );
      });
      if (destination === undefined || isTaken(moves, tablet)) continue;
      add(draft, moves, tablet, source.id, destination.id, 'INTER_NODE_DISK_USAGE');
      used.set(source.id, (used.get(source.id) ?? 0) - bytes);
      used.set(destination.id, (used.get(destination.id) ?? 0) + bytes);
    }
  }
}

/** Within each partition from the backend with most replicas to the one with fewest. */
function moveTablets(
  draft: Draft,
  medium: Tablet['medium'],
  backends: readonly BackendLoad[],
  most: number,
  moves: ChosenMove[],
): void {
  const hosts = backends.flatMap(({ id }) => backendById(draft.state, id) ?? []);
  const use = diskUse(backends.map(({ id, usedBytes, totalBytes }) => ({ key: id, usedBytes, totalBytes })));
  for (const table of draft.state.tables) {
    if (table.medium !== medium || table.altering) continue;
    for (const partition of table.partitions) moveWithinPartition(draft, partition, hosts, use, most, moves);
  }
}

function moveWithinPartition(
  draft: Draft,
  partition: Partition,
  hosts: readonly Backend[],
  use: DiskUse<number>,
  most: number,
  moves: ChosenMove[],
): void {
  const tablets = tabletsOf(draft, partition);
  const counts = new Map(hosts.map(({ id }) => [id, tablets.filter((tablet) => isOn(tablet, id)).length]));
  const ofHost = ({ id }: Backend): number => counts.get(id) ?? 0;
  while (moves.length < most) {
    const ordered = [...hosts].sort((left, right) => ofHost(right) - ofHost(left));
    const fullest = ordered[0];
    const emptiest = ordered[ordered.length - 1];
    const ends = fullest && emptiest && endsOf(draft, fullest, emptiest, ofHost);
    if (ends === undefined) return;
    const [from, to] = ends;
    const tablet = tablets.find(
      (candidate) =>
        isOn(candidate, from.id) &&
        !isTaken(moves, candidate) &&
        keepsDisksEven(draft.state.config, use, from.id, to.id, bytesOn(candidate, from.id)) &&
        isMovable(draft, candidate) &&
        destinationOn(draft, to, candidate) !== undefined,
    );
    if (tablet === undefined) return;
    add(draft, moves, tablet, from.id, to.id, 'INTER_NODE_TABLET_DISTRIBUTION');
    use.move(from.id, to.id, bytesOn(tablet, from.id));
    counts.set(from.id, ofHost(from) - 1);
    counts.set(to.id, ofHost(to) + 1);
  }
}

/** Source and destination of the next move, if one evens anything out. The fullest backend is the one with the high load here. */
function endsOf(
  { rules, planted }: Draft,
  fullest: Backend,
  emptiest: Backend,
  countOn: (backend: Backend) => number,
): readonly [Backend, Backend] | undefined {
  const [most, fewest] = [countOn(fullest), countOn(emptiest)];
  if (!rules.improves({ before: most, after: most - 1 }, { before: fewest, after: fewest + 1 })) return undefined;
  if (rules.balancesBetween('HIGH', 'LOW')) return planted.endsByCount(fullest, emptiest);
  return rules.balancesBetween('LOW', 'HIGH') ? [emptiest, fullest] : undefined;
}

function add(
  draft: Draft,
  moves: ChosenMove[],
  tablet: Tablet,
  sourceId: number,
  destinationId: number,
  balance: BalanceKind,
): void {
  const moved = tablet.replicas.find(({ backendId }) => backendId === sourceId);
  const to = backendById(draft.state, destinationId);
  const destination = to === undefined ? undefined : destinationOn(draft, to, tablet);
  if (moved === undefined || destination === undefined) return;
  moves.push({ tablet, balance, source: { backendId: sourceId, pathHash: moved.pathHash }, destination });
}

/** A replica that is about to go counts no more. */
function isOn({ replicas }: Tablet, backendId: number): boolean {
  return replicas.some((replica) => replica.backendId === backendId && replica.state === 'NORMAL');
}
