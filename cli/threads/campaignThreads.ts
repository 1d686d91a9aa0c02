import type { CampaignOptions, CampaignResult, Pool } from '../../engine/index.ts';
import { tuneForShortRun } from '../compiling.ts';
import { runCampaign } from '../runCampaign.ts';
import { allowedCores, pinTo } from './affinity.ts';
import { type CampaignOrder, running, runningHere } from './jobs.ts';
import { type OtherFrontends, otherFrontends } from './otherFrontends.ts';
import { dividing, isSplittable, splitPool } from './splitPool.ts';
import { type Threads, withSecondThread, withThreads } from './threads.ts';

type Size = Pick<CampaignOptions, 'runs' | 'length' | 'shard'>;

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

/**
 * Runs a campaign in so many threads, each of which opens the target that the order names.
 * @param others stepped frontends that have been started for it, and end with it
 */
export async function runInThreads(
  campaign: CampaignOptions,
  size: number,
  order: CampaignOrder,
  others?: OtherFrontends,
): Promise<CampaignResult> {
  // A stepped frontend takes half an hour for the commands of a short run.
  if (campaign.adapter.stepping !== undefined || commandsOf(campaign) < size * COMMANDS_OF_A_SHORT_RUN)
    tuneForShortRun();
  if (campaign.adapter.stepping !== undefined && allowedCores().length === 1) pinTo(allowedCores());
  if (size === 1) return runCampaign(campaign);
  if (campaign.adapter.stepping !== undefined)
    return runStepped(campaign, others ?? (await otherFrontends(size - 1, order)));
  const runOn = (threads: Threads): Pool['run'] => running(threads, { ...order, known: campaign.known });
  // Behind a wire most of the time is the target's, and so every copy of it is worth having.
  const isShort = campaign.adapter.mode === 'sync' && worthwhileThreads(campaign) <= size;
  if (!isShort) return withThreads(size, (all) => runCampaign({ ...campaign, pool: { size, run: runOn(all) } }));
  if (size === 2 && isSplittable(campaign))
    return withSecondThread((thread) =>
      runCampaign({ ...campaign, pool: splitPool(campaign, runningHere(campaign, order), runOn(thread)) }),
    );
  return withThreads(1, (one) =>
    withThreads(size - 1, (rest) =>
      runCampaign({ ...campaign, pool: { size, keepsOneForLaws: true, run: dividing(runOn(one), runOn(rest)) } }),
    ),
  );
}

function runStepped(campaign: CampaignOptions, others: OtherFrontends): Promise<CampaignResult> {
  const cores = [...others.cores];
  const unpin = (): void => pinTo(cores.splice(0));
  const onProgress: CampaignOptions['onProgress'] = (progress) => {
    if (progress.phase === 'shrinking') unpin();
    campaign.onProgress?.(progress);
  };
  pinTo(cores.slice(0, 1));
  return runCampaign({ ...campaign, onProgress, runElsewhere: others.runWith(campaign.known) })
    .finally(unpin)
    .finally(others.end);
}
