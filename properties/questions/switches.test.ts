import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { fault, heal } from '../../model/commands/script.ts';
import { allEffects, switches, switchKinds } from '../../model/commands/switches.ts';
import { where } from '../../model/history/faults.ts';
import { newLedger } from '../../model/history/ledger.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { profileNamed } from '../../model/profile.ts';
import { suffers } from '../../model/replication/backendFaults.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import { initialState, step } from '../../model/replication/step.ts';
import type { Command } from '../../model/scenario.ts';
import { enter } from './bookkeeping.ts';

const profile = profileNamed('documented-3.4') ?? expect.unreachable();
const topology = plainCluster(2);

function after(...commands: readonly Command[]) {
  const seen = memoryAdapter(profile).open(topology).observe();
  const ledger = newLedger();
  let state = initialState(profile, topology);
  for (const command of commands) {
    state = step(referenceRules, state, command, () => 0).state;
    enter(ledger, command, { kind: 'done' }, seen, profile);
  }
  return { state, ledger };
}

/** For each backend its effects by the state, and then by the history. */
function effectsAfter(...commands: readonly Command[]) {
  const { state, ledger } = after(...commands);
  return state.backends.flatMap((backend) => [
    new Set(allEffects.filter((effect) => suffers(backend, effect))),
    new Set(allEffects.filter((effect) => where(ledger, effect).has(backend.name))),
  ]);
}

test.each(switchKinds)('%s has its effects on one backend until it is turned off or healed', (kind) => {
  const [own, none] = [new Set(switches[kind].effects), new Set()];
  expect(effectsAfter(fault(kind, 'b1'))).toEqual([own, own, none, none]);
  expect(effectsAfter(fault(kind, 'b1'), fault(kind, 'b1', false))).toEqual([none, none, none, none]);
  expect(effectsAfter(fault(kind, 'b1'), heal)).toEqual([none, none, none, none]);
});
