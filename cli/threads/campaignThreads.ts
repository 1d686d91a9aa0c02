import { type CampaignOptions, type CampaignResult, OPENING_RUNS, type Pool, runCampaign } from '../../engine/index.ts';
import { CustomPropertyError } from '../../properties/custom/index.ts';
import { tuneForShortRun } from '../compiling.ts';
import { allowedCores, coresForTwo, pinTo } from './affinity.ts';
import type { JobOrder } from './campaignOrders.ts';
import { type Threads, withThreads } from './threads.ts';

type Size = Pick<CampaignOptions, 'runs' | 'length' | 'shard'>;
type Order = Omit<JobOrder, 'job' | 'endsAtMs'>;

/** Each thread compiles the code of scenarios anew. With fewer commands to run, that takes longer than the thread saves. */
const COMMANDS_OF_A_THREAD = 40_000;

/** A campaign with fewer commands is over before a second thread is of any use, even for the laws. */
const COMMANDS_BESIDE_LAWS = 10_000;

/** A thread with fewer commands to run ends before its code is fully compiled. */
const COMMANDS_OF_A_SHORT_RUN = 100_000;

function commandsOf({ runs, length, shard }: Size): number {
  return (runs * length) / (shard?.count ?? 1);
}

/** How many threads a campaign in memory can keep busy for long enough: one for the laws, and those for scenarios. */
export function worthwhileThreads(size: Size): number {
  const commands = commandsOf(size);
  return commands < COMMANDS_BESIDE_LAWS ? 1 : 1 + Math.max(1, Math.floor(commands / COMMANDS_OF_A_THREAD));
}

/** Runs a campaign in so many threads, each of which opens the target that the order names. */
export function runInThreads(campaign: CampaignOptions, size: number, order: Order): Promise<CampaignResult> {
  // A stepped frontend takes half an hour for the commands of a short run.
  if (campaign.adapter.stepping !== undefined || commandsOf(campaign) < size * COMMANDS_OF_A_SHORT_RUN)
    tuneForShortRun();
  if (campaign.adapter.stepping !== undefined && allowedCores().length === 1) pinTo(allowedCores());
  if (size === 1) return runCampaign(campaign);
  if (campaign.adapter.stepping !== undefined) return runStepped(campaign, size, order);
  const runOn = (threads: Threads): Pool['run'] => running(threads, { ...order, known: campaign.known });
  // Behind a wire most of the time is the target's, and so every copy of it is worth having.
  const isShort = campaign.adapter.mode === 'sync' && worthwhileThreads(campaign) <= size;
  if (!isShort) return withThreads(size, (all) => runCampaign({ ...campaign, pool: { size, run: runOn(all) } }));
  return withThreads(1, (one) =>
    withThreads(size - 1, (others) =>
      runCampaign({ ...campaign, pool: { size, keepsOneForLaws: true, run: dividing(runOn(one), runOn(others)) } }),
    ),
  );
}

/** A frontend and its backends take turns, so a thread that drove two would keep both waiting. */
function runStepped(campaign: CampaignOptions, size: number, order: Order): Promise<CampaignResult> {
  const cores = size === 2 ? coresForTwo() : [];
  const elsewhere = { ...order, known: campaign.known, cores: cores.slice(1) };
  const unpin = (): void => pinTo(cores.splice(0));
  const onProgress: CampaignOptions['onProgress'] = (progress) => {
    if (progress.phase === 'shrinking') unpin();
    campaign.onProgress?.(progress);
  };
  return withThreads(size - 1, (others) => {
    pinTo(cores.slice(0, 1));
    const runElsewhere = running(others, elsewhere);
    const started = startEarly(campaign, runElsewhere);
    return runCampaign({ ...campaign, onProgress, runElsewhere })
      .finally(unpin)
      .finally(() => started);
  });
}

/** An empty job starts the second frontend while the first replays earlier findings. If that fails, so does its first real job. */
async function startEarly({ earlier = [], runs }: CampaignOptions, run: Pool['run']): Promise<void> {
  if (earlier.length > 0 && runs > OPENING_RUNS)
    await Promise.allSettled([run({ do: 'scenarios', first: 1, last: 0 }, 0)]);
}

function running(threads: Threads, order: Order): Pool['run'] {
  return async (job, endMs) => {
    const result = await threads.run('workAsOrdered', {
      ...order,
      job,
      endsAtMs: Date.now() + endMs - performance.now(),
    });
    if ('brokenProperty' in result) throw new CustomPropertyError(result.brokenProperty);
    return result;
  };
}

/** Laws go to the one thread and scenarios to the others. All of them shrink. */
function dividing(one: Pool['run'], others: Pool['run']): Pool['run'] {
  let isOneBusy = false;
  return (job, endMs) => {
    if (job.do === 'scenarios' || isOneBusy) return others(job, endMs);
    isOneBusy = true;
    return one(job, endMs).finally(() => {
      isOneBusy = false;
    });
  };
}
