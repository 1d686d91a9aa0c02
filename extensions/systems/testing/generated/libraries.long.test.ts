/** A default run on a library catches flaws that need a kill or a shutdown several times, idle or under load. */
import { expect, test } from 'vitest';
import { sampled } from '../../../../adapters/testing/effort.ts';
import type { Store } from '../../stores/driver/store.ts';
import type { Design } from './design.ts';
import { search } from './search.ts';
import { type Flaw, openStore } from './store.ts';

const design: Design = {
  layout: 'leaderless',
  size: 1,
  repair: 'at once',
  hasLocalRead: false,
  hasKeys: true,
  hasValues: true,
  lacksDiskFaults: true,
  withoutQuorum: 'throws',
  client: 'sticky',
  callMs: 100,
  recoveryMs: 10,
};

const effects = [
  'loses its newest writes',
  'loses its oldest writes',
  'garbles values',
  'invents an id',
  'never serves again',
  'brings deleted keys back',
];

const flaws = effects.flatMap((effect) =>
  (['crash', 'rolling-restart'] as const).flatMap((fault) =>
    (['idle', 'under load'] as const).flatMap((load) =>
      [1, 2, 3].map((nth): Flaw => ({ effect, fault, load, nth, role: 'all nodes', count: 1 })),
    ),
  ),
);

/** A generated store with only the members that a store file gives. */
function libraryWith(flaw: Flaw): Store {
  const store = openStore({ design, flaw });
  const members = ['nodes', 'settleMs', 'write', 'read', 'stop', 'start', 'close'] as const;
  const optional = ['readValue', 'valueBytes', 'putKey', 'deleteKey', 'readKeys', 'stopGracefully'] as const;
  const own = [...members, ...optional].map((name) => [name, store[name]]);
  return { ...Object.fromEntries(own), addProof: async () => {} };
}

const named = flaws.map((flaw) => [`${flaw.effect} at ${flaw.fault} ${flaw.nth}, ${flaw.load}`, flaw] as const);

test.each(sampled(named, 4))('a default run catches a library that %s', async (_, flaw) => {
  const { verdict } = await search(() => libraryWith(flaw), {
    seed: 1,
    jobs: 1,
    bail: true,
    hasRandomScenarios: true,
  });
  expect(verdict).toBe('violates');
});
