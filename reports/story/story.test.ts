import { expect, test } from 'vitest';
import { testScenario } from '../../engine/testing/index.ts';
import { plainDisk } from '../../model/plainCluster.ts';
import { profiles } from '../../model/profile.ts';
import type { Command, Scenario } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';
import { clauses } from '../../properties/clauses.ts';
import { basisOf } from '../../properties/questions/index.ts';
import { campaignDocument } from '../campaign/document.ts';
import { articleOf } from '../document/article.ts';
import { articleMarkdown } from '../document/markdown.ts';
import { plainStyle } from '../style.ts';
import { planted, told } from '../testing/planted.ts';
import { reportPage } from '../testing/rendered.ts';
import { traceBlocks } from '../trace.ts';
import { causesOf, causeText } from './causes.ts';
import { citationsFor, citationsOf } from './citations.ts';
import { courseOf } from './course.ts';
import { questionsOf } from './laws.ts';
import { naming } from './names.ts';
import { weighing } from './parting.ts';
import { topicFor } from './relevance.ts';
import { type Story, topicOf } from './story.ts';

function scenario(replicationNum: number, ...rest: readonly Command[]): Scenario {
  const commands: Command[] = [
    { do: 'createTable', table: 't1', replicationNum, partitions: ['p1'], buckets: 1 },
    ...rest,
  ];
  const backends = ['b1', 'b2', 'b3'].map((name) => ({ name, disks: [plainDisk] }));
  return testScenario(commands, { topology: { backends } });
}

const load = (name: string): Command => ({ do: 'load', load: name, table: 't1', partitions: ['p1'] });
const timeout = scenario(
  2,
  { do: 'stallClones', backend: 'b3', on: true },
  { do: 'crashBackend', backend: 'b1' },
  { do: 'advance', seconds: 205 },
  { do: 'advance', seconds: 20 },
);

test('a write quorum that was altered in vain breaks the promise about the write quorum', () => {
  const effects = properties.find(({ id }) => id === 'DDL-1') ?? expect.unreachable();
  const cited = citationsFor(effects.clauses, basisOf(effects, 'alterWriteQuorum without effect'));
  expect(cited.map(({ clause }) => clause)).toEqual(['R04']);
  const created = citationsFor(effects.clauses, basisOf(effects, 'createTable without effect'));
  expect(created.map(({ heading }) => heading)).toEqual(['Overview', 'Write quorum']);
});

test('every clause has a citation', () => {
  expect(citationsOf(clauses.map(({ id }) => id))).toHaveLength(clauses.length);
});

test('whatever is stated names its clauses', () => {
  const stated = properties
    .flatMap(({ id, basis, basisOfKinds = {} }) =>
      [basis, ...Object.values(basisOfKinds)].map((each) => ({ id, ...each })),
    )
    .filter(({ is }) => is === 'stated');
  const uncited = stated.filter(
    ({ sentences = [] }) => sentences.length === 0 || citationsOf(sentences).length < sentences.length,
  );
  expect(uncited).toEqual([]);
});

test('whatever the documentation demands links to it', () => {
  const unlinked = properties.filter(({ clauses: own, basis, basisOfKinds = {} }) =>
    [basis, ...Object.values(basisOfKinds)].some(
      (each) => each?.is !== 'convention' && citationsFor(own, each).length === 0,
    ),
  );
  expect(unlinked.map(({ id }) => id)).toEqual([]);
});

