import { expect, test } from 'vitest';
import { profileNamed, profiles } from '../../../model/profile.ts';
import {
  asPatched,
  expectKnownRelease,
  profileInForce,
  profileOfRelease,
  unseenOf,
  versionText,
} from './profileInForce.ts';

const documented = profileNamed('documented-3.4') ?? expect.fail('no such profile');

test('the numbers of the configuration in force take the place of the profile’s', () => {
  const config = new Map([
    ['tablet_sched_checker_interval_seconds', '1'],
    ['tablet_sched_be_down_tolerate_time_s', '2'],
    ['tablet_sched_balance_load_score_threshold', '0.25'],
    ['storage_usage_soft_limit_percent', '85'],
    ['tablet_sched_slot_num_per_path', 'many'],
    // About the rows and sizes of tables, not about the load of backends.
    ['tablet_stat_update_interval_second', '300'],
    ['no_such_item', '7'],
  ]);
  expect(profileInForce(documented, config)).toEqual({
    ...documented,
    checkerIntervalMs: 1_000,
    backendDownToleranceMs: 2_000,
    loadScoreThreshold: 0.25,
    diskLimit: { ...documented.diskLimit, share: 0.85 },
  });
  expect(profileInForce(documented, new Map())).toEqual(documented);
});

test.each([
  ['3.4.2-c15ba7c', 'starrocks-3.4'],
  ['3.5.0-rc01', 'starrocks-3.5'],
  ['4.0.1-1234567', 'starrocks-4.0'],
  ['4.1.2-1234567', 'starrocks-4.1'],
  ['branch-3.5-c15ba7c', 'starrocks-3.5'],
  ['branch-4.1-c15ba7c', 'starrocks-4.1'],
  ['4.1.0-main-de0fe4a', 'starrocks-main'],
  ['main-70d1c24', 'starrocks-main'],
  ['UNKNOWN-UNKNOWN', 'starrocks-main'],
  ['documented-3.4-tabletproof', 'documented-3.4'],
])('the profile nearest to %s is %s', (version, name) => {
  expect(profileOfRelease(version).name).toBe(name);
});

test('a version that no profile describes is said to be taken for main', () => {
  for (const version of ['4.20.0-1234567', 'branch-5.0-c15ba7c', 'my-branch-c15ba7c']) {
    expect(profileOfRelease(version).name).toBe('starrocks-main');
    expect(versionText(version)).toBe(`${version} (an unknown version, taken for main)`);
  }
  expect(['branch-3.5-c15ba7c', 'main-70d1c24'].map((each) => versionText(each))).toEqual([
    'branch-3.5-c15ba7c',
    'main-70d1c24',
  ]);
});

test('a named release decides the behaviour, unless the version has the number of another', () => {
  const versions = ['UNKNOWN-UNKNOWN', 'main-70d1c24', '4.1.2-1234567'];
  const taken = versions.map((version) => profileOfRelease(version, 'starrocks-3.5').name);
  expect(taken).toEqual(['starrocks-3.5', 'starrocks-3.5', 'starrocks-4.1']);
  expect(versionText('main-70d1c24', 'starrocks-3.5')).toBe('main-70d1c24 (taken for 3.5)');
});

test.each(['4.2.0-1234567', 'branch-4.2-c15ba7c'])('%s is recognised, with what is not checked of it', (version) => {
  expect(versionText(version)).toContain('4.2 is newer than any build that the kit has seen, taken for main');
  expect(unseenOf(version, false).join()).toMatch(/never run against 4.2.*SC-1/);
  expect(unseenOf(version, true).join()).toMatch(/RS-5.*snapshot_meta.json/);
  expect(unseenOf(version.replace('4.2', '4.1'), true)).toEqual([]);
});

test('what a move evens out is told since 3.5.3', () => {
  const shows = ['3.5.0-1', '3.5.2', '3.5.3-1', '3.5.10'].map((each) => profileOfRelease(each).showsBalanceTypes);
  expect(shows).toEqual([false, false, true, true]);
});

test('releases before 3.4 are refused in one sentence', () => {
  for (const version of [
    '3.4.0',
    '4.0.1-1234567',
    '4.1.0-main-de0fe4a',
    'main-70d1c24',
    'documented-3.4-tabletproof',
    '',
  ]) {
    expect(() => expectKnownRelease(version)).not.toThrow();
  }
  expect(() => expectKnownRelease('3.3.11-abcdef')).toThrow(
    'the target is StarRocks 3.3.11-abcdef; releases before 3.4 are not supported',
  );
  expect(() => expectKnownRelease('branch-3.3-abcdef')).toThrow('before 3.4');
  expect(() => expectKnownRelease('2.5.22')).toThrow('before 3.4');
  expect(() => expectKnownRelease('NULL')).toThrow('try again soon');
});

test('the jobs of 3.4 and 3.5 may wait for their images, by whichever profile they are judged', () => {
  const waits = ['3.4.3', '3.5.2', '4.0.0'].map(
    (version) => asPatched(profiles['documented-3.4'], version, profileOfRelease(version)).imageWaitMs,
  );
  expect(waits).toEqual([60_000, 60_000, undefined]);
});
