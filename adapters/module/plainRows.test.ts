import { expect, expectTypeOf, test } from 'vitest';
import { type Profile, profileNamed } from '../../model/profile.ts';
import type { DeclaredConfig } from '../stdio/declared.ts';
import type { PlainReplica, PlainTask } from './plainRows.ts';
import type { PlainSystem } from './plainSystem.ts';

// `npm run typecheck` judges the expectations about types in this file.

test('states and statuses are literal types', () => {
  expectTypeOf<'RUNNING'>().toExtend<PlainTask['State']>();
  expectTypeOf<'RUNING'>().not.toExtend<PlainTask['State']>();
  expectTypeOf<'VERSION_INCOMPLET'>().not.toExtend<PlainTask['Status']>();
  expectTypeOf<'NORMALE'>().not.toExtend<PlainReplica['State']>();
});

test('the keys of config are the numbers that can be declared, under new and old names', () => {
  type Key = keyof DeclaredConfig;
  expectTypeOf<'tablet_sched_slot_num_per_path' | 'schedule_slot_num_per_path' | 'fixed_primary'>().toExtend<Key>();
  expectTypeOf<'tablet_sched_checker_intervall_seconds'>().not.toExtend<Key>();
  expectTypeOf<'run_mode'>().not.toExtend<Key>();
});

test('what no law answers is no answer', () => {
  expectTypeOf<() => 'LOW'>().toExtend<PlainSystem['law']>();
  expectTypeOf<() => 'nonsense'>().not.toExtend<PlainSystem['law']>();
});

test('the literal name of a profile gives a profile, and a misspelt one does not compile', () => {
  expectTypeOf(profileNamed('documented-3.4')).toEqualTypeOf<Profile>();
  expectTypeOf(profileNamed(String('documented-3.4'))).toEqualTypeOf<Profile | undefined>();
  // @ts-expect-error There is no such profile.
  expect(profileNamed('documented-3.5')).toBeUndefined();
});
