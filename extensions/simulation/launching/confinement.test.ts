import { expect, onTestFinished, test, vi } from 'vitest';
import { UNCONFINED_VARIABLE } from '../../../adapters/unconfined.ts';
import { confinement } from './confinement.ts';

/** A machine on which the commands that match fail. */
const failing = (pattern: RegExp) => (words: readonly string[]) => !pattern.test(words.join(' '));

test.each([
  [/^unshare --net/, '--map-root-user'],
  [/^unshare/, 'bwrap'],
])('where %s fails, the next way is taken without a word', (pattern, word) => {
  const tell = vi.fn();

  expect(confinement({ mustBeConfined: true, tell }, failing(pattern))).toContain(word);
  expect(tell).not.toHaveBeenCalled();
});

test.each([
  [/unshare/, 'util-linux'],
  [/bwrap| ip /, 'there is no ip: install iproute2'],
  [/-net/, 'apparmor_restrict_unprivileged_userns=0'],
  // AppArmor may grant the namespace, and no rights in it.
  [/bwrap|ip link/, 'apparmor_restrict_unprivileged_userns=0'],
])('where %s fails, warning and refusal name the cure', (pattern, cure) => {
  const tell = vi.fn();

  expect(() => confinement({ tell }, failing(pattern))).toThrow(new RegExp(`${cure}.*--allow-unconfined`));
  vi.stubEnv(UNCONFINED_VARIABLE, '1');
  onTestFinished(() => void vi.unstubAllEnvs());
  expect(confinement({ tell }, failing(pattern))).toEqual([]);
  expect(tell).toHaveBeenCalledExactlyOnceWith(expect.stringContaining(cure));
  expect(() => confinement({ mustBeConfined: true }, failing(pattern))).toThrow(cure);
});
