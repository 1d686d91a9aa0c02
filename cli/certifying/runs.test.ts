import { expect, test } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { scenarioList } from '../../engine/index.ts';
import { profiles } from '../../model/profile.ts';
import { extentPhrases } from '../../reports/extent.ts';
import { UNLIMITED_RUNS } from '../options.ts';
import { runsFor } from './runs.ts';

const memory = memoryAdapter(profiles['documented-3.4']);
const stepping = { jobs: 1, startMs: 0, repeated: () => 0, afresh: () => Promise.reject(new Error('nothing runs')) };
const options = { runs: 7, time: 3_600_000 };

test.each<[string[], ReturnType<typeof runsFor>]>([
  [[], { runs: 306, list: { version: scenarioList.version, runs: 306 } }],
  [['length'], { runs: 306 }],
  [['seed'], { runs: UNLIMITED_RUNS }],
  [['runs'], { runs: 7 }],
])('a stepped target with --time and %j gets %j', (given, expected) => {
  expect(runsFor(options, { ...memory, stepping }, (option) => given.includes(option))).toEqual(expected);
});

test('only a target in real time fills its time without a seed', () => {
  expect(runsFor(options, memory, () => false)).toEqual({ runs: 7 });
  expect(runsFor(options, { capabilities: new Set() }, () => false)).toEqual({ runs: UNLIMITED_RUNS });
});

test('a report says when the list was cut short', () => {
  const list = { version: 1, runs: 300 };
  expect([120, 300].flatMap((runs) => extentPhrases({ list, runs }))).toEqual([
    'ran only 120 of the 300 scenarios of list 1',
    'ran all 300 scenarios of list 1',
  ]);
});
