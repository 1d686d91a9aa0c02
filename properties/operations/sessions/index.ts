import type { SessionCheck } from './answer.ts';
import { filterChecks } from './filters.ts';
import { flagChecks } from './flags.ts';
import { repairChecks } from './repairs.ts';
import { slotChecks } from './slots.ts';
import { sumChecks } from './sums.ts';

export type { Answer, Condition, SessionCheck } from './answer.ts';
export { judgeRepeatedRepairs } from './repairs.ts';

/** Every property that the answers of a recorded session can prove broken, besides those about the form of answers. */
export const sessionChecks: readonly SessionCheck[] = [
  ...filterChecks,
  ...sumChecks,
  ...flagChecks,
  ...slotChecks,
  ...repairChecks,
];
