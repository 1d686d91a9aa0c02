import { execFileSync } from 'node:child_process';
import { existsSync, mkdirSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { dirname, join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { starrocksFrom } from './starrocks.ts';

/** Writes what the script of a backend writes, and tells what it finds. */
const startScript = `#!/bin/sh
cd "$(dirname "$0")/.."
chmod 755 lib/starrocks_be && ln -sf libjemalloc.so.2 lib/libjemalloc.so && echo $$ >bin/be.pid
echo $(cat lib/starrocks_be lib/libjemalloc.so) $(ls storage)
touch storage/mine
`;

// The commands are those of Ubuntu, and run here in a folder instead of a container.
test.runIf(process.platform === 'linux')(
  'a backend runs the build, keeps its own data, and leaves the build alone',
  () => {
    const folder = mkdtempSync(join(tmpdir(), 'tabletproof-build-'));
    onTestFinished(() => rmSync(folder, { recursive: true }));
    const files = {
      'output/be/bin/start_be.sh': startScript,
      'output/be/conf/be.conf': 'of = the fork',
      'output/be/lib/starrocks_be': 'fork\n',
      'output/be/lib/libjemalloc.so.2': 'jemalloc\n',
      'output/be/storage/theirs': '',
      'image/be/lib/of_the_release': '',
    };
    for (const [path, text] of Object.entries(files)) {
      mkdirSync(dirname(join(folder, path)), { recursive: true });
      writeFileSync(join(folder, path), text, { mode: 0o755 });
    }
    const output = join(folder, 'output');
    const before = readdirSync(output, { recursive: true });
    const { command = [], mounts = {} } = starrocksFrom(output).backends ?? {};
    const [[target, source] = ['', '']] = Object.entries(mounts);
    const here = (word: string) => word.replaceAll(target, source).replaceAll('/opt/starrocks', join(folder, 'image'));
    const [program = '', ...args] = command.map(here);
    const start = () => execFileSync(program, args, { encoding: 'utf8' }).trim();
    expect([start(), start()]).toEqual(['fork jemalloc', 'fork jemalloc mine']);
    expect(readFileSync(join(folder, 'image/be/conf/be.conf'), 'utf8')).toMatch(/^of = the fork\nmem_limit/);
    expect(existsSync(join(folder, 'image/be/lib/of_the_release'))).toBe(false);
    expect(readdirSync(output, { recursive: true })).toEqual(before);
    expect(readFileSync(join(output, 'be/conf/be.conf'), 'utf8')).toBe('of = the fork');
  },
);
