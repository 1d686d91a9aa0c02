/** Histories in a report, and their check without the system. */

import { existsSync, readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { gzipSync } from 'node:zlib';
import { beforeAll, describe, expect, test } from 'vitest';
import { tempFolder } from '../../../adapters/testing/cleanup.ts';
import { tabletproof } from '../../../cli/testing/judging.ts';
import { subjectResults } from '../../../engine/index.ts';
import { eachLine } from '../../../fixtures/lines.ts';
import { caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { findingText } from '../../../reports/cases/text.ts';
import { caseDocument } from '../../../reports/cases/view.ts';
import { writeDocument } from '../../../reports/document/folder.ts';
import type { Report } from '../../../reports/report.ts';
import { HistoryFiles } from '../history/files.ts';
import type { OpenSystem } from '../scenarios/driver.ts';
import type { Replicated } from '../stores/driver/store.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { memoryBackups } from '../testing/memoryBackups.ts';
import { type ClusterFlaw, memoryCluster } from '../testing/memoryCluster.ts';
import { MemoryShards } from '../testing/memoryShards.ts';
import { forgetting } from '../testing/singleNode.ts';
import { checkHistory, type SystemOptions, searchSystem } from './checkSystem.ts';
import { reporting } from './reporting.ts';

const textIn = (...path: readonly string[]): string => readFileSync(join(...path), 'utf8');
const [sound, lossy] = [() => forgetting(() => false), () => forgetting(() => true)];
const durability = { properties: ['DU-1'], bail: true };

async function reported(open: OpenSystem, options: SystemOptions = durability, out = tempFolder()) {
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { runs: 1, ...options, out }));
  const report = caseReport(reporting, caseRecord(reporting, target, result, { target: 'system:a.ts', seed }), {
    out,
    complete: true,
  });
  writeDocument(caseDocument(report));
  return report;
}

function fileOf(content: string | Buffer, name = 'h.jsonl'): string {
  const path = join(tempFolder(), name);
  writeFileSync(path, content);
  return path;
}

const certify = (path: string, out = tempFolder()) =>
  tabletproof(['certify', '--target', `recording:${path}`, '--out', out, '--verbose']);

function flawedOnce(...flaws: ClusterFlaw[]): OpenSystem {
  return () => memoryCluster(...flaws.splice(0));
}

