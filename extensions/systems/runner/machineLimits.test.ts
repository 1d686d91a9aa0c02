/** What a plan knows before the run about the faults that only this machine prevents. */
import { expect, test } from 'vitest';
import { Machine } from '../../host/machine.ts';
import { membersIn, supplied } from '../drivers/supply.ts';
import { validated } from '../drivers/validate.ts';
import { memoryBackups } from '../testing/memoryBackups.ts';
import { forgetting } from '../testing/singleNode.ts';
import { planFor, type Selection } from './plan.ts';

function limitsOf(members: object, selection: Selection = {}) {
  const { kind, driver } = validated(members);
  return planFor(kind, driver, selection).machineLimits;
}

test('a store names the faults that need a package, unless nobody wants them', () => {
  const wanted = new Map([
    ['power', { reason: 'install xfsprogs', isOfMachine: true }],
    ['disk-full', { reason: 'add fillDisk to the driver', isOfMachine: false }],
  ]);
  const store = supplied(membersIn(forgetting(() => false)), new Machine([]), wanted);
  expect(limitsOf(store)).toEqual([
    { fault: 'power', what: 'power loss of running nodes', remedy: 'install xfsprogs' },
  ]);
  expect(limitsOf(store, { nemesis: 'none' })).toEqual([]);
  expect(limitsOf({ ...store, notPromised: { power: 'it never syncs' } })).toEqual([]);
});

test('a backup job names them too, and not what its file leaves out', () => {
  const without = { power: 'install strace', changing: 'say `consistent: true`' };
  expect(limitsOf({ ...memoryBackups('controlled'), without, machineLimits: ['power'] })).toEqual([
    { fault: 'power', what: 'the fault "power"', remedy: 'install strace' },
  ]);
});
