import { expect, test } from 'vitest';
import { allKinds } from '../../model/commands/kinds.ts';
import { type DiskFault, diskFaultsIn, eventOf } from '../../model/commands/unmodelled.ts';
import { profiles } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { seeded } from './seeded.ts';
import { sourcesFor } from './sources.ts';

function drawn(diskFaults: readonly DiskFault[], count: number): readonly Scenario[] {
  const options = { profile: profiles['documented-3.4'], suite: 'replication', length: 40, diskFaults };
  const [source] = sourcesFor({ options: { ...options, capabilities: new Set(allKinds) } });
  return Array.from({ length: count }, (_, nth) => source?.draw(nth, seeded(nth)) ?? expect.fail('nothing was drawn'));
}

test('within five scenarios, power is cut after each kind of work and before any further load', () => {
  const last = drawn(['power'], 5).flatMap(({ commands }) => {
    const events = commands.map(eventOf).filter((event) => event !== 'advance');
    return events.filter((_, nth) => events[nth + 1] === 'cutPower');
  });
  expect(new Set(last)).toEqual(
    new Set([
      ...['load', 'prepareLoad', 'decommissionBackend', 'changeSchema', 'alterReplicationNum'],
      ...['restartBackend', 'compact', 'createTable'],
    ]),
  );
});

test('a scenario has only the faults that were asked for, and a full disk hits no frontend', () => {
  const scenarios = drawn(['disk-full'], 30);
  const nodes = scenarios.flatMap(({ commands }) => commands.flatMap((each) => ('nodes' in each ? each.nodes : [])));
  expect(new Set(scenarios.flatMap(diskFaultsIn))).toEqual(new Set(['disk-full']));
  expect(new Set(nodes)).toEqual(new Set(['b1', 'b2', 'b3', 'b4']));
});

test('power is cut on backends, on frontends and on all', () => {
  const cuts = drawn(['power'], 40).flatMap(({ commands }) =>
    commands.flatMap((each) => ('nodes' in each ? String(each.nodes) : [])),
  );
  expect(cuts).toEqual(expect.arrayContaining(['b1', 'b1,b2,b3,b4', 'frontends', 'frontends,b1,b2,b3,b4']));
});
