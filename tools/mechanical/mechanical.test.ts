import { join } from 'node:path';
import { expect, test } from 'vitest';
import { isWhole } from '../../adapters/testing/effort.ts';
import { campaignDefaults, executeScenario } from '../../engine/index.ts';
import { scenariosOnReference } from '../../engine/selfCheck/mutation.ts';
import { profiles } from '../../model/profile.ts';
import { properties } from '../../properties/catalog.ts';
import { suites } from '../../properties/questions/index.ts';
import { allowedMutants } from './allowed.ts';
import { instrumentedAt, withProbes } from './instrument.ts';
import { failsReplay, finderOf, packIn } from './pack.ts';
import * as probe from './probe.ts';
import { allSites, sitesIn } from './sites.ts';
import { adapterOf, baselineOf, fateOf } from './trial.ts';

const source = `function rest(a, b) {
  const seen = []; // größer
  if (a < b && (a + 1 === b || b > 5)) seen.push('near');
  else seen.push('far');
  return [...seen, (b - a) - 1].join();
}`;

test('each mutant of a function does what its key says, and without one the function is as it was', () => {
  const sites = sitesIn('rest.ts', source);
  const rest = new Function('$probe', `${withProbes(source, [...sites.entries()])}; return rest;`)(probe);
  const resultOf = (change: string): unknown => {
    probe.mutate(sites.findIndex(({ key }) => key === `rest.ts\trest\t${change}`));
    return rest(1, 2);
  };
  expect(resultOf('none')).toBe('near,0');
  expect(resultOf('a + 1\t-')).toBe('far,0');
  expect(resultOf('a + 1 === b\tnegated')).toBe('far,0');
  expect(resultOf('a + 1 === b\tfalse')).toBe('far,0');
  expect(resultOf("seen.push('near');\tleft out")).toBe('0');
  expect(resultOf('(b - a) - 1\t+')).toBe('near,2');
});

test('the function is also as it was if a sample has its sites in another order', () => {
  const sites = sitesIn('rest.ts', source).toReversed();
  const rest = new Function('$probe', `${withProbes(source, [...sites.entries()])}; return rest;`)(probe);
  probe.mutate(-1);
  expect(rest(1, 2)).toBe('near,0');
});

test('a key stays when lines are added or wrapped', () => {
  const keysOf = (text: string): string[] => sitesIn('rest.ts', text).map(({ key }) => key);
  expect(keysOf(`function other() {}\n\n${source.replace(' && ', '\n    && ')}`)).toEqual(keysOf(source));
});

test('every allowed mutant is still there, and has its reason', { tags: 'long' }, () => {
  const keys = new Set(allSites().map(({ key }) => key));
  expect([...allowedMutants()].filter(([key, reason]) => !keys.has(key) || reason === '')).toEqual([]);
});

test('a mutant is caught, shown or idle, as it deserves', { tags: 'long' }, async () => {
  const named = ['usedBytes += path.usedBytes;', 'waiting.stuckOn = stuckOn;', '\tnoteFinish(draft, job);'];
  const sites = named.flatMap((text) => allSites().filter(({ key }) => key.includes(text)));
  const baseline = await baselineOf(await instrumentedAt(sites), profiles['documented-3.4'], 6);
  const fates: string[] = [];
  for (const site of sites.keys()) fates.push((await fateOf(baseline, site)).is);
  expect(fates).toEqual(['caught', 'shown', 'idle']);
});

test('each interruption of a default campaign finds a mutant that its walks miss', { tags: 'long' }, async () => {
  const cases = [
    [289, '!rules.executesMove(diagnosis.status)\tfalse', 'SC-22 unhealthy tablet moved'],
    [290, '(isLocal || isDestination(draft, tablet, to))\ttrue', 'SC-11 dead destination'],
    [291, 'freed(draft.state.balanceSlots);\tleft out', 'LB-19 never balanced'],
    [292, "'tablet is healthy');\tleft out", 'SC-7 never ends'],
    [293, 'removeReplica\tplacement.ordinal !== tablet.ordinal\tfalse', 'DU-2 loss never noticed'],
    [294, 'needsRoomToPublish(draft, tablet)\tfalse', 'WQ-21 never visible'],
  ] as const;
  const [profile, all] = [profiles['documented-3.4'], allSites()];
  const model = await instrumentedAt(
    cases.map(([, end]) => all.find(({ key }) => key.endsWith(end)) ?? expect.fail(end)),
  );
  const scenarioOf = scenariosOnReference({ ...campaignDefaults, profile }, { suite: suites.join() }, []);
  for (const [site, [run, , expected]] of cases.entries()) {
    model.probe.mutate(site);
    const { failures } = await executeScenario(adapterOf(model, profile), scenarioOf(run), properties, profile);
    expect(failures.map(({ property, kind }) => `${property} ${kind}`)).toContain(expected);
  }
});

test('a pack finds a mutant only by a case that it changes', { tags: 'long' }, async () => {
  const sites = allSites().filter(({ key }) => /\tmajorityOf\t|\tnoteFinish\(draft, job\);/.test(key));
  const baseline = await baselineOf(await instrumentedAt(sites), profiles['documented-3.4'], 1);
  const pack = packIn(join(import.meta.dirname, '../../fixtures/released/packs/pack'), baseline);
  const finders = sites.map((_, site) => finderOf(pack, baseline, site));
  expect(finders).toEqual(expect.arrayContaining(['majority-of-even-is-half.json', undefined]));
  expect(await failsReplay(pack, baseline, finders.indexOf('majority-of-even-is-half.json'))).toBe(true);
  expect(await failsReplay(pack, baseline, finders.indexOf(undefined))).toBe(false);
});

test.runIf(isWhole)(
  'a mutant whose step never ends does not decide the fate of the next one',
  { tags: 'long' },
  async () => {
    const sites = allSites().filter(({ key }) => key.includes('usedBytes += path.usedBytes;'));
    const baseline = await baselineOf(await instrumentedAt(sites), profiles['documented-3.4'], 6);
    baseline.model.probe.mutate(0);
    expect(() => {
      for (;;) baseline.model.probe.departs(0);
    }).toThrow('a step never ends');
    expect(await fateOf(baseline, 0)).toEqual({ is: 'caught', detail: expect.stringMatching(/^LB-/) });
  },
);

test.runIf(isWhole)('a mutant that leaves a MUST with nothing to judge is caught', { tags: 'long' }, async () => {
  const sites = allSites().filter(({ key }) => key.includes('\tmakeStatistics\tstate.statistics ='));
  const baseline = await baselineOf(await instrumentedAt(sites), profiles['documented-3.4'], 6);
  expect(await fateOf(baseline, 0)).toEqual({ is: 'caught', detail: expect.stringContaining('has nothing to check') });
});
