import { setTimeout as wait } from 'node:timers/promises';
import type { BackendLink } from './backendLink.ts';

/** A clone has its source make a snapshot, asks for the list of its files, and then for each (storage/task/engine_clone_task.cpp). */
const listing = /^GET \/api\/_tablet\/_download\?\S*file=[^\s&]*\/(\d+)\/+\d+\/[\s&]/;

/**
 * Waits until an HTTP request of one backend to another may go on. Rejects if its clone is to fail.
 * @param cloneMs the least time that a clone takes. That of a few rows would otherwise end before anybody has seen it
 */
export async function admitDownload(
  request: string,
  destination: BackendLink,
  source: BackendLink,
  cloneMs: number,
): Promise<void> {
  const tabletId = Number(listing.exec(request)?.[1]);
  if (Number.isNaN(tabletId)) return;
  const fails = (): boolean => [destination, source].some(({ switches }) => switches.has('clones fail', tabletId));
  // A backend tries three times, a second apart, which is slow enough.
  if (!fails()) await wait(cloneMs);
  await destination.switches.outwait('clones stall', [tabletId], destination.killed);
  if (fails()) throw new Error('the download fails');
}
