import { readdirSync } from 'node:fs';
import { describe, expect, test } from 'vitest';
import { type Counterexample, isTolerated, unconfirmedIn } from '../../../engine/index.ts';
import { readDeviations } from '../../../fixtures/deviations/read.ts';
import { shippedDeviationsFile } from '../../../fixtures/deviations/shipped.ts';
import { readRecordedLines } from '../../../fixtures/runs/read.ts';
import { propertiesOf } from '../../../properties/catalog.ts';
import { judgeRecording } from './judge.ts';

const folder = new URL('../../../fixtures/frontends/', import.meta.url);

/** What real frontends did otherwise than the documents promise; fixtures/frontends/README.md explains each. */
const deviations: Readonly<Record<string, readonly string[]>> = {
  '3.4.3-two-disks': ['CK-6 another lifetime', 'CK-6 forgotten during the repair'],
  '3.4.4-operations': [
    'CK-10 kept out',
    'CK-6 another lifetime',
    'CK-6 forgotten during the repair',
    'SQL-11 wrong number of rows',
  ],
  '3.4.4-replication': ['SC-25 removed though a backend is free'],
  'main-balancing': ['LB-10 moves to the higher load', 'LB-11 too few replicas to move one', 'LB-9 moved without need'],
  'main-busy-machine': [
    'CK-6 another lifetime',
    'CK-6 forgotten during the repair',
    'SC-16 removed without a task',
    'SC-25 removed though a backend is free',
    'SC-5 never rises',
    'SC-8 no reason',
    'WQ-12 refused with quorum',
    'WQ-20 one failure fails the load',
  ],
  'main-episodes': [
    'CK-10 kept out',
    'CK-6 another lifetime',
    'CK-6 forgotten during the repair',
    'CK-6 outlives its time',
    'LB-9 moved without need',
    'SC-5 never rises',
    'SC-8 no reason',
    'SL-4 taken by moves',
    'SL-9 repair slot taken',
    'SQL-1 cells and columns differ',
    'SQL-11 wrong number of rows',
  ],
  'main-half-filed-task': ['LB-9 moved without need', 'SL-9 too many moves'],
  'main-hint-lost': ['CK-5 born without urgency', 'CK-6 another lifetime', 'CK-6 forgotten during the repair'],
  'main-late-publication': [],
  'main-load-during-move': [],
  'main-operations': ['CK-6 another lifetime', 'SQL-11 wrong number of rows'],
  'main-release-profile': ['SL-7 more slots than configured'],
  'main-replication': [],
  'main-snapshots': ['SN-8 finished though OFF'],
  'main-slots': ['SL-4 slot not released', 'SL-5 slot lost in an attempt', 'SL-7 slots not raised'],
};

/** What the list of the release must not tolerate, where regressions were planted into its frontend. */
const regressions: Readonly<Record<string, readonly string[]>> = {
  'regressed-crowds': [
    'CL-10 version never held',
    'DC-4 left too early',
    'LB-19 moves never start',
    'SC-19 leaving backend left out',
    'SQL-5 not shown as OK',
    'WQ-12 refused with quorum',
    'WQ-20 one failure fails the load',
    'WQ-3 never held by a quorum',
  ],
  'regressed-in-five-ways': [
    'CL-13 full clone for a lagging replica',
    'LB-11 too few replicas to move one',
    'SC-13 unfit source',
    'SC-9 never times out',
    'WQ-12 refused with quorum',
    'WQ-19 refused by another number',
  ],
  'regressed-move': ['LB-18 new copy removed'],
  'regressed-off': ['SN-8 not given up by OFF'],
  'regressed-old-files': ['SJ-9 deleted but there'],
  'regressed-slots': ['SL-4 slot not released'],
  'regressed-removal': ['SC-26 repaired in vain', 'SC-27 needed copy removed'],
};

/** Scenarios of crowds that were once accused wrongly, and those of a real cluster. They show most habits of their release by the way. */
const onceAccused = ['3.4.3-real-backends', '3.5-crowds', '4.1-crowds', 'main-crowds', 'main-rare-crowds'];

