/** Times what a user waits for, with this clone and with an earlier one in turn, in processor time of all processes. */
import { spawn, spawnSync } from 'node:child_process';
import { once } from 'node:events';
import { mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join, resolve } from 'node:path';
import { createInterface } from 'node:readline';
import { Argument, Command } from 'commander';
import { integerValue } from '../../cli/values.ts';
import { secondsOfChildren } from '../processTree.ts';
import { thisClone } from '../usage.ts';
import { median } from '../wholeCommands.ts';
import { kit, setUpProject } from './project.ts';

const vitest = join('node_modules', 'vitest', 'vitest.mjs');
const keys = { TABLETPROOF_S3_ACCESS_KEY: 'demo-key', TABLETPROOF_S3_SECRET_KEY: 'demo-secret' };
const fixture = join(thisClone, 'fixtures', 'corpus', 'one-acknowledgement-short.json');

const uses = new Map<string, (project: string) => void | Promise<void>>([
  ['starter', (project) => run(project, [vitest, 'run', 'conformance/quorum'], /Tests +\d+ passed/)],
  ['leak', (project) => run(project, [vitest, 'run', 'conformance/slots'], /× SL-\d/)],
  [
    'replay',
    (project) => run(project, [kit, 'replay', fixture, '--target', 'module:conformance/quorum/quorum.ts'], /^pass/m),
  ],
  ['generate', (project) => run(project, [kit, 'generate', '--clause', 'R03'], /cases with expected results/)],
  ['mysql', certifyOverMysql],
]);

/** @param expected what it must print, so that a run that broke off early is not taken for a quick one. */
function run(cwd: string, args: readonly string[], expected: RegExp, variables = {}): void {
  const env = { ...process.env, NO_COLOR: '1', ...variables };
  const { stdout, stderr } = spawnSync(process.execPath, args, { cwd, env, encoding: 'utf8' });
  if (!expected.test(stdout)) throw new Error(`${args.join(' ')} has not printed ${expected}:\n${stdout}${stderr}`);
}

/** The command of the README, with its server. */
async function certifyOverMysql(cwd: string): Promise<void> {
  const serve = [kit, 'serve', '--shared-data', '--port', '0', '--s3-port', '0', '--format', 'json'];
  const server = spawn(process.execPath, serve, {
    cwd,
    env: { ...process.env, ...keys },
    stdio: ['ignore', 'pipe', 'inherit'],
  });
  const ended = once(server, 'exit');
  try {
    let said = '';
    for await (const line of createInterface(server.stdout)) {
      said += line;
      if (line === '}') break;
    }
    const { port, s3 } = JSON.parse(said);
    const certify = [kit, 'certify', '--target', `mysql://root@127.0.0.1:${port}/`, '--allow-destructive'];
    const size = ['--suite', 'quorum,retention', '--runs', '2', '--length', '30'];
    run(cwd, [...certify, ...size], /^conforms/m, { ...keys, TABLETPROOF_S3_ENDPOINT: s3.endpoint });
  } finally {
    server.kill();
    await ended;
  }
}

async function compare(clone: string, names: readonly string[], { repeats }: { repeats: number }): Promise<void> {
  const folder = mkdtempSync(join(tmpdir(), 'tabletproof-loop-'));
  try {
    const earlier = join(folder, 'earlier');
    const now = join(folder, 'now');
    setUpProject(earlier, resolve(clone), resolve(clone));
    setUpProject(now, thisClone, resolve(clone));
    for (const [name, use] of uses) {
      if (names.length > 0 && !names.includes(name)) continue;
      const seconds = async (project: string): Promise<number> => {
        const start = secondsOfChildren();
        await use(project);
        return secondsOfChildren() - start;
      };
      const rounds: { readonly earlier: number; readonly now: number }[] = [];
      while (rounds.length < repeats) rounds.push({ earlier: await seconds(earlier), now: await seconds(now) });
      const ratio = median(rounds.map((round) => round.now / round.earlier));
      const times = rounds.map((round) => `${round.now.toFixed(1)} of ${round.earlier.toFixed(1)} s`);
      console.log(`${name}: ${ratio.toFixed(2)} (${times.join(', ')})`);
    }
  } finally {
    rmSync(folder, { recursive: true, force: true });
  }
}

await new Command()
  .argument('<clone>', 'a built clone of an earlier commit')
  .addArgument(new Argument('[use...]', 'what is timed; all when absent').choices([...uses.keys()]))
  .option('--repeats <n>', 'how often each is timed', integerValue('--repeats', 1, 100), 3)
  .action(compare)
  .parseAsync();
