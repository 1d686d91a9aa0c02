import { expect, test } from 'vitest';
import { seeded } from '../../../engine/scenarios/seeded.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import { longIntervalsIn, switchesIn } from '../../simulation/virtualTime/switches.ts';
import { withFlips, withShortIntervals } from './switches.ts';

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

test('only the long intervals of a changed class are shortened, each in its own unit', () => {
  const rows = [
    'a_interval_ms 7200000 p/Changed.run',
    'b_interval_second 3600 p/Changed$Inner.run',
    'c_interval_ms 3600 p/Changed.run',
    'd_interval_sec 3600 p/Other.run',
    'e_max_num 7200000 p/Changed.run',
    'f false p/Changed.run',
  ];
  const text = rows.join('\n').replaceAll(' ', '\t');
  const scenario = { profile: '', suite: '', topology: plainCluster(1), commands: [], choices: [] };
  const settings = Array.from(
    { length: 10 },
    (_, seed) => withShortIntervals(scenario, longIntervalsIn(text), ['p/Changed.check'], seeded(seed)).commands,
  )
    .flat()
    .map((each) => each.do === 'setConfig' && `${each.name}=${each.value}`);
  expect(new Set(settings)).toEqual(new Set(['a_interval_ms=5000', 'b_interval_second=5']));
  expect(switchesIn(text).map(({ name }) => name)).toEqual(['f']);
});