/** Those whose failures need not come again. */
const provedOnce = ['regressed-move', 'regressed-slots', 'regressed-off', 'regressed-old-files'];

/** The failures of a recording, those of them that the list of its release does not tolerate, and those of these that count. */
async function judged(name: string): Promise<Record<'found' | 'violations' | 'proved', readonly string[]>> {
  const recording = readRecordedLines(new URL(`${name}.jsonl.gz`, folder).pathname);
  if (recording.form !== 'campaign') throw new Error('it holds no scenarios');
  const { profile, head } = recording;
  const { suites } = head;
  const release = `starrocks-${/^\d\.\d/.exec(name)?.[0] ?? 'main'}`;
  const known = readDeviations(shippedDeviationsFile(release) ?? '').deviations;
  const result = await judgeRecording(recording, {
    profile,
    suites,
    properties: propertiesOf(suites),
    known,
  });
  // Most of these recordings were cut down to one run for each failure.
  const counterexamples = [...result.counterexamples, ...unconfirmedIn(result)];
  const named = (list: readonly Counterexample[]) => list.map(({ property, kind }) => `${property} ${kind}`).sort();
  return {
    found: named(counterexamples),
    violations: named(counterexamples.filter((each) => !isTolerated(known, each))),
    proved: named(result.counterexamples.filter((each) => !isTolerated(known, each))),
  };
}

test('there is an expectation for each recording', () => {
  expect(readdirSync(folder).filter((name) => name.endsWith('.gz'))).toEqual(
    [...Object.keys({ ...deviations, ...regressions }), ...onceAccused, '3.4.3-laws']
      .map((name) => `${name}.jsonl.gz`)
      .sort(),
  );
});

describe('a recorded frontend is accused of what it did and of nothing else, and the list of its release knows each cause', {
  tags: 'long',
}, () => {
  test.each(Object.entries(deviations))('%s', async (name, expected) => {
    expect(await judged(name)).toEqual({ found: [...expected].sort(), violations: [], proved: [] });
  });
});

test.each(onceAccused)('%s shows nothing but what its release is known to do', { tags: 'long' }, async (name) => {
  const { found, violations } = await judged(name);
  expect([found.length > 0, violations]).toEqual([true, []]);
});

describe('the list does not excuse a regression, even where it fails like a habit', { tags: 'long' }, () => {
  test.each(Object.entries(regressions))('%s', async (name, expected) => {
    const { violations, proved } = await judged(name);
    expect(violations).toEqual(expected);
    if (provedOnce.includes(name)) expect(proved).toEqual(expected);
  });
});

test('the order of repairs and their choice of a source are judged on real backends with two disks', async () => {
  const recording = readRecordedLines(new URL('3.4.3-two-disks.jsonl.gz', folder).pathname);
  if (recording.form !== 'campaign') throw new Error('it holds no scenarios');
  const { profile, head } = recording;
  const properties = propertiesOf(head.suites).filter(({ id }) => ['SC-2', 'SC-3', 'SL-12'].includes(id));
  const result = await judgeRecording(recording, { profile, suites: head.suites, properties });
  expect(result.properties.map(({ verdict }) => verdict)).toEqual(['pass', 'pass', 'pass']);
});

test('the classes of a real frontend keep all laws that they can be asked about', { tags: 'long' }, async () => {
  const recording = readRecordedLines(new URL('3.4.3-laws.jsonl.gz', folder).pathname);
  if (recording.form !== 'campaign') throw new Error('it holds no laws');
  const { profile, head } = recording;
  const properties = propertiesOf(head.suites).filter(({ form }) => form === 'law');
  const result = await judgeRecording(recording, { profile, suites: head.suites, properties });
  const others = result.properties.filter(({ verdict, notes }) => verdict !== 'pass' || notes !== undefined);
  expect(others.map(({ id, verdict }) => [id, verdict])).toEqual(
    ['WQ-4', 'SL-10', 'LB-7'].map((id) => [id, 'unknown']),
  );
});
