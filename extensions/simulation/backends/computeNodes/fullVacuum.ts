import { statusCodes } from '../../wire/messages/common.ts';
import type { FullVacuumRequest } from '../../wire/messages/lake.ts';
import { Refusal } from '../refusal.ts';
import type { Folder } from './folder.ts';
import { FIRST_VERSION, SHARED, versionIn, writerOf } from './names.ts';
import type { Bundle, Metadata } from './tablet.ts';
import { removeLogs } from './vacuum.ts';
import type { Worker } from './worker.ts';

/** What each object with metadata holds, by name and in the order of the listing. */
type Versions = ReadonlyMap<string, readonly Metadata[]>;

/**
 * Removes the expired versions in the folder of a partition. Of the transactions that are no longer active, it then removes the rows
 * that no version names, and the logs (storage/lake/vacuum_full.cpp).
 * @throws Refusal for a request without a partition, a tablet or an active transaction, or with a negative bound
 */
export async function vacuumFully(worker: Pick<Worker, 'tablet'>, request: FullVacuumRequest): Promise<void> {
  const {
    partitionId = 0,
    tabletId = 0,
    oldestActiveId = 0,
    graceSeconds = 0,
    fromVersion = 0,
    belowVersion = 0,
  } = request;
  if (
    partitionId === 0 ||
    tabletId === 0 ||
    oldestActiveId <= 0 ||
    Math.min(graceSeconds, fromVersion, belowVersion) < 0
  )
    throw new Refusal('a value of a full vacuum is unset or negative', statusCodes.invalidArgument);
  const { folder } = await worker.tablet(tabletId);
  const versions = await versionsIn(folder);
  const expired = expiredAmong(versions, request);
  await folder.remove(expired, 'a full vacuum');
  const kept = [...versions].flatMap(([name, held]) => (expired.includes(name) ? [] : held));
  const named = new Set(kept.flatMap(({ segments }) => segments));
  await folder.remove(
    (await folder.names('data/')).filter((name) => !named.has(name) && writerOf(name) < oldestActiveId),
    'a full vacuum',
  );
  await removeLogs(folder, oldestActiveId);
}

async function versionsIn(folder: Folder): Promise<Versions> {
  const versions = new Map<string, readonly Metadata[]>();
  for (const name of await folder.names('meta/')) {
    const held = isBundle(name)
      ? Object.values((await folder.find<Bundle>(name)) ?? {})
      : [await folder.find<Metadata>(name)];
    versions.set(
      name,
      held.filter((each) => each !== undefined),
    );
  }
  return versions;
}

/** Unlike the usual vacuum, it does not spare the version that was visible at the time of grace. */
function expiredAmong(versions: Versions, request: FullVacuumRequest): readonly string[] {
  const { graceSeconds = 0, fromVersion = 0, belowVersion = 0, retained = [] } = request;
  const expired: string[] = [];
  for (const [name, held] of versions) {
    const { version } = versionIn(name);
    if (version < fromVersion || version >= belowVersion || retained.includes(version)) continue;
    // A first version has no time of commit. It goes only if it is listed after an expired one that is no bundle.
    const isDue =
      version === FIRST_VERSION
        ? !expired.every(isBundle)
        : held.every(({ commitSeconds }) => commitSeconds < graceSeconds);
    if (isDue) expired.push(name);
  }
  return expired;
}

function isBundle(name: string): boolean {
  const { tabletId, version } = versionIn(name);
  return tabletId === SHARED && version !== FIRST_VERSION;
}
