import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, test } from 'vitest';
import type { AsyncAdapter, Capability } from '../adapters/adapter.ts';
import { memoryAdapter } from '../adapters/memory.ts';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { inspectedAdapter, lockCycle, nullPointer, upon } from '../adapters/testing/inspected.ts';
import { mergeShards, resultOf, runCampaign, runJob } from '../engine/index.ts';
import { recordBase } from '../extensions/compare/bases.ts';
import { compareBuilds } from '../extensions/compare/compare.ts';
import { writeComparison } from '../extensions/compare/reports/folder.ts';
import { readRecordedBase, writeRecordedBase } from '../extensions/compare/reports/recordedBase.ts';
import type { Fixture } from '../fixtures/documents.ts';
import { checkTally } from '../fixtures/parts/checks.ts';
import { readFixture } from '../fixtures/read.ts';
import { createRecordingFile } from '../fixtures/runs/file.ts';
import { readRecordedLines } from '../fixtures/runs/read.ts';
import { plainCluster } from '../model/plainCluster.ts';
import { profiles } from '../model/profile.ts';
import type { Command } from '../model/scenario.ts';
import { incidentProperties as properties } from '../properties/incidents.ts';
import { campaignDocument } from '../reports/campaign/document.ts';
import { writeDocument } from '../reports/document/folder.ts';
import { findingsOf } from '../reports/findings.ts';
import { replayingAdapter } from '../reports/recordings/runs/adapter.ts';
import { recordedAdapter } from '../reports/recordings/runs/record.ts';
import { reporterFiles } from '../reports/reporters.ts';
import { campaignView } from '../reports/testing/rendered.ts';
import { executeFixture } from './executeFixture.ts';
import { replay } from './library.ts';
import { saveFailure } from './saveFailure.ts';
import { tabletproof } from './testing/judging.ts';

const folder = tempFolder();
const read = (...path: string[]): string => readFileSync(join(folder, ...path), 'utf8');

const profile = profiles['documented-3.4'];
const search = { suites: ['replication'], seed: 1, runs: 2, length: 12, shrinkExecutions: 30 } as const;
const [sound, faulty] = [
  inspectedAdapter(upon('advance', lockCycle)),
  inspectedAdapter(upon('advance', nullPointer, lockCycle)),
];
const wait: Command = { do: 'advance', seconds: 1 };
const pause: Command = { do: 'pause', method: 'ReportHandler.sync', before: 'List.get', seconds: 1 };
const FRAME = 'ReportHandler.sync(ReportHandler.java:7)';

function fixtureOf(...commands: Command[]): Fixture {
  const scenario = { profile: profile.name, suite: 'replication', topology: plainCluster(3), commands, choices: [] };
  return {
    kind: 'tabletproof-fixture',
    version: 1,
    id: 'a',
    title: 'a',
    clauses: [],
    properties: ['EX-1'],
    scenario,
    expect: 'pass',
  };
}

function pausing(adapter: AsyncAdapter): AsyncAdapter {
  return { ...adapter, capabilities: new Set<Capability>([...adapter.capabilities, 'pause']) };
}

test('every report of a campaign has the stacks, and its fixture tells the faulty target from the sound one', {
  tags: 'long',
}, async () => {
  const result = await runCampaign({ ...search, adapter: faulty, profile, properties, timeLimitMs: undefined });
  const out = join(folder, 'report');
  const findings = findingsOf(result, { out, named: undefined, complete: true });
  writeDocument(
    campaignDocument(findings),
    await reporterFiles(['html', 'junit', 'sarif'], campaignView(findings), { root: '.', version: '1' }),
  );
  const withCycles = ['report.json', 'report.md', 'report.html', 'junit.xml'];
  for (const name of [...withCycles, 'report.sarif', 'counterexamples/EX-1/bug-report.md'])
    expect(read('report', name), name).toContain(FRAME);
  for (const name of withCycles) expect(read('report', name), name).toMatch(/Bin\.java:1.*Database\.java:2/s);
  expect(read('report', 'report.html')).not.toContain('<init>');
  expect(await tabletproof(['validate', join(out, 'report.json')])).toMatchObject({ code: 0 });
  const path = join(out, 'counterexamples/EX-1/fixture.json');
  expect(await executeFixture(path, faulty)).toMatchObject({ verdict: 'fail' });
  expect(await executeFixture(path, sound)).toMatchObject({ verdict: 'pass', notes: [{ property: 'LK-4' }] });
});

