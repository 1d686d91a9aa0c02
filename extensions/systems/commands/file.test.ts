import { expect, test } from 'vitest';
import { topOfYaml } from '../../../adapters/documents/yaml.ts';
import { checkAs } from '../../../fixtures/fileForm.ts';
import { storeFile } from './file.ts';
import { isStoreFile } from './names.ts';

const BOTH = 'write: ./store write\nread: ./store read\n';

test.each([
  [BOTH, true],
  ['read: cat ids', true],
  ['keep: 2\nbackup: ./nightly.sh\nwrite: stray', false],
  ['services: {a: {image: a}}', false],
])('%j is a store file: %s', (text, expected) => {
  expect(isStoreFile(topOfYaml(text))).toBe(expected);
});

test.each([
  ['write: ./store write', /read/],
  [`${BOTH}compakt: ./store compact`, /compact/],
  [`${BOTH}overwrites: true`, /valueBytes/],
  [`${BOTH}onlineCompaction: command`, /compact beside it/],
  ['write: put $ID\nread: list\nonlineCompaction: line', /reads no lines/],
  [`${BOTH}env: {DATA: /srv}`, /the kit sets DATA/],
  [`${BOTH}notPromised: {DK-9: why}`, /DK-3/],
])('the flaw of %j is named', (text, message) => {
  const checked = checkAs(storeFile, Buffer.from(text));
  expect('flaws' in checked && JSON.stringify(checked.flaws)).toMatch(message);
});
