/**
 * Draws and opens a random store in memory, of some design and with one planted flaw or none. The store itself tells
 * when it has broken a promise, so tests can compare the kit's verdict with the truth.
 */

import * as fc from 'fast-check';
import type { Answer } from '../../stores/driver/store.ts';
import { type Design, designs, hasLeader } from './design.ts';
import { type Effect, effects } from './effects.ts';
import { type GeneratedDriver, soundStore } from './soundStore.ts';
import { type Condition, roles, Trigger, triggerFaults } from './trigger.ts';

/** What a flaw does, to how many writes, and when. */
export interface Flaw extends Condition {
  readonly effect: string;
  readonly count: number;
}

/** A store as plain JSON. One with a flaw can break a promise of its design. */
export interface StoreDescription {
  readonly design: Design;
  readonly flaw?: Flaw;
}

const effectsByName: ReadonlyMap<string, Effect> = new Map(Object.entries(effects));

/** Whether the design has the role and the fault, and promises to survive that fault there. */
function canHappen(design: Design, { fault, role }: Condition): boolean {
  const isSingle = role !== 'a majority' && role !== 'all nodes';
  if (isSingle && hasLeader(design) === (role === 'one node')) return false;
  if (!isSingle)
    return (
      fault === 'crash' ||
      fault === 'power' ||
      fault === 'disk-full' ||
      (fault === 'freeze' && design.layout !== 'sharded')
    );
  if (fault === 'freeze') return design.layout !== 'sharded';
  if (fault !== 'corruption' && fault !== 'empty disk') return true;
  // A node is stopped before its disk is touched, so a leader that can be replaced has stepped down by then.
  return design.repair !== 'lazily' && role !== 'the leader';
}

/** Half of the flaws need idleness or load, and three in ten need their fault a second or a third time. */
function flawsOf(design: Design): fc.Arbitrary<Flaw> {
  const places = triggerFaults.flatMap((fault) =>
    roles.map((role): Condition => ({ fault, role, load: 'always', nth: 1 })),
  );
  const possible = [...effectsByName]
    .map(([effect, { fits }]) => ({
      effect,
      where: places.filter((each) => canHappen(design, each) && fits(design, each)),
    }))
    .filter(({ where }) => where.length > 0);
  return fc.constantFrom(...possible).chain(({ effect, where }) =>
    fc
      .record({
        place: fc.constantFrom(...where),
        load: fc.constantFrom('always', 'always', 'idle', 'under load'),
        nth: fc.constantFrom(1, 1, 1, 1, 1, 1, 1, 2, 2, 3),
        count: fc.constantFrom(1, 1, 2, 10, 100),
      })
      .map(({ place, ...parameters }) => ({ ...place, ...parameters, effect })),
  );
}

/** Three stores in ten are sound. */
export const stores: fc.Arbitrary<StoreDescription> = designs.chain((design) =>
  fc.oneof(
    { weight: 3, arbitrary: fc.constant({ design }) },
    { weight: 7, arbitrary: flawsOf(design).map((flaw) => ({ design, flaw })) },
  ),
);

/** @param broke is called when the store breaks a promise. */
export function openStore({ design, flaw }: StoreDescription, broke: () => void = () => {}): GeneratedDriver {
  const sound = soundStore(design);
  const effect = flaw && effectsByName.get(flaw.effect);
  if (flaw === undefined || effect === undefined) return sound;
  const trigger = new Trigger(flaw, sound);
  const acknowledged: string[] = [];
  const changed = effect.apply({ sound, trigger, count: flaw.count, acknowledged, broke });
  const { write: flawedWrite = sound.write } = changed;
  const write = async (id: string, value?: string): Promise<Answer> => {
    trigger.noteWrite(design.callMs - 1);
    const answer = await flawedWrite(id, value);
    if (answer === 'ok') acknowledged.push(id);
    return answer;
  };
  return Object.assign({ ...sound }, trigger.watched(), changed, { write });
}
