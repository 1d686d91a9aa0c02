import type { Overview, Streak } from '../../model/views/overview.ts';
import type { ReplicaStatusRow } from '../../model/views/replication.ts';
import type { Observation } from '../adapter.ts';

/** After so many repairs of one replica in a row, the other replicas of its tablet are looked at. */
const LONG_STREAK = 10;

/** The replicas of so many tablets are read at one look. */
const MOST_READ = 3;

/**
 * Since when each partition has waited for its next version. The time begins anew while a backend is dead, and while a repair that
 * the load may depend on lasts from one look to the next.
 */
export function unpublishedAfter(
  before: Overview | undefined,
  { nowMs, partitions }: Overview,
  earlier: Observation,
  seen: Observation,
): NonNullable<Overview['unpublished']> {
  if (!areAllAlive(seen) || hasLongRepair(earlier, seen)) return new Map();
  const waiting = partitions.filter((row) => row.NEXT_VERSION > row.VISIBLE_VERSION + 1);
  return new Map(
    waiting.map((row) => {
      const known = before?.unpublished?.get(row.PARTITION_ID);
      return [row.PARTITION_ID, known?.row.VISIBLE_VERSION === row.VISIBLE_VERSION ? known : { row, sinceMs: nowMs }];
    }),
  );
}

function areAllAlive({ backends }: Observation): boolean {
  return backends.every(({ alive }) => alive);
}

function hasLongRepair(earlier: Observation, seen: Observation): boolean {
  const repairs = ({ pending, running }: Observation): string[] =>
    [...pending, ...running]
      .filter(({ Type, Status }) => Type === 'REPAIR' && !Status.endsWith('REDUNDANT'))
      .map(({ TabletId, Create }) => `${TabletId}@${Create}`);
  const known = new Set(repairs(earlier));
  return repairs(seen).some((task) => known.has(task));
}

/** The streaks with the tasks that have ended since the look before. A dead, leaving or busy backend may be passed over, so it ends them all. */
export function streaksAfter(before: Overview | undefined, seen: Observation): ReadonlyMap<string, Streak> {
  const isHindered =
    seen.backends.some(({ decommissioned }) => decommissioned) || seen.slots.some(({ AvailSlots }) => AvailSlots <= 0);
  if (before === undefined || !areAllAlive(seen) || isHindered) return new Map();
  const remembered = new Set(before.history?.map(({ TabletId }) => TabletId));
  const streaks = new Map([...(before.streaks ?? [])].filter(([tabletId]) => remembered.has(tabletId)));
  for (const { TabletId, Status, State, DestBe, VisibleVer } of seen.ended) {
    const known = streaks.get(TabletId);
    const streak = known?.backendId === DestBe ? known : { backendId: DestBe, repairs: 0, version: VisibleVer };
    if (Status === 'VERSION_INCOMPLETE' && State === 'FINISHED')
      streaks.set(TabletId, { ...streak, repairs: streak.repairs + 1 });
    else streaks.delete(TabletId);
  }
  return streaks;
}

/** Looks for replicas that long streaks have passed over. A streak that has harmed none begins anew. */
export async function withPassedOver(
  streaks: ReadonlyMap<string, Streak>,
  replicasOf: (tabletId: string) => Promise<readonly ReplicaStatusRow[]>,
): Promise<ReadonlyMap<string, Streak>> {
  const checked = new Map(streaks);
  for (const [tabletId, streak] of [...streaks]
    .filter(([, { repairs }]) => repairs >= LONG_STREAK)
    .slice(0, MOST_READ)) {
    const behind = (await replicasOf(tabletId)).find(
      ({ BackendId, Status, State, Version }) =>
        BackendId !== streak.backendId && Status === 'VERSION_ERROR' && State === 'NORMAL' && Version < streak.version,
    );
    if (behind === undefined) checked.delete(tabletId);
    else checked.set(tabletId, { ...streak, passedOver: behind.BackendId });
  }
  return checked;
}
