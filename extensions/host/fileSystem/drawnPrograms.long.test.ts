/*
 * Holds the model against real ext4 and XFS in both directions, with programs of file operations that fast-check draws.
 * A state that the model does not allow would be a missed bug, and a loss that no file system shows a false alarm.
 */
import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { fileURLToPath } from 'node:url';
import * as fc from 'fast-check';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { effort, testSeed } from '../../../adapters/testing/effort.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { canMount, contentsOf, mountingEnv, recordingOf, sketchOf } from '../testing/recordings.ts';
import { fileSystemsOf } from './explanation.ts';
import { isMetadata } from './journal.ts';
import { DiskModel } from './model.ts';
import { type Image, PAGE, pagesOf, pathsIn } from './recording.ts';
import { crashStates } from './states.ts';

type Sketch = Readonly<Record<string, string>>;

const SETUP = ['mkdir d', ...['a', 'b', 'd/c'].flatMap((name) => [`create ${name}`, `write ${name} 0 oo`]), 'sync'];
const player = fileURLToPath(new URL('../testing/realDisk.py', import.meta.url));

const file = fc.constantFrom('a', 'b', 'd/c');
const naming = fc.oneof(
  fc.constantFrom(['rename', 'a', 'b'], ['rename', 'b', 'e'], ['rename', 'a', 'd/c'], ['rename', 'd/c', 'd/e']),
  fc.constantFrom(['create', 'a'], ['create', 'e'], ['create', 'd/e'], ['remove', 'b'], ['remove', 'd/c']),
);
const writing = fc.tuple(fc.constant('write'), file, fc.nat(2), fc.constantFrom('x', 'y', 'uv'));
const syncing = fc.oneof(
  { weight: 3, arbitrary: fc.tuple(fc.constantFrom('sync', 'fdatasync'), file) },
  { weight: 1, arbitrary: fc.constantFrom(['sync', '.'], ['sync', 'd']) },
);
const truncating = fc.tuple(fc.constant('truncate'), file, fc.constantFrom(0, 1, 4));
const writingBack = fc.tuple(fc.constant('back'), file, fc.nat(2));

/** Each program changes a name and ends with a sync, since the rule about the journal is the subtlest. */
function drawn(step: fc.Arbitrary<readonly unknown[]>, count: number): readonly (readonly string[])[] {
  const steps = fc.array(step, { maxLength: 4 });
  const programs = sample(fc.tuple(steps, naming, steps, syncing), { seed: testSeed, numRuns: count * effort });
  return programs.map(([first, name, then, sync]) => [...first, name, ...then, sync].map((words) => words.join(' ')));
}

function played(name: string, programs: readonly (readonly string[])[], ...more: readonly string[]): readonly Sketch[] {
  const words = ['--mount', 'python3', '-S', player, name.toLowerCase(), realpathSync(tempFolder()), ...more];
  const options = { env: mountingEnv, input: JSON.stringify(programs), maxBuffer: 2 ** 28 };
  return JSON.parse(execFileSync('unshare', words, options).toString());
}

function afterPowerLoss(name: string, programs: readonly (readonly string[])[]): readonly Sketch[] {
  return played(
    name,
    programs.map((lines) => [...SETUP, ...lines]),
  );
}

/** The folder with all changes before this operation, and none after it. */
function imageBefore(model: DiskModel, after: number): Image {
  return model.imageAfter({ after, loss: { rule: 'nothing' } });
}

/** The letters that each page of a file may hold if the journal ends before an operation. `0` also stands for no page. */
function lettersOf(model: DiskModel, inode: number, journalEnd: number): readonly ReadonlySet<string>[] {
  const pages = Array.from({ length: 5 }, () => new Set('0'));
  for (const [index, operation] of model.recording.operations.entries()) {
    if (operation.inode !== inode) continue;
    const isSafe = Number.isFinite(model.safeAfter(index));
    // A truncation may drop the pages before the journal says so.
    for (const letters of operation.kind === 'resize' ? pages.slice(operation.size / PAGE) : []) {
      if (index < journalEnd) letters.clear();
      letters.add('0');
    }
    if (operation.kind !== 'write') continue;
    for (const [nth, page] of pagesOf(operation).entries()) {
      if (isSafe) pages[page]?.clear();
      pages[page]?.add(String.fromCharCode(operation.data[nth * PAGE] ?? 0));
    }
  }
  return pages;
}

