import {
  type CampaignOptions,
  isSharedDataSuite,
  type Job,
  jobsOf,
  type Pool,
  sumOf,
  tallyOf,
} from '../../engine/index.ts';
import { awaitedLater } from './threads.ts';

/** Whether a campaign has tablets and will do all of its jobs, so that they may be begun before their turn. */
export function isSplittable({ suites, timeLimitMs, bail, resumed, shard }: CampaignOptions): boolean {
  const isWhole = timeLimitMs === undefined && bail !== true && resumed === undefined && (shard?.count ?? 1) === 1;
  return isWhole && !suites.every(isSharedDataSuite);
}

/**
 * Divides a short campaign between two threads by the code that runs, so that little is compiled twice. This thread has the fixed
 * scenarios and those with tablets. The other begins at once with those that have shared data, and then asks about the laws.
 *
 * @param there does the jobs in the order in which it gets them.
 */
export function splitPool(campaign: CampaignOptions, here: Pool['run'], there: Pool['run']): Pool {
  const { count, laws, at } = jobsOf(campaign);
  const lawsLast = Array.from({ length: count }, (_, nth) => at((laws + nth) % count));
  const begin = (job: Job) =>
    there(job.do === 'scenarios' ? { ...job, part: 'sharedData' } : job, Number.POSITIVE_INFINITY);
  const begun = new Map(lawsLast.map((job) => [JSON.stringify(job), awaitedLater(begin(job))]));
  const shrink = dividing(there, here);
  const run: Pool['run'] = async (job, endMs) => {
    if (job.do === 'shrink') return shrink(job, endMs);
    const other = begun.get(JSON.stringify(job)) ?? begin(job);
    if (job.do === 'law') return other;
    return tallyOf(sumOf(await Promise.all([here({ ...job, part: 'tablets' }, endMs), other])));
  };
  return { size: 2, keepsOneForLaws: true, run };
}

/** Laws go to the one thread and scenarios to the others. All of them shrink. */
export function dividing(one: Pool['run'], others: Pool['run']): Pool['run'] {
  let isOneBusy = false;
  return (job, endMs) => {
    if (job.do === 'scenarios' || isOneBusy) return others(job, endMs);
    isOneBusy = true;
    return one(job, endMs).finally(() => {
      isOneBusy = false;
    });
  };
}
