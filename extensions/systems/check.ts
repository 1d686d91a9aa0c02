import { type CaseResult, type CaseVerdict, caseVerdict, searchCases } from '../../engine/search/index.ts';
import type { OpenSystem } from './driver.ts';
import type { SystemScenario } from './kind.ts';
import type { Omission, Selection } from './plan.ts';
import { type SystemFailure, SystemTarget } from './target.ts';

/** How many runs it may cost to shrink a finding. Each failing one needs a new system. */
export const SHRINK_RUNS = 30;

/** How thoroughly a system is checked. */
export interface SystemOptions extends Selection {
  /** 1 when absent. */
  readonly seed?: number;
  /** How many random scenarios follow the fixed ones. */
  readonly runs?: number;
  /** How many runs it may cost to shrink a finding. */
  readonly shrinkExecutions?: number;
  readonly timeLimitMs?: number;
  /** Ends the search at the first violation. */
  readonly bail?: boolean;
}

/** The verdict on a system, and all that the search has seen. */
export interface SystemResult extends CaseVerdict, CaseResult<SystemScenario, SystemFailure> {
  readonly omitted: readonly Omission[];
}

/**
 * Checks a system as `certify` does, and writes no files.
 * @throws TargetError if it cannot be opened.
 */
export async function checkSystem(open: OpenSystem, options: SystemOptions = {}): Promise<SystemResult> {
  const target = await SystemTarget.open(open, options);
  try {
    const usual = { seed: 1, runs: target.usualRuns, shrinkExecutions: SHRINK_RUNS };
    const result = await searchCases(target, { ...usual, ...options });
    return { ...result, ...caseVerdict(target.properties, result), omitted: target.omitted };
  } finally {
    await target.close();
  }
}
