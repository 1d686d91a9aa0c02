/**
 * Names the situations that a scenario on a store must bring about before a property may pass, such as a
 * crash of the leader. Each text completes the report's sentence "no run has shown that ...".
 */

import type { Situation } from '../../../../engine/search/index.ts';

/** What the history of a store can show. Each completes "no run has shown that ...". */
export const situations = {
  readBack: { id: 'readBack', text: 'the acknowledged writes were read back' },
  crashedAfterWrite: { id: 'crashedAfterWrite', text: 'all nodes crashed after an acknowledged write' },
  leaderCrashed: { id: 'leaderCrashed', text: 'the leader crashed after an acknowledged write' },
  unacknowledged: { id: 'unacknowledged', text: 'a write without a quorum went unacknowledged' },
  gaveUp: { id: 'gaveUp', text: 'a write without a quorum got an answer' },
  refused: { id: 'refused', text: 'a write was answered as failed' },
  writtenInOutage: { id: 'writtenInOutage', text: 'a write was acknowledged while a node was down or cut off' },
  readInOutage: { id: 'readInOutage', text: 'a read was answered while a node was down or cut off' },
  deletedInOutage: {
    id: 'deletedInOutage',
    text: 'a node missed the deletion of one key that it had, and the overwriting of another',
  },
  emptied: { id: 'emptied', text: 'a read found the store empty after all its data was deleted' },
  failedOver: { id: 'failedOver', text: 'a write was acknowledged while the former leader was down or cut off' },
  writtenAlone: { id: 'writtenAlone', text: 'a node held a write that no quorum could have' },
  staleNode: { id: 'staleNode', text: 'the application read while a running node lacked an acknowledged write' },
  copiesCounted: { id: 'copiesCounted', text: 'a follower caught up after a short outage' },
  counterRose: { id: 'counterRose', text: 'the count of fullCopies() rose' },
  compacted: { id: 'compacted', text: 'the log was discarded while a follower was behind' },
  outranLog: { id: 'outranLog', text: 'a follower needed a full copy after the log was discarded' },
  hitDuringCopy: { id: 'hitDuringCopy', text: 'a fault came while a full copy was on its way' },
  crashedInTransaction: { id: 'crashedInTransaction', text: 'a node went down while a transaction was under way' },
  contended: { id: 'contended', text: 'transactions on the same rows overlapped, and several of them were committed' },
  lossIsBounded: {
    id: 'lossIsBounded',
    text: 'the loss stopped growing with the load before the fault, so that the budget can be judged',
  },
  left: { id: 'left', text: 'a node left the cluster after another had joined' },
  refilled: { id: 'refilled', text: 'a node with an empty disk caught up' },
} as const;

/** Stands for the node that led when the scenario began. */
export const FORMER_LEADER = 'the former leader';

/** A refused read shows nothing about stale reads, so the report says if this situation was not seen. */
export function answeredBeside(node: string): Situation {
  return {
    id: `answeredBeside/${node}`,
    text: `a read was answered while ${node} ran and lacked an acknowledged write`,
  };
}
