/** Draws stores in memory whose flaw has a trigger of `events.ts`, and so owes nothing to the kit's scenarios. */

import * as fc from 'fast-check';
import { showsNodes } from './dataEffects.ts';
import { type Design, designs, hasNodeValues, hasTransactions } from './design.ts';
import { type EventCondition, eventConditions } from './events.ts';
import type { EffectName, IndependentStore } from './store.ts';

/**
 * The effects that break a promise whatever faults are in force, since they outlast them. Refusing a call is not among
 * them, because a sound store may do that under many faults.
 */
function effectsFor(design: Design, trigger: EventCondition): readonly EffectName[] {
  const isBeforeAnyWrite = 'first' in trigger && trigger.first === 'setup';
  const comparesNodes = showsNodes(design) && design.layout !== 'sharded';
  const onLaterWrites: readonly (EffectName | false)[] = [
    'loses its next writes',
    comparesNodes && 'leaves a node behind',
    comparesNodes && hasNodeValues(design) && 'gives a node names without their bytes',
  ];
  const onEarlierWrites: readonly (EffectName | false)[] = [
    'loses its newest writes',
    'loses its oldest writes',
    'invents an id',
    'never serves again',
    design.hasValues && 'garbles values',
    design.hasKeys && 'garbles a key',
    design.hasKeys && 'brings deleted keys back',
    hasTransactions(design) && 'tears transactions',
  ];
  return [...onLaterWrites, ...(isBeforeAnyWrite ? [] : onEarlierWrites)].filter((name) => name !== false);
}

/** Slow calls mean few writes, and so a cheap run. */
const slowDesigns = fc
  .record({ design: designs, callMs: fc.integer({ min: 1000, max: 1500 }), hasCompaction: fc.boolean() })
  .map(({ design, ...others }): Design => ({ ...design, ...others, largestValueBytes: 5000 }));

/** Each of them has a flaw. */
export const independentStores: fc.Arbitrary<IndependentStore> = slowDesigns.chain((design) =>
  eventConditions(design).chain((trigger) =>
    fc
      .record({ effect: fc.constantFrom(...effectsFor(design, trigger)), count: fc.constantFrom(1, 1, 2, 10, 100) })
      .map((harm) => ({ design, flaw: { trigger, ...harm } })),
  ),
);
