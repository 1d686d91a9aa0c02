import * as fc from 'fast-check';
import { CommandArbitrary, memoryAdapter, profileNamed, ScenarioArbitrary, TopologyArbitrary } from 'tabletproof';

// Use the scenarios in a property of your own with fast-check, which also shrinks them.
const profile = profileNamed('documented-3.4');
if (profile === undefined) throw new Error('no such profile');
const adapter = memoryAdapter(profile);
const { capabilities } = adapter;
const scenarios = new ScenarioArbitrary({ profile, suite: 'replication', length: 20, capabilities });

const timeNeverGoesBack = fc.property(scenarios, ({ topology, commands, choices }) => {
  const session = adapter.open(topology);
  let before = session.observe().nowMs;
  return commands.every((command, nth) => {
    session.apply(command, choices[nth] ?? []);
    const now = session.observe().nowMs;
    const isLater = now >= before;
    before = now;
    return isLater;
  });
});
await fc.assert(timeNeverGoesBack, { numRuns: 10, seed: 1 });

// Clusters and single commands are arbitraries too. This property is wrong on purpose, to show how they shrink.
const drawn = { profile, suite: 'replication', capabilities };
let smallest = '';
const nothingIsRefused = fc.property(
  new TopologyArbitrary(drawn),
  fc.array(new CommandArbitrary(drawn)),
  (topology, commands) => {
    const session = adapter.open(topology);
    const holds = commands.every((command) => session.apply(command, []).kind !== 'refused');
    if (!holds) smallest = `${topology.backends.length} backend, ${commands.length} command`;
    return holds;
  },
);
try {
  await fc.assert(nothingIsRefused, { seed: 1 });
} catch {
  console.log(smallest); // prints 1 backend, 1 command
}
