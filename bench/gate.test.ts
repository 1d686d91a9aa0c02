import { mkdirSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { gateArguments, gateTable } from './gate.ts';
import { ProcessTree } from './processTree.ts';
import { commandsIn } from './usage.ts';

test('a tree counts grandchildren and processes that have ended, and no strangers', () => {
  const proc = tempFolder();
  const put = (id: number, parent: number, ticks: number, kilobytes: number): void => {
    mkdirSync(join(proc, `${id}`), { recursive: true });
    writeFileSync(join(proc, `${id}/stat`), `${id} (a) b) S ${parent} 0 0 0 0 0 0 0 0 0 ${ticks} 100 7 7`);
    writeFileSync(join(proc, `${id}/status`), `VmHWM:\t 9999 kB\nVmRSS:\t ${kilobytes} kB\n`);
  };
  const tree = new ProcessTree(20, proc);
  put(20, 1, 100, 1);
  put(30, 20, 0, 10);
  put(10, 30, 500, 100);
  put(40, 1, 900, 1_000);
  tree.sample();
  rmSync(join(proc, '10'), { recursive: true });
  put(20, 1, 200, 50);
  tree.sample();
  expect([tree.ownS, tree.totalS, tree.peakBytes]).toEqual([3, 10, 111 * 1024]);
});

test('the table has commands, memory and the share of the kit', () => {
  const cost = { seconds: 300, cores: 2, exitCode: 0, commands: 30_000, peakGib: 3, processorS: 590, kitShare: 0.25 };
  expect(gateTable(cost)).toMatch(/commands +30000\n.*GiB +3\.00\n.*% +25\.0/);
});

test('a gate with a base is a comparison, whose commands are counted too', () => {
  expect(gateArguments({ frontend: 'new?confined', base: 'old', seconds: 9 }).join(' ')).toBe(
    'compare --base frontend:old?clock=virtual --target frontend:new?confined&clock=virtual --time 9s',
  );
  expect(commandsIn('63 scenarios with 1777 commands, of which 1766 came before')).toBe(1777);
  expect(commandsIn('114 scenarios and 28 fixtures of fixed bugs with 5423 commands')).toBe(5423);
});
