import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import {
  ownConfiguration,
  retentionMsIn,
  sharedDataConfiguration,
  sharedNothingConfiguration,
  steppedSharedDataConfiguration,
  withoutTimings,
} from './configuration.ts';

test.each([
  ['docs/starrocksManual/frontend.md', [...ownConfiguration, ...sharedNothingConfiguration]],
  ['extensions/simulation/sharedData/README.md', sharedDataConfiguration],
])('%s has the lines of configuration as the kit writes them', (name, lines) => {
  const page = readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8');
  const [, block = ''] = /```properties\n(.*?)```/s.exec(page) ?? [];
  expect(block.split('\n').filter(Boolean)).toEqual(lines);
});

test.each([
  ["the kit's timings", steppedSharedDataConfiguration, 600],
  ['default timings', withoutTimings(steppedSharedDataConfiguration), 86_400],
  ["a user's longer time", [...steppedSharedDataConfiguration, 'catalog_trash_expire_second=3600'], 3_600],
  ['a time below the least', ['catalog_trash_expire_second = 10'], 600],
])('for how long the recycle bin keeps things with %s', (_, lines, seconds) => {
  expect(retentionMsIn(lines)).toBe(1000 * seconds);
});
