import { cpSync, mkdtempSync, readdirSync, readFileSync, rmSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { tabletproof } from '../testing/judging.ts';

const root = tempFolder();

const FAULTY = 'memory:lagging-replica-read';

/** A folder of old bugs with one entry, whose story has a note. */
function folderWith(name = 'entry') {
  const folder = mkdtempSync(join(root, 'old-'));
  const entry = join(folder, name);
  cpSync(join(import.meta.dirname, '../testing/oldBug'), entry, { recursive: true });
  const read = (file: string) => readFileSync(join(entry, file), 'utf8');
  const edit = (file: string, from: string, to: string) =>
    writeFileSync(join(entry, file), read(file).replace(from, to));
  const night = (target = FAULTY) =>
    tabletproof([
      ...['certify', '--target', target, '--baseline', FAULTY, '--old-bugs', folder, '--out', `${folder}-report`],
      ...'--suite replication --property DU-1 --property SL-1 --runs 1 --length 1 --shrink 30'.split(' '),
    ]);
  return { folder, entry, read, edit, night };
}

test('a run changes only the day of an entry with notes, in any subfolder', { tags: 'long' }, async () => {
  const { folder, read, edit, night } = folderWith('triaged/ours');
  edit('bug.json', '"version": 1,', '"version": 1,\n  "ticket": 12345678901234567890,');
  edit('bug.json', '"isShrunk": true', '"isShrunk": true,\n    "note": "ask Kim"');
  const [record, fixture] = [read('bug.json'), read('fixture.json')];
  expect((await night()).out).not.toContain('Old bugs');
  expect(read('bug.json')).not.toBe(record);
  expect(read('bug.json').replace(/(?<="lastSeen": ")[^"]+/, '2020-11-01')).toBe(record);
  expect(read('fixture.json')).toBe(fixture);
  expect((await tabletproof(['validate', `${folder}-report/report.json`])).code).toBe(0);
  await night('memory');
  expect(read('bug.json')).toMatch(/ask Kim.*goneSince/s);
  await night();
  expect(read('bug.json').replace(/(?<="lastSeen": ")[^"]+/, '2020-11-01')).toBe(record);
});

test('a shorter scenario keeps the story, and the fixture that it replaces', { tags: 'long' }, async () => {
  const { entry, read, night } = folderWith();
  const longer = JSON.parse(read('fixture.json'));
  longer.scenario.commands.push({ do: 'advance', seconds: 77 });
  longer.scenario.choices.push([]);
  writeFileSync(join(entry, 'fixture.json'), JSON.stringify(longer));
  await night();
  expect(JSON.parse(read('fixture.json'))).toMatchObject({
    story: longer.story,
    scenario: { commands: { length: 4 } },
  });
  expect(readdirSync(entry).map(read)).toContain(JSON.stringify(longer));
});

test('an entry whose kind is reworded is neither gone nor made anew', { tags: 'long' }, async () => {
  const { folder, read, edit, night } = folderWith();
  edit('bug.json', 'acknowledged load is gone', 'rows vanish');
  expect((await night()).out).not.toContain('Old bugs');
  expect(readdirSync(folder)).toEqual(['entry']);
  expect(read('bug.json')).toContain('rows vanish');
});

test.each(['SL-1', 'DU-99'])(
  'an entry with the wrong property %s is named, and left as it is',
  { tags: 'long' },
  async (property) => {
    const { read, edit, night } = folderWith('DU-1-acknowledged-load-is-gone-7116fa');
    edit('bug.json', 'DU-1', property);
    const record = read('bug.json');
    expect((await night()).out).toMatch(new RegExp(`could not be checked\\s+${property}`));
    expect(read('bug.json')).toBe(record);
  },
);

test('a fixture without its record is named', { tags: 'long' }, async () => {
  const { entry, night } = folderWith();
  rmSync(join(entry, 'bug.json'));
  expect((await night()).err).toMatch(/fixture.json\s+is\s+not\s+replayed/);
});

test.each([
  ['bug.json', '\n<<<<<<< HEAD\n"version": 1,\n=======\n>>>>>>> nightly', /merge\s+conflict/],
  ['fixture.json', '"version": 1,\n>>>>>>> nightly', /merge\s+conflict/],
  ['bug.json', '"version": 1, "note": "ours", "note": "theirs",', /stands\s+twice/],
  ['fixture.json', '"version": 1, "story": "theirs",', /stands\s+twice/],
  ['bug.json', '```json', /Markdown\s+code\s+fence/],
])('what a merge or a paste has left in %s is named (%#)', async (file, merged, said) => {
  const { edit, night } = folderWith();
  edit(file, '"version": 1,', merged);
  expect(await night()).toMatchObject({ code: 65, err: expect.stringMatching(said) });
});
