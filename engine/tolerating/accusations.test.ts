import { describe, expect, test } from 'vitest';
import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { withFault } from '../../adapters/mutants/mutant.ts';
import { profiles } from '../../model/profile.ts';
import { convention, type Property, type Say, type Step, stated } from '../../properties/questions/index.ts';
import type { CampaignOptions } from '../campaign/options.ts';
import { runCampaign } from '../runCampaign.ts';
import type { Counterexample } from '../running/findings.ts';
import type { CampaignResult } from '../verdict/types.ts';

const profile = profiles['documented-3.4'];
const aSentence = stated('Overview', 'a sentence');
const aHabit = convention('a class', 'a habit');

/** A system that nobody has vouched for, although it is the reference. */
const stranger: SyncAdapter = { ...memoryAdapter(profile, {}, 'stranger'), isSound: false };
const silent = memoryAdapter(profile, { rules: withFault({ reasonTold: () => '' }) }, 'silent');

function property(judge: (step: Step, say: Say) => void, more: Pick<Property, 'basis'> = {}): Property {
  const described = { id: 'XX-1', title: 'a demand', clauses: ['R01'], level: 'must', suite: 'replication' } as const;
  return { ...described, ...more, needs: [], form: 'step', of: 'all', judge };
}

function objectingTo(isWrong: (step: Step) => boolean): (step: Step, say: Say) => void {
  return (step, say) => {
    say.exercised();
    if (isWrong(step)) say.violated('wrong', 'it is wrong');
  };
}

const toTables = objectingTo(({ after }) => after.tables.length > 0);
const toSilence = objectingTo(({ outcome }) => outcome.kind === 'refused' && outcome.message === '');

function judged(adapter: SyncAdapter, by: Property, more: Partial<CampaignOptions> = {}): Promise<CampaignResult> {
  const drawing = { seed: 1, runs: 3, length: 40, timeLimitMs: undefined, shrinkExecutions: 60, coverageFirst: false };
  return runCampaign({ adapter, profile, suites: ['replication'], properties: [by], ...drawing, ...more });
}

test('what the reference does too is no accusation, and the kit takes the blame', async () => {
  const { verdict, counterexamples, properties } = await judged(stranger, property(toTables, { basis: aSentence }));
  expect([verdict, counterexamples]).toEqual(['unknown', []]);
  expect(properties[0]?.reason).toMatch(
    /^the kit is at fault, not the target: the conforming implementation memory fails alike/,
  );
});

test('nor is what only a sound variant does', async () => {
  const toSlots = objectingTo(({ after }) => after.slots.some(({ TotalSlots }) => TotalSlots === 16));
  const roomy = { ...memoryAdapter({ ...profile, slotsPerPath: 16 }), isSound: false };
  const { verdict, properties } = await judged(roomy, property(toSlots, { basis: aSentence }), { runs: 1 });
  expect(verdict).toBe('unknown');
  expect(properties[0]?.reason).toContain('memory:sixteen-slots');
});

test('the check is off for the reference, and for a property of the user', async () => {
  expect((await judged(memoryAdapter(profile), property(toTables, { basis: aSentence }))).verdict).toBe('violates');
  expect((await judged(stranger, property(toTables))).verdict).toBe('violates');
});

test('shrinking does not slide from a true finding into a false alarm of the same kind', { tags: 'long' }, async () => {
  const sloppy = objectingTo(
    ({ outcome, index }) => outcome.kind === 'refused' && (outcome.message === '' || index === 0),
  );
  const { verdict, counterexamples } = await judged(silent, property(sloppy, { basis: aSentence }));
  expect(verdict).toBe('violates');
  expect(counterexamples[0]?.evidence).toMatchObject({ trace: [{ outcome: { kind: 'done' } }, {}] });
});