test('lost writes in an older run of selected scenarios, which has not checked DU-1, leave no verdict', async () => {
  async function verdictOn(open: OpenSystem) {
    const { out } = await reported(open, { scenarios: ['too many nodes crash'], runs: 0, shrinkExecutions: 0 });
    const [header = '', ...events] = textIn(out, 'histories/1.jsonl').split('\n');
    const older = events.map((line) => line.replace(/,"(obstacle|violated)":"[^"]*"/g, ''));
    return checkHistory(fileOf([header.replace('"DU-1",', ''), ...older].join('\n')));
  }
  expect((await verdictOn(lossy)).interrupted?.message).toContain('shows lost writes');
  expect((await verdictOn(sound)).verdict).toBe('conforms');
});

test.each<[string, OpenSystem, SystemOptions, string]>([
  ['a replicated store', () => memoryCluster(), { jobs: 2 }, 'conforms'],
  ['a sharded store', () => new MemoryShards(), {}, 'conforms'],
  ['a backup job', () => memoryBackups(), {}, 'conforms'],
  [
    'a second system that cannot be opened',
    (size) => (size === undefined ? { ...sound(), clusterSizes: [3] } : Promise.reject(new Error('no port'))),
    { ...durability, runs: 8 },
    'unknown',
  ],
  [
    'a driver whose readNode never works',
    () => ({ ...sound(), readNode: () => Promise.reject(new Error('no table')) }),
    durability,
    'unknown',
  ],
  ['a loss', lossy, durability, 'violates'],
  [
    'a deadline that is missed again',
    () => memoryCluster('needs all nodes'),
    { properties: ['WQ-12'], bail: true },
    'violates',
  ],
  ['a deadline that is missed once', flawedOnce('needs the log'), { properties: ['SC-24'] }, 'conforms'],
  [
    'a driver that cannot close',
    () => ({ ...sound(), close: () => Promise.reject(new Error('busy')) }),
    durability,
    'unknown',
  ],
])('the histories of %s give the result of their run', async (_, open, options, verdict) => {
  const live = await reported(open, options);
  const again = await checkHistory(live.out);
  const { totals, exercised, findings } = live.record.result;
  expect([live.verdict, again.verdict]).toEqual([verdict, verdict]);
  expect(again).toMatchObject({
    caught: live.claims.map(({ bug }) => bug),
    notTried: live.notTried,
    exercised,
    totals,
  });
  expect(again.findings).toMatchObject(
    findings.map(({ status, failure: { kind } }) => ({ status, failure: { kind } })),
  );
});

test('a certificate counts what the driver was asked, and every format says what was not tried', async () => {
  const answers: string[] = [];
  const system = sound();
  const write = (id: string) => {
    const writing = system.write(id);
    writing.then(
      (answer) => answers.push(answer),
      () => answers.push('threw'),
    );
    return writing;
  };
  const { out, record, claims } = await reported(() => ({ ...system, write }), {
    properties: ['DU-1', 'WQ-13'],
    runs: 0,
  });
  const acknowledged = answers.filter((each) => each === 'ok').length;
  expect(record.result.totals).toMatchObject({ attempted: answers.length, acknowledged, lost: 0 });
  expect(record.result.totals?.errors).toContainEqual({
    name: 'write(): cannot store <…>',
    count: answers.length - acknowledged,
  });
  expect(claims.length).toBeGreaterThan(0);
  for (const { evidence } of claims) expect(evidence[0]).toMatchObject({ file: 'histories/1.jsonl' });
  for (const text of [...['html', 'md', 'json'].map((each) => textIn(out, `report.${each}`)), (await certify(out)).out])
    for (const said of ['power loss', 'outages longer than the', 'single 1.0']) expect(text).toContain(said);
  expect(textIn(out, 'report.html')).not.toContain('<down>');
  expect((await tabletproof(['validate', join(out, 'report.json'), join(out, 'histories/1.jsonl')])).code).toBe(0);
});

test('a lost write is shown from its acknowledgement to the read, and its history outlives the next run', async () => {
  const { out, findings } = await reported(lossy);
  const [text = ''] = findings.map(findingText);
  const [, line] = /1\.jsonl:(\d+) .*write\(w1\) is acknowledged\n.*a: crashed\n(?:.*\n)*.*lacks w1/.exec(text) ?? [];
  expect(textIn(out, 'histories/1.jsonl').split('\n')[Number(line) - 1]).toContain('"value":"ok"');
  const lost = textIn(out, 'counterexamples/DU-1/lost.txt').trim().split('\n');
  expect(text).toContain(`${lost.length} acknowledged writes`);
  expect((await certify(join(out, 'histories/2.jsonl'), out)).code).toBe(1);
  expect(readdirSync(join(out, 'histories'))).toEqual(['1.jsonl', '2.jsonl', '3.jsonl']);
  await reported(sound, { ...durability, runs: 0 }, out);
  expect(readdirSync(join(out, 'histories'))).toEqual(['1.jsonl']);
  const [earlier = ''] = readdirSync(join(out, 'earlier'));
  expect((await checkHistory(join(out, 'earlier', earlier, 'history.jsonl'))).verdict).toBe('violates');
});

test('a password in the names of nodes reaches no file, and the driver still gets its own names', async () => {
  const url = 'redis://app:hunter2secret@127.0.0.1/a';
  const asked = new Set<string>();
  const { out, verdict } = await reported(() => {
    const store = lossy();
    const stop = (node: string) => store.stop(node).then(() => asked.add(node));
    return { ...store, nodes: [url], fixedLeader: url, stop };
  });
  expect([verdict, [...asked]]).toEqual(['violates', [url]]);
  const files = readdirSync(out, { recursive: true, encoding: 'utf8' }).filter((name) => name.includes('.'));
  expect(files.filter((name) => textIn(out, name).includes('hunter2'))).toEqual([]);
  expect(textIn(out, 'report.md')).toContain('127.0.0.1/a');
});

test('a subject that was not selected does not pass', async () => {
  const { result } = await reported(() => memoryCluster('counts connections'), { suites: ['clones'], runs: 0 });
  expect(subjectResults(result).map(({ subject, verdict }) => `${subject}: ${verdict}`)).toEqual([
    'quorum: not checked',
    'clones: pass',
  ]);
});

test('a fault that the driver offers is not tried until a scenario has it', async () => {
  const untried = async (open: OpenSystem<Replicated>) => {
    const { notTried } = await reported(
      async () => ({ ...(await open()), cutPower: async () => 'cut', syncDisks: async () => {} }),
      { ...durability, shrinkExecutions: 0 },
    );
    return notTried.filter((line) => line.startsWith('power loss') && !line.includes('together with'));
  };
  expect([await untried(lossy), await untried(sound)]).toEqual([
    [expect.stringContaining('in no scenario that ran')],
    [],
  ]);
});

test('the last line of an unknown run begins with its cause', async () => {
  expect((await reported(sound, {})).verdictLine).toMatch(
    /^unknown: add freeze to the driver; no verdict on "an acknowledged write is on a quorum/,
  );
  expect((await reported(sound, { ...durability, timeLimitMs: 10 })).verdictLine).toMatch(
    /^unknown: out of time after \d of 3 scenarios/,
  );
});

test('merge takes over the histories of all shards', async () => {
  const source = JSON.stringify(join(process.cwd(), 'extensions/systems/testing/singleNode.ts'));
  const driver = fileOf(
    `import { forgetting } from ${source}; export default () => forgetting(() => false);`,
    'driver.ts',
  );
  const [parts, out] = [tempFolder(), tempFolder()];
  const options = ['--target', `system:${driver}`, '--property', 'DU-1', '--runs', '2', '--length', '1'];
  for (const nth of ['1', '2'])
    await tabletproof(['certify', ...options, '--shard', `${nth}/2`, '--jobs', nth, '--out', join(parts, nth)]);
  expect(await tabletproof(['merge', parts, '--out', out])).toMatchObject({ code: 0 });
  const { recorded }: Report = JSON.parse(textIn(out, 'report.json'));
  expect(recorded?.histories).toEqual(expect.arrayContaining(['histories/shard1-1.jsonl', 'histories/shard2-1.jsonl']));
  // The report leaves out the pairs that have met only by chance.
  const totals = { ...recorded?.totals, pairs: expect.arrayContaining([...(recorded?.totals.pairs ?? [])]) };
  expect(await checkHistory(out)).toMatchObject({ verdict: 'conforms', runs: 2, totals });
});

describe('a stored history', () => {
  let text = '';
  const edited = (edit: (lines: string[]) => readonly string[]): string => edit(text.split('\n')).join('\n');
  beforeAll(async () => {
    text = textIn((await reported(sound)).out, 'histories/1.jsonl');
  });

  test('may be gzipped, or saved on Windows', async () => {
    const windows = `\ufeff${text.replaceAll('\n', '\r\n')}\r\n`;
    for (const content of [gzipSync(text), windows, Buffer.from(windows, 'utf16le'), text.trim()])
      expect(await certify(fileOf(content))).toMatchObject({ code: 0 });
  });

  test.each<[string, (lines: string[]) => readonly string[]]>([
    [':5:1: this line is no JSON', (lines) => lines.with(4, '{"atMs')],
    [':5:1: this line is empty', (lines) => lines.toSpliced(4, 0, '')],
    [':1:1: the first event is not "opened"', (lines) => lines.slice(1)],
    [':2:1: line 2 is no call', (lines) => lines.toSpliced(1, 1)],
    [':1:1: version', (lines) => lines.map((each) => each.replace('"version":1', '"version":2'))],
    ['lines were removed or added', (lines) => lines.toSpliced(-4, 1)],
    ['an event follows "closed"', (lines) => [...lines.slice(0, -1), ...lines]],
  ])('is refused with "%s"', async (message, edit) => {
    expect(await certify(fileOf(edited(edit)))).toMatchObject({ code: 65, err: expect.stringContaining(message) });
  });

  test('that is cut off does not conform, but still shows its loss', async () => {
    for (const content of [edited((lines) => lines.slice(0, -2)), text.slice(0, -9), gzipSync(text).subarray(0, -40)]) {
      expect(await certify(fileOf(content))).toMatchObject({
        code: 2,
        out: expect.stringMatching(/:\d+:1: the history is cut off/),
      });
      expect((await tabletproof(['validate', fileOf(content)])).code).toBe(65);
    }
    const loss = textIn((await reported(lossy)).out, 'histories/1.jsonl');
    expect((await certify(fileOf(loss.slice(0, loss.lastIndexOf('"ended"'))))).code).toBe(1);
  });

  test('is refused beyond a limit', async () => {
    const limits = { lines: 1e6, lineLength: 1e6, length: 1e9 };
    await expect(eachLine(fileOf(text), { ...limits, lines: 9 }, () => {})).rejects.toThrow(
      ':10:1: the file is too large',
    );
    await expect(eachLine(fileOf(gzipSync('x'.repeat(2e6))), limits, () => {})).rejects.toThrow(
      ':1:1: the line is too large',
    );
  });
});

test('a long run removes the oldest histories that show nothing new', () => {
  const out = tempFolder();
  const files = new HistoryFiles({ out }, 60);
  const names = ['x', 'x', 'y', 'x', 'x', 'y'].map((shown) => {
    const name = files.begin();
    files.keepFirst(name, [shown]);
    files.append(name, { atMs: 0, type: 'closed' });
    return name;
  });
  expect(names.map((name) => existsSync(join(out, name)))).toEqual([true, false, true, false, true, true]);
});

test('a history that cannot be stored leaves the verdict unknown', async () => {
  const { result } = await inFakeTime(() => searchSystem(sound, { ...durability, out: fileOf('no folder') }));
  expect(result.interrupted?.message).toContain('a history could not be stored');
});
