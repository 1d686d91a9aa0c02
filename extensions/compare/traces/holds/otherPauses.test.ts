import { expect, test } from 'vitest';
import { plainCluster } from '../../../../model/plainCluster.ts';
import { pausesOnTheWay } from './otherPauses.ts';

function method(name: string, ...calls: string[]) {
  const lines = calls.map((call, number) => ({ number, call, digest: 0, probe: 0, targets: [], branches: [] }));
  return { file: 'Some.java', name, digest: 0, lines };
}

test('a build that lacks a rewritten line is held at its own lines of that method and of the callers', () => {
  const pause = { do: 'pause', method: 'Index.ids', before: 'NewMap.get', seconds: 1 } as const;
  const scenario = { profile: '', suite: '', topology: plainCluster(1), commands: [pause], choices: [] };
  const stacks = [
    ['p.Scheduler.run(Scheduler.java:1)'],
    ['p.Index.ids(Index.java:2)', 'p.Reports.handle(Reports.java:3)'],
  ].map((frames) => ({ title: '', frames }));
  const methods = [
    method('Index.ids', 'OldMap.get'),
    method('Reports.handle', 'A.a', 'B.b'),
    method('Scheduler.run', 'C.c'),
  ];

  expect(pausesOnTheWay(scenario, [0], { stacks }, methods).flatMap(({ commands }) => commands)).toEqual([
    { ...pause, before: 'OldMap.get' },
    { ...pause, method: 'Reports.handle', before: 'A.a' },
    { ...pause, method: 'Reports.handle', before: 'B.b' },
  ]);
});
