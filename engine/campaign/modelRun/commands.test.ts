import * as fc from 'fast-check';
import { expect, test } from 'vitest';
import { memoryAdapter } from '../../../adapters/memory.ts';
import { mutantNamed } from '../../../adapters/mutants/catalog.ts';
import { profiles } from '../../../model/profile.ts';
import { type Suite, subjectNames } from '../../../properties/questions/index.ts';
import { runDetailsOf } from '../../testing/runDetails.ts';
import { modelCommands } from './commands.ts';

function checked(suite: Suite, numRuns: number, mutant = '') {
  const { commands, setup } = modelCommands(memoryAdapter(profiles['documented-3.4'], mutantNamed(mutant)), { suite });
  const runs = fc.commands(commands, { maxCommands: 100, size: 'max' });
  return runDetailsOf(
    fc.property(runs, (run) => fc.modelRun(setup, run)),
    { seed: 1, numRuns },
  );
}

test.each(subjectNames)('the reference passes the commands about %s', { tags: 'long' }, async (subject) => {
  expect((await checked(subject, 30)).errorInstance).toBeNull();
});

test.each([
  ['quorum', 'one-succeeds-with-none', /WQ-\d+/, /"createTable".*"load"/],
  ['retention', 'live-folder-deleted', /S[NJP]-\d+/, /"enableSnapshots".*"advance"/],
] as const)(
  'the commands about %s catch %s, and tell its steps',
  { tags: 'long' },
  async (subject, mutant, property, steps) => {
    const { errorInstance, counterexample } = await checked(subject, 500, mutant);
    expect(String(errorInstance)).toMatch(property);
    expect(String(counterexample)).toMatch(steps);
    expect(String(counterexample)).not.toContain('not run');
  },
);
