/**
 * Declares the check that a read returns no failed write, and nothing that nobody wrote (WQ-6), with the fixed scenarios
 * in which writes fail. The checker is in `provenance.ts`.
 */

import { asReplicated, asSharded } from '../driver/design.ts';
import { busyOutage, outage } from '../goals/placementScenarios.ts';
import { situations as ofPlacement } from '../goals/placementSituations.ts';
import type { StoreCheck, StoreGoal } from '../goals/shorthands.ts';
import { situations } from '../goals/situations.ts';
import { provenance } from './provenance.ts';
import { lostQuorum } from './quorum/acknowledgements.ts';

const properties = ['WQ-6'];

/** The idle outage comes first of all scenarios, since any load before it may excuse a full copy under CL-1. */
const oneNodeDown: readonly StoreGoal[] = [
  { properties, situation: ofPlacement.read, scenarios: [outage] },
  {
    properties,
    situation: ofPlacement.read,
    proof: [ofPlacement.readAfterCrash, ofPlacement.refused],
    scenarios: [busyOutage],
  },
];

/** Reads return nothing but writes that may have happened. */
export const ownWrites: StoreCheck = {
  properties: [
    { id: 'WQ-6', subjects: ['quorum'], title: 'a read returns no failed write, and nothing that nobody wrote' },
  ],
  checker: () => provenance,
  goals(driver) {
    if (asSharded(driver)) return oneNodeDown;
    const { frozen, crashed } = lostQuorum(driver);
    return [
      ...(asReplicated(driver) || driver.freeze ? [{ ...frozen, properties, proof: [situations.gaveUp] }] : []),
      { ...crashed, properties, proof: [situations.refused] },
    ];
  },
};
