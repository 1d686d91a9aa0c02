import { spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';

const dist = join(import.meta.dirname, '..', 'dist');
const extensions = `${pathToFileURL(join(dist, 'extensions')).href}/`;

/** The options of every kind of target are parsed synchronously, by these modules. */
const parsing = /^cluster\/containers\/(definition|starrocks)|^simulation\/launching\/configuration/;
/** The package exports synchronous functions that read and write the files of a comparison. */
const comparisonFiles = /^linked\.js/;
/** `replayOn` decides by these whether it needs the rest of their folder. */
const staging = /^cluster\/staging\/cli\/(alters|simulations)/;

const moduleOf = (code: string): string => `data:text/javascript,${encodeURIComponent(code)}`;

/** The modules below `extensions/` that a process loads. */
function loadedBy(file: string, args: readonly string[], exitCode: number): readonly string[] {
  const cwd = tempFolder();
  const hook = moduleOf(`import { appendFileSync } from 'node:fs';
    export const load = (url, context, next) => (appendFileSync('loaded', url + ' '), next(url, context));`);
  const preload = moduleOf(`import { register } from 'node:module'; register(${JSON.stringify(hook)});`);
  const { status, stderr } = spawnSync(process.execPath, ['--import', preload, join(dist, file), ...args], { cwd });
  expect(status, String(stderr)).toBe(exitCode);
  const urls = readFileSync(join(cwd, 'loaded'), 'utf8').split(' ');
  expect(urls).toContain(pathToFileURL(join(dist, 'engine', 'linked.js')).href);
  return urls.filter((url) => url.startsWith(extensions)).map((url) => url.slice(extensions.length));
}

test.each([
  ['index.js', [], 0, [parsing, comparisonFiles, staging]],
  ['cli/threads/tasks.js', [], 0, [parsing]],
  ['cli/main.js', ['certify', '--suite', 'replication', '--runs', '1'], 2, [parsing]],
])('%s %j loads no extension that it does not use', { tags: 'long' }, (file, args, exitCode, needed) => {
  expect(loadedBy(file, args, exitCode).filter((name) => !needed.some((each) => each.test(name)))).toEqual([]);
});

test('a test of the user loads no parser of files before it reads one', { tags: 'long' }, () => {
  const code = `await import(${JSON.stringify(pathToFileURL(join(dist, 'index.js')))});
    const { createRequire } = await import('node:module');
    console.log(Object.keys(createRequire(process.execPath).cache).join());`;
  const { status, stdout } = spawnSync(process.execPath, ['--input-type=module', '-e', code], { encoding: 'utf8' });
  expect(status).toBe(0);
  expect(stdout).not.toMatch(/node_modules.(yaml|jsonc-parser|ajv.dist.core)/);
});

test('no extension is linked into the engine', () => {
  const { sources } = JSON.parse(readFileSync(join(dist, 'engine', 'linked.js.map'), 'utf8'));
  expect(sources).not.toContainEqual(expect.stringContaining('extensions/'));
});
