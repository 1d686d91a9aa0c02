/** No two faults, one on top of the other, get a sound store accused. A new fault is in this test as soon as it is listed. */
import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { isWhole, testSeed } from '../../../../adapters/testing/effort.ts';
import { sample } from '../../../../properties/fastCheck.ts';
import { SystemTarget } from '../../runner/target.ts';
import type { Step } from '../../scenarios/check.ts';
import { offeredBy } from '../../scenarios/faultSelection.ts';
import { type Action, onlySimulated } from '../../stores/faults/fault.ts';
import { faults, faultsFor } from '../../stores/faults/index.ts';
import { randomStep } from '../../stores/faults/steps.ts';
import { placesOf } from '../../stores/goals/goals.ts';
import { inFakeTime } from '../fakeTime.ts';
import { type Design, designs } from './design.ts';
import { soundStore } from './soundStore.ts';

// The faults of a simulation need programs, and overlap in the random scenarios on `../raft/`.
const actions = faults
  .filter((fault) => fault.appliesTo !== onlySimulated.appliesTo)
  .flatMap((fault) => fault.actions.filter(({ weight, isCrashLoop }) => weight > 0 && !isCrashLoop));
const pairs = actions.flatMap((first) => actions.map((second) => ({ first, second })));
const write = { do: 'write' };

function offers(design: Design, action: Action): boolean {
  const store = soundStore(design);
  void store.close();
  return offeredBy(store, faultsFor(design.layout === 'sharded')).some((each) => each.actions.includes(action));
}

/** The second fault begins while the first is in force, on any nodes, with or without load and writes between them. */
function overlapping(design: Design, both: readonly Action[]): fc.Arbitrary<readonly Step[]> {
  const places = placesOf({ nodes: Array.from({ length: design.size }, String) });
  const nodes = fc.shuffledSubarray([...places], { minLength: 1 });
  const episode = (action: Action) =>
    fc.tuple(randomStep(action, nodes, design.size), fc.constantFrom([write], [write], []));
  const prelude = fc.constantFrom(write, { do: 'startWriters' });
  return fc.tuple(prelude, fc.tuple(...both.map(episode))).map(([first, episodes]) => [first, ...episodes.flat(2)]);
}

test.for(pairs)('$first.name, and then $second.name', async ({ first, second }) => {
  const seed = testSeed + pairs.findIndex((each) => each.first === first && each.second === second);
  const drawn = sample(designs, { seed, numRuns: isWhole ? 40 : 4, unbiased: true });
  for (const design of drawn.filter((each) => offers(each, first) && offers(each, second))) {
    const [steps = []] = sample(overlapping(design, [first, second]), {
      seed: seed + design.callMs,
      numRuns: 1,
      unbiased: true,
    });
    const { violations, obstacle } = await inFakeTime(async () => {
      const target = await SystemTarget.open(() => soundStore(design));
      const system = design.layout === 'sharded' ? 'sharded' : 'replicated';
      return target.run({ system, steps }, { purpose: 'search', isOver: () => false }).finally(() => target.close());
    });
    expect({ violations, obstacle }, JSON.stringify({ design, steps })).toEqual({
      violations: [],
      obstacle: undefined,
    });
  }
});
