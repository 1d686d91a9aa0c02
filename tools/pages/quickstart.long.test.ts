import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { existsSync, symlinkSync } from 'node:fs';
import { join } from 'node:path';
import { text as readAll } from 'node:stream/consumers';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { withoutProgress } from '../../cli/testing/judging.ts';
import { commandsOf, exitCodeOf } from './commands.ts';
import { firstDifference } from './output.ts';
import { pages, root } from './pages.ts';

const hasValkey = spawnSync('valkey-server', ['--version']).status === 0;
const blocks = pages.filter(({ path }) => path === 'docs/quickstart.md').flatMap(commandsOf);

/** A reader's environment: without the variables that would change the output of vitest or the kit. */
const env = {
  ...Object.fromEntries(Object.entries(process.env).filter(([name]) => !/^(?:VITEST|GITHUB_|FORCE_COLOR)/.test(name))),
  NO_COLOR: '1',
  npm_config_prefer_offline: 'true',
  // If the kit is missing, npx must not install a package of that name.
  npm_config_yes: 'false',
};

/** The page shows one real run. This leaves open what depends on timing: numbers, answers, and which node is first. */
function withoutTiming(shown: string): string {
  return shown
    .replace(/ -> .*/g, '...')
    .replace(/ {2}(?:seen|histories).*/g, (line) => line.replace(/\d+ items|[\d.]*\d|b, c, a/g, '...'));
}

test.runIf(hasValkey)('the quickstart works as printed (needs valkey-server)', { timeout: 1_800_000 }, async () => {
  const folder = tempFolder();
  symlinkSync(root, join(folder, 'tabletproof'));
  const project = join(folder, 'quickstart');
  expect(blocks).not.toEqual([]);
  for (const { text, output } of blocks) {
    const cwd = existsSync(project) ? project : folder;
    const shell = spawn('bash', ['-ec', `exec 2>&1\n${text}`], { cwd, env, stdio: ['ignore', 'pipe', 'ignore'] });
    const [said] = await Promise.all([readAll(shell.stdout), once(shell, 'close')]);
    expect(shell.exitCode, text + said).toBe(exitCodeOf(text));
    expect(firstDifference(withoutTiming(output), withoutProgress(said)), text + said).toBeUndefined();
  }
});
