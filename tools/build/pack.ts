import { spawnSync } from 'node:child_process';
import { cpSync, mkdtempDisposableSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { withPackedLinks } from './packedLinks.ts';

// `npm pack` on a copy whose package.json has no scripts. An installation from git needs `prepare`, but npm would warn of it in a tarball too.

const npm = process.env.npm_execpath;
if (npm === undefined) throw new Error('start this with: npm run package');

const manifest: { files: string[] } = JSON.parse(readFileSync('package.json', 'utf8'));
const folders = manifest.files
  .filter((pattern) => !pattern.startsWith('!'))
  .map((pattern) => pattern.replace(/\/.*/, ''));
using scratch = mkdtempDisposableSync(join(tmpdir(), 'tabletproof-pack-'));
const copy = scratch.path;
for (const name of new Set([...folders, 'README.md', 'LICENSE'])) cpSync(name, join(copy, name), { recursive: true });
const pages = readdirSync(copy, { recursive: true, encoding: 'utf8' }).filter((name) => name.endsWith('.md'));
for (const page of pages)
  writeFileSync(join(copy, page), withPackedLinks(manifest.files, page, readFileSync(page, 'utf8')));
writeFileSync(join(copy, 'package.json'), JSON.stringify({ ...manifest, scripts: undefined }, undefined, 2));
process.exitCode =
  spawnSync(process.execPath, [npm, 'pack', copy, ...process.argv.slice(2)], { stdio: 'inherit' }).status ?? 1;
