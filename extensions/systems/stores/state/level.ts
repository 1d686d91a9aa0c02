/** Tells from the latest reads whether a further read could change anything, so that a wait for the contents may end. */

import type { Sharded } from '../driver/sharded.ts';
import { lostIn, shortfallIn } from './copies.ts';
import type { Data } from './data.ts';
import type { Dataset, Readout, Write } from './dataset.ts';
import type { Demands } from './demands.ts';
import type { Layout } from './layout.ts';

/** What a wait for the contents of a cluster asks. */
export interface Question {
  readonly members: readonly string[];
  /** The nodes that must hold everything. */
  readonly nodes: readonly string[];
  readonly demands: Demands;
  /** Only reads that began after this line count. */
  readonly since: number;
  /** Whether to pass over what is lost or invented for good, since waiting would not change it. */
  readonly excusesLoss: boolean;
}

/** Whether a node, or else the application, shows the acknowledged id that was sent last. */
export function showsNewest({ ids, newest }: Data, node?: string): boolean {
  return newest !== undefined && ids.copy(node).shows(newest);
}

/** Whether the write by which the kit sees who is up to date is itself lost. */
export function hasLostNewest(data: Data, newest: Write | undefined, since: number, nodes: number): boolean {
  return lostIn(data, data.ids, since, nodes).some((each) => each === newest);
}

/** Those of the nodes that have shown the newest id in a read since a line. */
export function upToDate(data: Data, nodes: readonly string[], since: number): readonly string[] {
  return nodes.filter((node) => data.ids.copy(node).called > since && showsNewest(data, node));
}

/** Whether all these readers have answered since a line, and lack nothing. The application is `undefined`. */
export function lackNothing({ sets }: Data, readers: readonly (string | undefined)[], since: number): boolean {
  const copies = sets.flatMap((set) => readers.map((node) => set.copy(node)));
  return copies.every((copy) => copy.called > since && copy.lacks(since).length === 0);
}

function isUntorn(copy: Readout, demands: Demands): boolean {
  return copy.parts.size === 0 || !demands.wholeTransactions;
}

function isLevelIn(data: Data, set: Dataset, { members, nodes, demands, since, excusesLoss }: Question): boolean {
  const lost = new Set(excusesLoss || !demands.keptWrites ? lostIn(data, set, since, members.length) : []);
  if (data.newest) lost.delete(data.newest);
  const isComplete = (copy: Readout): boolean =>
    copy.called > since &&
    (excusesLoss || !demands.noInventedItems || copy.invented.size === 0) &&
    isUntorn(copy, demands) &&
    copy.lacks(since).every((write) => lost.has(write));
  const mustAgree = demands.agreement && nodes.length === members.length;
  return [undefined, ...nodes].every((node) => isComplete(set.copy(node))) && !(mustAgree && set.disputed(members));
}

/** Whether the application and the nodes have everything, and hold the same. */
export function isLevel(data: Data, question: Question): boolean {
  return data.sets.every((set) => isLevelIn(data, set, question));
}

/** Whether the application has everything, and each write is on enough replicas of its shard. */
export function isWholeOnShards(
  { sets }: Data,
  driver: Sharded,
  layout: Layout,
  demands: Demands,
  nodeCopies: readonly Readout[],
  since: number,
): boolean {
  const own = sets.map((set) => set.copy());
  const isSound = (copy: Readout): boolean =>
    copy.called > since && isUntorn(copy, demands) && !(demands.noInventedItems && copy.invented.size > 0);
  return (
    [...own, ...nodeCopies].every(isSound) &&
    own.every((copy) => !demands.keptWrites || copy.lacks(since).length === 0) &&
    sets.every((set) => shortfallIn(set, driver, layout, since).length === 0)
  );
}
