import { expect, test } from 'vitest';
import { parseTopology } from './topology.ts';

const disk = { medium: 'HDD', totalBytes: 2 };
const backend = { name: 'b1', disks: [disk] };
const sharedData = { volumes: [{ name: 'v1', location: 's3://b/c' }], frontends: ['fe1'], computeNodes: ['cn1'] };

const read = (topology: object): string => JSON.stringify(parseTopology(JSON.stringify(topology)));

test('a topology is the same JSON whatever the order of its members, and without unknown ones', () => {
  const backends = [{ disks: [{ totalBytes: 2, note: 1, medium: 'HDD' }], name: 'b1' }];
  expect(read({ backends })).toBe(JSON.stringify({ backends: [backend] }));
  expect(read({ sharedData: { ...sharedData, note: 1 } })).toBe(JSON.stringify({ backends: [], sharedData }));
});

test.each([
  ['"backends" is missing', {}],
  ["backends has 'b1' twice", { backends: [backend, backend] }],
  ['expected a name such as "b1"', { backends: [{ ...backend, name: 'a b' }] }],
  ['more usedBytes than totalBytes', { backends: [{ ...backend, disks: [{ ...disk, usedBytes: 3 }] }] }],
  ["frontends has 'a' twice", { sharedData: { ...sharedData, frontends: ['a', 'a'] } }],
  ['at /sharedData/volumes/0/location', { sharedData: { ...sharedData, volumes: [{ name: 'v', location: 'b' }] } }],
])('a topology is refused: %s', (message, topology) => {
  expect(() => read(topology)).toThrow(message);
});
