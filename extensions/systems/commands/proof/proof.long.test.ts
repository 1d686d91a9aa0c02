/** The folder of a library's finding, used as its maintainer would. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdirSync, readdirSync, readFileSync, renameSync, rmSync, symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';
import { tabletproof } from '../../../../cli/testing/judging.ts';
import { straceObstacle } from '../../../host/fileSystem/index.ts';
import { namedFiles } from './namedFiles.ts';

const PROGRAM = `cd "$DATA"
check=.$(echo "$STORE_KEY" | cksum | tr -d ' ')
[ "$1" = write ] || [ -e $check ] || [ ! -e .keyed ] || { echo 'wrong key' >&2; exit 1; }
[ -e .keyed ] || { : >$check && sync . && : >.keyed && sync .; }
[ "$1" = write ] || { set -- w*; [ ! -e "$1" ] || cat "$@"; exit; }
while read -r id value; do echo "$id $value" >.new && sync .new && mv .new $id && $LAST_STEP && echo $id; done`;

const STORE =
  'write: sh store.sh write\nread: sh store.sh read store.ini\nvalueBytes: 20\nsettleSeconds: 4\nenv: { LAST_STEP: "true", STORE_KEY: key-0123 }';

/** The maintainer has been told the key. */
const env = { ...process.env, STORE_KEY: 'key-0123' };

function run(script: string, variables: NodeJS.ProcessEnv = env) {
  const { status, stdout, stderr } = spawnSync('sh', [script], { cwd: '/', env: variables, encoding: 'utf8' });
  return { status, text: stdout + stderr };
}

const hasDisks = process.getuid?.() === 0 && spawnSync('sh', ['-c', 'command -v xfs_io && losetup -f']).status === 0;

describe.skipIf(await straceObstacle())('a library that does not sync its folder', () => {
  const home = tempFolder();
  const sent = join(tempFolder(), 'sent');
  const reproduce = () => run(join(sent, 'reproduce.sh'));
  const settings = join(sent, 'program', 'store.ini');
  let screen = '';
  let copied: readonly string[] = [];

  beforeAll(async () => {
    writeFileSync(join(home, 'store.sh'), PROGRAM);
    writeFileSync(join(home, 'store.yaml'), STORE);
    writeFileSync(join(home, 'store.ini'), 'cache = 1');
    writeFileSync(join(home, 'private.txt'), 'not for the maintainer');
    const selection = ['--scenario', 'crash points: writes', '--bail', '--shrink', '0'];
    const words = ['certify', '--target', `system:${join(home, 'store.yaml')}`, '--out', join(home, 'out')];
    screen = (await tabletproof([...words, ...selection])).out;
    renameSync(/sh (\S+)\/reproduce\.sh/.exec(screen)?.[1] ?? '', sent);
    rmSync(home, { recursive: true });
    copied = readdirSync(join(sent, 'program'));
    writeFileSync(settings, '');
  }, 300_000);

  test('has its loss in the table, and its acknowledgements in the trace', () => {
    expect(screen).toMatch(/^a crash hit a file operation.* {2}\d+ /m);
    expect(readFileSync(join(sent, 'trace.txt'), 'utf8')).toMatch(/-- acknowledged: .*w\d+ --/);
  });

  test('is shown to lose ids by a folder that has only its program, once the settings are supplied', () => {
    expect(copied).toEqual(['store.sh']);
    rmSync(settings);
    expect(run(join(sent, 'reproduce.sh'), process.env)).toEqual({
      status: 2,
      text: expect.stringMatching(/file store.ini.*variable STORE_KEY/s),
    });
    writeFileSync(settings, '');
    expect(reproduce()).toEqual({ status: 1, text: expect.stringMatching(/^lost: \d+ of \d+ .* missing: w\d+/) });
  });

  test('is not accused under a wrong key', () => {
    const ended = run(join(sent, 'reproduce.sh'), { ...env, STORE_KEY: 'another' });
    expect(ended).toEqual({ status: 2, text: expect.stringContaining('cannot even read the undamaged store') });
  });

  test.runIf(hasDisks)('loses them on a real disk too', () => {
    expect(run(join(sent, 'real-disk.sh'))).toEqual({
      status: 1,
      text: expect.stringMatching(/On a real ext4 disk.*the power was cut.*lost: /s),
    });
  });

  test.runIf(hasDisks).each(['SIGINT', 'SIGKILL'] as const)(
    'leaves nothing of a real disk after %s',
    async (signal) => {
      const temporary = tempFolder();
      const disks = () => spawnSync('losetup', ['--list'], { encoding: 'utf8' }).stdout;
      const before = disks().split('\n');
      const images = () =>
        disks()
          .split('\n')
          .filter((line) => line.includes('backing/image') && !before.includes(line));
      const script = join(sent, 'real-disk.sh');
      const child = spawn('sh', [script], { env: { ...env, TMPDIR: temporary }, stdio: 'ignore' });
      const patience = { timeout: 60_000, interval: 20 };
      await expect.poll(images, patience).not.toEqual([]);
      child.kill(signal);
      expect(await once(child, 'exit')).toEqual([null, signal]);
      const left = () => ({
        images: images(),
        processes: spawnSync('sh', ['-c', 'grep -lsF -f - /proc/[0-9]*/cmdline'], { input: script }).stdout.toString(),
        files: readdirSync(temporary),
      });
      await expect.poll(left, patience).toEqual({ images: [], processes: '', files: [] });
    },
  );

  test('is not accused once the state is whole, and a wrong value does not pass for the loss', () => {
    const lines = readFileSync(join(sent, 'written.txt'), 'utf8').trim().split('\n');
    for (const line of lines) writeFileSync(join(sent, 'store', line.replace(/ .*/, '')), `${line}\n`);
    expect(reproduce().status).toBe(0);
    writeFileSync(join(sent, 'store', 'w1'), 'w1 other\n');
    expect(reproduce()).toEqual({ status: 2, text: expect.stringMatching(/^garbled: 1 .*: w1\n.*another failure/) });
  });

  test('is not accused where its program is missing', () => {
    rmSync(join(sent, 'program', 'store.sh'));
    expect(reproduce()).toEqual({ status: 2, text: expect.stringContaining('do not work here') });
  });
});

test('only files within the folder that a command names are sent', () => {
  const above = tempFolder();
  const folder = join(above, 'own');
  mkdirSync(join(folder, 'jars'), { recursive: true });
  for (const name of ['../outside', 'Sql.class', 'Sql$1.class', 'Sql.java', 'jars/a.jar', 'jars/.key', '.env', 'store'])
    writeFileSync(join(folder, name), '');
  symlinkSync(above, join(folder, 'link'));
  const commands = ["java -cp '.:jars/*' Sql 'select *'", './store ../outside link link/outside "$DATA"/*'];
  expect(namedFiles(commands, folder).toSorted()).toEqual(['Sql$1.class', 'Sql.class', 'jars/a.jar', 'store']);
});
