import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { testSeed } from '../../../adapters/testing/effort.ts';
import { eachFormFirst } from '../../../model/util/sampling.ts';
import { contentsOf, recordingOf, sketchOf } from '../testing/recordings.ts';
import { type Crash, crashStates, DiskModel, explain, type Rules } from './index.ts';
import { pagesOf } from './recording.ts';

/** The states that are possible after the last operation, each as `name=pages ...`. */
function endings(lines: readonly string[], rules?: Rules): readonly string[] {
  const model = new DiskModel(recordingOf(...lines), rules);
  const last = crashStates(model).all.filter(({ after }) => after === model.recording.operations.length);
  const textOf = (crash: Crash) => Object.entries(sketchOf(model.imageAfter(crash))).map((file) => file.join('='));
  return [...new Set(last.map((crash) => textOf(crash).join(' ')))].sort();
}

const old = ['create f', 'write f 0 o', 'sync'];

test.each<Rules>(['linux', 'posix'])('by the rules of %s, only the failed sync of a file drops data', (rules) => {
  const drops = (name: string) =>
    new DiskModel(recordingOf(...old, 'write f 1 a', 'rename f g', `fail ${name}`), rules).hasDroppedData;
  expect(['g', '.'].map(drops)).toEqual([true, false]);
});

describe('what a crash may leave', () => {
  test.each<[string, string[], string[]]>([
    ['a synced file stays, with its name', ['create f', 'write f 0 n', 'sync f'], ['f=n']],
    ['an unsynced file may be empty or absent', ['create f', 'write f 0 n'], ['', 'f=', 'f=n']],
    ['a sync of one file saves no other', [...old, 'write f 0 n', 'create g', 'sync g'], ['f=n g=', 'f=o g=']],
    ['a sync misses a write during it', [...old, 'write f 1 a', 'write f 2 b', 'sync f 1'], ['f=oa', 'f=oab']],
    ['a rename needs a later sync', [...old, 'create t', 'write t 0 n', 'sync t', 'rename t f'], ['f=n', 'f=o t=n']],
    ['a rename may overtake its data', [...old, 'create t', 'write t 0 n', 'rename t f', 'sync .'], ['f=', 'f=n']],
    [
      'the sync of an overwrite saves no rename',
      [...old, 'create t', 'sync t', 'rename t u', 'write f 0 n', 'fdatasync f'],
      ['f=n t=', 'f=n u='],
    ],
    ['that of a later append does', [...old, 'create t', 'rename t u', 'write f 1 n', 'fdatasync f'], ['f=on u=']],
    ['so does an fsync of the renamed file', [...old, 'rename f g', 'sync g'], ['g=o']],
    ['its fdatasync does not', [...old, 'rename f g', 'fdatasync g'], ['f=o', 'g=o']],
    ['nor does the sync of another folder', ['mkdir d', ...old, 'rename f g', 'sync d'], ['f=o', 'g=o']],
    ['an append may be torn, or lack a page', [...old, 'write f 1 ab'], ['f=o', 'f=o0b', 'f=oa', 'f=oab']],
    [
      'an overwrite may outlive a removal',
      [...old, 'create g', 'sync', 'remove g', 'write f 0 n'],
      ['f=n', 'f=n g=', 'f=o', 'f=o g='],
    ],
    ['an append may not', [...old, 'create g', 'sync', 'remove g', 'write f 1 n'], ['f=o', 'f=o g=', 'f=on']],
    [
      'what a sync has failed to write stays lost',
      [...old, 'write f 1 a', 'fail f', 'write f 2 b', 'sync f'],
      ['f=o0b', 'f=oab'],
    ],
    ['unless it is written again', [...old, 'write f 1 a', 'fail f', 'write f 1 a', 'sync f'], ['f=oa']],
  ])('%s', (_, lines, expected) => {
    expect(endings(lines)).toEqual(expected);
  });

  test.each<[string, string[], string[]]>([
    ['may leave zeros', ['append f 2 b'], ['a', 'a00', 'abb']],
    ['may leave zeros for one or for all', ['append f 1 b', 'append f 1 c'], ['a', 'a00', 'ab0', 'abc']],
    ['that a sync has missed does so too', ['append f 1 b', 'append f 1 c', 'sync f 1'], ['ab', 'ab0', 'abc']],
    ['that is synced does not', ['append f 2 b', 'fdatasync f'], ['abb']],
  ])('an append into a partly filled block %s', (_, lines, expected) => {
    const model = new DiskModel(recordingOf('create f', 'append f 1 a', 'sync f', ...lines));
    const last = crashStates(model).all.filter(({ after }) => after === model.recording.operations.length);
    expect(last.map((crash) => contentsOf(model.imageAfter(crash), 'f')).sort()).toEqual(expected);
  });

  test('only strict POSIX loses the name of a synced file, or one name of several', () => {
    expect(endings(['create f', 'write f 0 n', 'sync f'], 'posix')).toEqual(['', 'f=n']);
    expect(endings(['create f', 'write f 0 n', 'sync f', 'sync .'], 'posix')).toEqual(['f=n']);
    expect(endings(['create f', 'create g'], 'posix')).toContain('g=');
    expect(endings(['create f', 'create g'])).not.toContain('g=');
  });
});

