/**
 * Declares the check that a read of a replicated store returns no failed write, and nothing that nobody wrote (WQ-6).
 * The checker is in `store/provenance.ts`. Writes fail when the quorum is lost, so the scenarios are those of
 * `acknowledgements.ts`.
 */

import type { ReplicatedCheck } from '../goals/shorthands.ts';
import { situations } from '../goals/situations.ts';
import { provenance } from './provenance.ts';
import { lostQuorum } from './quorum/acknowledgements.ts';

/** Reads return nothing but writes that may have happened. */
export const ownWrites: ReplicatedCheck = {
  properties: [
    { id: 'WQ-6', subjects: ['quorum'], title: 'a read returns no failed write, and nothing that nobody wrote' },
  ],
  checker: () => provenance,
  goals(driver) {
    const { frozen, crashed } = lostQuorum(driver);
    return [
      { ...frozen, properties: ['WQ-6'], proof: [situations.gaveUp] },
      { ...crashed, properties: ['WQ-6'], proof: [situations.refused] },
    ];
  },
};
