import { readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { ownConfiguration } from './configuration.ts';

test('the manual has the lines that a frontend in an IDE needs, as the kit writes them', () => {
  const page = readFileSync(new URL('../../docs/frontend.md', import.meta.url), 'utf8');
  const [, block = ''] = /```properties\n(.*?)```/s.exec(page) ?? [];
  expect(block.split('\n').filter(Boolean)).toEqual(ownConfiguration);
});
