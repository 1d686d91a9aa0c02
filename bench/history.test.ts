import { mkdirSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { attempts, scoreTable, ways } from './history.ts';

function scored(builds: readonly string[], statusOf: (line: string) => number) {
  const folder = tempFolder();
  for (const build of builds) mkdirSync(join(folder, build, 'lib'), { recursive: true });
  return [
    ...attempts({ folder, ways, options: [], out: 'out' }, (args) => ({ status: statusOf(args.join(' ')), wallS: 1 })),
  ];
}

test('a violation or a change counts, and a run without a verdict does not', () => {
  const all = scored(['main', 'plain/1', 'plain/2', 'snapshots/4'], (line) => {
    if (line.includes('plain/1')) return line.startsWith('compare') ? 3 : 2;
    if (line.includes('plain/2')) return Number(!line.includes('--no-fixed-bugs'));
    return Number(/snapshots\/4.*--suite snapshot,restore/.test(line));
  });
  expect(scoreTable(all).replace(/ +/g, ' ').split('\n').slice(-3)).toEqual([
    'plain 2 1 0 2 1',
    'snapshots 1 1 1 1 1',
    'all 3 2 1 3 2',
  ]);
});

test('a gate that is red on the unchanged frontend gets no score', () => {
  expect(() => scored(['main', 'plain/1'], () => 1)).toThrow('certify fails main itself');
});

test.each([
  [['plain/1'], 'has no main/lib'],
  [['main'], 'has no frontend with a bug'],
  [['main', '20165'], 'has no frontend at 20165/lib'],
])('the folder %j is refused before anything runs', (builds, message) => {
  expect(() => scored(builds, () => expect.unreachable())).toThrow(message);
});
