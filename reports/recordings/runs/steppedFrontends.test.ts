import { expect, test } from 'vitest';
import { failuresIn, steppedDeviationsOf } from '../testing/steppedRecordings.ts';

const deviations = steppedDeviationsOf();

/** The properties that fail in a recorded scenario although these deviations are known. */
async function accusing(name: string, known?: typeof deviations): Promise<readonly string[]> {
  const failures = await failuresIn(name, known);
  return failures.filter(({ isKnown }) => !isKnown).map(({ property }) => property);
}

test.each([
  ['clone-overwrites-a-bad-mark', 'CK-13'],
  ['clones-forgotten-with-a-disk', 'SL-1'],
  ['destination-that-has-left', 'SC-23'],
  ['failed-table-leaves-replicas', 'DC-5'],
  ['full-queue-stops-the-checker', 'CK-10'],
  ['journal-forgets-reported-marks', 'CK-13'],
  ['limit-of-moves-exceeded', 'LB-16'],
  ['load-fails-with-its-coordinator', 'WQ-12'],
  ['path-without-slots', 'SC-24'],
  ['slots-changed-twice', 'SL-7'],
  ['slots-freed-twice', 'SL-2'],
  ['timeout-without-a-reason', 'SC-8'],
  ['repair-stays-on-a-full-disk', 'SC-24'],
  ['leaving-source-not-copied', 'SC-24'],
  ['recovered-partition-stuck', 'WQ-21'],
  ['successor-outlives-the-only-copy', 'SC-15'],
  ['balanced-by-the-last-backend', 'SQL-20'],
  ['endless-repairs-starve-others', 'SC-24'],
  ['full-disk-looks-empty', 'SC-24'],
  ['mark-outlives-its-task', 'SC-24'],
  ['damaged-replica-outlives-the-only-copy', 'SC-15'],
  ['only-replica-bad-by-a-stale-report', 'DU-3'],
])('%s, and no other deviation, excuses %s in the scenario of that name', { tags: 'long' }, async (name, property) => {
  const others = deviations.filter(({ habit }) => habit !== name);
  expect(await accusing(name)).toEqual([]);
  expect(await accusing(name, others)).toContain(property);
});

test('the loss of rows that were loaded before the first audit is not put down to another bug', async () => {
  const others = deviations.filter(({ habit }) => habit !== 'erased-partition-recovered');
  const failures = await failuresIn('symptoms/erased-partition-recovered', others);
  expect(failures.filter(({ isKnown }) => !isKnown).map(({ kind }) => kind)).toContain('last copy dropped');
});

test('SC-15 objects when the last copy on a living backend is dropped, although a dead one has another', async () => {
  expect(await accusing('last-living-copy-dropped', [])).toContain('SC-15');
  expect(await accusing('last-living-copy-dropped')).toEqual([]);
});

test.each([
  'bad-mark-back-from-the-journal',
  'create-after-a-restart',
  'destination-unknown-to-the-statistics',
  'held-back-move-becomes-a-repair',
  'hint-after-a-full-queue',
  'hinted-removals-beyond-the-limit',
  'leaving-replica-on-a-full-disk',
  'load-on-one-full-disk',
  'move-of-an-adopted-replica',
  'move-to-a-leaving-backend',
  'query-after-several-crashes',
  'removal-put-off-again',
  'rounds-skipped-for-unknown-paths',
  'slot-taken-for-a-moment',
  'slot-freed-twice-after-a-repair-asked',
  'statistics-during-a-failing-create',
  'surplus-without-scores',
  'version-not-in-the-journal',
  'lost-source-gone-within-a-wait',
  'copy-adopted-during-its-repair',
  'version-of-a-lost-replica',
  'backlog-outlasts-the-bound',
  'publication-during-a-refused-load',
  'adopted-before-a-forced-removal',
  'move-to-a-backend-with-a-failed-disk',
  'bad-replicas-on-a-replaced-disk',
  'small-disk-under-a-new-leader',
  'replica-lost-before-its-commit',
  'load-begun-past-a-blocked-backend',
  'revived-after-its-clone',
  'revived-replica-as-the-only-source',
  'moves-from-a-path-without-slots',
  'mark-outlasts-its-decommission',
  'load-waits-for-a-path-without-slots',
  'marked-last-copy-forced-out',
  'loss-reported-after-its-repair',
  'copy-merged-beyond-the-visible-version',
  'clone-ordered-again-after-a-lost-answer',
  'lagging-replica-beside-an-adopted-one',
  'mark-stops-a-decommission',
  'mark-keeps-a-surplus-under-loads',
  'recovered-on-a-dropped-backend',
  'recovered-behind-a-late-report',
  'move-just-after-marks-at-its-destination',
  'hinted-repair-born-as-a-move',
  'slot-freed-just-after-the-round',
  'task-of-a-checker-that-waited',
  'tasks-of-a-checker-that-waited',
  'round-older-than-a-new-number',
  'removal-that-undid-its-mark',
  'load-without-any-backend',
  'removed-twice-within-a-wait',
  'decommission-without-room',
  'recovered-just-after-a-report',
])('%s raises no alarm', { tags: 'long' }, async (name) => {
  expect(await accusing(name)).toEqual([]);
});

test.each([
  ['lag-beside-loss', 'CK-16: wrong status'],
  ['tolerated-outage', 'SC-31: clone to a dead backend'],
  ['load-during-copy', 'CL-14: good clone discarded'],
  ['spare-too-small', 'SC-11: destination too small'],
  ['surplus-among-uneven', 'SC-17: less loaded backend relieved'],
  ['nowhere-to-go', 'DC-6: no room for its data'],
  ['one-fuller-disk', 'LB-19: full backend not relieved'],
])('%s passes on main, and fails with %s on a regressed build', async (name, finding) => {
  const failures = (await failuresIn(`../steppedRegressed/${name}`)).filter(({ isKnown }) => !isKnown);
  expect(failures.map(({ property, kind }) => `${property}: ${kind}`)).toEqual([finding]);
  expect(await accusing(name)).toEqual([]);
});
