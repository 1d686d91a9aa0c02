import type { SlotsRow } from '../../../model/views/replication.ts';
import type { SqlLook } from '../views/look.ts';

/** A number of slots that was put back a moment ago takes a round of the frontend to show. */
const PATIENCE_MS = 60_000;

/** What earlier scenarios have left on a running cluster, so that the next one is not blamed for it. */
export interface Leftovers {
  /**
   * Notes the paths whose slots are not as they should be although nothing is copied.
   *
   * @param look what a scenario begins with.
   * @returns whether a path was in order then, or has come into order since.
   */
  noteLook(look: Pick<SqlLook, 'slots' | 'running'>, nowMs: number): (path: SlotsRow) => boolean;
  /** Notes which backends the frontend blocks; `new` are those that it did not block when the scenario before began. */
  noteBlocked(backends: readonly string[]): { readonly new: readonly string[] };
}

/**
 * Nothing is left at first.
 *
 * @param slotsPerPath how many slots a path should have.
 * @param tell told once of each thing that stays.
 */
export function newLeftovers(slotsPerPath: number, tell: (line: string) => void): Leftovers {
  const sinceMs = new Map<string, number>();
  const told = new Set<string>();
  let blocked: readonly string[] = [];

  /** Whether all slots are there and free, as they must be while nothing is copied. */
  const isSound = ({ AvailSlots, TotalSlots }: SlotsRow): boolean =>
    AvailSlots === TotalSlots && TotalSlots === slotsPerPath;

  function tellOnce(line: string): void {
    if (!told.has(line)) tell(line);
    told.add(line);
  }

  return {
    noteLook: ({ slots, running }, nowMs) => {
      // Running clones explain slots that are taken, but neither a wrong total nor what was wrong before.
      const isExplained = (path: SlotsRow): boolean =>
        running.length > 0 && path.TotalSlots === slotsPerPath && !sinceMs.has(keyOfPath(path));
      const odd = slots.filter((path) => !isSound(path) && !isExplained(path));
      const left = new Set(odd.map(keyOfPath));
      for (const key of sinceMs.keys()) if (!left.has(key)) sinceMs.delete(key);
      for (const path of odd) {
        const firstMs = sinceMs.get(keyOfPath(path)) ?? nowMs;
        sinceMs.set(keyOfPath(path), firstMs);
        if (running.length === 0 && nowMs - firstMs >= PATIENCE_MS) tellOnce(slotsText(path, slotsPerPath));
      }
      return (path) => {
        if (isSound(path)) left.delete(keyOfPath(path));
        return !left.has(keyOfPath(path));
      };
    },
    noteBlocked: (backends) => {
      const before = blocked;
      blocked = backends;
      for (const id of backends.filter((each) => before.includes(each)))
        tellOnce(
          `left over from an earlier scenario: the frontend still blocks backend ${id}, so that nobody knows what it refuses for that reason`,
        );
      return { new: backends.filter((id) => !before.includes(id)) };
    },
  };
}

function slotsText({ PathHash, BeId, AvailSlots, TotalSlots }: SlotsRow, configured: number): string {
  const slots = `${AvailSlots} of ${TotalSlots} slots free while nothing is copied, and ${configured} are configured`;
  return `left over from an earlier scenario: path ${PathHash} of backend ${BeId} has ${slots}; this does not fail scenarios that begin with it`;
}

function keyOfPath({ BeId, PathHash }: SlotsRow): string {
  return `${BeId}/${PathHash}`;
}
