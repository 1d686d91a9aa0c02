import type { Pool } from '../../engine/index.ts';
import { CustomPropertyError } from '../../properties/custom/index.ts';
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
