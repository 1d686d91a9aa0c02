/**
 * Works out which writes a crash state must hold, in every workload, and compares the overwrites, deletions and
 * transactions of a read with them.
 */

import { grouped } from '../../../../model/util/lists.ts';
import type { Run } from '../../history/run.ts';
import { Data } from '../state/data.ts';
import { nameOf, precedes } from '../state/dataset.ts';
import { ids } from '../workloads/ids.ts';
import type { Workload } from '../workloads/workload.ts';
import type { Sent } from './writer.ts';

/** A write that a state may show. */
export interface PossibleWrite {
  readonly workload: Workload;
  readonly key: string;
  readonly item: string | undefined;
  /** Whether the state must show it, or a later write of its key. */
  readonly isDue: boolean;
  /** Whether a due write of its key has certainly followed it. One that overlaps it may have come first. */
  readonly isOverwritten: boolean;
  /** From this time of `Date.now` on, a read may lack it. */
  readonly keptUntilMs: number;
}

/** What a state must hold. */
export interface Owed {
  /** The acknowledged ids, the oldest first. */
  readonly ids: readonly string[];
  /** The writes of the other workloads. Those of one key are in the order of their calls. */
  readonly others: readonly PossibleWrite[];
}

/** What an empty store holds. */
export const NOTHING_OWED: Owed = { ids: [], others: [] };

/** The writes of other steps in the workloads beside that of ids. Those that may vanish by themselves are left out. */
export function othersInHistory(run: Run): readonly PossibleWrite[] {
  const sets = run.view(Data).sets.filter(({ workload }) => workload !== ids);
  return sets.flatMap((set) =>
    [...set.latest.keys()].flatMap((key) => {
      const writes = set.writesOf(key).filter(({ keptUntilMs }) => keptUntilMs === Number.POSITIVE_INFINITY);
      const due = writes.filter(({ answer, excuse }) => answer === 'ok' && excuse === undefined);
      return writes.toReversed().map((write) => ({
        workload: set.workload,
        key,
        item: write.item,
        isDue: due.includes(write),
        isOverwritten: due.some((other) => precedes(write, other)),
        keptUntilMs: write.keptUntilMs,
      }));
    }),
  );
}

/**
 * Adds the writes of a recording.
 * @param dueMs those that were acknowledged before this time must be there.
 * @param crashMs those that were sent later cannot be, unless they were never answered and arrive after the restart.
 */
export function owedAfter(earlier: Owed, sent: readonly Sent[], dueMs: number, crashMs: number): Owed {
  const lastDue = new Map(
    sent.flatMap(({ key, acknowledgedMs }, nth) => (acknowledgedMs < dueMs ? [[key, nth] as const] : [])),
  );
  const possible = sent
    .filter(({ sentMs, acknowledgedMs }) => sentMs <= crashMs || !Number.isFinite(acknowledgedMs))
    .map(({ workload, key, item, keptMs = Number.POSITIVE_INFINITY, sentMs, acknowledgedMs, firstAfter }) => ({
      workload,
      key,
      item,
      isDue: acknowledgedMs < dueMs,
      isOverwritten: firstAfter <= (lastDue.get(key) ?? -1),
      keptUntilMs: sentMs + keptMs,
    }));
  return {
    ids: earlier.ids.concat(possible.flatMap(({ workload, key, isDue }) => (workload === ids && isDue ? key : []))),
    others: earlier.others.concat(possible.filter(({ workload }) => workload !== ids)),
  };
}

/** The writes of a key that a read must not show, and those that it may show. */
interface OwedKey {
  readonly key: string;
  /** The last of those that are due. Without one, a read may lack the key. */
  readonly due: PossibleWrite | undefined;
  readonly older: readonly PossibleWrite[];
  readonly allowed: readonly PossibleWrite[];
}

/** The keys of a workload. */
export function owedKeys({ others }: Owed, workload: Workload): readonly OwedKey[] {
  const byKey = grouped(
    others.filter((write) => write.workload === workload),
    ({ key }) => key,
  );
  return [...byKey].map(([key, writes]) => {
    const allowed = writes.filter(({ isOverwritten }) => !isOverwritten);
    const due = allowed.findLast(({ isDue, keptUntilMs }) => isDue && Date.now() < keptUntilMs);
    return { key, due, older: writes.filter(({ isOverwritten }) => isOverwritten), allowed };
  });
}

/** The names of the due writes of a workload that a read does not show, such as `the deletion of k7`. */
export function lackingIn(read: readonly string[], workload: Workload, owed: Owed): readonly string[] {
  const held = new Map(read.filter((item) => !workload.isPart?.(item)).map((item) => [workload.keyOf(item), item]));
  return owedKeys(owed, workload).flatMap(({ due, older, allowed }) => {
    if (due === undefined) return [];
    const item = held.get(due.key);
    const isThat = (write: PossibleWrite): boolean => write.item === item;
    const isLacking = item === undefined ? !allowed.some(isThat) : older.some(isThat);
    return isLacking ? nameOf(due) : [];
  });
}
