import type { ScenarioFinding } from '../../engine/index.ts';
import { Queue, Worker } from './bundled.ts';
import { type CampaignStore, shrinkingId } from './store.ts';

/** One entry of the queue stands for so many numbered jobs. Each is stored as it ends, so a killed worker costs only one. */
const JOBS_OF_A_BATCH = 20;
const ADDED_AT_ONCE = 1_000;

const prefix = 'tabletproof:queue';

/** However many workers die of it, an entry stays until somebody has done it. */
const FOR_EVER = 1_000_000_000;

/** The entry of a dead worker is handed out again after this time. If the worker was only slow, no harm is done. */
const LOCK_MS = 10_000;

/** Lends the queue of a campaign to some work. */
export async function withQueue<T>({ name, redis }: CampaignStore, work: (queue: Queue) => Promise<T>): Promise<T> {
  const defaultJobOptions = { removeOnComplete: true, attempts: FOR_EVER, stackTraceLimit: 1 };
  const queue = new Queue(name, { connection: redis, prefix, defaultJobOptions }).on('error', ignore);
  try {
    return await work(queue);
  } finally {
    await queue.close();
  }
}

/** Queues the jobs with numbers below `count`. Entries are named by what they stand for, so none is ever there twice. */
export async function queueJobs(queue: Queue, count: number): Promise<void> {
  const entries = Array.from({ length: Math.ceil(count / JOBS_OF_A_BATCH) }, (_, nth) =>
    entryOf(`batch-${nth}`, false),
  );
  while (entries.length > 0) await queue.addBulk(entries.splice(0, ADDED_AT_ONCE));
}

/** Queues the shrinking of failures, ahead of everything else. */
export async function queueShrinking(queue: Queue, failures: readonly ScenarioFinding[]): Promise<void> {
  if (failures.length > 0) await queue.addBulk(failures.map((found) => entryOf(shrinkingId(found), true)));
}

/** Queues the shards of a campaign on a simulated system, which count from 1. */
export async function queueShards(queue: Queue, count: number): Promise<void> {
  const entries = Array.from({ length: count }, (_, nth) => entryOf(`shard-${nth + 1}`, false));
  while (entries.length > 0) await queue.addBulk(entries.splice(0, ADDED_AT_ONCE));
}

/** The number of the shard that such an entry stands for. */
export function shardIn(entry: string): number {
  return Number(entry.slice('shard-'.length));
}

function entryOf(name: string, lifo: boolean) {
  return { name, data: {}, opts: { jobId: name, lifo } };
}

/** The numbers of the jobs, of `count` in all, that an entry stands for; undefined when it is no batch. */
export function jobsIn(entry: string, count: number): readonly number[] | undefined {
  const [, batch] = /^batch-(\d{1,9})$/.exec(entry) ?? [];
  if (batch === undefined) return undefined;
  const numbers = Array.from({ length: JOBS_OF_A_BATCH }, (_, nth) => Number(batch) * JOBS_OF_A_BATCH + nth);
  return numbers.filter((number) => number < count);
}

/** Takes entries, one at a time, until it is closed. An entry whose work throws goes back into the queue. */
export function takeEntries({ name, redis }: CampaignStore, work: (entry: string) => Promise<void>): Worker {
  const patience = { lockDuration: LOCK_MS, stalledInterval: LOCK_MS / 2, maxStalledCount: FOR_EVER };
  return new Worker(name, (job) => work(job.name), { connection: redis, prefix, ...patience }).on('error', ignore);
}

/** How many workers are busy. The entry of a dead one stays active until another takes it over, but its lock runs out. */
export async function busyWorkers(store: CampaignStore): Promise<number> {
  const locks = await withQueue(store, async (queue) =>
    (await queue.getRanges(['active'], 0, -1)).map((id) => `${queue.toKey(id)}:lock`),
  );
  return locks.length === 0 ? 0 : store.redis.exists(locks);
}

/** A lost lock does no harm, and a lost server is reported by the store. */
function ignore(): void {}
