import { expect, test } from 'vitest';
import { sampleOf } from './effort.ts';

const names = Array.from({ length: 50 }, (_, nth) => `case ${nth}`);

test('a sample depends on seed and names, and keeps the order of the sweep', () => {
  const sample = sampleOf(names, 5, 1);
  expect(sample).toHaveLength(5);
  expect(sampleOf(names.toReversed(), 5, 1)).toEqual(sample.toReversed());
  expect(sampleOf(names, 5, 2)).not.toEqual(sample);
  expect(sampleOf(names, 51, 1)).toEqual(names);
});

test('a new case brings no other into the sample', () => {
  for (const added of names) {
    const before = sampleOf(
      names.filter((name) => name !== added),
      5,
      1,
    );
    expect([added, ...before]).toEqual(expect.arrayContaining([...sampleOf(names, 5, 1)]));
  }
});
