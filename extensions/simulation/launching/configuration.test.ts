import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ownConfiguration, sharedDataConfiguration, sharedNothingConfiguration } from './configuration.ts';

test.each([
  ['docs/targets/frontendOptions.md', [...ownConfiguration, ...sharedNothingConfiguration]],
  ['docs/contributing/sharedData.md', sharedDataConfiguration],
])('%s has the lines of configuration as the kit writes them', (name, lines) => {
  const page = readFileSync(new URL(`../../../${name}`, import.meta.url), 'utf8');
  const [, block = ''] = /```properties\n(.*?)```/s.exec(page) ?? [];
  expect(block.split('\n').filter(Boolean)).toEqual(lines);
});
