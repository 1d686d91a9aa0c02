/**
 * Draws and opens a random store in memory, of some design and with one planted flaw or none. The store itself tells
 * when it has broken a promise, so tests can compare the kit's verdict with the truth.
 */

import * as fc from 'fast-check';
import type { Answer } from '../../stores/driver/store.ts';
import { type AccountedStore, TrueAccount } from './account.ts';
import { dataEffects } from './dataEffects.ts';
import { type Design, designs, hasLeader } from './design.ts';
import { effects, eventEffects, type FlawEffect, type Scene } from './effects.ts';
import type { EventCondition } from './events.ts';
import { EventTrigger } from './eventTrigger.ts';
import { type GeneratedDriver, soundStore } from './soundStore.ts';
import { type Condition, FaultTrigger, roles, triggerFaults } from './trigger.ts';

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

const faultEffects = { ...effects, ...dataEffects };
const allEffects = { ...faultEffects, ...eventEffects };
const effectsByName: ReadonlyMap<string, Pick<FlawEffect, 'apply'>> = new Map(Object.entries(allEffects));

/** What a flaw can do. */
export type EffectName = keyof typeof allEffects;

/** A store of `independent.ts`, as plain JSON. */
export interface IndependentStore {
  readonly design: Design;
  readonly flaw: { readonly trigger: EventCondition; readonly effect: EffectName; readonly count: number };
}

/** Whether the design has the role and the fault, and promises to survive that fault there. */
function canHappen(design: Design, { fault, role }: Condition): boolean {
  if (design.lacksDiskFaults && ['power', 'disk-full', 'corruption'].includes(fault)) return false;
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

/** A whole number that is as likely to lie between 100 and 1,000 as between 1,000 and 10,000. */
const entries = fc.integer({ min: 0, max: 200 }).map((step) => Math.round(100 * 10 ** (step / 100)));

/** The sizes are those of real systems: timeouts from 1 to 15 s, and pages or buffers from 100 to 10,000 entries. */
function thresholdsFor(design: Design, { fault, role }: Condition): readonly fc.Arbitrary<Partial<Condition>>[] {
  const isAbsence = fault === 'crash' || fault === 'freeze' || fault === 'partition';
  if (!isAbsence || role === 'all nodes' || (role === 'the leader' && design.layout === 'fixed leader')) return [];
  const timeout = fc.record({ afterMs: fc.integer({ min: 1000, max: 15_000 }) });
  return role === 'a majority' ? [timeout] : [timeout, fc.record({ afterWrites: entries })];
}

/**
 * Half of the flaws under which a node is away need a timeout or a full buffer. Of the others, half need idleness or
 * load, and three in ten need their fault a second or a third time.
 */
function conditionsAt(design: Design, place: Condition): fc.Arbitrary<Condition> {
  const occasion = fc.record({
    load: fc.constantFrom('always', 'always', 'idle', 'under load'),
    nth: fc.constantFrom(1, 1, 1, 1, 1, 1, 1, 2, 2, 3),
  });
  const thresholds = thresholdsFor(design, place);
  const further = thresholds.length === 0 ? occasion : fc.oneof(occasion, fc.oneof(...thresholds));
  return further.map((drawn) => ({ ...place, ...drawn }));
}

function flawsOf(design: Design): fc.Arbitrary<Flaw> {
  const places = triggerFaults.flatMap((fault) =>
    roles.map((role): Condition => ({ fault, role, load: 'always', nth: 1 })),
  );
  const possible = Object.entries<FlawEffect>(faultEffects)
    .map(([effect, { fits }]) => ({
      effect,
      where: places.filter((each) => canHappen(design, each) && fits(design, each)),
    }))
    .filter(({ where }) => where.length > 0);
  return fc.constantFrom(...possible).chain(({ effect, where }) =>
    fc
      .record({
        condition: fc.constantFrom(...where).chain((place) => conditionsAt(design, place)),
        count: fc.constantFrom(1, 1, 2, 10, 100),
      })
      .map(({ condition, count }) => ({ ...condition, count, effect })),
  );
}

/** Three stores in ten are sound. */
export const stores: fc.Arbitrary<StoreDescription> = designs.chain((design) =>
  fc.oneof(
    { weight: 3, arbitrary: fc.constant({ design }) },
    { weight: 7, arbitrary: flawsOf(design).map((flaw) => ({ design, flaw })) },
  ),
);

/**
 * @param broke is called when the store breaks a promise.
 * @param losesForGood gets the set in which the flaw keeps the ids that it has taken, if it takes any.
 */
export function openStore(
  { design, flaw }: StoreDescription | IndependentStore,
  broke: () => void = () => {},
  losesForGood: Scene['losesForGood'] = () => {},
): GeneratedDriver {
  const sound = soundStore(design);
  const effect = flaw && effectsByName.get(flaw.effect);
  if (flaw === undefined || effect === undefined) return sound;
  const trigger =
    'trigger' in flaw
      ? new EventTrigger(flaw.trigger, sound.nodes, design)
      : new FaultTrigger(flaw, sound, design.callMs);
  const acknowledged: string[] = [];
  const changed = effect.apply({ sound, trigger, count: flaw.count, acknowledged, broke, losesForGood });
  const watched = trigger.watching(Object.assign({ ...sound }, changed));
  const write = async (id: string, value?: string): Promise<Answer> => {
    const answer = await watched.write(id, value);
    if (answer === 'ok') acknowledged.push(id);
    return answer;
  };
  return { ...watched, write };
}

/**
 * Opens a store with an account of the ids that each fault has taken. Every design keeps what it has acknowledged, so
 * those are the ids of its flaw. The account knows no stalls, since these designs have no timers that would set them.
 */
export function accountedStore(description: StoreDescription): AccountedStore {
  let lost: ReadonlySet<string> = new Set();
  const driver = openStore(description, undefined, (ids) => {
    lost = ids;
  });
  const account = new TrueAccount({
    nodes: driver.nodes,
    leaders: [],
    takesWrites: true,
    readableWithout: () => ({ has: (id) => !lost.has(id) }),
    recovery: () => () => false,
  });
  return { driver: account.watching(driver), account };
}
