import type { Folder } from './folder.ts';
import { FIRST_VERSION, SHARED, versionIn } from './names.ts';
import { type Bundle, LakeTablet, type Log } from './tablet.ts';

/**
 * Removes tablets of one partition: their logs and versions, their garbage, and the rows that the logs and the newest version name. An object that
 * they share goes only if all of its tablets do, and a shared first version never (storage/lake/vacuum.cpp, delete_tablets_impl).
 */
export async function deleteTablets(folder: Folder, ids: readonly number[]): Promise<void> {
  const garbage = [...(await inLogs(folder, ids)), ...(await inVersions(folder, ids))];
  await folder.remove(garbage, 'a deletion of tablets');
}

async function inLogs(folder: Folder, ids: readonly number[]): Promise<readonly string[]> {
  const garbage: string[] = [];
  for (const name of await folder.names('log/')) {
    const log = (await folder.find<Log>(name)) ?? {};
    garbage.push(...ids.flatMap((id) => log[id]?.segments ?? []));
    if (tabletsIn(log).every((id) => ids.includes(id))) garbage.push(name);
  }
  return garbage;
}

async function inVersions(folder: Folder, ids: readonly number[]): Promise<readonly string[]> {
  const garbage: string[] = [];
  const newest = new Map<number, number>();
  for (const name of await folder.names('meta/')) {
    const { tabletId, version } = versionIn(name);
    const isBundle = tabletId === SHARED && version !== FIRST_VERSION;
    const owners = isBundle ? tabletsIn((await folder.find<Bundle>(name)) ?? {}) : [tabletId];
    const going = owners.filter((id) => ids.includes(id));
    for (const id of going) newest.set(id, Math.max(version, newest.get(id) ?? 0));
    for (const id of going) garbage.push(...((await new LakeTablet(id, folder).find(version))?.garbage ?? []));
    if (going.length === owners.length) garbage.push(name);
  }
  for (const [id, version] of newest)
    garbage.push(...((await new LakeTablet(id, folder).find(version))?.segments ?? []));
  return garbage;
}

function tabletsIn(shared: Bundle | Log): readonly number[] {
  return Object.keys(shared).map(Number);
}
