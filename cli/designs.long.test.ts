import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { profiles } from '../model/profile.ts';
import { type Case, passes } from '../reports/expectations/cases.ts';
import { tabletproof } from './testing/judging.ts';

const root = join(import.meta.dirname, '..');
const subjects = join(root, 'examples', 'subjects');

type Edit = readonly [from: string, to: string];

/** An example with pieces of its text replaced. */
function changed(subject: string, ...edits: readonly Edit[]): string {
  const folder = tempFolder();
  for (const name of readdirSync(subjects).filter((each) => each.endsWith('.ts'))) {
    let text = readFileSync(join(subjects, name), 'utf8');
    for (const [from, to] of name === `${subject}.ts` ? edits : []) {
      expect(text).toContain(from);
      text = text.replace(from, to);
    }
    writeFileSync(join(folder, name), text.replaceAll("'tabletproof'", JSON.stringify(join(root, 'dist', 'index.js'))));
  }
  writeFileSync(join(folder, 'package.json'), '{ "type": "module" }');
  return `module:${join(folder, `${subject}.ts`)}`;
}

const declaring = (design: string): Edit => ['fakeTimers: true,', `fakeTimers: true, design: ${design},`];

async function certified(target: string, suite?: string) {
  const out = join(tempFolder(), 'report');
  const brief = ['--runs', '1', '--length', '10', '--jobs', '1', '--bail', '--out', out];
  const chosen = suite === undefined ? [] : ['--suite', suite];
  const { code, out: said } = await tabletproof(['certify', '--target', target, ...chosen, ...brief]);
  const report = JSON.parse(readFileSync(join(out, 'report.json'), 'utf8'));
  return { code, text: said.replaceAll(/\s+/g, ' '), report, out };
}

const onlyMajority: Edit = ["['ONE', 'MAJORITY', 'ALL'].includes", "['MAJORITY'].includes"];
const majorityReads: Edit = [
  'if (replica === undefined) return',
  'if (replica === undefined || 2 * tablet.replicas.filter((each) => each.backend.alive).length <= tablet.replicas.length) return',
];
const keepThree: Edit = [
  "if (job !== kept && job.state === 'FINISHED')",
  "if (job.state === 'FINISHED' && !(kept && this.#jobs.filter((each) => each.state === 'FINISHED').slice(-3).includes(job)))",
];

test('a store with only MAJORITY is told the key, and conforms once it declares it', async () => {
  const undeclared = await certified(changed('quorum', onlyMajority), 'quorum');
  expect(undeclared).toMatchObject({ code: 2, text: expect.stringContaining('declares `writeQuorums`') });
  const declared = await certified(
    changed('quorum', onlyMajority, declaring("{ writeQuorums: ['MAJORITY'] }")),
    'quorum',
  );
  expect(declared).toMatchObject({ code: 0, report: { design: { writeQuorums: ['MAJORITY'] } } });
  expect(declared.text).toMatch(/^Conforms: .* not by that of StarRocks: writeQuorums: \['MAJORITY'\]\. Promises kept/);
});

test.each([
  ['quorum', majorityReads, { reads: 'quorum' }, "declares reads: 'quorum' in its design"],
  ['retention', keepThree, { keep: 2 }, 'declares keep: 2 in its design'],
] as const)('a finding about %s names the key under which it would go away', async (subject, edit, design, hint) => {
  const { code, text, report } = await certified(changed(subject, edit), subject);
  expect([code, report.counterexamples[0].excusedBy]).toEqual([1, [design]]);
  expect(text).toContain(hint);
});

test.each([
  ['quorum', majorityReads, "{ reads: 'quorum' }"],
  ['retention', keepThree, '{ keep: 3 }'],
] as const)('a declaration about %s is checked as a promise', async (subject, edit, design) => {
  expect((await certified(changed(subject, edit, declaring(design)), subject)).code).toBe(0);
  const target = changed(subject, declaring(design));
  const { code, report, out } = await certified(target, subject);
  expect(code).toBe(1);
  const fixture = join(out, report.counterexamples[0].path);
  expect(JSON.parse(readFileSync(fixture, 'utf8')).scenario.design).toEqual(report.design);
  const replayed = async (on: string) => (await tabletproof(['replay', fixture, '--target', on])).code;
  expect([await replayed(target), await replayed('memory')]).toEqual([1, 0]);
});

