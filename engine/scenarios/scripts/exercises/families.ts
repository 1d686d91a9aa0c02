import { eventExercises } from './events.ts';
import { alterExercises, quorumExercises } from './loads.ts';
import { balanceExercises, hintExercises, slotExercises, statementExercises } from './operators.ts';
import { checkerExercises, repairExercises } from './repairs.ts';
import { restoreExercises, snapshotExercises } from './snapshots.ts';

/** The scripts of test vectors. */
export const exerciseFamilies = [
  quorumExercises,
  alterExercises,
  repairExercises,
  checkerExercises,
  statementExercises,
  hintExercises,
  slotExercises,
  balanceExercises,
  eventExercises,
  snapshotExercises,
  restoreExercises,
];
