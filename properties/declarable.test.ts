import { readdirSync, readFileSync } from 'node:fs';
import { expect, test } from 'vitest';
import { declarableItems } from '../adapters/stdio/declared.ts';
import { profiles } from '../model/profile.ts';
import { properties } from './catalog.ts';

const profile = profiles['documented-3.4'];

function sourcesIn(folder: string): readonly string[] {
  const url = new URL(`./${folder}/`, import.meta.url);
  return readdirSync(url, { recursive: true, encoding: 'utf8' })
    .filter((name) => name.endsWith('.ts') && !name.includes('test'))
    .map((name) => readFileSync(new URL(name, url), 'utf8'));
}

test('every interval of the profile that a property reads can be declared', () => {
  const text = sourcesIn('.').join('\n');
  const read = Object.keys(profile).filter((key) => key.endsWith('Ms') && text.includes(key));
  const declarable = declarableItems.flatMap(({ number }) => Object.keys(number?.change(profile, 7) ?? {}));
  expect(read).toContain('schedulerIntervalMs');
  expect(read.filter((key) => !declarable.includes(key))).toEqual([]);
});

test('a basis names only numbers that can be declared', () => {
  const bases = properties.flatMap(({ basis, basisOfKinds = {} }) => [basis, ...Object.values(basisOfKinds)]);
  const named = new Set(bases.flatMap((basis) => basis?.declarable ?? []));
  expect(named).toContain('scheduler_interval_ms');
  expect([...named].filter((name) => !declarableItems.some((item) => item.name === name))).toEqual([]);
});