test('so does every report of a comparison with a base from a file', { tags: 'long' }, async () => {
  writeRecordedBase(join(folder, 'base.gz'), await recordBase(sound, search));
  const result = await compareBuilds({ base: readRecordedBase(join(folder, 'base.gz')), target: faulty });
  expect(result.cycles).toBeUndefined();
  writeComparison(join(folder, 'compared'), result);
  for (const name of ['comparison.md', 'comparison.html', 'junit.xml']) {
    expect(read('compared', name), name).toContain(`Violation 1: ${nullPointer.kind}`);
    expect(read('compared', name), name).toContain(FRAME);
  }
  const path = join(folder, 'compared/changes/1/fixture.json');
  expect([await executeFixture(path, faulty), await executeFixture(path, sound)]).toMatchObject([
    { verdict: 'fail' },
    { verdict: 'pass' },
  ]);
});

test('a new cycle has a fixture, and an incident that was set aside has its stack on the page', {
  tags: 'long',
}, async () => {
  const base = inspectedAdapter(upon('advance', { ...nullPointer, kind: 'NullPointerException in Reports.compare' }));
  const out = join(folder, 'cycle');
  writeComparison(out, await compareBuilds({ ...search, base, target: faulty }));
  expect(read('cycle', 'comparison.html').split('Incidents that were set aside')[1]).toContain(FRAME);
  expect(await tabletproof(['validate', join(out, 'comparison.json')])).toMatchObject({ code: 0 });
  const path = join(out, 'changes/1/fixture.json');
  expect([await executeFixture(path, faulty), await executeFixture(path, base)]).toMatchObject([
    { verdict: 'fail' },
    { verdict: 'pass' },
  ]);
});

describe('a replay is no pass', () => {
  const unchecked: AsyncAdapter = {
    ...sound,
    open: async (topology) => ({
      ...(await sound.open(topology)),
      inspect: async () => ({ checked: ['leak'], incidents: [] }),
    }),
  };
  const lacking = pausing(
    inspectedAdapter(
      () => [],
      () => ({ kind: 'refused', message: 'no such method' }),
    ),
  );
  const compared = { keeps: [{ property: 'EX-1', kind: nullPointer.kind }], shows: [] };

  test.each([
    ['on a target that is not watched', memoryAdapter(profile), fixtureOf(wait), 'on a stepped frontend'],
    ['where the check did not run', unchecked, fixtureOf(wait), 'did not run'],
    ['on a build that lacks the point', lacking, fixtureOf(pause), 'no such method'],
    ['nor is that of a comparison', lacking, { ...fixtureOf(pause), compared }, 'no such method'],
  ])('%s', async (_, adapter, fixture, reason) => {
    expect(await replay(fixture, adapter, properties, profile)).toMatchObject({
      verdict: 'unknown',
      reason: expect.stringContaining(reason),
    });
  });
});

test('a recording gives the incidents again', async () => {
  const [path, fixture] = [join(folder, 'run.jsonl.gz'), fixtureOf({ do: 'heal' }, wait, wait)];
  const { write, end } = createRecordingFile(path);
  write({
    kind: 'tabletproof-recording',
    version: 1,
    kit: '1',
    target: 'a',
    profile: profile.name,
    suites: [],
    seed: 1,
    startedAt: '',
  });
  write({ capabilities: [...faulty.capabilities], inForce: {} });
  await replay(fixture, recordedAdapter(faulty, write), properties, profile);
  end();
  const recording = readRecordedLines(path);
  const adapter = recording.form === 'campaign' ? replayingAdapter(recording) : expect.unreachable();
  expect((await replay(fixture, adapter, properties, profile)).failures).toMatchObject([
    { index: 1, stacks: nullPointer.stacks },
  ]);
});

