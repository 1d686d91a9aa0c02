import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { cpSync, readFileSync, realpathSync, writeFileSync } from 'node:fs';
import { join, resolve } from 'node:path';
import { text } from 'node:stream/consumers';
import { pathToFileURL } from 'node:url';
import { expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../../../adapters/testing/cleanup.ts';

const SYNC = 'await file.datasync();';

/** Replays a power loss on the starter, with other code in place of the sync of its log. */
function replayWith(code: string, nodeOptions: readonly string[] = []) {
  const cwd = realpathSync(tempFolder());
  cpSync('examples/systems/cluster', cwd, { recursive: true });
  const log = join(cwd, 'log.mts');
  const lines = readFileSync(log, 'utf8').split('\n');
  const line = 1 + lines.findIndex((each) => each.trim() === SYNC);
  writeFileSync(log, lines.with(line - 1, code).join('\n'));
  const steps = [{ do: 'startWriters' }, { do: 'power', nodes: ['follower1', 'follower2', 'leader'] }];
  const fixture = {
    kind: 'tabletproof-system-fixture',
    version: 1,
    title: 'power',
    scenario: { system: 'replicated', steps },
  };
  writeFileSync(join(cwd, 'fixture.json'), JSON.stringify(fixture));
  const words = ['replay', 'fixture.json', '--target', 'system:cluster.ts', '--simulate', '--trace'];
  const child = spawn(process.execPath, [...nodeOptions, resolve('dist/cli/main.js'), ...words], { cwd });
  onTestFinished(() => void child.kill('SIGKILL'));
  return { child, log, line };
}

test('a debugger stops at a line of the server, and the replay still fails', async () => {
  const { child, log, line } = replayWith('void added;', ['--inspect-wait=127.0.0.1:0']);
  const output = text(child.stdout);
  const [first] = await once(child.stderr, 'data');
  const socket = new WebSocket(/ws:\S+/.exec(String(first))?.[0] ?? '');
  child.stderr.on('data', (chunk) => String(chunk).includes('to disconnect') && socket.close());
  const send = (method: string, params = {}): void => socket.send(JSON.stringify({ id: 1, method, params }));
  const seen: unknown[] = [];
  socket.addEventListener('message', ({ data }) => {
    const { method, params, result } = JSON.parse(data);
    if (result?.result) seen.push(result.result.value);
    if (method !== 'Debugger.paused') return;
    send('Debugger.evaluateOnCallFrame', { callFrameId: params.callFrames[0].callFrameId, expression: 'added[0]' });
    send('Debugger.resume');
  });
  await once(socket, 'open');
  send('Debugger.enable');
  send('Debugger.setBreakpointByUrl', {
    url: pathToFileURL(log).href,
    lineNumber: line - 1,
    condition: 'added[0] === "w1"',
  });
  send('Runtime.runIfWaitingForDebugger');
  expect(await once(child, 'exit')).toEqual([1, null]);
  expect(seen).toContain('w1');
  expect(await output).toMatch(/ write\(log, [^/\n]* log\.mts:\d+/);
  expect(await output).toMatch(/ -> [abc] +PUT \/copy\/w\d+ .*server\.mts:\d+/);
});

test('an endless loop is no finding, and its line is named', async () => {
  const { child, log, line } = replayWith('for (;;) Math.random();');
  const [output, errors, [code]] = await Promise.all([text(child.stdout), text(child.stderr), once(child, 'exit')]);
  expect(output + errors).toContain(`${log}:${line}`);
  expect(code).toBe(2);
});
