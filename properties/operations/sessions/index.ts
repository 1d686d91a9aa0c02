import type { SessionCheck } from './answer.ts';
import { balanceChecks } from './balance.ts';
import { filterChecks } from './filters.ts';
import { flagChecks } from './flags.ts';
import { packetChecks } from './packets.ts';
import { repairChecks } from './repairs.ts';
import { slotChecks } from './slots.ts';
import { sumChecks } from './sums.ts';
import { timeoutChecks } from './timeouts.ts';

export type { Answer, Condition, SessionCheck, Subject } from './answer.ts';
export { eachAnswer, hasAllRows, hasColumns, isElided, LEFT_OUT } from './answer.ts';
export { judgeRepeatedRepairs } from './repairs.ts';
export { shownTimeoutMs } from './timeouts.ts';

/** What the answers of a recorded session can prove broken about tablets, besides the form of answers. */
export const tabletSessionChecks: readonly SessionCheck[] = [
  ...packetChecks,
  ...filterChecks,
  ...sumChecks,
  ...flagChecks,
  ...slotChecks,
  ...repairChecks,
  ...timeoutChecks,
  ...balanceChecks,
];
