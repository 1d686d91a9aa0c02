/**
 * Tracks which writes a store has certainly had on its disks, since it has returned them after all its nodes were down.
 * That tells a store which deletes its data from one which has never saved any: a young store of either sort is empty
 * after a crash, but an old one of the second sort loses only its latest writes.
 */

import type { LossExtent } from '../../../../engine/search/index.ts';
import { countOf } from '../../../../model/util/lists.ts';
import type { CheckContext, Follower, View } from '../../history/checker.ts';
import { Data } from './data.ts';
import type { Write } from './dataset.ts';
import { Outages } from './outages.ts';

/** The fault that also takes what only the page cache holds. */
export const POWER = 'power';

/** A store that keeps fewer than one of so many writes has as good as lost them all. */
const LOST_FOR_EACH_LEFT = 10;

/** The extent of a loss of which only the counts are known. */
export function extentByCount(lost: number, left: number): LossExtent {
  return left * LOST_FOR_EACH_LEFT < lost ? 'all' : 'some';
}

/** The ids that have outlived an outage of all nodes. */
export class SavedWrites implements View {
  readonly #written = new WeakSet<Write>();
  readonly #synced = new WeakSet<Write>();
  /** The last outage of all nodes, with the line of its end, until a read has shown what it has left. */
  #outage: { readonly line: number; readonly isPowerLoss: boolean; ended?: number } | undefined;
  readonly #data: Data;
  readonly #outages: Outages;

  constructor(context: CheckContext) {
    this.#data = context.view(Data);
    this.#outages = context.view(Outages);
  }

  readonly follow: Follower = (event, line) => {
    if (event.type === 'fault') this.#takeFault(line);
    const { ids } = this.#data;
    const outage = this.#outage;
    if (outage?.ended === undefined || ids.copy().called < outage.ended) return;
    this.#outage = undefined;
    for (const write of ids.copy().held.values()) {
      if (write.due > outage.line) continue;
      this.#written.add(write);
      if (outage.isPowerLoss) this.#synced.add(write);
    }
  };

  /**
   * How much has gone with these lost writes.
   * @param faultLine that of the last fault. Without one, any write that is left counts.
   */
  extentOf(lost: readonly Write[], isPowerLoss: boolean, faultLine = Number.POSITIVE_INFINITY): LossExtent {
    const newest = lost.reduce((line, { called }) => Math.max(line, called), faultLine);
    const { held } = this.#data.ids.copy();
    const left = countOf([...held.values()], ({ due }) => due <= newest);
    const saved = isPowerLoss ? this.#synced : this.#written;
    if (lost.some((write) => saved.has(write))) return left === 0 ? 'all saved' : 'some saved';
    return extentByCount(lost.length, left);
  }

  #takeFault(line: number): void {
    const outages = this.#outages;
    const isEverywhere = (nodes: readonly string[]) => outages.members.every((node) => nodes.includes(node));
    if (isEverywhere(outages.nodes('stopped')))
      this.#outage = { line, isPowerLoss: isEverywhere(outages.under(POWER)) };
    else if (this.#outage && outages.isFaultless) this.#outage.ended ??= line;
  }
}
