import { expect, test } from 'vitest';
import { fullVacuumOn } from '../../../model/commands/script.ts';
import { watchFullVacuum } from './fullVacuum.ts';

/** @param versions those of t1 at the first job, at the second, and afterwards */
function exposed(versions: readonly number[], firstEnds = 'DELETED', value = 'true') {
  const watch = watchFullVacuum();
  const jobs = [firstEnds, 'FINISHED'].map((STATE, nth) => ({ SNAPSHOT_NAME: `s${nth + 1}`, STATE }));
  return versions.flatMap((visibleVersion, nth) => {
    const catalog = { tables: [{ name: 't1', path: 'p', visibleVersion }] };
    return watch({ jobs: jobs.slice(0, nth + 1), catalog }, { ...fullVacuumOn, value }, { kind: 'done' });
  });
}

test('a superseded version that is older than the previous snapshot is exposed', () => {
  expect(exposed([2, 2, 3])).toEqual([{ job: 's2', table: 't1' }]);
});

test.each([
  ['a newer version', exposed([2, 3, 4])],
  ['the visible version', exposed([2, 2, 2])],
  ['a version of the first snapshot', exposed([2, 2, 3], 'ERROR')],
  ['a version without a full vacuum', exposed([2, 2, 3], 'DELETED', 'false')],
])('the loss of %s has no excuse', (_, subjects) => {
  expect(subjects).toEqual([]);
});
