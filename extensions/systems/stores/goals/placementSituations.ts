/**
 * Names the situations that a scenario on a sharded store must bring about before a property may pass, such as a crash
 * during a repair. Checkers note them when a history shows them, and reports quote their texts.
 */

import type { CheckContext } from '../../history/checker.ts';

/** Notes a situation that says more than the faults and calls of its scenario do, and so also belongs in the certificate. */
export function shown(context: CheckContext, situation: string, ...lines: readonly number[]): void {
  context.saw(situation, ...lines);
  context.state(situation, ...lines);
}

/** What the history of a sharded store can show. Each completes "no run has shown that ...". */
export const situations = {
  read: 'a read was answered',
  readAfterCrash: 'a node crashed after an acknowledged write, and a later read was answered',
  refused: 'a write was answered as failed',
  caughtUp: 'a node came back after writes, and the cluster came to rest',
  gotWrite: 'a node had a write that was made while it was down',
  gotDeletion: 'a node dropped a key that was deleted while it was down',
  gotOverwrite: 'a node had the new value of a key that was overwritten while it was down',
  copiedBack: 'a node came back after writes, and a copy to one of its old replicas ended',
  rebuilt: 'the replicas of a lost node were complete on other nodes',
  queue: 'slow copies ran on a node that had more to copy than its limit',
  queuedMoves: 'slow moves ran on a node that had more to move than its limit',
  queuedRepairs: 'slow repairs ran on a node that had more to repair than its limit',
  move: 'a move was under way',
  evened: 'an empty node received its share of the replicas',
  brokenRepair: 'a node crashed during one of its repairs',
  brokenMove: 'a node crashed during one of its moves',
} as const;
