import * as fc from 'fast-check';
import { between, tagged } from '../../../model/util/schema.ts';
import type { Sharded } from './driver.ts';

/** A step of a scenario for a sharded store. Nodes are numbered from 1, and at most one is down at a time. */
export type ShardStep =
  | { readonly do: 'crash' | 'lose'; readonly node: number }
  | { readonly do: 'write' | 'start' | 'addNode' | 'throttle' | 'watch' | 'interrupt' | 'settle' };

const node = between(1, 1000);

export const stepSchema = tagged<ShardStep, 'do'>('do', {
  crash: ['Kills a node, unless one is down or it has the only complete replica of a shard.', { node }],
  lose: ['The same, and its disk is lost.', { node }],
  write: ['Writes a batch of ids, and reads all.', {}],
  start: ['Starts the node that is down.', {}],
  addNode: ['Adds an empty node.', {}],
  throttle: ['Slows copies down until the next `settle`.', {}],
  watch: ['Waits for copies to run, and watches them beside concurrent writers.', {}],
  interrupt: ['Kills the destination of a running copy, as `crash` does.', {}],
  settle: ['Ends the throttling, and waits for the repairs and moves that are due.', {}],
});

const words = {
  write: 'write and read',
  start: 'start the stopped node',
  addNode: 'add an empty node',
  throttle: 'slow copies down',
  watch: 'watch the copies while clients write',
  interrupt: 'crash the destination of a copy',
  settle: 'let the copies finish',
};

/** The step in words. */
export function describeStep(step: ShardStep): string {
  if (!('node' in step)) return words[step.do];
  return step.do === 'crash' ? `crash node ${step.node}` : `lose node ${step.node} with its disk`;
}

const methods: Partial<Record<ShardStep['do'], keyof Sharded>> = {
  lose: 'replace',
  addNode: 'addNode',
  throttle: 'throttle',
  watch: 'copies',
  interrupt: 'copies',
};

/** What the driver lacks to take a step. */
export function lacking(step: ShardStep, driver: Sharded): readonly string[] {
  if ('node' in step && step.node > driver.nodes.length) return [`node ${step.node}`];
  const method = methods[step.do];
  return method !== undefined && driver[method] === undefined ? [method] : [];
}

/** One random step that the driver can take. None adds a node, since the cluster serves further scenarios. */
export function randomStep(driver: Sharded): fc.Arbitrary<ShardStep> {
  const faults = driver.replace ? (['crash', 'lose'] as const) : (['crash'] as const);
  const slow = driver.throttle && driver.copies ? (['throttle', 'watch', 'interrupt'] as const) : [];
  const others = ['write', 'start', 'settle', ...slow] as const;
  return fc.oneof(
    { weight: 3, arbitrary: fc.record({ do: fc.constantFrom(...others) }) },
    {
      weight: 2,
      arbitrary: fc.record({ do: fc.constantFrom(...faults), node: fc.integer({ min: 1, max: driver.nodes.length }) }),
    },
  );
}