test('a finding names the operation, the rule and the file system', () => {
  const model = new DiskModel(recordingOf(...old, 'create t', 'write t 0 n', 'rename t f'));
  expect(explain(model, { after: 6, loss: { rule: 'all data' } })).toEqual({
    text: 'power lost after rename(t, f), before its data was synced',
    rule: 'XFS: a name may reach the disk before the data of its file',
    ruleId: 'all data',
    fileSystems: ['XFS'],
    operations: [
      'create(f)',
      'write(f, 0, o)',
      'sync()',
      'create(t)',
      'write(t, 0, n): lost',
      'rename(t, f)',
      '-- power lost --',
    ],
  });
});

describe('the enumeration', () => {
  const name = fc.constantFrom('a', 'b', 'c');
  const line = fc.oneof(
    fc.tuple(fc.constantFrom('create', 'create', 'remove', 'sync', 'fdatasync'), name),
    fc.tuple(fc.constant('write'), name, fc.nat(3), fc.constantFrom('x', 'yz', 'uvw')),
    fc.tuple(fc.constantFrom('truncate', 'sync'), name, fc.nat(2)),
    fc.constantFrom(['rename', 'a', 'b'], ['rename', 'c', 'a'], ['sync', '.'], ['sync']),
  );
  const models = fc
    .tuple(fc.array(line, { maxLength: 25, size: 'max' }), fc.constantFrom<Rules>('linux', 'posix'))
    .map(([lines, rules]) => new DiskModel(recordingOf('create a', ...lines.map((words) => words.join(' '))), rules));

  function survivorsOf(model: DiskModel, crash: Crash): string {
    const parts = model.recording.operations.flatMap((operation, index) => {
      const pages = operation.kind === 'write' ? pagesOf(operation) : operation.kind === 'sync' ? [] : [0];
      return pages.filter((page) => model.survives(index, page, crash)).map((page) => `${index}.${page}`);
    });
    return parts.join();
  }

  test('has each set of surviving changes once, at its last moment', async () => {
    const property = fc.property(models, (model) => {
      const states = crashStates(model);
      const lastMoments = new Map(states.all.map((state) => [survivorsOf(model, state), state]));
      expect(lastMoments.size).toBe(states.all.length);
      for (const { endedMs } of model.recording.operations)
        for (const rule of ['nothing', 'everything'] as const) {
          const crash = states.at(endedMs, rule);
          const listed = lastMoments.get(survivorsOf(model, crash));
          expect(listed?.key).toBe(crash.key);
          expect(listed?.untilMs).toBeGreaterThanOrEqual(endedMs);
        }
    });
    await fc.assert(property, { seed: testSeed, numRuns: 100 });
  });

  test('tries one point of each form before a second of any, and the last of a form first', () => {
    const order = eachFormFirst(['a1', 'a2', 'b1', 'a3', 'c1', 'b2'], (point) => point.charAt(0));
    expect(order).toEqual(['a3', 'b2', 'c1', 'a1', 'b1', 'a2']);
  });
});
