import { spawn, spawnSync } from 'node:child_process';
import { readFileSync } from 'node:fs';
import { expect, onTestFinished, test } from 'vitest';
import { allowedCores, pinTo } from './affinity.ts';

const cores = allowedCores();

test('cores are read from ranges and single numbers', () => {
  expect(allowedCores('Name:\tnode\nCpus_allowed_list:\t0-2,7\n')).toEqual([0, 1, 2, 7]);
  expect(allowedCores('')).toEqual([]);
});

test.skipIf(cores.length < 2 || spawnSync('taskset', ['-V']).status !== 0)('a thread is pinned with its child', () => {
  const child = spawn('sleep', ['60']);
  onTestFinished(() => {
    child.kill();
    pinTo(cores);
  });
  pinTo(cores.slice(0, 1));
  expect(allowedCores()).toEqual(cores.slice(0, 1));
  expect(allowedCores(readFileSync(`/proc/${child.pid}/status`, 'utf8'))).toEqual(cores.slice(0, 1));
});
