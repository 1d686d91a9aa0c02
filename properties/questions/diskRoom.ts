import type { BackendView } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import * as Faults from './faults.ts';
import * as Limits from './limits.ts';
import type { Step } from './property.ts';

/** Whether no disk of the backend is so full that it may refuse data, on whichever of them a replica lies. */
export function hasRoomOnEveryDisk({ ledger, before, profile }: Step, backend: BackendView): boolean {
  const needed = Limits.mostBytes(ledger, before);
  return Faults.disksOf(ledger, backend).every(
    ({ freeBytes, totalBytes }) => freeBytes - needed > keptFree(profile, totalBytes),
  );
}

/** Whether some disk of the backend would take any tablet under every reading of the limits. */
export function hasRoomOnSomeDisk({ ledger, before, profile }: Step, backend: BackendView): boolean {
  const needed = Limits.mostBytes(ledger, before);
  return Faults.disksOf(ledger, backend).some(
    ({ online, freeBytes, totalBytes }) => online && freeBytes - needed > keptFree(profile, totalBytes),
  );
}

/** The documents name no limit, so any system may take a disk for full at the share at which StarRocks does. */
const FULL_SHARE = 0.9;

/** How many bytes of a disk a system may keep free. A lower share counts where it is stated, up to the reserve if there is one. */
export function keptFree({ diskLimit: { share, reserveBytes } }: Profile, totalBytes: number): number {
  const byShare = totalBytes * (1 - Math.min(share, FULL_SHARE));
  return reserveBytes > 0 ? Math.min(reserveBytes, byShare) : byShare;
}
