import { statusCodes } from '../../wire/messages/common.ts';
import type { VacuumRequest } from '../../wire/messages/lake.ts';
import { Refusal } from '../refusal.ts';
import type { Folder } from './folder.ts';
import { FIRST_VERSION, SHARED, transactionIn, versionName } from './names.ts';
import type { LakeTablet } from './tablet.ts';
import type { Worker } from './worker.ts';

/** What a vacuum has reached. */
export interface Vacuumed {
  /** Nothing is left to remove before it. */
  readonly version: number;
  readonly tablets: VacuumRequest['tablets'];
}

/**
 * Removes the versions before the one to retain, if that was committed before the time of grace, and the logs of transactions that
 * are no longer active. Nothing is ever compacted, so no rows become garbage (storage/lake/vacuum.cpp, vacuum_impl).
 * @throws Refusal for a request without a tablet, a version or a time of grace, and when a version to retain is missing
 */
export async function vacuum(worker: Pick<Worker, 'tablet'>, request: VacuumRequest): Promise<Vacuumed> {
  const { minRetainVersion: kept = 0, graceSeconds = 0, tabletIds = [] } = request;
  const asked = request.tablets ?? tabletIds.map((tabletId) => ({ tabletId, minVersion: 0 }));
  const [first] = asked;
  if (first === undefined || kept <= 0 || graceSeconds <= 0)
    throw new Refusal('a vacuum needs a tablet, and a version and a time above 0', statusCodes.invalidArgument);
  const due: number[] = [];
  for (const { tabletId, minVersion = 0 } of asked)
    if (await isDue(await worker.tablet(tabletId), minVersion, request)) due.push(tabletId);
  const { folder } = await worker.tablet(first.tabletId);
  const all = asked.map(({ tabletId }) => tabletId);
  await folder.remove(garbageOf(request, all, due));
  if (request.deletesLogs === true) await removeLogs(folder, request.oldestActiveId ?? 0);
  return {
    version: due.length === asked.length ? kept : kept - 1,
    tablets: asked.map((each) => (due.includes(each.tabletId) ? { ...each, minVersion: kept } : each)),
  };
}

async function isDue(tablet: LakeTablet, minVersion: number, request: VacuumRequest): Promise<boolean> {
  const { minRetainVersion: kept = 0, graceSeconds = 0, retained = [] } = request;
  for (const version of retained) await tablet.get(version);
  const metadata = kept < minVersion ? undefined : await tablet.find(kept);
  return metadata !== undefined && metadata.commitSeconds < graceSeconds;
}

/** The flag alone decides which objects go, whichever there are. With it, a first version that is not shared goes in any case. */
function garbageOf(request: VacuumRequest, all: readonly number[], due: readonly number[]): readonly string[] {
  const { minRetainVersion: kept = 0, retained = [], isBundled } = request;
  const versions = Array.from({ length: kept - FIRST_VERSION }, (_, nth) => FIRST_VERSION + nth);
  const oldOf = (id: number) => versions.flatMap((each) => (retained.includes(each) ? [] : versionName(id, each)));
  if (isBundled !== true) return due.flatMap(oldOf);
  return [...all.map((id) => versionName(id, FIRST_VERSION)), ...(due.length > 0 ? oldOf(SHARED) : [])];
}

/** Of all tablets in the folder. Nobody asks whether a transaction has been published. */
export async function removeLogs(folder: Folder, oldestActiveId: number): Promise<void> {
  await folder.remove((await folder.names('log/')).filter((name) => transactionIn(name) < oldestActiveId));
}
