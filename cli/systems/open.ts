/**
 * Opens a target `system:...` for a command such as `certify` or `replay`. It loads the driver, adds the faults that
 * `--nemesis` or the replayed scenarios ask for, and starts the first system.
 */

import { durations } from '../../extensions/host/durations.ts';
import { withNemesis } from '../../extensions/systems/drivers/withFaults.ts';
import { type LoadedDriver, loadDriver } from '../../extensions/systems/loading/load.ts';
import { type SearchedSystem, unopened } from '../../extensions/systems/runner/failedOpen.ts';
import { openTarget } from '../../extensions/systems/runner/openTarget.ts';
import { SelectionError } from '../../extensions/systems/runner/plan.ts';
import { faults } from '../../extensions/systems/stores/faults/index.ts';
import type { OpenOptions } from '../../reports/cases/kind.ts';
import { UsageError } from '../errors.ts';

/** The optional faults that steps name, wherever in the scenarios they stand. */
function faultsOf(cases: readonly unknown[] = []): readonly string[] | undefined {
  const text = JSON.stringify(cases);
  const named = faults.filter(
    ({ title, actions }) => title && actions.some(({ name }) => text.includes(`"do":"${name}"`)),
  );
  return named.length > 0 ? named.map(({ name }) => name) : undefined;
}

/** What the trial of a change takes over from the search. */
interface Limits extends Pick<OpenOptions, 'nemesis'> {
  readonly signal: AbortSignal | undefined;
  readonly endMs: number;
}

/** Lets a target say what to change. The code for that is loaded only when it is asked. */
function offeringChanges(
  target: SearchedSystem,
  seen: LoadedDriver['seen'],
  { nemesis, signal, endMs }: Limits,
): SearchedSystem {
  const closeTarget = target.close?.bind(target);
  let trying: Promise<unknown> = Promise.resolve();
  const changesAfter: SearchedSystem['changesAfter'] = async (record, request) => {
    const changes = await import('../../extensions/systems/changes/changes.ts');
    const lastMs = Number.isFinite(endMs) ? endMs : performance.now() + durations.changes.trialsMs;
    const isOver = (): boolean => signal?.aborted === true || performance.now() > lastMs;
    const fixedScenario = (id: string | undefined) =>
      target.goals?.flatMap(({ cases }) => cases).find((each) => each.id === id)?.scenario;
    const asking = changes.changesAfter(record, seen, { ...request, nemesis, isOver, fixedScenario });
    trying = asking;
    return asking;
  };
  // After an interrupt, the cluster of a trial is still being removed.
  return Object.assign(target, { changesAfter, close: () => Promise.allSettled([trying]).then(closeTarget) });
}

async function openSimulated(name: string, options: Partial<OpenOptions>): Promise<SearchedSystem> {
  const { simulatedDriver, sourceToSimulate } = await import('../../extensions/systems/loading/simulated.ts');
  const { SimulatedTarget } = await import('../../extensions/systems/runner/simulated/target.ts');
  const [file, source] = [{ target: name }, sourceToSimulate(name)];
  const firstSystems = options.purpose === 'search' ? Number.POSITIVE_INFINITY : 1;
  const nemesis = options.nemesis ?? faultsOf(options.cases);
  return SimulatedTarget.open(
    { open: simulatedDriver(file), file },
    { ...selectionIn(options), nemesis, source, firstSystems, excusesLosses: options.hasList || options.hasBaseline },
  );
}

function selectionIn<Options extends Partial<OpenOptions>>(options: Options) {
  const { suite, property, scenario } = options;
  return { ...options, suites: suite, properties: property?.map((id) => id.toUpperCase()), scenarios: scenario };
}

/**
 * Loads a driver and opens its first system. Unless `simulate` decides it, a case is replayed as it was found.
 * @throws TargetError if that cannot be opened, and the command has no verdict in which to say so.
 */
export async function openSystem(name: string, options: Partial<OpenOptions>): Promise<SearchedSystem> {
  const { purpose, signal, endMs = Number.POSITIVE_INFINITY, cases = [] } = options;
  const onError = (error: unknown): SearchedSystem => {
    if (error instanceof SelectionError) throw new UsageError(error.message);
    if (purpose === 'search' || purpose === 'replay') return unopened(error);
    throw error;
  };
  if (options.simulate ?? cases.some((each) => Object.hasOwn(Object(each), 'seed')))
    return openSimulated(name, options).catch(onError);
  const {
    open: plain,
    further = {},
    source,
    jobs,
    seen,
  } = await loadDriver(name, { isForDoctor: purpose === 'doctor' });
  const nemesis = options.nemesis ?? faultsOf(options.cases);
  const open = withNemesis(plain, nemesis, { target: name });
  const isOver = (): boolean => signal?.aborted === true || performance.now() > endMs;
  // A few named scenarios would hardly use further systems, whose starts slow the first down.
  const usesAllJobs = purpose === 'search' && jobs !== undefined && !options.scenario?.length;
  const chosen = {
    ...selectionIn(options),
    nemesis,
    source,
    firstSystems: usesAllJobs ? Math.min(options.jobs ?? jobs, jobs) : 1,
    isOver,
  };
  const withChanges = (target: SearchedSystem) => offeringChanges(target, seen, { nemesis, signal, endMs });
  return openTarget(open, further, chosen, options.cases).then(withChanges, onError);
}
