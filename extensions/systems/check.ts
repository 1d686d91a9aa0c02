import { type CaseResult, type CaseVerdict, caseVerdict, searchCases } from '../../engine/search/index.ts';
import type { OpenSystem } from './driver.ts';
import type { SystemScenario } from './kind.ts';
import { withNemesis } from './nemesis/open.ts';
import type { Omission, Selection } from './plan.ts';
import { type SystemFailure, SystemTarget } from './target.ts';
import { type SearchedSystem, unopened } from './unopened.ts';

/** How thoroughly a system is checked. */
export interface SystemOptions extends Selection {
  /** The same driver as a target, such as `system:valkey.ts`. Faults of network and disks load it in another process. */
  readonly replayTarget?: string;
  /** 1 when absent. */
  readonly seed?: number;
  /** How many random scenarios follow the fixed ones. */
  readonly runs?: number;
  /** The most steps of a random scenario. */
  readonly length?: number;
  /** How many runs it may cost to shrink a finding. */
  readonly shrinkExecutions?: number;
  /** For the whole search, shrinking included. */
  readonly timeLimitMs?: number;
  /** Ends the search at the first violation. */
  readonly bail?: boolean;
}

/** The verdict on a system, and all that the search has seen. */
export interface SystemResult extends CaseVerdict, CaseResult<SystemScenario, SystemFailure> {
  readonly omitted: readonly Omission[];
}

/** Opens, searches and closes a system. */
export async function searchSystem(system: OpenSystem, options: SystemOptions) {
  const file = options.replayTarget?.replace(/^system:/, '');
  const open = withNemesis(system, options.nemesis, file ? { target: file, functionName: system.name } : undefined);
  const target: SearchedSystem = await SystemTarget.open(open, options).catch(unopened);
  const { seed = 1, runs = target.usualRuns ?? 0, shrinkExecutions = target.usualShrink ?? 0 } = options;
  const searching = searchCases(target, { ...options, seed, runs, shrinkExecutions });
  return { target, seed, result: await searching.finally(() => target.close?.()) };
}

/**
 * Checks a system as `certify` does, and writes no files.
 * @throws TargetError if `open` returns an invalid driver.
 */
export async function checkSystem(open: OpenSystem, options: SystemOptions = {}): Promise<SystemResult> {
  const { target, result } = await searchSystem(open, options);
  const omitted = target instanceof SystemTarget ? target.plan.omitted : [];
  return { ...result, ...caseVerdict(target.properties, result), omitted };
}
