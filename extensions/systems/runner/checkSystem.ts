/**
 * Provides the library functions `checkSystem`, which runs scenarios on a real store or backup job, and `checkHistory`,
 * which judges the stored histories of an earlier run. Both give the verdict that `certify` would, and write no files.
 */

import { fileURLToPath } from 'node:url';
import { owingVerdict } from '../../../adapters/module/exiting.ts';
import { type CaseResult, caseLimits, searchCases } from '../../../engine/search/index.ts';
import { type CaseVerdict, caseVerdict } from '../../../engine/verdict/cases.ts';
import { expectKnownOptions, type OptionNames } from '../../../model/util/options.ts';
import { notTriedIn } from '../../../reports/cases/figures.ts';
import { historiesAt } from '../../../reports/cases/histories.ts';
import { withoutSecrets } from '../../../reports/redactor.ts';
import { withNemesis } from '../drivers/withFaults.ts';
import type { HistoryPlace } from '../history/files.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import type { SystemScenario } from '../scenarios/kind.ts';
import { type SearchedSystem, unopened } from './failedOpen.ts';
import { JointTarget } from './jointTarget.ts';
import { openTarget } from './openTarget.ts';
import type { SystemFailure } from './outcome.ts';
import type { Omission, Selection } from './plan.ts';
import { PlannedTarget } from './plannedTarget.ts';
import { recheck } from './recheck.ts';

/** How thoroughly a system is checked. */
export interface SystemOptions extends Omit<Selection, 'excusesLosses'> {
  /** The same driver as a target, such as `system:valkey.ts`. Faults of network and disks load it in another process. */
  readonly replayTarget?: string;
  /** 1 when absent. */
  readonly seed?: number;
  /** How many random scenarios follow the fixed ones. When absent, those of a store get a quarter of the time. */
  readonly runs?: number;
  /** The most steps of a random scenario. */
  readonly length?: number;
  /** How many runs it may cost to shrink a finding. */
  readonly shrinkExecutions?: number;
  /** For the whole search, shrinking included. */
  readonly timeLimitMs?: number;
  /** How many systems may be open at once; the driver's `jobs` when absent, or else 1. */
  readonly jobs?: number;
  /** Runs the driver and its Node.js programs in a deterministic simulation: on all cores if `replayTarget` names its file. */
  readonly simulate?: boolean;
  /** Ends the search at the first violation. */
  readonly bail?: boolean;
}

export const systemOptionNames: OptionNames<SystemOptions> = {
  suites: true,
  properties: true,
  scenarios: true,
  foundElsewhere: true,
  nemesis: true,
  replayTarget: true,
  seed: true,
  runs: true,
  length: true,
  shrinkExecutions: true,
  timeLimitMs: true,
  jobs: true,
  simulate: true,
  bail: true,
};

/** The verdict on a system, and all that the search has seen. */
export interface SystemResult extends CaseVerdict, CaseResult<SystemScenario, SystemFailure> {
  readonly omitted: readonly Omission[];
  /** What the verdict does not cover, beside the `unproven` claims. */
  readonly notTried?: readonly string[];
}

async function opened(system: OpenSystem, options: SystemOptions): Promise<SearchedSystem> {
  const name = options.replayTarget?.replace(/^system:/, '');
  const file = name ? { target: name, functionName: system.name } : undefined;
  if (!options.simulate) return openTarget(withNemesis(system, options.nemesis, file), system, options);
  const { SimulatedTarget } = await import('./simulated/target.ts');
  return SimulatedTarget.open({ open: system, file }, { ...options, firstSystems: Number.POSITIVE_INFINITY });
}

/**
 * Opens, searches and closes a system.
 * @param usualTimeMs the time limit if the options have none.
 */
export async function searchSystem(
  system: OpenSystem,
  options: SystemOptions & Pick<HistoryPlace, 'out'>,
  usualTimeMs?: number,
) {
  const target: SearchedSystem = await opened(system, options).catch(unopened);
  const { seed = 1, timeLimitMs = usualTimeMs } = options;
  const limits = caseLimits(target.defaults, options);
  const searching = searchCases(target, {
    ...options,
    ...limits,
    bail: options.bail ?? limits.bail,
    seed,
    timeLimitMs,
  });
  return { target, seed, result: await searching.finally(() => target.close?.()) };
}

/**
 * Checks a system as `certify` does, and writes no files.
 * @throws RangeError for an option that it does not know.
 * @throws TargetError if `open` returns an invalid driver.
 */
export function checkSystem(open: OpenSystem, options: SystemOptions = {}): Promise<SystemResult> {
  return withoutSecrets(async () => {
    expectKnownOptions('checkSystem()', options, systemOptionNames);
    const { target, result } = await owingVerdict(() => searchSystem(open, { ...options, out: undefined }));
    return systemResult(
      target,
      result,
      target instanceof PlannedTarget || target instanceof JointTarget ? target.omitted : [],
    );
  });
}

function systemResult(
  target: Pick<SearchedSystem, 'properties' | 'notSelected' | 'notTried' | 'usualLimits' | 'pairs' | 'faults'>,
  result: CaseResult<SystemScenario, SystemFailure>,
  omitted: readonly Omission[],
): SystemResult {
  const verdict = caseVerdict(target.properties, result, target.notSelected);
  const unchecked = target.properties.flatMap(({ id, title, subjects = [] }): readonly Omission[] => {
    const { reason } = verdict.properties.find((each) => each.id === id && each.reasonId === 'not-applicable') ?? {};
    return reason === undefined ? [] : [{ id, title, subjects, status: 'not checked', reason }];
  });
  return { ...result, ...verdict, omitted: [...omitted, ...unchecked], notTried: notTriedIn(target, result) };
}

/**
 * Checks a stored history, or a folder of them, as `certify --target recording:` does. It needs no system, and writes no files.
 *
 * @throws DataError if a history is damaged or too large.
 * @throws MissingInputError
 */
export async function checkHistory(source: string | URL): Promise<SystemResult> {
  const { target, result, omitted } = await recheck(
    historiesAt(source instanceof URL ? fileURLToPath(source) : source),
  );
  return systemResult(target, result, omitted);
}
