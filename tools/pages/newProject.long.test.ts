/** Runs the commands of the README and of the quickstart as a new user does: in a project outside the checkout. */
import { execFileSync, spawnSync } from 'node:child_process';
import { symlinkSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterAll, beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { blocksOf, commandsOf, expectAsShown } from './commands.ts';
import { type Page, pages, root } from './pages.ts';
import { type Sandbox, sandboxIn } from './sandbox.ts';

const TIMEOUT_MS = 1_800_000;

const works = (program: string, ...words: string[]): boolean => spawnSync(program, words).status === 0;
const hasValkey = works('valkey-server', '--version');
const hasEngine = process.getuid?.() === 0 && works('dockerd', '--version') && works('docker-compose', 'version');

function pageAt(path: string): Page {
  return pages.find((page) => page.path === path) ?? expect.fail(`there is no page ${path}`);
}

const readme = pageAt('README.md');
const installation = commandsOf(readme).find(({ text }) => text.includes('npm install'));
const uses = commandsOf(readme).filter(({ line }) => line !== installation?.line);
const [quickstartInstallation, ...quickstart] = commandsOf(pageAt('docs/quickstart.md'));

/** A reader's environment: without the variables that would change the output of vitest or the kit. */
const env = {
  ...Object.fromEntries(
    Object.entries(process.env).filter(
      ([name]) => !/^(?:VITEST|GITHUB_|FORCE_COLOR|TSX_|npm_config_(?:local_)?prefix)/.test(name),
    ),
  ),
  NO_COLOR: '1',
  npm_config_prefer_offline: 'true',
  npm_config_audit: 'false',
  // If the kit is missing, npx must not install a package of that name.
  npm_config_yes: 'false',
};

let project: Sandbox;
beforeAll(async () => {
  const folder = tempFolder();
  symlinkSync(root, join(folder, 'tabletproof'));
  // A dependency of testcontainers would compile an addon that it does not need.
  const options = { cwd: folder, env: { ...env, npm_config_ignore_scripts: 'true' } };
  execFileSync('bash', ['-ec', installation?.text ?? 'false'], options);
  project = await sandboxIn(join(folder, 'my-project'), env);
}, TIMEOUT_MS);
afterAll(() => project.close());

describe('the README', { timeout: TIMEOUT_MS }, () => {
  afterAll(() => project.stop());

  test.each(uses)('line $line: $text', (block) => expectAsShown(project, block));

  /** Runs a block beside a Docker engine of its own, whose images are made from the programs of this machine. */
  async function expectWithDocker(remark: string, images: string): Promise<void> {
    const block = blocksOf(readme).find((each) => each.remark === remark) ?? expect.fail(`no block ${remark}`);
    const tools = join(root, 'tools', 'compose');
    writeFileSync(join(project.folder, 'block.sh'), `"${tools}/standIns.sh" base ${images}\n${block.text}`);
    const exit = /# exit code \d+/.exec(block.text)?.[0] ?? '';
    // How many writes are lost, and in which scenario, depends on timing.
    const output = block.output.replace(/^ {2}seen .*/ms, '...');
    await expectAsShown(project, {
      ...block,
      output,
      text: `"${tools}/withEngine.sh" "${tempFolder()}" bash -e block.sh ${exit}`,
    });
  }

  test.runIf(hasEngine && hasValkey)('its compose file loses writes (needs Docker and root)', async () => {
    const file = readme.fences.find(({ language }) => language === 'yaml') ?? expect.fail('no compose file');
    writeFileSync(join(project.folder, 'compose.yaml'), file.text);
    await expectWithDocker('needs Docker', 'valkey');
  });

  test.runIf(hasEngine && isWhole)('MariaDB conforms, and MinIO does not (needs Docker and root)', async () => {
    await expectWithDocker('needs Docker and MariaDB', 'mariadb');
    await expectWithDocker('needs Docker and MinIO', 'minio');
  });
});

/** The page shows one real run. This leaves open what depends on timing: numbers, answers, and which node is first. */
function withoutTiming(shown: string): string {
  return shown
    .replace(/ -> .*/g, '...')
    .replace(/ {2}(?:seen|histories).*/g, (line) => line.replace(/\d+ items?|[\d.]*\d|[abc], [abc], [abc]/g, '...'));
}

describe('the quickstart', { timeout: TIMEOUT_MS }, () => {
  test('installs the kit as the README does', () => {
    expect(quickstartInstallation?.text).toBe(installation?.text);
  });

  test.runIf(hasValkey).each(quickstart)('line $line: $text (needs valkey-server)', (block) =>
    expectAsShown(project, { ...block, output: withoutTiming(block.output) }),
  );
});
