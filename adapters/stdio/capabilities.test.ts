import { expect, test } from 'vitest';
import { allCapabilities } from '../adapter.ts';
import { capabilitiesOf } from './capabilities.ts';
import { createChecks } from './checks.ts';

test('a program may declare every capability that a property or a case can need', () => {
  const hello = { id: 1, protocol: 1, name: 'a test', capabilities: allCapabilities };
  expect(createChecks().hello(hello)).toEqual({ value: hello });
});

test('one that makes objects has the files of its functions without saying so', () => {
  expect(capabilitiesOf(['createObject']).has('localFiles')).toBe(true);
  expect(capabilitiesOf(['createTable']).has('localFiles')).toBe(false);
});
