import { expect, test } from 'vitest';
import type { Fixture } from '../fixtures/documents.ts';
import { fixedBugs } from '../fixtures/fixedBugs.ts';
import { kindFoundOn, needsDefaultTimings, wasFoundInRealTime } from './counterexample.ts';

const real = 'frontend:/fe?clock=real';
const virtual = 'frontend:/fe?clock=virtual&timings=default';

function fixtureWith(origin: Pick<Fixture, 'story' | 'found'>): Fixture {
  const shipped = fixedBugs().find(({ scenario }) => scenario.topology.sharedData === undefined);
  if (shipped === undefined) throw new Error('no fixture has replicas');
  return { ...shipped, properties: ['DU-1'], scenario: { ...shipped.scenario, commands: [] }, ...origin };
}

const toldBy = (fixture: Fixture) => [
  kindFoundOn(fixture, real),
  kindFoundOn(fixture, virtual),
  wasFoundInRealTime(fixture),
  needsDefaultTimings(fixture),
];

test.each([
  ['its field, whatever its story says', (target: string) => ({ story: 'Reworded.', found: { kind: 'lost', target } })],
  ['the story of a random run of 0.1.0', (target: string) => ({ story: `lost, found in run 3 on ${target}: l1` })],
  ['that of a fixed scenario', (target: string) => ({ story: `lost, found in a fixed scenario on ${target}: l1` })],
])('where a fixture was found is read from %s', (_, originOn) => {
  expect(toldBy(fixtureWith(originOn(real)))).toEqual(['lost', undefined, true, false]);
  expect(toldBy(fixtureWith(originOn(virtual)))).toEqual([undefined, 'lost', false, true]);
});
