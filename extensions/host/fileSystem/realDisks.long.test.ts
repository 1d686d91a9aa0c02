/*
 * Holds the model against real file systems with their default options. Each is an image on a loop device, in a mount
 * namespace that ends with its script. A copy of the image is what a power loss would leave.
 *
 * The kernel may write any page back, and commit its journal, at any time. The tests provoke the first with
 * `sync_file_range`, and the second by a sync that is not recorded. The journal's own timer is put off.
 */
import { execFileSync } from 'node:child_process';
import { realpathSync } from 'node:fs';
import { join } from 'node:path';
import { isDeepStrictEqual } from 'node:util';
import * as fc from 'fast-check';
import { quote } from 'shell-quote';
import { describe, expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { effort, testSeed } from '../../../adapters/testing/effort.ts';
import { sample } from '../../../properties/fastCheck.ts';
import { canMount, mountingEnv, sketchOf } from '../testing/recordings.ts';
import { fileSystemsOf } from './explanation.ts';
import {
  type Crash,
  crashStates,
  DiskModel,
  Folder,
  interpret,
  type Loss,
  readCalls,
  straceObstacle,
  straceWords,
} from './index.ts';

const canTrace = !(await straceObstacle());
const has = (kind: string): boolean => canTrace && canMount(kind);

/** `put FILE LETTER PAGE...` writes pages one by one, so that the kernel does not join them into a larger unit. */
const TOOLS = `
  put() { local file=$1 byte=$(printf %d "'$2"); shift 2; for page; do xfs_io -f -c "pwrite -q -S $byte $((page * 4096)) 4096" $file; done; }
  back() { xfs_io -c "sync_range -w $(($2 * 4096)) 4096" -c "sync_range -a 0 0" $1; }
  export -f put back`;

/** Runs each case in a folder of its own, cuts the power, and gives the model and what the disk has kept. */
function powerLoss<Case extends { setup: string; run: string }>(
  kind: string,
  cases: readonly Case[],
  commits: boolean,
) {
  const home = realpathSync(tempFolder());
  const inEach = (script: (nth: number) => string) =>
    cases.map((_, nth) => `(cd live/${nth}; ${script(nth)})`).join('\n');
  const commit = kind === 'btrfs' ? 'btrfs subvolume create live/s; sync live/s' : 'echo >live/other; sync live/other';
  const script = `${TOOLS}
    mkdir live after images; mount -t tmpfs images images
    truncate -s 320M images/live; mkfs.${kind} -q ${kind === 'ext4' ? '-b 4096' : ''} images/live; mount -o loop images/live live
    mkdir ${cases.map((_, nth) => `live/${nth}`).join(' ')}
    ${inEach((nth) => cases[nth]?.setup || ':')}
    cp -a live before; umount live; mount -o loop${kind === 'xfs' ? '' : ',commit=300'} images/live live
    ${inEach((nth) => quote([...straceWords(join(home, `trace${nth}`)), 'bash', '-ec', cases[nth]?.run ?? '']))}
    ${commits ? commit : ''}
    cp --sparse=always images/live images/after; umount --lazy live; sleep 0.1
    mount -o loop${kind === 'xfs' ? ',nouuid' : ''} images/after after; cp -a after kept`;
  // With a socket as its input, each bash would run the user's .bashrc under strace, and XFS commits within 30 s.
  execFileSync('unshare', ['--mount', 'bash', '-ec', script], {
    cwd: home,
    env: mountingEnv,
    stdio: ['ignore', 'pipe', 'pipe'],
  });
  return cases.map((each, nth) => {
    const directory = join(home, `live/${nth}`);
    const before = new Folder(join(home, `before/${nth}`)).read();
    const trace = interpret(readCalls([join(home, `trace${nth}`)]), { before, paths: [directory], directory });
    return { ...each, model: new DiskModel(trace), kept: sketchOf(new Folder(join(home, `kept/${nth}`)).read()) };
  });
}

interface Provocation {
  readonly rule: Loss['rule'];
  readonly setup: string;
  readonly run: string;
  readonly commits: boolean;
  readonly leaves: Readonly<Record<string, string>>;
}

/** The cases of one disk run in turn, so the one that syncs comes first. */
const provocations: readonly Provocation[] = [
  {
    rule: 'everything',
    setup: 'put f o 0',
    run: 'put t n 0; sync t; mv t f',
    commits: false,
    leaves: { f: 'o', t: 'n' },
  },
  { rule: 'everything', setup: 'put f o 0', run: 'put f n 0 1; put g n 0', commits: false, leaves: { f: 'o' } },
  { rule: 'all data', setup: '', run: 'put t n 0; mv t f', commits: true, leaves: { f: '' } },
  { rule: 'all data', setup: 'put f o 0', run: 'put t n 0; mv t f', commits: true, leaves: { f: '' } },
  {
    rule: 'all names',
    setup: 'put f o 0; put g o 0',
    run: 'rm g; put f n 0; back f 0',
    commits: false,
    leaves: { f: 'n', g: 'o' },
  },
  {
    rule: 'old length',
    setup: 'put f o 0; truncate -s 100 f',
    run: 'xfs_io -c "pwrite -q -S 110 -b 8192 0 8192" f; back f 0; back f 1',
    commits: false,
    leaves: { f: 'n' },
  },
  { rule: 'one file', setup: '', run: 'put f n 0; put g n 0; back g 0', commits: true, leaves: { f: '', g: 'n' } },
  { rule: 'one page', setup: 'put f o 0', run: 'put f n 1 2; back f 2', commits: true, leaves: { f: 'o0n' } },
  { rule: 'one page', setup: 'put f o 0 1', run: 'put f n 0 1; back f 1', commits: true, leaves: { f: 'on' } },
  {
    rule: 'torn write',
    setup: 'put f o 0',
    run: 'xfs_io -c "pwrite -q -S 110 -b 8192 4096 8192" f; back f 1',
    commits: true,
    leaves: { f: 'on' },
  },
];

describe.each(['ext4', 'XFS', 'btrfs'])('%s', (name) => {
  const kind = name.toLowerCase();

  // A finding says that a loss can happen. The kernel may spoil an attempt by writing back early, as XFS does every 30 s.
  const attempts = { retry: 3 };
  test.runIf(has(kind)).each([false, true])('loses what findings say; journal committed: %s', attempts, (commits) => {
    const cases = provocations.filter((each) => each.commits === commits);
    for (const { model, kept, rule, leaves, run } of powerLoss(kind, cases, commits)) {
      const leavesThat = (crash: Crash) => isDeepStrictEqual(sketchOf(model.imageAfter(crash)), leaves);
      const state = crashStates(model).all.findLast((each) => each.loss.rule === rule && leavesThat(each));
      const isNamed = fileSystemsOf(model, state ?? expect.unreachable(run)).some((each) => each === name);
      if (isNamed) expect(kept, run).toEqual(leaves);
      else if (rule === 'all data') expect(kept, run).not.toEqual(leaves);
    }
  });

  // The image lies in a full tmpfs, and lacks only the block of the first page. btrfs would write that page elsewhere.
  test.runIf(has(kind) && kind !== 'btrfs')('does not write again what a sync has failed to write', () => {
    const block = `$((512 * $(xfs_io -c fiemap f | sed -n '2s/.*]: \\([0-9]*\\).*/\\1/p')))`;
    const images = '../../images';
    const run = `fallocate -l 320M ${images}/live; fallocate -p -o ${block} -l 4096 ${images}/live; mount -o remount,size=$(du -k ${images}/live | cut -f1)k ${images}
      put f n 0; ! sync f; mount -o remount,size=1g ${images}; put f n 1; sync f`;
    const [{ model, kept } = expect.unreachable()] = powerLoss(kind, [{ setup: 'put f 0 0; put f o 1', run }], false);
    const after = model.recording.operations.length;
    expect(sketchOf(model.imageAfter({ after, loss: { rule: 'everything' } }))).toEqual({ f: '0n' });
    expect(kept).toEqual({ f: '0n' });
  });

  test.runIf(has(kind))('keeps all data that the model calls safe', () => {
    const file = fc.constantFrom('a', 'b');
    const step = fc.oneof(
      fc.tuple(file, fc.constantFrom('x', 'y', 'z'), fc.nat(3)).map((words) => `put ${words.join(' ')}`),
      fc.tuple(fc.constantFrom('sync', 'sync --data'), file).map((words) => words.join(' ')),
      file.map((each) => `xfs_io -s -c "pwrite -q -S 115 0 4096" ${each}`),
    );
    const runs = sample(fc.array(step, { minLength: 3, maxLength: 6 }), { seed: testSeed, numRuns: 8 * effort });
    const cases = runs.map((steps) => ({ setup: 'put a o 0; put b o 0', run: steps.join('; ') }));
    for (const { model, kept } of powerLoss(kind, cases, false)) {
      const after = model.recording.operations.length;
      const safe = sketchOf(model.imageAfter({ after, loss: { rule: 'everything' } }));
      const written = sketchOf(model.finalImage);
      for (const [path, pages] of Object.entries(safe))
        for (const [page, letter] of [...pages].entries())
          if (letter === written[path]?.[page]) expect(kept[path]?.[page]).toBe(letter);
    }
  });
});
