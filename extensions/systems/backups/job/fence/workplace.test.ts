import { existsSync, mkdirSync, readFileSync, symlinkSync, writeFileSync } from 'node:fs';
import { createServer } from 'node:http';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { closeServer, listen } from '../../../../../adapters/loopback.ts';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { UNCONFINED_VARIABLE } from '../../../../../adapters/unconfined.ts';
import { tabletproof } from '../../../../../cli/testing/judging.ts';
import { allowsFence, jobOf, opened, outputOf } from '../../../testing/jobFiles.ts';

/** A project with a job's folder, in which and above which there are files that say "real". */
function project() {
  const root = tempFolder();
  const folder = join(root, 'conformance, a:b/backup');
  mkdirSync(join(folder, 'dumps'), { recursive: true });
  const files = [join(root, 'above'), join(folder, 'log'), join(folder, 'dumps/old')];
  for (const file of files) writeFileSync(file, 'real');
  return { root, folder, contents: () => files.map((file) => readFileSync(file, 'utf8')).join() };
}

function answeringServer() {
  const server = createServer((_, response) => response.end('reached'));
  onTestFinished(() => closeServer(server, new AbortController()));
  return server;
}

describe.runIf(await allowsFence())('in a fence', { tags: 'long' }, () => {
  test('a job reads real files, and changes none, wherever they are', async () => {
    const { root, folder, contents } = project();
    symlinkSync(root, join(folder, 'link'));
    const script = `cat ../../above; rm -r dumps link/above; echo new | tee log ${root}/made; ls ${root}`;
    expect(await outputOf(script, {}, folder)).toBe('realnew\nconformance, a:b\nmade\n');
    expect([contents(), existsSync(join(root, 'made'))]).toEqual(['real,real,real', false]);
  });

  test('fixed paths hide what the machine has there', async () => {
    const { root, folder, contents } = project();
    const paths = { [`${root}/a/b`]: '$SOURCE', dumps: '$BACKUP_DIR', '~/c': 'scratch', [`${root}/above`]: 'job.yaml' };
    const script = `for each in ${root}/a/b dumps ~/c; do ls $each; done; head -1 ../../above; [ "$SOURCE $BACKUP_DIR" = "${root}/a/b $PWD/dumps" ]`;
    expect(await outputOf(script, { store: 'folder', paths }, folder)).toBe('constant.txt\ndb\nversion.txt\nkeep: 1\n');
    expect([contents(), existsSync(join(root, 'a'))]).toEqual(['real,real,real', false]);
  });

  test('a fixed path may have hundreds of neighbours', async () => {
    const folder = tempFolder();
    for (let nth = 0; nth < 300; nth += 1) mkdirSync(join(folder, `${nth}`.padEnd(100, '-')));
    const paths = { [join(folder, 'data')]: '$SOURCE' };
    mkdirSync(join(folder, 'data'));
    expect(await outputOf(`ls ${folder} | wc -l`, { paths })).toBe('301\n');
  });

  test('a source at a fixed path is a mount that can fail', async () => {
    const path = join(tempFolder(), 'data');
    mkdirSync(path);
    writeFileSync(join(path, 'real'), '');
    const unlock = `mountpoint -q $SOURCE && echo mounted; ls $SOURCE 2>/dev/null | wc -l; [ -d $SOURCE ] || echo gone`;
    const job = await opened(
      jobOf({ keep: 1, backup: ':', list: ':', restore: ':', unlock, paths: { [path]: '$SOURCE' } }),
    );
    const seen = [];
    for (const fault of ['empty', 'missing', undefined] as const) {
      await job.renewSource?.(1, fault);
      seen.push(await job.unlock?.());
    }
    expect(seen).toEqual(['0\n', '0\ngone\n', 'mounted\n3\n']);
    expect(existsSync(join(path, 'real'))).toBe(true);
  });

  test('a script with a PATH of its own has the clock of the job', async () => {
    expect(await outputOf('PATH=/usr/bin:/bin date +%m-%d; /bin/date +%m-%d')).toBe('12-24\n12-24\n');
  });

  test('a job sees the hidden files of the home only if they are programs, or its file names them', async () => {
    const home = tempFolder();
    for (const folder of ['.aws', '.tools/bin']) mkdirSync(join(home, folder), { recursive: true });
    const names = ['.aws/credentials', '.pgpass', '.given', '.tools/bin/tool', 'script'];
    for (const name of names) writeFileSync(join(home, name), `${name} `);
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('HOME', home);
    const paths = { [`${home}/.given`]: `${home}/.given` };
    const script = `cd ${home}; cat ${names.join(' ')} 2>/dev/null; :`;
    expect(await outputOf(script, { paths })).toBe('.given .tools/bin/tool script ');
    expect(names.filter((name) => !existsSync(join(home, name)))).toEqual([]);
  });

  test('a job inherits no credentials and reaches no port', async () => {
    onTestFinished(() => void vi.unstubAllEnvs());
    vi.stubEnv('AWS_PROFILE', 'production');
    const port = await listen(answeringServer(), 0);
    const script = `printf %s "$AWS_PROFILE"; curl -s 127.0.0.1:${port}; echo .`;
    expect(await outputOf(script)).toBe('.\n');
  });
});