test('the group of the manual is short, conforms, and is caught with a wrong majority', async () => {
  const text = readFileSync(join(subjects, 'group.ts'), 'utf8');
  expect(text.split('\n').length).toBeLessThan(60);
  expect(readFileSync(join(root, 'docs', 'targets', 'designs.md'), 'utf8')).toContain(text);
  expect((await certified(changed('group'), 'quorum')).code).toBe(0);
  const broken = await certified(changed('group', ['voters.length <= nodes', 'voters.length < nodes']), 'quorum');
  expect([broken.code, broken.report.counterexamples[0].excusedBy]).toEqual([1, undefined]);
});

test('a group that answers with a write twice is caught', async () => {
  const { code, report } = await certified(changed('group', ['loads: log }', 'loads: [...log, ...log] }']), 'quorum');
  expect([code, report.counterexamples[0]]).toMatchObject([1, { property: 'WQ-9', kind: 'visible twice' }]);
});

test('a member of a group may catch up during a write that fails, but may lose nothing', async () => {
  const refusal = 'if (voters.length <= nodes.length / 2) return';
  const leaving = (log: string) =>
    changed('group', [
      refusal,
      `if (voters.length <= nodes.length / 2) for (const node of voters) node.log = ${log};\n${refusal}`,
    ]);
  const more = ['--runs', '3', '--length', '60', '--shrink', '0', '--property', 'RF-1'];
  const judged = async (target: string) => {
    const out = join(tempFolder(), 'report');
    return (await tabletproof(['certify', '--target', target, '--suite', 'quorum', '--out', out, ...more])).out;
  };
  expect(await judged(leaving('longestLog(voters)'))).not.toContain('refused with effect');
  expect(await judged(leaving('node.log.slice(1)'))).toContain('refused with effect');
});

test('a group without tables is checked on its one subject, and other suites are refused', async () => {
  const target = changed('group');
  expect(await certified(target)).toMatchObject({ code: 0, text: expect.stringContaining('about write quorum') });
  const { code, err } = await tabletproof(['certify', '--target', target, '--suite', 'clones', '--out', tempFolder()]);
  expect([code, err]).toEqual([64, expect.stringContaining('choose the suite quorum')]);
});

test('a group that has not declared itself is told the key', async () => {
  const { code, text } = await certified(changed('group', ["groups: 'one', ", '']), 'quorum');
  expect([code, text]).toEqual([2, expect.stringContaining("groups: 'one'")]);
});

test('no key is named under which the same steps would break another promise', async () => {
  const keepsOldest: Edit = [
    keepThree[0],
    keepThree[1].replace('.slice(-3)', '.filter((each, nth) => nth < 2 || each === kept)'),
  ];
  const { code, report } = await certified(changed('retention', keepsOldest, declaring('{ keep: 3 }')), 'retention');
  expect(code).toBe(1);
  for (const { excusedBy } of report.counterexamples) expect(excusedBy).toBeUndefined();
});

test('a quorum that is wrongly accepted for a new table has not changed an old one', async () => {
  const { report } = await certified(changed('quorum', declaring("{ writeQuorums: ['MAJORITY'] }")), 'quorum');
  expect(report.counterexamples).toMatchObject([{ property: 'WQ-14', kind: 'unknown quorum accepted' }]);
});

test('a balancer that never removes the old replica is caught', async () => {
  const { code, report } = await certified(changed('balancing', ['this.remove(tablet, source);', '']), 'balancing');
  expect([code, report.counterexamples[0]]).toMatchObject([1, { property: 'LB-18', kind: 'former copy stays' }]);
});