/** Whether the names are those of a journal that has all safe changes, and no page is older than its last safe write. */
function allows(model: DiskModel, kept: Sketch): boolean {
  const { operations } = model.recording;
  const lastSafe = operations.findLastIndex(
    (each, index) => isMetadata(each) && Number.isFinite(model.safeAfter(index)),
  );
  const journalEnds = Array.from({ length: operations.length - lastSafe }, (_, nth) => lastSafe + 1 + nth);
  return journalEnds.some((journalEnd) => {
    const image = imageBefore(model, journalEnd);
    if (`${Object.keys(sketchOf(image)).sort()}` !== `${Object.keys(kept).sort()}`) return false;
    return Object.entries(kept).every(([path, pages]) =>
      lettersOf(model, pathsIn(image).get(path) ?? -1, journalEnd).every((letters, page) =>
        letters.has(pages[page] ?? '0'),
      ),
    );
  });
}

describe.each(['ext4', 'XFS'])('%s', (name) => {
  test.runIf(canMount(name))('shows no state that the model does not allow', () => {
    const programs = drawn(fc.oneof(naming, writing, writing, syncing, truncating, writingBack), 40);
    const kept = afterPowerLoss(name, programs);
    const forbidden = programs.flatMap((lines, nth) =>
      allows(new DiskModel(recordingOf(...SETUP, ...lines)), kept[nth] ?? {}) ? [] : { lines, kept: kept[nth] },
    );
    expect(forbidden).toEqual([]);
  });

  test.runIf(canMount(name))(
    'leaves of small appends and a long pause only states that are tried',
    { retry: 2 },
    () => {
      const appending = fc.tuple(fc.constantFrom(1, 32, 1000, 3064, 5000), fc.constantFrom('x', 'y'));
      const step = fc.oneof(
        { weight: 3, arbitrary: appending.map(([bytes, letter]) => `append a ${bytes} ${letter}`) },
        { weight: 1, arbitrary: fc.constantFrom('sync a', 'fdatasync a') },
      );
      const drawnSteps = sample(fc.array(step, { minLength: 2, maxLength: 7 }), {
        seed: testSeed,
        numRuns: 40 * effort,
      });
      const programs = drawnSteps.map((steps) => ['create a', 'sync a', ...steps]);
      const kept = played(name, programs, 'pause');
      const untried = programs.filter((lines, nth) => {
        const model = new DiskModel(recordingOf(...lines));
        const last = crashStates(model).all.filter(({ after }) => after === model.recording.operations.length);
        return !last.some((state) => contentsOf(model.imageAfter(state), 'a') === kept[nth]?.a);
      });
      expect(untried).toEqual([]);
      // Findings name only ext4 for such an end.
      expect(kept.some(({ a }) => a?.endsWith('0'))).toBe(name === 'ext4');
    },
  );

  // The kernel may spoil an attempt by committing its journal early, as XFS does every 30 s.
  test.runIf(canMount(name))('loses the names that the model says it may', { retry: 2 }, () => {
    const cases = drawn(fc.oneof(naming, writing, syncing), 60).flatMap((lines) => {
      const model = new DiskModel(recordingOf(...SETUP, ...lines));
      const { operations } = model.recording;
      const crash = { after: operations.length, loss: { rule: 'everything' } } as const;
      const from = operations.findIndex((each, index) => isMetadata(each) && !model.survives(index, 0, crash));
      const first = operations[from];
      if (first === undefined || !fileSystemsOf(model, crash).some((each) => each === name)) return [];
      // An overwrite and `fsync` commit nothing only within one tick of the clock, which no test can be sure to hit.
      const written = operations
        .slice(from)
        .filter(({ kind }) => kind === 'write')
        .map(({ inode }) => inode);
      const syncs = operations.slice(from).filter((each) => each.kind === 'sync' && !each.isDataOnly);
      if (syncs.some(({ inode }) => written.includes(inode))) return [];
      // The nth line ends at the time n. The kernel happens to write everything back just before the first lost name.
      const provoking = lines.toSpliced(first.endedMs - 1 - SETUP.length, 0, 'sync');
      return { lines: provoking, names: Object.keys(sketchOf(model.imageAfter(crash))).sort() };
    });
    const kept = afterPowerLoss(
      name,
      cases.map(({ lines }) => lines),
    );
    expect(cases.length).toBeGreaterThan(5);
    expect(cases.map(({ lines }, nth) => ({ lines, names: Object.keys(kept[nth] ?? {}).sort() }))).toEqual(cases);
  });
});