test('--save writes the shrunk fixture, and a bug report that tells the pause as a breakpoint', async () => {
  const adapter = pausing(inspectedAdapter(upon('pause', nullPointer)));
  const fixture = fixtureOf(wait, pause, wait);
  const { failures } = await replay(fixture, adapter, properties, profile);
  const save = (failure: string) =>
    saveFailure(
      { form: 'fixture', fixture },
      failures,
      { adapter, properties, profile },
      { save: join(folder, 'bug'), failure },
    );
  await expect(save('LK-3')).rejects.toThrow(nullPointer.kind);
  await save('NullPointer');
  expect(readFixture(join(folder, 'bug.json')).scenario.commands).toEqual([pause]);
  expect(read('bug.json')).not.toContain('/fe');
  for (const part of [
    'CREATE DATABASE d;',
    'set a breakpoint in ReportHandler.sync',
    FRAME,
    'Healed',
    'main-0000000',
    'heartbeat_timeout_second',
  ])
    expect(read('bug.bug-report.md')).toContain(part);
});

test('spec knows these properties, and --property refuses them on another target', { tags: 'long' }, async () => {
  expect((await tabletproof(['spec', 'lk-3'])).out).toContain('needs: inspection');
  expect(await tabletproof(['certify', '--property', 'EX-1,WQ-3', '--out', join(folder, 'none')])).toMatchObject({
    code: 64,
    err: expect.stringContaining('EX-1 is checked inside a stepped frontend'),
  });
});

test.each<Command>([
  pause,
  { do: 'monitor', group: 'proc' },
  { do: 'statement', sql: 'CREATE DATABASE g_db' },
  { do: 'unmodelled', action: 'cleanQueue' },
])('a finding that needs $do is reported and promoted', async (command) => {
  const adapter = {
    ...inspectedAdapter(upon(command.do, nullPointer)),
    capabilities: new Set([...sound.capabilities, command.do]),
  };
  const earlier = [{ property: 'EX-1', scenario: fixtureOf(command).scenario }];
  const result = await runCampaign({
    ...search,
    runs: 0,
    earlier,
    adapter,
    profile,
    properties,
    timeLimitMs: undefined,
  });
  const out = join(folder, command.do);
  writeDocument(campaignDocument(findingsOf(result, { out, named: undefined, complete: true })));
  expect(read(command.do, 'counterexamples/EX-1/transcript.sql')).toContain('only on a stepped frontend');
  expect(await tabletproof(['promote', 'EX-1', '--from', out, '--to', join(folder, 'kept')])).toMatchObject({
    code: 0,
  });
});

test('stacks and notes outlast the file of a shard', async () => {
  const options = { ...search, adapter: faulty, profile, properties, timeLimitMs: undefined };
  const { counterexamples, setAside = [] } = await runCampaign(options);
  const tally = {
    ...(await runJob(options, { do: 'scenarios', first: 1, last: 2 })),
    counterexamples: [...counterexamples, ...setAside],
  };
  const stored = checkTally(JSON.parse(JSON.stringify(tally)));
  const merged = resultOf(options, mergeShards(['value' in stored ? stored.value : expect.unreachable()]));
  expect(merged.counterexamples).toMatchObject([
    { stacks: nullPointer.stacks, transcript: { version: 'main-0000000' } },
  ]);
  expect(merged.properties.flatMap(({ notes = [] }) => notes)).toMatchObject([{ stacks: lockCycle.stacks }]);
});
