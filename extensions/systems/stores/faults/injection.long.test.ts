/** Mutants of the kit, each without the injection of one fault. No certificate may then claim that fault. */
import { describe, expect, test } from 'vitest';
import { membersIn } from '../../drivers/wrappers.ts';
import type { Design } from '../../testing/generated/design.ts';
import { replicatedStore } from '../../testing/generated/soundStore.ts';
import { forgetting } from '../../testing/singleNode.ts';
import { check } from '../../testing/verdicts.ts';
import { FAULT as CRASH_POINTS } from '../crashPoints/step.ts';
import type { Store } from '../driver/store.ts';
import { plain } from '../kind.ts';
import { onlySimulated } from './fault.ts';
import { faults } from './index.ts';

const design: Design = {
  layout: 'failover',
  size: 3,
  repair: 'at once',
  hasLocalRead: false,
  hasKeys: false,
  hasValues: false,
  withoutQuorum: 'fails',
  client: 'in turn',
  callMs: 400,
  recoveryMs: 500,
};

/** The same store, with a driver that declares no quorum. */
const asPlain = (driver: Store): Store => Object(membersIn(plain, driver));

/**
 * The mutants of crash points need real files, and are in `crashPoints/libraries.long.test.ts`. No driver injects the faults
 * of a simulation, and `runner/simulated/simulated.long.test.ts` shows their effect by the bugs that they find.
 */
const injections = faults
  .filter(({ name, appliesTo }) => name !== CRASH_POINTS && appliesTo !== onlySimulated.appliesTo)
  .map(({ name, title, needs: [method = 'stop'] }) => ({ name, method, nemesis: title ? name : 'none' }));

describe.each([
  ['with a quorum', () => replicatedStore(design), injections],
  // Only a store that declares its replicas gets an empty disk.
  ['without one', () => asPlain(replicatedStore(design)), injections.filter(({ name }) => name !== 'empty-disk')],
])('a store %s', (_, open, offered) => {
  test.each(offered)('does not conform if $method does nothing', async ({ name, method, nemesis }) => {
    const mutant = () => ({
      ...open(),
      ...(name === 'recreate' && { bringUp: async () => {} }),
      [method]: async () => {},
    });
    const { verdict, totals } = await check(mutant, { nemesis, bail: true, shrinkExecutions: 0 });
    // A store that cannot fill an empty disk gets no damaged file, and its certificate names none.
    const isClaimed = totals?.faults.some((fault) => fault.name === name);
    expect({ verdict, isClaimed }).not.toEqual({ verdict: 'conforms', isClaimed: true });
    if (name !== 'corruption') expect(verdict).not.toBe('conforms');
  });
});

test('a single node that is never killed gets no verdict', async () => {
  const { readNode: _, ...single } = asPlain(forgetting(() => false));
  const result = await check(() => ({ ...single, stop: async () => {} }));
  expect(result.verdict).toBe('unknown');
  expect(result.properties.map(({ reason }) => reason)).toContainEqual(expect.stringContaining('did not strike'));
});

test('an injection that throws leaves no verdict, also if the user has not named its fault', async () => {
  const cutPower = () => Promise.reject(new Error('no such device'));
  const { verdict, interrupted } = await check(() => ({ ...replicatedStore(design), cutPower }));
  expect([verdict, interrupted?.message]).toEqual(['unknown', expect.stringContaining('no such device')]);
});
