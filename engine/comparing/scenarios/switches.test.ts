import { expect, test } from 'vitest';
import { plainCluster } from '../../../model/plainCluster.ts';
import { seeded } from '../../scenarios/seeded.ts';
import { withFlips } from './switches.ts';

test('a new switch and one that changed code reads are tried both ways, and no other', () => {
  const target = ['added', 'read', 'other'].map((name) => ({
    name,
    isOn: name === 'read',
    readers: [`Class.${name}`],
  }));
  const scenario = { profile: '', suite: '', topology: plainCluster(1), commands: [], choices: [] };
  const random = seeded(1);
  const drawn = Array.from(
    { length: 60 },
    () => withFlips(scenario, { base: target.slice(1), target }, ['Class.read'], random).commands,
  );
  const settings = drawn.map((commands) =>
    commands.map((each) => each.do === 'setConfig' && `${each.name}=${each.value}`).join(),
  );
  expect(new Set(settings)).toEqual(new Set(['', 'added=true', 'read=false', 'added=true,read=false']));
});
