import { expect, test } from 'vitest';
import { checkAs } from '../../../../fixtures/fileForm.ts';
import { jobFile } from './file.ts';

const read = (lines: string) => checkAs(jobFile, Buffer.from(`backup: a\nlist: b\nrestore: c\n${lines}\n`));

test.each([
  ['keep: 0', 4, /1/],
  ['keep: some', 4, /all/],
  ['keepAtMost: 3', 1, /keep or keepDays/],
  ['keep: 3\nkeepAtMost: 2', 5, /at least 3/],
  ['keep: all\nkeepDays: 7', 5, /beside `keep: all`/],
  ['keep: 1\nunlok: x', 5, /unlock/],
  ['keep: 1\noverlaps: never', 5, /boolean/],
  ['keep: 1\nenv:\n  AWS_ENDPOINT_URL: elsewhere', 6, /the kit sets/],
  ['keep: 1\nenv:\n  PASSPHRASE:', 6, /PASSPHRASE has no value.*PASSPHRASE: ''/],
  ['keep: 1\nnotPromised: {kil: never}', 5, /no such property or fault/],
  ['keep: 1\npaths: {/backup: $BACKUP_DIR}', 5, /store: folder/],
  ['keep: 1\npaths: {/: scratch}', 5, /cannot be replaced/],
  ['keep: 1\npaths: {/a: $HOME}', 5, /\$HOME is unknown/],
  ['keep: 1\npaths: {/a: $SOURCE, /b: $SOURCE}', 5, /second path/],
  ['keep: 1\nstore: folder\nhttps: true', 6, /https is for a bucket/],
  ['keep: 1\nsource: file\nsample: a', 6, /a folder or a database/],
  ['keep: 1\nrestores: [owners]', 5, /modes/],
  ['keep: 1\nrestores: [modes]\nnotPromised: {modes: no}', 6, /also under restores/],
  ['keep: 1\nwriter: flock l $CHANGE', 5, /consistent: true/],
])('%j is one mistake, in line %i', (lines, line, words) => {
  const checked = read(lines);
  const flaws = 'flaws' in checked ? checked.flaws : [];
  expect(flaws).toMatchObject([{ line }]);
  expect(`${flaws[0]?.found}; ${flaws[0]?.expected}`).toMatch(words);
});

test.each([
  ["keep: '2'\noverlaps: no", { keep: 2, overlaps: false }],
  ['keep: 1\nrestores: modes\nkeptElsewhere: ~/key', { restores: ['modes'], keptElsewhere: ['~/key'] }],
  ['keep: all\nconsistent: Yes', { keep: 'all', consistent: true }],
  ['keepDays: 365\nenv: {A: no, B: "2"}', { keepDays: 365, env: { A: 'no', B: '2' } }],
  ['keepDaily: 7\nkeepWeekly: "4"\nkeepMonthly: 12', { keepDaily: 7, keepWeekly: 4, keepMonthly: 12 }],
])('%j is read as it is meant', (lines, meant) => {
  expect(read(lines)).toMatchObject({ value: meant });
});
