import { readFileSync, statSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test, vi } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { folderWith, traced } from '../../testing/recordings.ts';
import {
  crashStates,
  DiskModel,
  differences,
  explain,
  Folder,
  injectionAt,
  straceObstacle,
  straceWords,
  unseenIn,
} from '../index.ts';

const SETUP = 'mkdir -p old/sub; seq 3000 >old/sub/f; ln old/sub/f hard; ln -s old/sub link; touch -d 2020-02-02 hard';
const python = (code: string): string => `python3 -c 'import ctypes, mmap, os, threading\n${code}'`;

function unseenAfter(script: string) {
  const folder = folderWith(SETUP);
  const { trace, status, stderr } = traced(folder, script);
  expect(status, stderr).toBe(0);
  return { trace, ...unseenIn(trace, new DiskModel(trace).finalImage, folder.read()) };
}

describe.skipIf(await straceObstacle())('with strace', () => {
  test.each([
    ['redirections', 'echo a >f; echo b >>f; exec 3>g; echo c >&3; (echo d >&3); /bin/echo e >&3; : >hard'],
    ['a here-document, whose pipe gets the number of a closed file', `bash -c 'cat >f <<END\ntext\nEND\n:'`],
    [
      'reads of sockets and counters that get the number of a closed file',
      python(
        'import socket\nf = os.open("f", os.O_CREAT | os.O_WRONLY); g = os.dup(f); os.close(f)\na, b = socket.socketpair(); b.send(b"abc"); os.read(a.fileno(), 3); os.write(g, b"x")\nos.close(os.dup(g)); e = os.eventfd(1); os.read(e, 8); os.write(g, b"y")',
      ),
    ],
    ['a pipeline', 'tar c old | gzip >new.tmp; mv new.tmp "a b,é.tgz"; mkdir out; tar xzf a*.tgz -C out'],
    ['copies', 'cp --reflink=never -a old new; cp -al old linked; cat hard hard >twice; rm -r old'],
    ['moves', 'cd link; mv f g; cd ../..; cd "$OLDPWD"; mkdir d; mv g d; mv d e; rm e/g; rmdir e'],
    ['paths through a symbolic link', 'mv link/f link/g; mkdir link/d; truncate -s 5000 link/g; rm link'],
    ['lengths', 'truncate -s 100 hard; truncate -s 9000 hard; fallocate -l 20000 big; fallocate -p -o 9 -l 50 hard'],
    [
      'positions',
      python(
        'f = os.open("hard", os.O_RDWR); os.read(f, 99); os.write(f, b"x"); os.pwrite(f, b"y", 5)\nos.lseek(f, -3, 2); os.writev(f, [b"ab", b"", b"cde"]); os.write(os.dup(f), b"z")',
      ),
    ],
    [
      'threads',
      python(
        'f = os.open("f", os.O_CREAT | os.O_WRONLY)\nfor n in range(9): threading.Thread(target=os.pwrite, args=(f, b"%d" % n * 5000, 5000 * n)).start()',
      ),
    ],
    [
      'a file without a name',
      python(
        'f = os.open(".", os.O_TMPFILE | os.O_WRONLY); os.write(f, b"x")\nassert ctypes.CDLL(None).linkat(-100, b"/proc/self/fd/%d" % f, -100, b"named", 0x400) == 0',
      ),
    ],
    ['copies inside the kernel', python('import shutil; shutil.copyfile("hard", "copy")')],
  ])('the rebuilt folder is the real one after %s', (_, script) => {
    const { trace, problem, unsyncedMappings } = unseenAfter(script);
    expect(trace.operations).not.toEqual([]);
    expect([problem, unsyncedMappings]).toEqual([undefined, []]);
  });

  test('what strace cannot see is named', () => {
    const change = 'm = mmap.mmap(os.open("link/f", os.O_RDWR), 0); m[:2] = b"xx"';
    expect(unseenAfter(`rm hard; ${python(change)}`).unsyncedMappings).toEqual(['old/sub/f']);
    expect(unseenAfter(`rm hard; ${python(`${change}; m.flush()`)}`).problem).toContain(
      'old/sub/f changed through mmap',
    );
    expect(unseenAfter('echo a >../f; mv ../f .').problem).toMatch(/^f changed in a way/);
    expect(unseenAfter('dd if=hard of=../f conv=fsync').trace.syncedElsewhere).toEqual([expect.stringMatching(/\/f$/)]);
  });

  test('a mapped file is named if the program went on after a sync of which there is no copy', () => {
    const synced = 'f = os.open("hard", os.O_RDWR); m = mmap.mmap(f, 0); m[:2] = b"xx"; m.flush()';
    const unseenOf = (code: string) => traced(folderWith(SETUP), python(code), {}, true).trace.syncedUnseen.length;
    expect([unseenOf(synced), unseenOf(`${synced}; os.ftruncate(f, 20000)`)]).toEqual([0, 1]);
  });

  test('each state is rebuilt over the one before, with its hard links, modes and times', () => {
    const folder = folderWith(SETUP);
    const script = 'cp -al old new; seq 9000 >new/g; chmod 440 new/g; touch -d 2021-01-01 new; rm -r old; echo >>new/h';
    const model = new DiskModel(traced(folder, script).trace);
    for (const state of crashStates(model).all) {
      folder.write(model.imageAfter(state));
      expect(differences(new Folder(folder.path).read(), model.imageAfter(state))).toEqual([]);
    }
    folder.write(model.imageAfter({ after: model.recording.operations.length - 2, loss: { rule: 'nothing' } }));
    const stats = (path: string) => statSync(join(folder.path, path));
    expect([stats('new/sub/f').ino, stats('new/g').mode & 0o777]).toEqual([stats('hard').ino, 0o440]);
    expect(stats('hard').mtime).toEqual(new Date('2020-02-02T00:00'));
  });

  test('O_SYNC makes a write safe, and O_DIRECT does not', () => {
    const safe = (flag: string) => {
      const { trace } = traced(folderWith(SETUP), `dd if=hard of=f bs=4096 count=1 oflag=${flag}`);
      return new DiskModel(trace).safeAfter(trace.operations.findIndex(({ kind }) => kind === 'write'));
    };
    expect([safe('dsync'), safe('direct')]).toEqual([2, Number.POSITIVE_INFINITY]);
  });

  test('sync_file_range makes nothing safe, and a finding says so', () => {
    const writeBack = 'ctypes.CDLL(None).sync_file_range(f, ctypes.c_long(0), ctypes.c_long(0), 7)';
    const { trace } = traced(
      folderWith(SETUP),
      python(`f = os.open("hard", os.O_WRONLY); os.write(f, b"x"); ${writeBack}`),
    );
    const { rule, operations } = explain(new DiskModel(trace), { after: 1, loss: { rule: 'everything' } });
    expect(rule).toContain('sync_file_range is no sync');
    expect(operations).toEqual([
      'write(hard, 1 bytes at 0): lost',
      'sync_file_range(hard): no sync',
      '-- power lost --',
    ]);
  });

  const script = 'echo a >f; echo pipe | cat >/dev/null; echo b >>f; echo c >>f; sync f';

  test('threads share their position in a file, also where only the calls on that file are recorded', () => {
    const folder = folderWith('');
    const threads = python(`file = os.open(os.path.abspath("f"), os.O_WRONLY | os.O_CREAT)
os.write(file, b"a")
thread = threading.Thread(target=os.write, args=(file, b"b")); thread.start(); thread.join()
os.write(file, b"c")`);
    const injection = { call: 'write', nth: 9, path: join(folder.path, 'f'), effect: 'EIO' } as const;
    const writes = traced(folder, threads, { injection }).trace.operations.filter(({ kind }) => kind === 'write');
    expect(writes.map(({ text }) => text)).toEqual([0, 1, 2].map((offset) => `write(f, 1 bytes at ${offset})`));
  });

  test('one call fails, by its path or by its count', () => {
    const folder = folderWith('');
    const { operations } = traced(folder, script).trace;
    const failing = (text: string, aim: 'path' | 'count') => {
      const place = operations.find((operation) => operation.text === text)?.place;
      const run = traced(folder, script, place && { injection: injectionAt(place, 'ENOSPC', aim) });
      return [run.status, run.trace.operations.filter(({ kind }) => kind === 'failure').map((each) => each.text)];
    };
    expect(failing('write(f, 2 bytes at 2)', 'path')).toEqual([1, ['write(f) failed with ENOSPC']]);
    expect(readFileSync(join(folder.path, 'f'), 'utf8')).toBe('a\n');
    expect(failing('fsync(f)', 'count')).toEqual([1, ['fsync(f) failed with ENOSPC']]);
  });
});

test.runIf(process.platform === 'linux')('a missing strace is named', async () => {
  vi.stubEnv('PATH', tempFolder());
  const obstacle = await straceObstacle().finally(() => vi.unstubAllEnvs());
  expect(obstacle).toBe('install strace');
});

test.skipIf(await straceObstacle())('a forbidden ptrace gets advice', async () => {
  const [strace] = straceWords('');
  const forbidding = `#!/bin/sh\nexec ${strace} -f -o /dev/null -e trace=ptrace -e inject=ptrace:error=EPERM ${strace} "$@"`;
  const { path } = folderWith(`echo '${forbidding}' >strace; chmod +x strace`);
  vi.stubEnv('PATH', path);
  expect(await straceObstacle().finally(() => vi.unstubAllEnvs())).toMatch(/^allow ptrace: .*Operation not permitted/);
});
