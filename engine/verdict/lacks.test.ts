import { expect, test } from 'vitest';
import { allCapabilities, type Capability } from '../../adapters/adapter.ts';
import { profiles } from '../../model/profile.ts';
import { properties, propertiesOf } from '../../properties/catalog.ts';
import { idsWithPrerequisites } from '../../properties/prerequisites.ts';
import { type Suite, subjectNames, suites } from '../../properties/questions/index.ts';
import { isInSuites, subjectDefinitions } from '../../properties/subjects.ts';
import { judgedWithList } from './deviations.ts';
import { emptyTotals, resultOf, type Totals } from './result.ts';
import { sumOf, tallyOf } from './tally.ts';

function judged(id: string, without: readonly Capability[], seen: Partial<Totals> = {}) {
  const adapter = { target: 'mine', capabilities: new Set(allCapabilities.filter((each) => !without.includes(each))) };
  const own = properties.filter((each) => each.id === id);
  const campaign = { adapter, profile: profiles['documented-3.4'], suites, properties: own, seed: 1, runs: 1 };
  return resultOf(campaign, { ...emptyTotals(), ...seen }).properties[0];
}

test.each(['SC-9', 'SC-12', 'SL-1', 'SL-2', 'SL-3'])('in real time %s names the fault that it lacks', (id) => {
  expect(judged(id, ['virtualTime', 'stallClones'])).toMatchObject({
    verdict: 'unknown',
    reason: 'the target cannot do: stallClones',
  });
  expect(judged(id, ['virtualTime'])?.verdict).toBe('vacuous');
  expect(judged(id, ['virtualTime', 'stallClones'], { exercised: new Map([[id, 1]]) })?.verdict).toBe('pass');
});

test('slots that are not shown are not all free', () => {
  expect(judged('SL-4', [], { exercised: new Map([['SL-4', 9]]), unshown: ['slots'] })).toMatchObject({
    verdict: 'unknown',
    unshown: ['slots'],
  });
});

test('a short run does not prove that a target has no moves', () => {
  expect(judged('LB-10', [], { unshown: ['moves'], commands: 10 })?.verdict).toBe('vacuous');
  expect(judged('LB-10', [], { unshown: ['moves'], commands: 10_000 })?.reason).toBe('the target has shown no moves');
});

test('rows are missing only if each part of a campaign has looked for them in vain', () => {
  const part = (seen: Partial<Totals>) => tallyOf({ ...emptyTotals(), commands: 1, ...seen });
  const parts = [part({ unshown: ['moves', 'slots'] }), part({ commands: 0 }), part({ unshown: ['slots'] })];
  expect(sumOf(parts).unshown).toEqual(['slots']);
  expect(sumOf([...parts, part({})]).unshown).toEqual([]);
});

test('subjects and prerequisites name properties that exist, and a main promise is a MUST of its subject', () => {
  const members = Object.values(subjectDefinitions).flatMap((each) => each.members);
  const known = new Set(properties.flatMap(({ id }) => [id, id.replace(/-.*/, '')]));
  expect([...idsWithPrerequisites, ...members].filter((each) => !known.has(each))).toEqual([]);
  for (const subject of subjectNames) {
    const musts = properties.filter((each) => each.level === 'must' && isInSuites(each, [subject])).map(({ id }) => id);
    expect(musts).toEqual(expect.arrayContaining([...subjectDefinitions[subject].main]));
  }
});

test('balancing by itself excuses what a target lacks, but no main promise and no short run', () => {
  const all = propertiesOf(['balancing']);
  const adapter = { target: 'mine', capabilities: new Set(allCapabilities.filter((each) => each !== 'laws')) };
  const verdictOf = (chosen: readonly Suite[], idle = '', seen: Partial<Totals> = {}, own = all) =>
    resultOf(
      { adapter, profile: profiles['documented-3.4'], suites: chosen, properties: own, seed: 1, runs: 1 },
      { ...emptyTotals(), exercised: new Map(own.map(({ id }) => [id, Number(id !== idle)])), ...seen },
    ).verdict;
  expect(verdictOf(['balancing'])).toBe('conforms');
  expect(verdictOf(['balancing', 'replication'])).toBe('unknown');
  expect(verdictOf(['balancing'], 'LB-18')).toBe('unknown');
  expect(verdictOf(['balancing'], 'LB-10', { unshown: ['moves'], commands: 10_000 })).toBe('unknown');
  const handPicked = all.filter(({ id }) => id === 'LB-1' || id === 'LB-8');
  expect(verdictOf(['balancing'], '', {}, handPicked)).toBe('unknown');
});

test('a known deviation does not excuse a limit of the kit, which could hide another failure of its property', () => {
  const adapter = { target: 'mine', capabilities: new Set(allCapabilities) };
  const own = properties.filter(({ id }) => id === 'DU-1' || id === 'WQ-3');
  const campaign = { adapter, profile: profiles['documented-3.4'], suites, properties: own, seed: 1, runs: 1 };
  const failure = { property: 'DU-1', kind: 'lost', message: 'a row is lost', clauses: [] };
  const origin = { evidence: { form: 'law', calls: [] }, foundCommands: 1, foundRun: 1, shrinkExecutions: 0 } as const;
  const seen = { ...emptyTotals(), exercised: new Map([['WQ-3', 1]]), counterexamples: [{ ...failure, ...origin }] };
  const list = {
    profile: 'documented-3.4',
    deviations: [{ property: 'DU-1', kinds: ['lost'], reason: 'known' }],
    unable: [],
  };
  const verdictWith = (unanswered: Totals['unanswered']) =>
    judgedWithList(resultOf(campaign, { ...seen, unanswered }), list, {
      ...adapter,
      today: '2026-01-01',
      complete: true,
    }).verdict;
  expect(verdictWith(new Map())).toBe('conforms');
  expect(verdictWith(new Map([['DU-1', 'too many commands overlapped']]))).toBe('unknown');
});
