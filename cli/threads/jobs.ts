import { type CampaignOptions, type Pool, runJob } from '../../engine/index.ts';
import { CustomPropertyError } from '../../properties/custom/index.ts';
import { campaignOn } from '../sharding/manifest.ts';
import type { JobOrder } from './campaignOrders.ts';
import type { Threads } from './threads.ts';

/** What all jobs of a campaign have in common. */
export type CampaignOrder = Omit<JobOrder, 'job' | 'endsAtMs'>;

/** Runs the jobs of a campaign in these threads. */
export function running(threads: Threads, order: CampaignOrder): Pool['run'] {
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

/** Runs jobs in this thread as another would: without the callbacks of the campaign, which hears of them by their tallies. */
export function runningHere({ adapter, properties, known }: CampaignOptions, { manifest }: CampaignOrder): Pool['run'] {
  const custom = properties.filter(({ id }) => manifest.customIds?.includes(id));
  const options = { ...campaignOn(adapter, manifest, custom), known };
  return (job, endMs) => runJob(options, job, endMs);
}
