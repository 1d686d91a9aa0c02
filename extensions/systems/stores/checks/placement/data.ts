/**
 * Declares the checks that a read of a sharded store returns every write acknowledged before it (DU-1), and no failed
 * or invented write (WQ-6). Their checkers are in `store/durability.ts` and `store/provenance.ts`.
 */

import { busyOutage, outage, type ShardCheck } from '../../goals/placementScenarios.ts';
import { situations } from '../../goals/placementSituations.ts';
import { durability } from '../durability.ts';
import { provenance } from '../provenance.ts';

/** Reads return nothing but writes that may have happened. */
export const ownWrites: ShardCheck = {
  properties: [
    { id: 'WQ-6', title: 'a read returns no failed write, and nothing that nobody wrote', subjects: ['clones'] },
  ],
  checker: () => provenance,
  goals: () => [
    // The idle outage comes first of all scenarios, since any load before it may excuse a full copy under CL-1.
    { properties: ['WQ-6'], situation: situations.read, scenarios: [outage] },
    {
      properties: ['WQ-6'],
      situation: situations.read,
      proof: [situations.readAfterCrash, situations.refused],
      scenarios: [busyOutage],
    },
  ],
};

/** Reads return what was acknowledged. */
export const keptWrites: ShardCheck = {
  properties: [
    { id: 'DU-1', title: 'every read has all writes that were acknowledged before it', subjects: ['clones'] },
  ],
  // No number of nodes proves a loss without the application's read: a node need not show a shard that is out of service.
  checker: () => durability(Number.POSITIVE_INFINITY),
  goals: () => [{ properties: ['DU-1'], situation: situations.readAfterCrash, scenarios: [busyOutage] }],
};
