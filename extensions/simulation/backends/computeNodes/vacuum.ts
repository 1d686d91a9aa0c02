import { statusCodes } from '../../wire/messages/common.ts';
import type { VacuumRequest } from '../../wire/messages/lake.ts';
import { Refusal } from '../refusal.ts';
import type { Folder } from './folder.ts';
import { FIRST_VERSION, isVersionLog, SHARED, transactionIn, versionName } from './names.ts';
import type { LakeTablet } from './tablet.ts';
import type { Worker } from './worker.ts';

/** What a vacuum has reached. */
export interface Vacuumed {
  /** Nothing is left to remove before it. */
  readonly version: number;
  readonly tablets: VacuumRequest['tablets'];
}

/** What a vacuum removes of one tablet: the garbage, and the versions of a range if it is due. */
interface Plan {
  readonly tabletId: number;
  readonly isDue: boolean;
  readonly from: number;
  readonly below: number;
  readonly garbage: readonly string[];
  /** Where the next vacuum may stop. */
  readonly minVersion: number | undefined;
}

/**
 * Removes the versions that were replaced before the time of grace, the rows that compactions had replaced by then, and the logs of
 * transactions that are no longer active (storage/lake/vacuum.cpp, vacuum_impl).
 * @throws Refusal for a request without a tablet, a version or a time of grace, and when a version to retain is missing
 */
export async function vacuum(worker: Pick<Worker, 'tablet'>, request: VacuumRequest): Promise<Vacuumed> {
  const { minRetainVersion: kept = 0, graceSeconds = 0, tabletIds = [] } = request;
  const asked = request.tablets ?? tabletIds.map((tabletId) => ({ tabletId, minVersion: 0 }));
  const [first] = asked;
  if (first === undefined || kept <= 0 || graceSeconds <= 0)
    throw new Refusal('a vacuum needs a tablet, and a version and a time above 0', statusCodes.invalidArgument);
  const plans: Plan[] = [];
  for (const { tabletId, minVersion } of asked)
    plans.push(await planFor(await worker.tablet(tabletId), minVersion, request));
  const { folder } = await worker.tablet(first.tabletId);
  await folder.remove([...plans.flatMap(({ garbage }) => garbage), ...expiredVersions(plans, request)], 'a vacuum');
  if (request.deletesLogs === true) await removeLogs(folder, request.oldestActiveId ?? 0);
  return {
    version: Math.min(...plans.map(({ isDue, below }) => (isDue ? below : below - 1))),
    tablets: plans.map(({ tabletId, minVersion }) => ({ tabletId, minVersion })),
  };
}

/** Goes back from the version to retain through those with garbage. The first from before the time of grace is the oldest to stay. */
async function planFor(tablet: LakeTablet, minVersion: number | undefined, request: VacuumRequest): Promise<Plan> {
  const { minRetainVersion = 0, graceSeconds = 0, retained = [] } = request;
  const spared: string[] = [];
  for (const version of retained) spared.push(...(await tablet.get(version)).segments);
  const garbage: string[] = [];
  let [version, below, isDue] = [minRetainVersion, minRetainVersion, false];
  while (version >= Math.max(FIRST_VERSION, minVersion ?? 0)) {
    const metadata = await tablet.find(version);
    if (metadata === undefined) break;
    if (!isDue) [below, isDue] = [version, metadata.commitSeconds < graceSeconds];
    if (isDue) garbage.push(...(metadata.garbage ?? []).filter((name) => !spared.includes(name)));
    version = metadata.previousGarbageVersion ?? 0;
  }
  return { tabletId: tablet.id, isDue, from: version + 1, below, garbage, minVersion: isDue ? below : minVersion };
}

/** The flag alone decides which objects go, whichever there are. With it, a first version that is not shared goes even if nothing is due. */
function expiredVersions(plans: readonly Plan[], { retained = [], isBundled }: VacuumRequest): readonly string[] {
  const names = (id: number, from: number, below: number) =>
    Array.from({ length: below - from }, (_, nth) => from + nth).flatMap((version) =>
      retained.includes(version) ? [] : versionName(id, version),
    );
  const due = plans.filter(({ isDue }) => isDue);
  if (isBundled !== true) return due.flatMap(({ tabletId, from, below }) => names(tabletId, from, below));
  const firsts = plans.map(({ tabletId }) => versionName(tabletId, FIRST_VERSION));
  if (due.length === 0) return firsts;
  const from = Math.min(...due.map((each) => each.from));
  return [...(from > FIRST_VERSION ? [] : firsts), ...names(SHARED, from, Math.min(...due.map(({ below }) => below)))];
}

/** Of all tablets in the folder. Nobody asks whether a transaction has been published. */
export async function removeLogs(folder: Folder, oldestActiveId: number): Promise<void> {
  const logs = (await folder.names('log/')).filter((name) => !isVersionLog(name));
  await folder.remove(
    logs.filter((name) => transactionIn(name) < oldestActiveId),
    'a vacuum',
  );
}
