import { expect, test } from 'vitest';
import { CachedServiceView } from './view.ts';

test('a variable with several lines is searched like a mounted file', () => {
  const setting = (value: string) =>
    new CachedServiceView({ name: 'test', services: {} }, 'db', { environment: { SETTINGS: value } }).setting([
      /password: (\S+)/,
    ])?.value;
  expect([setting('superuser:\n  password: example\n'), setting('password: example')]).toEqual(['example', undefined]);
});
