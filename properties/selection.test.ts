import { expect, test } from 'vitest';
import { profiles } from '../model/profile.ts';
import { properties } from './catalog.ts';
import { selectedAmong } from './selection.ts';

const [earlier, later] = [profiles['documented-3.4'], profiles['documented-4.0']];

test('properties of a later edition are selected only by its profile', () => {
  expect(selectedAmong(properties, {}, earlier).filter(({ edition }) => edition !== undefined)).toEqual([]);
  expect(selectedAmong(properties, {}, later)).toEqual(
    properties.filter(({ appliesTo }) => appliesTo?.(later) !== false),
  );
  expect(selectedAmong(properties, { clauses: ['S19'] }, later)).toMatchObject([{ id: 'SN-22' }]);
  expect(() => selectedAmong(properties, { clauses: ['S19'] }, earlier)).toThrow(
    'S19 is checked only by the profile documented-4.0',
  );
});