test('a citation links to the heading of its basis, also as a stored report names it', () => {
  const basis = {
    is: 'stated',
    source: 'Replica balancing',
    text: '',
    sentences: ['R01-create', 'R01', 'S06'],
  } as const;
  expect(citationsFor([], basis).map(({ clause, url }) => [clause, url.replace(/.*\/(?=\w+\/#)/, '')])).toEqual([
    ['R01', 'Replica/#replica-balancing'],
    ['S06', 'cluster_snapshot/#overview'],
  ]);
});

test('the first difference is never folded, however few changes are told', { tags: 'long' }, async () => {
  const { stories } = told(await planted('slot-kept-on-timeout', timeout));
  expect(stories).not.toEqual([]);
  for (const story of stories) {
    const weigh = weighing(story.course, topicOf(story));
    const [, steps] = traceBlocks(story.counterexample.evidence, { ...plainStyle, changes: 1 }, weigh);
    expect(steps).toMatch(/changes more, then\n +- at 201 s, task 1 .*TIMEOUT/);
  }
});

test('the reports of a leaked slot begin with it, count free slots, and fail only its clause', {
  tags: 'long',
}, async () => {
  const findings = told(await planted('slot-kept-on-timeout', timeout));
  const page = reportPage(findings);
  expect(page).toMatch(/<h2>Violations.*1\/2 free.*<h2>Subjects/s);
  expect(page.match(/(?<=fail<\/span> <a [^>]+>)R\d+/g)).toEqual(['R29']);
  expect(page).toMatch(/R10<\/t[dh]><td><span class="tag idle">related/);
  expect(articleMarkdown(articleOf(campaignDocument(findings)))).toMatch(/## Violation.*\| subject/s);
});

test('a leaked slot is one cause, told at the second of the timeout', { tags: 'long' }, async () => {
  const { causes, stories } = told(await planted('slot-kept-on-timeout', timeout));
  expect(causes.map(causeText)).toEqual([
    expect.stringMatching(
      /^1 probable cause, \d+ failures in \d+ propert\w+: when task 1 .* TIMEOUT, disk 0 of b\d has 1 of 2 slots free instead of 2/,
    ),
  ]);
  for (const { seen, proof, course } of stories) {
    expect(seen).not.toMatch(/\d{5}/);
    expect(proof[0]).toMatchObject({ subject: 'slots', differing: ['AvailSlots'] });
    expect(course?.parting).toMatchObject({ step: 4, atMs: 201_000 });
  }
});

test('the cause that does the most harm comes first, however long its scenario is', { tags: 'long' }, async () => {
  const { causes } = told(await planted('lagging-replica-read'), await planted('slot-kept-on-timeout', timeout));
  const harms = causes.map((cause) => cause.map(({ counterexample }) => counterexample.harm?.level));
  expect(harms).toEqual([expect.arrayContaining(['stuck']), ['healed']]);
});

test('two bugs are two causes, and a known finding hides no new one', { tags: 'long' }, async () => {
  const slots = await planted('slot-kept-on-timeout', timeout);
  expect(told(slots, await planted('lagging-replica-read')).causes).toHaveLength(2);
  const counterexamples = slots.counterexamples.map((each, nth) =>
    nth === 0 ? { ...each, tolerated: true as const } : each,
  );
  expect(told({ ...slots, counterexamples }).causes.map(([first]) => first.counterexample.tolerated)).toEqual([
    undefined,
    true,
  ]);
});

test('a failure that a short scenario shows on its way to another is one finding with it, but a note links none', {
  tags: 'long',
}, async () => {
  const { stories } = told(await planted('slot-kept-on-timeout', timeout));
  const story = stories[0] ?? expect.unreachable();
  const finding = (property: string, ...shown: readonly string[]): Story => {
    const alsoShows = shown.map((other) => ({ property: other, kind: 'wrong' }));
    return {
      ...story,
      course: undefined,
      counterexample: { ...story.counterexample, property, kind: 'wrong', alsoShows },
    };
  };
  const sizes = (...findings: Story[]) => causesOf(findings).map(({ length }) => length);
  expect(sizes(finding('A'), finding('B', 'A'), finding('C', 'B'), finding('D'))).toEqual([3, 1]);
  expect(sizes(finding('A', 'note'), finding('B', 'note'))).toEqual([1, 1]);
});

test('a target that places replicas as it likes does not part from the reference for that', async () => {
  const seen = told(await planted('slot-kept-on-timeout', timeout)).stories[0]?.course?.seen ?? expect.unreachable();
  const ignored = { ...seen, scenario: { ...timeout, choices: [[1], [], [], []] } };
  expect(courseOf(ignored, profiles['documented-3.4'], topicFor('SL-4', 'slot')).parting?.step).toBe(4);
});

test('the worst case loses more loads than the shortest', { tags: 'long' }, async () => {
  const lossy = scenario(3, { do: 'failWrites', backend: 'b1', on: true }, ...['l1', 'l2', 'l3'].map(load), {
    do: 'query',
    table: 't1',
  });
  const [found] = (await planted('lagging-replica-read', lossy, 100)).counterexamples;
  expect(found).toMatchObject({ evidence: { trace: { length: 4 } }, worst: { harm: { lostLoads: 3, outageMs: 0 } } });
  expect((await planted('lagging-replica-read', undefined, 100)).counterexamples[0]).not.toHaveProperty('worst');
});

test('the worst case refuses loads for longer', { tags: 'long' }, async () => {
  const refusing = scenario(
    3,
    { do: 'failWrites', backend: 'b1', on: true },
    load('l1'),
    { do: 'advance', seconds: 9 },
    load('l2'),
  );
  const [found] = (await planted('any-failure-fails-the-load', refusing, 100)).counterexamples;
  expect(found?.worst?.harm).toEqual({ lostLoads: 0, outageMs: 9_000 });
});

test('a wrong decision stands beside that of the reference', () => {
  expect(questionsOf([{ law: 'quorumSize', args: [3, 'ALL'], answer: 1 }], profiles['documented-3.4'])).toMatchObject([
    {
      given: { replicationNum: '3', writeQuorum: 'ALL' },
      answers: { expected: { answer: '3' }, seen: { answer: '1' } },
    },
  ]);
});

test.each([
  ['path 7 of backend 10001 has 7 slots', 'disk 0 of b1 has 7 slots'],
  ['from backend 2 to 10001, 2 times in 10001 ms', 'from b2 to b1, 2 times in 10001 ms'],
  ['backend 10009 at /dbs/10001', 'backend 10009 at /dbs/10001'],
])('ids get names, and other numbers stay: %s', (text, named) => {
  const aliases = [
    { noun: 'backend', id: '10001', name: 'b1' },
    { noun: 'backend', id: '2', name: 'b2' },
    { noun: 'path', id: '10001/7', name: 'disk 0 of b1' },
  ] as const;
  expect(naming(aliases)(text)).toBe(named);
});

test('a finding cites the clause that it rests on, and a convention none', () => {
  const refusals = properties.find(({ id }) => id === 'RF-3') ?? expect.fail('no RF-3');
  const cited = (kind: string): readonly string[] =>
    citationsFor(refusals.clauses, basisOf(refusals, kind)).map(({ clause }) => clause);
  expect(cited('setConfig refused')).toEqual(['R30']);
  expect(cited('alterWriteQuorum refused')).toEqual(['R04']);
  expect(cited('beginLoad refused')).toEqual(['R13']);
  expect(cited('older name refused')).toEqual([]);
});
