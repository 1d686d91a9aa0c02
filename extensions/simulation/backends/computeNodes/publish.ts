import { statusCodes } from '../../wire/messages/common.ts';
import type { LakePublishRequest, Transaction } from '../../wire/messages/lake.ts';
import { NotOffered, Refusal } from '../refusal.ts';
import { loadsDuringJob, removeVersionLogs } from './alter.ts';
import { logName, SHARED, versionName } from './names.ts';
import { type Bundle, type Change, globalIdOf, type LakeTablet, type Metadata } from './tablet.ts';

/** `lake_max_garbage_version_distance`: a vacuum visits a version so often, even if none has garbage. */
const MAX_GARBAGE_DISTANCE = 100;

/** The id by which a job raises the version of a tablet that it has not touched. It has no log. */
const EMPTY_TRANSACTION = -1;

/** The new version of a tablet, which is not stored yet. */
export interface Unstored {
  readonly tablet: LakeTablet;
  readonly version: number;
  readonly metadata: Metadata;
}

/**
 * Applies the logs of transactions to a version, and makes the last of the new ones. It may be asked again when the logs or the base
 * are gone (storage/lake/transactions.cpp, publish_version).
 * @returns the new version if the request leaves it to another node to store it
 * @throws Refusal when the base or a log is missing
 */
export async function publish(tablet: LakeTablet, request: LakePublishRequest): Promise<Unstored | undefined> {
  const { newVersion: version, transactions, isAggregated } = request;
  const last = lastOf(request);
  const metadata = await applied(tablet, request, last).catch(async (error: unknown) => {
    const isMissing = error instanceof Refusal && error.code === statusCodes.notFound;
    return (isMissing ? await tablet.find(version, last) : undefined) ?? Promise.reject(error);
  });
  if (isAggregated === true) return { tablet, version, metadata };
  await tablet.folder.write(versionName(tablet.id, version), metadata);
  await removeVersionLogs(tablet, version);
  // Other logs stay until the frontend has them deleted or vacuumed.
  if (transactions.length === 1 && last.hasCombinedLog !== true) await tablet.folder.remove([logName(tablet.id, last)]);
  return undefined;
}

/** Stores the new version of several tablets as one object. @throws Refusal when there is none */
export async function storeBundle(all: readonly Unstored[]): Promise<void> {
  const [first] = all.toSorted((one, other) => one.tablet.id - other.tablet.id);
  if (first === undefined) throw new Refusal('no node has handed over metadata to bundle');
  const bundle: Bundle = Object.fromEntries(all.map(({ tablet, metadata }) => [tablet.id, metadata]));
  await first.tablet.folder.write(versionName(SHARED, first.version), bundle);
  for (const { tablet, version } of all) await removeVersionLogs(tablet, version);
}

function lastOf({ baseVersion, newVersion, transactions }: LakePublishRequest): Transaction {
  const [last, count] = [transactions.at(-1), transactions.length];
  if (transactions.some(({ loadIds }) => loadIds !== undefined))
    throw new NotOffered('a transaction of several statements');
  if (last !== undefined && (count > 1 ? newVersion === baseVersion + count : newVersion >= baseVersion)) return last;
  throw new Refusal(`${count} transactions do not lead from version ${baseVersion} to ${newVersion}`);
}

async function applied(tablet: LakeTablet, request: LakePublishRequest, last: Transaction): Promise<Metadata> {
  const { baseVersion, newVersion, transactions } = request;
  const base = await tablet.get(baseVersion);
  if (newVersion === baseVersion) return base;
  let next = successorOf(base, baseVersion);
  for (const [nth, transaction] of transactions.filter(({ id }) => id !== EMPTY_TRANSACTION).entries()) {
    const written = await tablet.writtenBy(transaction);
    // The first may have been published alone, before the frontend made a batch.
    const published = written === undefined && nth === 0 ? await tablet.find(baseVersion + 1, transaction) : undefined;
    if (written === undefined && published === undefined && transaction.isForced !== true) {
      // Without its first log, a batch fails even if its new version is there.
      if (nth === 0 && transactions.length > 1)
        throw new Refusal('the first log of a batch and its version are missing', statusCodes.internalError);
      tablet.folder.missing(logName(tablet.id, transaction));
    }
    if (published !== undefined && newVersion === baseVersion + 1) return published;
    next = published ? successorOf(published, baseVersion + 1) : changed(next, written);
    for (const load of await loadsDuringJob(tablet, written, newVersion)) next = changed(next, load);
  }
  return { ...next, globalId: globalIdOf(last), commitSeconds: last.commitSeconds ?? 0 };
}

function successorOf({ garbage, ...base }: Metadata, version: number): Metadata {
  const isVisited = garbage !== undefined || version - (base.previousGarbageVersion ?? 0) >= MAX_GARBAGE_DISTANCE;
  return isVisited ? { ...base, previousGarbageVersion: version } : base;
}

function changed(metadata: Metadata, { segments, replaced }: Change = { segments: [] }): Metadata {
  if (replaced === undefined) return { ...metadata, segments: [...metadata.segments, ...segments] };
  if (!replaced.every((name) => metadata.segments.includes(name)))
    throw new Refusal('an input of a compaction is gone');
  return {
    ...metadata,
    segments: [...segments, ...metadata.segments.filter((name) => !replaced.includes(name))],
    garbage: [...(metadata.garbage ?? []), ...replaced],
  };
}
