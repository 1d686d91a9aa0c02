/**
 * Names the situations that a scenario on a store must bring about before a property may pass, such as a
 * crash of the leader. Each text completes the report's sentence "no run has shown that ...".
 */

/** What the history of a store can show. Each completes "no run has shown that ...". */
export const situations = {
  crashedAfterWrite: 'all nodes crashed after an acknowledged write',
  leaderCrashed: 'the leader crashed after an acknowledged write',
  unacknowledged: 'a write without a quorum went unacknowledged',
  gaveUp: 'a write without a quorum got an answer',
  refused: 'a write was answered as failed',
  writtenInOutage: 'a write was acknowledged while a node was down or cut off',
  readInOutage: 'a read was answered while a node was down or cut off',
  deletedInOutage: 'a node missed the deletion of one key that it had, and the overwriting of another',
  emptied: 'a read found the store empty after all its data was deleted',
  failedOver: 'a write was acknowledged while the former leader was down or cut off',
  writtenAlone: 'a node held a write that no quorum could have',
  staleNode: 'the application read while a running node lacked an acknowledged write',
  copiesCounted: 'a follower caught up after a short outage',
  counterRose: 'the count of fullCopies() rose',
  compacted: 'the log was discarded while a follower was behind',
  outranLog: 'a follower needed a full copy after the log was discarded',
  hitDuringCopy: 'a fault came while a full copy was on its way',
  crashedInTransaction: 'a node went down while a transaction was under way',
  contended: 'transactions on the same rows overlapped, and several of them were committed',
  lossIsBounded: 'the loss stopped growing with the load before the fault, so that the budget can be judged',
  left: 'a node left the cluster after another had joined',
  refilled: 'a node with an empty disk caught up',
} as const;

/** Stands for the node that led when the scenario began. */
export const FORMER_LEADER = 'the former leader';

/** A refused read shows nothing about stale reads, so the report says if this situation was not seen. */
export function answeredBeside(node: string): string {
  return `a read was answered while ${node} ran and lacked an acknowledged write`;
}
