import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { text } from 'node:stream/consumers';
import { setTimeout as sleep } from 'node:timers/promises';
import { pathToFileURL } from 'node:url';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { builtReference } from './targets/testing/builtReference.ts';
import { builtProgram } from './testing/builtProgram.ts';

const folder = tempFolder();
const inKit = (path: string): string => join(import.meta.dirname, '..', path);
const imported = (path: string): string => JSON.stringify(pathToFileURL(path).href);
const fixture = inKit('fixtures/released/1/cases/slot-kept-on-timeout.json');
const short = ['--property', 'DU-1', '--runs', '2', '--length', '10', '--shrink', '0'];

/** The child has the command's output, which ends only when it does. */
const leaks = `
  import { spawn } from 'node:child_process';
  import { createServer } from 'node:net';
  setInterval(() => {}, 100);
  createServer().listen(0, '127.0.0.1');
  spawn('sleep', ['700'], { stdio: ['ignore', 1, 2] });
  const never = () => new Promise(() => {});`;

const files = {
  'adapter.mjs': `${leaks}
    import { memoryAdapter } from ${imported(inKit('dist/index.js'))};
    const closing = (close, closeSession) => (profile) => {
      const model = memoryAdapter(profile);
      const open = async (topology) => {
        const session = model.open(topology);
        return { apply: async (...all) => session.apply(...all), observe: async () => session.observe(), close: closeSession };
      };
      return { ...model, mode: 'async', open, close };
    };
    export default closing(async () => {}, async () => {});
    export const hanging = closing(never, async () => {});
    export const hangingSession = closing(async () => {}, never);
    export const throwing = closing(() => Promise.reject(new Error('the pool is busy')), async () => {});`,
  'leaks.mjs': leaks,
  'program.mjs': `import './leaks.mjs';
    import ${imported(builtReference)};`,
  'driver.mts': `${leaks}
    import { flawed } from ${JSON.stringify(inKit('fixtures/released/systems/replicated.mts'))};
    export default () => ({ ...flawed(), close: never });`,
};
for (const [name, source] of Object.entries(files)) writeFileSync(join(folder, name), source);

const env = { ...process.env, TABLETPROOF_STDIO_TIMEOUT_MS: '120000' };
let started = 0;

function start(command: string, ...words: readonly string[]) {
  started += 1;
  const more = command === 'replay' ? [fixture] : [...short, '--out', `out${started}`];
  return spawn(process.execPath, [builtProgram, command, ...words, ...more, '--format', 'json'], { cwd: folder, env });
}

test.concurrent.each([
  ['certify', 'module:adapter.mjs', [], 0, ''],
  ['certify', 'module:adapter.mjs#hanging', ['--jobs', '2'], 0, 'the adapter did not close within 8 s'],
  ['replay', 'module:adapter.mjs#hangingSession', [], 0, 'session did not close within 8 s'],
  ['replay', 'module:adapter.mjs#throwing', [], 0, 'the pool is busy'],
  ['replay', 'stdio:node program.mjs slot-kept-on-timeout', [], 1, ''],
  ['certify', 'system:driver.mts', ['--bail'], 1, ''],
])('%s on %s %j ends with %i despite a timer, a socket and a child', async (command, target, more, wanted, warning) => {
  const child = start(command, '--target', target, ...more);
  const [out, err, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'close')]);
  expect(code, err).toBe(wanted);
  expect(JSON.parse(out)).toBeTypeOf('object');
  expect(err).toContain(warning);
});

test('a slow reader gets the whole output', async () => {
  const script = `import { exitDespiteStrayHandles } from ${imported(inKit('dist/adapters/module/strayHandles.js'))};
    setInterval(() => {}, 100);
    process.stdout.write('x'.repeat(5e6));
    exitDespiteStrayHandles(3);`;
  const child = spawn(process.execPath, ['--input-type=module', '--eval', script]);
  const closed = once(child, 'close');
  await once(child.stdout, 'readable');
  await sleep(1500);
  expect([(await text(child.stdout)).length, (await closed)[0]]).toEqual([5e6, 3]);
});

test('a reader that has left does not turn a violation into a pass', async () => {
  const child = start('certify', '--target', 'stdio:node program.mjs lagging-replica-read', '--bail');
  child.stdout.destroy();
  child.stderr.resume();
  expect(await once(child, 'close')).toEqual([1, null]);
});
