/** Lists the checks of a store. Of the violations at one event, that of the check which is listed first leads the report. */

import { crashStates } from '../crashPoints/check.ts';
import type { Sharded } from '../driver/sharded.ts';
import type { Replicated, Store } from '../driver/store.ts';
import type { StoreCheck } from '../goals/shorthands.ts';
import { costs } from './costs/table.ts';
import { coverage } from './coverage.ts';
import { deaths } from './deaths.ts';
import { expiredKeys } from './expiredKeys.ts';
import { facts } from './facts.ts';
import { firstStart } from './firstStart.ts';
import { hits } from './hits.ts';
import { keptWrites } from './keptWrites.ts';
import { monotonicReads } from './monotonicReads.ts';
import { narration } from './narration.ts';
import { ownWrites } from './ownWrites.ts';
import { pairs } from './pairs.ts';
import { catchUp } from './placement/catchUp.ts';
import { contents } from './placement/contents.ts';
import { moves, slots } from './placement/copies.ts';
import { recovery } from './placement/recovery.ts';
import { procedures } from './procedures.ts';
import { proofs } from './proofs.ts';
import { acknowledgements } from './quorum/acknowledgements.ts';
import { availability } from './quorum/availability.ts';
import { convergence } from './quorum/convergence.ts';
import { fullCopies } from './quorum/fullCopies.ts';
import { service } from './service.ts';
import { keptUpdates, wholeTransactions } from './transactions.ts';

/** These judge nothing. They tell reports and goals what has happened. */
const observers = [narration, proofs, hits, pairs, facts].map(
  (checker): StoreCheck => ({ properties: [], checker: () => checker }),
);

/** The checks of every store, around those that its design adds. */
function around<Driver extends Store>(added: readonly StoreCheck<Driver>[]): readonly StoreCheck<Driver>[] {
  // `ownWrites` comes before `keptWrites`, to which a driver that mangles its ids would seem to lose them.
  return [
    ...observers,
    costs,
    ownWrites,
    keptWrites,
    monotonicReads,
    expiredKeys,
    ...added,
    wholeTransactions,
    keptUpdates,
    procedures,
    firstStart,
    coverage,
    crashStates,
    deaths,
  ];
}

/** The checks of a store with only nodes, writes and reads. */
export const plainChecks: readonly StoreCheck[] = around([service]);

/** The checks of a store with a quorum. */
export const quorumChecks: readonly StoreCheck<Replicated>[] = [
  acknowledgements,
  ...around([availability, convergence, fullCopies]),
];

/** The checks of a store with a placement. */
export const placementChecks: readonly StoreCheck<Sharded>[] = around([contents, recovery, catchUp, moves, slots]);

/** With both, the placement says which nodes hold a write and when they must serve, and the quorum how many hold it. */
export const placementAndQuorumChecks: readonly StoreCheck<Sharded>[] = [...placementChecks, acknowledgements];
