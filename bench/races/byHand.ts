/** The test that a user of fast-check would write for the same stores: every acknowledged write must be read. */
import assert from 'node:assert';
import * as fc from 'fast-check';
import { createTable, load, query } from '../../model/commands/script.ts';
import { type Bug, Store } from './stores.ts';

interface Model {
  readonly acknowledged: string[];
  writes: number;
  /** How many commands have run. */
  steps: number;
}

type Step = fc.AsyncCommand<Model, Store>;

const backends = ['b1', 'b2', 'b3'];

function step(run: (model: Model, store: Store) => void | Promise<void>): Step {
  const counted = async (model: Model, store: Store): Promise<void> => {
    model.steps += 1;
    await run(model, store);
  };
  return { check: () => true, run: counted };
}

/** `scheduledModelRun` awaits each command, so a write overlaps with others only if it does not await its answer. */
const write = step((model, store) => {
  model.writes += 1;
  const label = `l${model.writes}`;
  void Promise.resolve(store.apply(load(label))).then(
    ({ kind }) => kind === 'loaded' && model.acknowledged.push(label),
  );
});

const read = step(async (model, store) => {
  const expected = [...model.acknowledged];
  const outcome = await store.apply(query);
  if (outcome.kind === 'answered') assert(expected.every((label) => outcome.contents[0]?.loads.includes(label)));
});

const faults = (['crashBackend', 'restartBackend'] as const).map((kind) =>
  fc
    .constantFrom(...backends)
    .map((backend) => step(async (_, store) => void (await store.apply({ do: kind, backend })))),
);

/** The number of steps of the shrunk counterexample, with the creation of the table; undefined if none was found. */
export async function searchByHand(bug: Bug, seed: number): Promise<number | undefined> {
  let steps: number | undefined;
  const commands = fc.commands([fc.constant(write), fc.constant(read), ...faults]);
  const property = fc.asyncProperty(fc.scheduler(), commands, async (scheduler, drawn) => {
    const real = new Store(backends, bug, () => scheduler.schedule(Promise.resolve()));
    const model: Model = { acknowledged: [], writes: 0, steps: 1 };
    await real.apply(createTable());
    try {
      await fc.scheduledModelRun(scheduler, () => ({ model, real }), drawn);
      await read.run(model, real);
    } catch (error) {
      // The last failure is the shrunk one.
      steps = model.steps;
      throw error;
    }
  });
  await fc.assert(property, { seed, numRuns: 1000 }).catch(() => undefined);
  return steps;
}