const groupProgram = `
import { createInterface } from 'node:readline';
let [nodes, log, nowMs] = [[], [], 0];
function apply(command) {
  if (command.do === 'advance') nowMs += 1000 * command.seconds;
  for (const node of nodes) if (node.name === command.backend) node.alive = command.do === 'restartBackend';
  if (!('table' in command)) return { kind: 'done' };
  const voters = nodes.filter(({ alive }) => alive);
  if (2 * voters.length <= nodes.length) return { kind: 'refused', message: 'no majority' };
  if (command.do === 'query') return { kind: 'read', loads: log };
  log.push(command.load);
  for (const node of voters) node.writes = log.length;
  return { kind: 'loaded', status: 'VISIBLE' };
}
const capabilities = ['load', 'query', 'crashBackend', 'restartBackend', 'advance', 'virtualTime', 'exclusive'];
for await (const line of createInterface({ input: process.stdin })) {
  const { id, ask, topology, command } = JSON.parse(line);
  if (ask === 'open') [nodes, log, nowMs] = [topology.backends.map(({ name }) => ({ name, alive: true, writes: 0 })), [], 0];
  const answers = {
    hello: () => ({ protocol: 1, name: 'log', capabilities, design: { groups: 'one', reads: 'quorum' } }),
    apply: () => ({ outcome: apply(command) }),
    observe: () => ({ observation: { nowMs, group: { writes: log.length, nodes } } }),
  };
  console.log(JSON.stringify({ id, ...answers[ask]?.() }));
}`;

test('a program declares its design in its greeting, and shows a group', async () => {
  const file = join(tempFolder(), 'log.mjs');
  writeFileSync(file, groupProgram);
  const { code, report } = await certified(`stdio:node ${file}`, 'quorum');
  expect([code, report.design]).toEqual([0, { writeQuorums: ['MAJORITY'], reads: 'quorum', groups: 'one' }]);
});

test('the cases of a design store it, pass with it, and tell it from that of StarRocks', async () => {
  const out = tempFolder();
  const design = { writeQuorums: ['MAJORITY'], reads: 'quorum' } as const;
  const selection = ['--property', 'DU-1', '--property', 'WQ-14', '--jobs', '1', '--out', out];
  expect((await tabletproof(['generate', '--design', JSON.stringify(design), ...selection])).code).toBe(0);
  const files = readdirSync(out).filter((name) => name.endsWith('.json'));
  expect(files).toEqual(expect.arrayContaining(['lacking-quorum-replaced.json', 'minority-answers-reads.json']));
  const cases = files.map((name): Case => JSON.parse(readFileSync(join(out, name), 'utf8')));
  for (const each of cases) expect(each).toMatchObject({ scenario: { design } });
  const profile = profiles['documented-3.4'];
  expect(cases.filter((each) => !passes(memoryAdapter(profile, { design }), each))).toEqual([]);
  expect(cases.filter((each) => !passes(memoryAdapter(profile), each))).not.toEqual([]);
});

test('the cases of a design ask for each quorum that it lacks to be refused, and none pretends to use it', async () => {
  const out = tempFolder();
  const design = "{ writeQuorums: ['MAJORITY', 'ALL'] }";
  const sound = changed('quorum', ["['ONE', 'MAJORITY', 'ALL']", "['MAJORITY', 'ALL']"], declaring(design));
  const selection = ['--suite', 'quorum', '--clause', 'R03,R04', '--jobs', '1', '--out', out];
  expect((await tabletproof(['generate', '--target', sound, ...selection])).code).toBe(0);
  expect(readdirSync(out).filter((name) => name.includes('quorum-one'))).toEqual([
    'exercise-quorum-one-is-refused.json',
  ]);
  const fixture = join(out, 'exercise-quorum-one-is-refused.json');
  const replayed = async (on: string) => (await tabletproof(['replay', fixture, '--target', on])).code;
  expect([await replayed(sound), await replayed(changed('quorum', declaring(design)))]).toEqual([0, 1]);
  expect(passes(memoryAdapter(profiles['documented-3.4']), JSON.parse(readFileSync(fixture, 'utf8')))).toBe(false);
});
