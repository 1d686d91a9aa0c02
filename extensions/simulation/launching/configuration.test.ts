import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ownConfiguration, sharedDataConfiguration, sharedNothingConfiguration } from './configuration.ts';

test.each([
  ['frontendOptions.md', [...ownConfiguration, ...sharedNothingConfiguration]],
  ['frontendSnapshots.md', sharedDataConfiguration],
])('%s has the lines of configuration as the kit writes them', (name, lines) => {
  const page = readFileSync(new URL(`../../../docs/targets/${name}`, import.meta.url), 'utf8');
  const [, block = ''] = /```properties\n(.*?)```/s.exec(page) ?? [];
  expect(block.split('\n').filter(Boolean)).toEqual(lines);
});