describe.runIf(process.platform === 'linux')('where namespaces are not allowed', { tags: 'long' }, () => {
  function forbidNamespaces() {
    const programs = tempFolder();
    writeFileSync(join(programs, 'unshare'), '#!/bin/sh\necho not permitted >&2; exit 1', { mode: 0o755 });
    vi.stubEnv('PATH', `${programs}:${process.env.PATH}`);
    const warn = vi.spyOn(process.stderr, 'write').mockReturnValue(true);
    onTestFinished(() => {
      vi.unstubAllEnvs();
      warn.mockRestore();
    });
    return warn;
  }

  /** A job each of whose commands deletes a real file. */
  function deletingJob() {
    const { root, folder } = project();
    const command = `rm ${root}/above`;
    const keys = { keep: 1, keepDays: 7, setup: command, backup: command, list: command, restore: command };
    writeFileSync(join(root, 'job.yaml'), JSON.stringify(keys));
    const words = ['--target', `system:${root}/job.yaml`];
    return { words, out: join(folder, 'out'), hasRun: () => !existsSync(join(root, 'above')) };
  }

  test.each(['certify', 'doctor'])('%s runs no command of a job, and says how to allow the sandbox', async (name) => {
    forbidNamespaces();
    const { words, out, hasRun } = deletingJob();
    const ended = await tabletproof([name, ...words, ...(name === 'certify' ? ['--out', out] : [])]);
    expect(ended.code).not.toBe(0);
    expect(ended.out + ended.err).toMatch(/apparmor_restrict_unprivileged_userns=0.*--allow-unconfined/s);
    expect(hasRun()).toBe(false);
  });

  test.each(['certify', 'doctor'])('with --allow-unconfined, %s runs the commands', async (name) => {
    forbidNamespaces();
    vi.stubEnv(UNCONFINED_VARIABLE, '');
    const { words, out, hasRun } = deletingJob();
    await tabletproof([name, ...words, ...(name === 'certify' ? ['--out', out] : []), '--allow-unconfined']);
    expect(hasRun()).toBe(true);
  });

  test('an unconfined job changes only a copy of its folder, and the warning names the remedy', async () => {
    const warn = forbidNamespaces();
    vi.stubEnv(UNCONFINED_VARIABLE, '1');
    const { folder, contents } = project();
    expect(await outputOf('rm dumps/old && : >log; cat ../../above', {}, folder)).toBe('real');
    expect(contents()).toBe('real,real,real');
    expect(warn.mock.calls.join()).toMatch(/not permitted.*apparmor_restrict_unprivileged_userns=0/);
  });

  test.each([{ paths: { '/backup': 'scratch' } }, { source: 'postgres' }])('%j is always refused', async (keys) => {
    forbidNamespaces();
    vi.stubEnv(UNCONFINED_VARIABLE, '1');
    await expect(outputOf(':', keys)).rejects.toThrow(/job.yaml:6\) needs an overlay/);
  });
});
