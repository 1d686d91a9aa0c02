import type { FixedScenario } from './attempt.ts';
import { balancingScenarios } from './balancing.ts';
import { cloneScenarios } from './clones.ts';
import { quorumScenarios } from './quorum.ts';
import { retentionScenarios } from './retention.ts';
import { slotScenarios } from './slots.ts';

/** The scenarios that decide the main promises, in the order in which they run. */
export const fixedScenarios: readonly FixedScenario[] = [
  ...quorumScenarios,
  ...cloneScenarios,
  ...slotScenarios,
  ...balancingScenarios,
  ...retentionScenarios,
];
