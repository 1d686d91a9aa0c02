import { mkdirSync, readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { beforeEach, describe, expect, test } from 'vitest';
import { memoryAdapter } from '../adapters/memory.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { executeFixture } from '../cli/executeFixture.ts';
import type { CampaignOptions, CampaignResult, Counterexample } from '../engine/index.ts';
import { findingKey, interimResult, runCampaign } from '../engine/index.ts';
import { testCampaign, testScenario } from '../engine/testing/index.ts';
import { parseStatement } from '../extensions/server/sql/index.ts';
import { readFixture, readReplayable } from '../fixtures/read.ts';
import { checkReportForm } from '../fixtures/schemas.ts';
import { profiles } from '../model/profile.ts';
import { type Rules, referenceRules } from '../model/replication/rules.ts';
import { distinctBy } from '../model/util/lists.ts';
import { propertiesOf } from '../properties/catalog.ts';
import { reportFiles, writeReport } from './folder.ts';
import { openReport } from './folders/report.ts';
import { foldersOf, reportOf } from './report.ts';

let folder = '';
beforeEach(() => {
  folder = tempFolder();
});

const profile = profiles['documented-3.4'];
const broken: Rules = { ...referenceRules, quorumSize: () => 1 };

describe('the report of a faulty system', () => {
  test('is made of valid documents, and each counterexample replays', { tags: 'long' }, async () => {
    const out = join(folder, 'out');
    writeReport(out, await judged(broken), true);
    const report = parsed(out, 'report.json');
    expect(checkReportForm(report)).toEqual({ value: report });
    expect(report).toMatchObject({ verdict: 'violates', complete: true, target: 'memory:broken', seed: 7 });
    const replayed = readdirSync(join(out, 'counterexamples')).map((name) => join(out, 'counterexamples', name));
    expect(replayed.length).toBeGreaterThan(1);
    for (const place of replayed) {
      const file = join(place, readdirSync(place).includes('law.json') ? 'law.json' : 'fixture.json');
      expect(await executeFixture(file, memoryAdapter(profile, { rules: broken }))).toMatchObject({ verdict: 'fail' });
      expect(await executeFixture(file)).toEqual({ verdict: 'pass', failures: [] });
    }
  });

  test('holds a fixture, a narrated trace, SQL and its target', { tags: 'long' }, async () => {
    const files = reportFiles(await judged(broken), true);
    const path = [...files.keys()].find((name) => name.endsWith('fixture.json'))?.replace('fixture.json', '') ?? '';
    expect(files.get(`${path}trace.md`)).toMatch(/^1\. create table t\d \(.*\d replica/m);
    expect(files.get(`${path}target.json`)).toContain('"target": "memory:broken"');
    const sql = files.get(`${path}transcript.sql`) ?? '';
    const statements = sql.split('\n').filter((line) => line !== '' && !line.startsWith('--'));
    expect(statements.length).toBeGreaterThan(2);
    expect(statements[0]).toMatch(/^CALL chaos\.use_cluster\('transcript', '\{"backends":/);
    for (const statement of statements) expect(parseStatement(statement, [])).toMatchObject({ ok: true });
  });

  test('has the same bytes for the same seed', { tags: 'long' }, async () => {
    const again = await runCampaign(campaign(broken));
    expect([...reportFiles(again, true)]).toEqual([...reportFiles(await judged(broken), true)]);
  });

  test('holds nothing that a test runner collects, and no permission to destroy', { tags: 'long' }, async () => {
    const files = reportFiles({ ...(await judged(broken)), target: 'mysql://root@h:9030/' }, true);
    expect([...files.keys()].filter((name) => /\.[cm]?[jt]s$/.test(name))).toEqual([]);
    expect([...files.values()].filter((text) => /allowDestructive|--target .*--allow-destructive/.test(text))).toEqual(
      [],
    );
  });
});

describe('a report in the place of an earlier one', () => {
  const found = (out: string, place: string) => readdirSync(join(out, place)).sort();

  test('keeps what that has found, once', async () => {
    const out = join(folder, 'out');
    writeReport(out, await judged(broken), true);
    const names = found(out, 'counterexamples');
    const fixture = readFileSync(join(out, 'counterexamples', 'WQ-3', 'fixture.json'), 'utf8');
    writeReport(out, await judged(referenceRules), true);
    expect(readdirSync(out).sort()).toEqual(['.tabletproof-report-files', 'earlier', 'report.json', 'report.md']);
    const kept = found(out, 'earlier');
    expect(kept.map((name) => name.replace(/-[0-9a-f]{12}$/, ''))).toEqual(names);
    const nth = names.indexOf('WQ-3');
    expect(readFileSync(join(out, 'earlier', kept[nth] ?? '', 'fixture.json'), 'utf8')).toBe(fixture);
    expect(readFileSync(join(out, 'report.md'), 'utf8')).toContain(`found ${names.length} other counterexamples`);
    writeReport(out, await judged(referenceRules), true);
    expect(found(out, 'earlier')).toEqual(kept);
    writeReport(out, await judged(broken), true);
    expect(found(out, 'counterexamples')).toEqual(names);
    expect(readdirSync(out).sort()).toEqual([
      '.tabletproof-report-files',
      'counterexamples',
      'report.json',
      'report.md',
    ]);
    expect(readdirSync(folder)).toEqual(['out']);
  });

  test('does not keep its own unfinished findings, unless its run was killed', async () => {
    const out = join(folder, 'out');
    const result = await judged(broken);
    const unfinished = { ...result, counterexamples: [{ ...hostile, message: 'not shortened yet' }] };
    writeReport(out, unfinished, false);
    writeReport(out, result, true);
    expect(readdirSync(out)).not.toContain('earlier');
    writeReport(out, unfinished, false);
    expect(found(out, 'earlier')).toHaveLength(result.counterexamples.length);
    using _nextRun = openReport(out);
    writeReport(out, result, true);
    expect(found(out, 'earlier')).toEqual([expect.stringMatching(/^WQ-3-/)]);
  });

  test('is refused before the run when too much is kept, and says what to do', { tags: 'long' }, () => {
    const out = join(folder, 'out');
    for (let nth = 0; nth < 1_000; nth += 1) mkdirSync(join(out, 'earlier', `SL-4-${nth}`), { recursive: true });
    expect(() => openReport(out)).toThrow(/earlier: it keeps 1000 counterexamples of earlier runs. Move or delete/);
  });
});

describe('while the campaign runs', () => {
  test('what was found is a valid report that says it is not complete', { tags: 'long' }, async () => {
    const options = campaign(broken);
    const out = join(folder, 'out');
    let counterexamples: readonly Counterexample[] = [];
    await runCampaign({
      ...options,
      onCounterexample: (counterexample) => {
        counterexamples = distinctBy([counterexample, ...counterexamples], findingKey);
        writeReport(out, interimResult(options, { runs: 3, commands: 9, counterexamples }), false);
        const report = parsed(out, 'report.json');
        expect(checkReportForm(report)).toEqual({ value: report });
        expect(report).toMatchObject({ verdict: 'violates', complete: false, runs: 3 });
      },
    });
    expect(counterexamples.length).toBeGreaterThan(0);
    expect(readdirSync(join(out, 'counterexamples'))).toHaveLength(counterexamples.length);
  });
});

describe('what a target says is untrusted', () => {
  const evil = '</td><script>x</script>\n# Owned\n| `a` | \u001b[2J\u202e [x](http://evil)';
  const result: CampaignResult = {
    verdict: 'violates',
    target: evil,
    profile: profile.name,
    seed: 1,
    runs: 1,
    commands: 1,
    properties: propertiesOf(['replication'])
      .slice(0, 1)
      .map((property) => ({
        id: property.id,
        title: property.title,
        clauses: property.clauses,
        level: property.level,
        suite: property.suite,
        verdict: 'fail',
        exercised: 1,
        reason: evil,
      })),
    counterexamples: [{ ...hostile, message: evil, kind: evil }],
    interrupted: { fault: 'nonsense', message: evil },
  };

  test.each([...reportFiles(result, true)].filter(([name]) => !name.endsWith('.json')))('in %s', (name, text) => {
    expect(text.replaceAll('\n', '')).not.toMatch(/[\p{Cc}\p{Cf}]/u);
    if (!name.endsWith('.md')) return;
    expect(text).not.toMatch(/<\/?(td|script)/);
    expect(text).not.toMatch(/^# Owned/m);
    expect(text).not.toMatch(/[^\\]\]\(http:/);
  });

  test('and does not break the documents', () => {
    const out = join(folder, 'out');
    writeReport(out, result, true);
    const report = parsed(out, 'report.json');
    expect(checkReportForm(report)).toEqual({ value: report });
    expect(readdirSync(join(out, 'counterexamples'))).toEqual(['WQ-3']);
    expect(readFixture(join(out, 'counterexamples', 'WQ-3', 'fixture.json')).properties).toEqual(['WQ-3']);
  });
});

test('several ways in which one property broke have folders of their own', () => {
  const kinds = ['below quorum', 'below  quorum', 'other'];
  expect(foldersOf(kinds.map((kind) => ({ ...hostile, kind })))).toEqual([
    'counterexamples/WQ-3',
    'counterexamples/WQ-3-below-quorum',
    'counterexamples/WQ-3-other',
  ]);
  expect(new Set(foldersOf([hostile, hostile, hostile, hostile])).size).toBe(4);
  expect(foldersOf([{ ...hostile, property: '../..' }])).toEqual(['counterexamples/unnamed']);
});

test('a law that broke is kept with its answers', async () => {
  const result = await judged(broken);
  const laws = result.counterexamples.filter(({ evidence }) => evidence.form === 'law');
  expect(laws.length).toBeGreaterThan(0);
  const out = join(folder, 'out');
  const { counterexamples } = writeReport(out, result, true);
  const listed = counterexamples.find(({ path }) => path.endsWith('law.json'));
  expect(readReplayable(join(out, listed?.path ?? ''))).toMatchObject({ form: 'law', law: { mutant: 'broken' } });
  expect(listed?.commands).toBe(0);
});

test('an interruption is told', () => {
  const report = reportOf({ ...emptyResult(), interrupted: { fault: 'timeout', message: 'x'.repeat(50_000) } }, true);
  expect(report.interrupted?.message.length).toBeLessThan(25_000);
  expect(checkReportForm(report)).toEqual({ value: report });
});

const hostile: Counterexample = {
  property: 'WQ-3',
  clauses: ['R03'],
  kind: 'below quorum',
  message: 'a message',
  evidence: {
    form: 'scenario',
    scenario: testScenario([{ do: 'query', table: 'nowhere' }], {
      topology: { backends: [{ name: 'b1', disks: [{ medium: 'SSD', totalBytes: 10 }] }] },
    }),
    trace: [
      {
        command: { do: 'query', table: 'nowhere' },
        outcome: { kind: 'refused', message: '<script>\n# Owned' },
        nowMs: 1_000,
        changes: ['<b>\u001b[2J'],
      },
    ],
  },
  foundCommands: 20,
  foundRun: 3,
  shrinkExecutions: 100,
};

function campaign(rules: Rules): CampaignOptions {
  return testCampaign({
    adapter: memoryAdapter(profile, { rules }, 'memory:broken'),
    properties: propertiesOf(['replication']).filter(({ clauses }) => clauses.includes('R03')),
    seed: 7,
    runs: 5,
    length: 40,
    shrinkExecutions: 200,
  });
}

const results = new Map<Rules, Promise<CampaignResult>>();

/** The same campaign gives the same result, so that it runs once for all tests. */
function judged(rules: Rules): Promise<CampaignResult> {
  const result = results.get(rules) ?? runCampaign(campaign(rules));
  results.set(rules, result);
  return result;
}

function emptyResult(): CampaignResult {
  const scope = { target: 'memory', profile: 'documented-3.4', seed: 1, runs: 0, commands: 0 };
  return { verdict: 'unknown', ...scope, properties: [], counterexamples: [] };
}

function parsed(...path: readonly string[]): unknown {
  return JSON.parse(readFileSync(join(...path), 'utf8'));
}
