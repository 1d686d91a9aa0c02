import { join } from 'node:path';
import { expect, test } from 'vitest';
import { bytesOf } from '../../fixtures/input.ts';
import { play, type Step } from './play.ts';
import { SimulatedNode } from './simulatedNode.ts';

const recorded: readonly (readonly Step[])[] = JSON.parse(
  String(bytesOf(join(import.meta.dirname, '4.1.0-ad83983.json.gz'))),
);

function sorted(step: Step | undefined) {
  return { ...step, files: step?.files.toSorted() };
}

test.each(recorded.map((steps) => ({ steps })))(
  'the simulated compute node answers as a real one, and keeps the same files and versions (%#)',
  { tags: 'long' },
  async ({ steps }) => {
    const [node, operations] = [new SimulatedNode(), steps.map(({ operation }) => operation)];
    let nth = 0;
    for await (const simulated of play(node, operations)) {
      const real = steps[nth++];
      expect(sorted(simulated), `step ${nth}`).toEqual(sorted(real));
      node.listingOrder = real?.files ?? [];
    }
  },
);

test.each(['vacuum', 'vacuumFully'])('in the recording, %s deletes files of each kind', (kind) => {
  const deleted = recorded.flatMap((steps) =>
    steps.flatMap(({ operation, files }, nth) =>
      operation.do === kind ? (steps[nth - 1]?.files.filter((name) => !files.includes(name)) ?? []) : [],
    ),
  );
  expect(new Set(deleted.map((name) => name.split('/')[0]))).toEqual(new Set(['meta', 'data', 'log']));
});
