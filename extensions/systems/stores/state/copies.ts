/** Tells which acknowledged writes the latest reads lack. Waits end by these answers, and checkers judge by them. */

import { countOf } from '../../../../model/util/lists.ts';
import { referenceWriteRules } from '../../../../model/writeQuorum/rules.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { Data } from './data.ts';
import type { Dataset, Readout, Write } from './dataset.ts';
import type { Layout } from './layout.ts';

/**
 * The writes that the application cannot read, by the reads since a line. One that a node still holds counts only if the
 * application's read is up to date, since that read may be merely stale. Where the application gets no answer, all
 * nodes must have given one.
 */
export function lostIn({ ids, newest }: Data, set: Dataset, since: number, nodes: number): readonly Write[] {
  const own = set.copy();
  const copies = set.nodeCopies(since);
  const witness = own.called > since ? own : copies.length >= nodes ? copies[0] : undefined;
  const isUpToDate = witness === own && newest !== undefined && ids.copy().called > since && ids.copy().shows(newest);
  // A node that never had a key seems to show its deletion.
  const isKept = (write: Write): boolean =>
    (write.item !== undefined || witness !== own) && copies.some((copy) => copy.shows(write));
  return (witness?.lacks(since) ?? []).filter((write) => isUpToDate || !isKept(write));
}

/**
 * Why an acknowledged write is not on a quorum, by the reads since a line. A silent node may have anything, and a
 * follower may hide the latest writes until the next one tells it that they are committed.
 */
export function missingCopies(
  nodes: readonly string[],
  quorum: number,
  { ids }: Data,
  since: number,
): string | undefined {
  const last = ids.due.findLast(({ due, answer }) => due <= since && answer === 'ok');
  const copies = ids.nodeCopies(since);
  const suspects = new Set(copies.flatMap((copy) => copy.lacks(last?.called ?? 0)));
  for (const write of suspects) {
    const lacking = copies.flatMap((copy) => (copy.shows(write) ? [] : copy.node));
    const isOnQuorum = referenceWriteRules.loadSucceeds([{ acknowledged: nodes.length - lacking.length, quorum }]);
    if (write.answer === 'ok' && !isOnQuorum)
      return `${write.key} was acknowledged with a quorum of ${quorum}, but is not on ${lacking.join(' or ')}`;
  }
  return undefined;
}

/** The writes before a line that too few nodes show, or whose key one still has with an older value. */
export function shortfallIn(set: Dataset, driver: Sharded, layout: Layout, since: number): readonly Write[] {
  if (driver.readNode === undefined || !layout.placement.isComplete) return [];
  const copies = layout.holders.map((node) => set.copy(node));
  const isShort = (write: Write): boolean =>
    countWith(write, copies) < driver.replicas || copies.some((copy) => copy.held.has(write.key) && !copy.shows(write));
  return set.due.filter((write) => set.lastDue(write.key, since).includes(write) && isShort(write));
}

/**
 * How many of these copies show a write. Replicas must agree on the order of overlapping writes. So if one holds this
 * write, and all others of its key are acknowledged or refused, no other counts in its place.
 */
export function countWith(write: Write, copies: readonly Readout[]): number {
  const holders = countOf(copies, ({ held }) => held.get(write.key) === write);
  const writes = write.isContended && holders > 0 ? (copies[0]?.dataset.writesOf(write.key) ?? []) : [];
  const isSettled = ({ answer, due }: Write): boolean =>
    answer === 'failed' || (answer === 'ok' && copies.every(({ called }) => due < called));
  return writes.length > 0 && writes.every(isSettled) ? holders : countOf(copies, (copy) => copy.shows(write));
}
