import * as fc from 'fast-check';
import { asyncModelCommands, memoryAdapter, modelCommands, profileNamed, referenceRules } from 'tabletproof';
import store from '../subjects/quorum.ts';

// Model-based testing as fast-check has it. The kit gives the commands, and its properties judge each step.
const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const long = { maxCommands: 60, size: 'max' } as const;

const { commands, setup, close } = asyncModelCommands(store(profile), { suite: 'quorum' });
const holds = fc.asyncProperty(fc.commands(commands, long), (run) => fc.asyncModelRun(setup, run).finally(close));
await fc.assert(holds, { seed: 1 });

// An adapter that answers at once needs no promises. This one has a wrong quorum.
const rules = { ...referenceRules, quorumSize: () => 1 };
const wrong = modelCommands(memoryAdapter(profile, { rules }), { suite: 'quorum' });
const fails = fc.property(fc.commands(wrong.commands, long), (run) => fc.modelRun(wrong.setup, run));
try {
  await fc.assert(fails, { seed: 1 });
} catch (error) {
  console.log(String(error).includes('Counterexample')); // prints true
}
