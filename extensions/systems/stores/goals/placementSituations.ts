/**
 * Names the situations that a scenario on a sharded store must bring about before a property may pass, such as a crash
 * during a repair. Checkers note them when a history shows them, and reports quote their texts.
 */

import type { Situation } from '../../../../engine/search/index.ts';
import type { CheckContext } from '../../history/checker.ts';

/** Notes a situation that says more than the faults and calls of its scenario do, and so also belongs in the certificate. */
export function shown(context: CheckContext, situation: Situation, ...lines: readonly number[]): void {
  context.saw(situation, ...lines);
  context.state(situation.text, ...lines);
}

/** What the history of a sharded store can show. Each completes "no run has shown that ...". */
export const situations = {
  read: { id: 'read', text: 'a read was answered' },
  readAfterCrash: {
    id: 'readAfterCrash',
    text: 'a node crashed after an acknowledged write, and a later read was answered',
  },
  refused: { id: 'refused', text: 'a write was answered as failed' },
  caughtUp: { id: 'caughtUp', text: 'a node came back after writes, and the cluster came to rest' },
  gotWrite: { id: 'gotWrite', text: 'a node had a write that was made while it was down' },
  gotDeletion: { id: 'gotDeletion', text: 'a node dropped a key that was deleted while it was down' },
  gotOverwrite: {
    id: 'gotOverwrite',
    text: 'a node had the new value of a key that was overwritten while it was down',
  },
  copiedBack: { id: 'copiedBack', text: 'a node came back after writes, and a copy to one of its old replicas ended' },
  rebuilt: { id: 'rebuilt', text: 'the replicas of a lost node were complete on other nodes' },
  queue: { id: 'queue', text: 'slow copies ran on a node that had more to copy than its limit' },
  queuedMoves: { id: 'queuedMoves', text: 'slow moves ran on a node that had more to move than its limit' },
  queuedRepairs: { id: 'queuedRepairs', text: 'slow repairs ran on a node that had more to repair than its limit' },
  move: { id: 'move', text: 'a move was under way' },
  evened: { id: 'evened', text: 'an empty node received its share of the replicas' },
  brokenRepair: { id: 'brokenRepair', text: 'a node crashed during one of its repairs' },
  brokenMove: { id: 'brokenMove', text: 'a node crashed during one of its moves' },
} as const;
