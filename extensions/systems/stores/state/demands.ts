/**
 * Says what the checks of a run will ask of a store. The code that plays a scenario waits only for that, and so needs to
 * know no property by its id.
 */

import type { Store } from '../driver/store.ts';

/** Each member says whether a violation of it would count. */
export interface Demands {
  /** Reads return every acknowledged write, with its value. */
  readonly keptWrites: boolean;
  /** Reads return nothing that was not written. */
  readonly noInventedItems: boolean;
  /** No write is acknowledged without a quorum. */
  readonly quorumForWrites: boolean;
  /** Writes succeed while a quorum runs. Scenarios also need such writes where the user has selected other properties. */
  readonly writesUnderFaults: boolean;
  readonly readsUnderFaults: boolean;
  /** Nodes that have caught up hold the same. */
  readonly agreement: boolean;
  readonly wholeTransactions: boolean;
  readonly keptUpdates: boolean;
  /** The count of full copies does not rise in a short outage. */
  readonly countOfCopies: boolean;
  /** Replicas move until the nodes have about as many. */
  readonly balance: boolean;
  /** A node with an empty disk gets its data back. Without `readNode`, only the application's reads can show that. */
  readonly refill: boolean;
}

/** @param run says which properties were selected and are promised. */
export function demandsOn(driver: Store, run: { isChecked(property: string): boolean }): Demands {
  const isPromised = (property: string): boolean => driver.notPromised?.[property] === undefined;
  return {
    keptWrites: run.isChecked('DU-1'),
    noInventedItems: run.isChecked('WQ-6'),
    quorumForWrites: run.isChecked('WQ-13') || run.isChecked('WQ-3'),
    writesUnderFaults: isPromised('WQ-12'),
    readsUnderFaults: run.isChecked('RD-1'),
    agreement: run.isChecked('CL-4'),
    wholeTransactions: run.isChecked('TX-1'),
    keptUpdates: run.isChecked('TX-2'),
    countOfCopies: run.isChecked('CL-1'),
    balance: isPromised('LB-10'),
    refill: driver.readNode ? run.isChecked('SC-11') : isPromised('SC-11'),
  };
}
