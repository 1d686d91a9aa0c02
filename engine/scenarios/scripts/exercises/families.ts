import { eventExercises } from './events.ts';
import { alterExercises, countingExercises, quorumExercises } from './loads.ts';
import { balanceExercises, hintExercises, rebalanceExercises, slotExercises, statementExercises } from './operators.ts';
import { checkerExercises, repairExercises } from './repairs.ts';
import { restoreExercises, snapshotExercises } from './snapshots.ts';

/** The scripts of test vectors. */
export const exerciseFamilies = [
  quorumExercises,
  countingExercises,
  alterExercises,
  repairExercises,
  checkerExercises,
  statementExercises,
  hintExercises,
  slotExercises,
  balanceExercises,
  rebalanceExercises,
  eventExercises,
  snapshotExercises,
  restoreExercises,
];
