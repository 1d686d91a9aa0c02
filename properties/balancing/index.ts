import type { Property } from '../judging/index.ts';
import { balanceProperties } from './balance.ts';
import { cloneLimitLaws } from './cloneLimits.ts';
import { directionProperties } from './direction.ts';
import { moveProperties } from './forbiddenMoves.ts';
import { historyProperties } from './history.ts';
import { repeatProperties } from './repeats.ts';
import { roomProperties } from './room.ts';
import { slotNumberProperties } from './slotNumbers.ts';
import { slotUseProperties } from './slotUse.ts';

/** The suite `balancing`: load statistics, moves, clone slots and the history of tasks. */
export const balancingProperties: readonly Property[] = [
  ...cloneLimitLaws,
  ...slotUseProperties,
  ...moveProperties,
  ...historyProperties,
  ...slotNumberProperties,
  ...balanceProperties,
  ...directionProperties,
  ...roomProperties,
  ...repeatProperties,
];