/** The reference, but with something of its own in the message of each refusal. */
function shouting(behaviour = profile): SyncAdapter {
  return memoryAdapter(behaviour, { rules: withFault({ reasonTold: (message) => `${message}!` }) }, 'shouting');
}

const isShouted = ({ outcome }: Step): boolean => outcome.kind === 'refused' && outcome.message.endsWith('!');
const hasSixteenSlots = ({ after }: Step): boolean => after.slots.some(({ TotalSlots }) => TotalSlots === 16);

describe.each<[string, (step: Step) => boolean]>([
  ['the reference', () => true],
  ['a variant', hasSixteenSlots],
])('false alarms that %s shows hide no true finding of their kind', (_, isAlike) => {
  const sloppy = property(
    objectingTo((step) => isShouted(step) || (isAlike(step) && step.before.backends.length <= 4)),
    { basis: aSentence },
  );
  const roomy = { ...profile, slotsPerPath: 16 };
  const drawing = { runs: 12, shrinkExecutions: 30 };

  test('which comes later, and of which alone a listener hears', { tags: 'long' }, async () => {
    const sound = await judged({ ...memoryAdapter(roomy), isSound: false }, sloppy, drawing);
    expect([sound.verdict, sound.setAside?.[0]?.foundRun]).toEqual(['unknown', 1]);
    const heard = new Set<number>();
    const onCounterexample = ({ foundRun }: Counterexample): void => void heard.add(foundRun);
    const { verdict, counterexamples } = await judged(shouting(roomy), sloppy, { ...drawing, onCounterexample });
    expect(verdict).toBe('violates');
    expect(counterexamples[0]?.foundRun).toBeGreaterThan(1);
    expect([...heard]).toEqual([counterexamples[0]?.foundRun]);
  });
});

test('shrinking that has slid into a false alarm which only a variant shows is done again', {
  tags: 'long',
}, async () => {
  const sloppy = objectingTo(
    (step) => isShouted(step) || (hasSixteenSlots(step) && step.outcome.kind === 'refused' && step.index === 0),
  );
  const target = shouting({ ...profile, slotsPerPath: 16 });
  const { verdict, counterexamples } = await judged(target, property(sloppy, { basis: aSentence }));
  expect(verdict).toBe('violates');
  expect(counterexamples[0]?.evidence).toMatchObject({ trace: [{ outcome: { kind: 'done' } }, {}] });
});

test('a departure from a convention is a note, of which no listener hears', async () => {
  const heard: unknown[] = [];
  const result = await judged(silent, property(toSilence, { basis: aHabit }), {
    onCounterexample: (each) => heard.push(each),
  });
  expect([result.verdict, result.counterexamples, heard]).toEqual(['conforms', [], []]);
  expect(result.properties[0]).toMatchObject({ level: 'should', notes: [{ kind: 'wrong', basis: aHabit }] });
});

const entry = { property: 'XX-1', clauses: ['R01'], kinds: ['wrong'], reason: 'so it is' };

test.each<[string, Partial<CampaignOptions>]>([
  ['on request', { conventions: true }],
  ['under the profile of a release', { profile: { ...profile, name: 'starrocks-main' } }],
  ['with the list of a release', { known: [{ ...entry, property: 'XX-2', habit: 'a-habit' }] }],
  ['where a list names them', { known: [entry] }],
])('conventions count %s', { tags: 'long' }, async (_, more) => {
  const { counterexamples } = await judged(silent, property(toSilence, { basis: aHabit }), more);
  expect(counterexamples).toMatchObject([{ kind: 'wrong', basis: aHabit }]);
});

test('a vacuous property names the reason for which it declined most often', async () => {
  const declining = property(({ index }, say) => say.skipped?.(index === 0 ? 'it is early' : 'it is late'));
  const [result] = (await judged(stranger, declining)).properties;
  expect(result?.reason).toBe('the preconditions never held; the most frequent reason: it is late');
  expect(result?.skipped).toMatchObject({ 'it is early': 3 });
});
