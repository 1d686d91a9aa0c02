/**
 * Opens a target `system:...` for a command such as `certify` or `replay`. It loads the driver, adds the faults that
 * `--nemesis` or the replayed scenarios ask for, and starts the first system.
 */

import { UsageError } from '../../../cli/errors.ts';
import type { OpenOptions } from '../../../reports/cases/kind.ts';
import { withNemesis } from '../drivers/withFaults.ts';
import { type SearchedSystem, unopened } from '../runner/failedOpen.ts';
import { openTarget } from '../runner/jointTarget.ts';
import { SelectionError } from '../runner/plan.ts';
import { faults } from '../stores/faults/index.ts';
import { loadDriver } from './load.ts';

/** The optional faults that steps name, wherever in the scenarios they stand. */
function faultsOf(cases: readonly unknown[] = []): readonly string[] | undefined {
  const text = JSON.stringify(cases);
  const named = faults.filter(
    ({ title, actions }) => title && actions.some(({ name }) => text.includes(`"do":"${name}"`)),
  );
  return named.length > 0 ? named.map(({ name }) => name) : undefined;
}

/**
 * Loads a driver and opens its first system.
 * @throws TargetError if that cannot be opened, and the command has no verdict in which to say so.
 */
export async function openSystem(name: string, options: Partial<OpenOptions>): Promise<SearchedSystem> {
  const { purpose, suite, property, signal, endMs = Number.POSITIVE_INFINITY } = options;
  const { open: plain, backups, source, jobs } = await loadDriver(name);
  const nemesis = options.nemesis ?? faultsOf(options.cases);
  const open = withNemesis(plain, nemesis, { target: name });
  const properties = property?.map((id) => id.toUpperCase());
  const isOver = (): boolean => signal?.aborted === true || performance.now() > endMs;
  // A few named scenarios would hardly use further systems, whose starts slow the first down.
  const usesAllJobs = purpose === 'search' && jobs !== undefined && !options.scenario?.length;
  const chosen = {
    ...options,
    suites: suite,
    properties,
    scenarios: options.scenario,
    nemesis,
    source,
    firstSystems: usesAllJobs ? Math.min(options.jobs ?? jobs, jobs) : 1,
    isOver,
  };
  return openTarget(open, backups, chosen, options.cases).catch((error: unknown) => {
    if (error instanceof SelectionError) throw new UsageError(error.message);
    if (purpose === 'search' || purpose === 'replay') return unopened(error);
    throw error;
  });
}
