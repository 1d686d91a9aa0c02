import { availableParallelism } from 'node:os';
import type { AsyncAdapter } from '../../../adapters/adapter.ts';
import { counting } from '../../../adapters/starrocks/live/homes.ts';
import { Logs } from '../../simulation/launching/logs.ts';
import { withSpares } from '../../simulation/launching/spares.ts';
import { adapterOn, type ClusterOptions } from './adapter.ts';
import { type ClusterPlan, launchOf, startCluster } from './cluster.ts';
import { startLaws, withLaws } from './laws/laws.ts';
import { hasMemoryFor } from './preflight.ts';

/** A cluster that is ready for many scenarios. */
export interface ClusterAdapter extends AsyncAdapter {
  readonly version: string;
  readonly logs: Pick<Logs, 'exceptionsBetween'>;
  remarks(): readonly string[];
}

/** What is started for a search. */
export type SearchPlan = Pick<ClusterPlan, 'folder' | 'frontends' | 'topology' | 'tell' | 'hasDiskFaults'> & {
  readonly logFolder?: string | undefined;
};

type SearchOptions = Omit<ClusterOptions, 'outages'>;

/** A clone must last longer than a round of the scheduler, or nobody sees it. */
const CLONE_MS = 1_200;

/**
 * Starts a cluster. The scripted scenarios keep it waiting for minutes, so it offers a second one for concurrent batches, where the
 * machine has room for that.
 * @throws TargetError with the cause when it does not come up
 */
export async function startForSearch(plan: SearchPlan, given: SearchOptions): Promise<ClusterAdapter> {
  const options = { ...given, numbers: counting() };
  const both = { frontends: plan.frontends + 1, backends: 2 * plan.topology.backends.length };
  // Scenarios with faults of disks run one at a time, and are checked by the core promises alone.
  const isPlain = plan.hasDiskFaults !== true;
  const count = Number(isPlain && availableParallelism() >= 2 && hasMemoryFor(both));
  const laws = isPlain ? startLaws(launchOf({ ...plan, tell: undefined }), plan.tell) : undefined;
  const first = await startOne(plan, options, 1).catch(async (error: unknown) => {
    await (await laws)?.close();
    throw error;
  });
  // A recording has room for the statements of one cluster.
  const { onAnswer: _, tell: __, ...quiet } = { ...options, proven: first.capabilities };
  const spare = (nth: number, signal: AbortSignal) =>
    startOne({ ...plan, frontends: 1, tell: undefined }, quiet, nth + 1, signal);
  return withSpares(withLaws(first, await laws), count, spare);
}

async function startOne(
  { logFolder, ...plan }: SearchPlan,
  options: SearchOptions,
  nth: number,
  signal?: AbortSignal,
): Promise<ClusterAdapter> {
  const logs = logFolder === undefined ? undefined : new Logs(logFolder, true, nth);
  const cluster = await startCluster({ ...plan, timings: 'short', cloneMs: CLONE_MS, logFiles: logs?.files, signal });
  const adapter = await adapterOn(cluster, {
    ...options,
    ...(plan.hasDiskFaults === true
      ? { outages: ['kill'], isSingleUse: true }
      : { outages: ['kill', 'pause', 'disconnect'] }),
  });
  return {
    ...adapter,
    version: cluster.frontends.version,
    logs: logs ?? { exceptionsBetween: () => [] },
    remarks: () => [],
    close: () => adapter.close().finally(() => logs?.close()),
  };
}
