import { expect, test } from 'vitest';
import { runOf } from '../homes.ts';
import { noteIn, noteOf } from './notes.ts';

const run = '0t5k2xabcdef';

test.each([
  { name: 'capacity_used_percent_high_water', before: '0.75', set: '-1' },
  { name: 'tablet_sched_disable_balance', before: 'false', set: 'true' },
  { name: 'tablet_sched_consecutive_full_clone_delay_sec', before: '180', set: '6' },
  { name: 'tablet_max_versions', backendId: '10001', before: '1000', set: '0' },
])('a change of $name is read from the name of its database', (change) => {
  const database = noteOf(run, change)?.database ?? '';
  expect(database).toMatch(/^\w{1,256}$/);
  expect(noteIn(database)).toEqual({ ...change, run, database });
  // Whoever drops the databases of killed runs must not take it for one of those.
  expect(runOf(database)).toBeUndefined();
});

test.each([
  ['an item that the kit never sets', 'fe_enable_udf_was_true_set_false'],
  ['an item that guards data', 'fe_recover_with_empty_tablet_was_true_set_false'],
  ['a guard that would be lowered', 'fe_tablet_sched_consecutive_full_clone_delay_sec_was_0_set_180'],
  ['a backend that would refuse loads', 'be10001_tablet_max_versions_was_0_set_1000'],
  ['another item of a backend', 'be10001_max_percentage_of_error_disk_was_9_set_0'],
  ['a value that is no number', 'fe_tablet_sched_slot_num_per_path_was_x_set_3'],
])('a note about %s is none', (_what, rest) => {
  expect(noteIn(`tabletproof_undo_${run}_${rest}`)).toBeUndefined();
});

test('a value that only looks like the spelling of another gets no note', () => {
  expect(noteOf(run, { name: 'tablet_sched_slot_num_per_path', before: '8', set: 'm1' })).toBeUndefined();
});
