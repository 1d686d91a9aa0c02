import { readFileSync } from 'node:fs';
import { join } from 'node:path';
import { expect, onTestFinished, test, vi } from 'vitest';
import { memoryAdapter } from '../../adapters/memory.ts';
import { mutantNamed } from '../../adapters/mutants/catalog.ts';
import { secret } from '../../adapters/secrets/known.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { runCampaign } from '../../engine/index.ts';
import { checkReportForm } from '../../fixtures/schemas.ts';
import { profiles } from '../../model/profile.ts';
import { redactWrites } from '../../reports/redactor.ts';
import { planted } from '../../reports/testing/planted.ts';
import { SearchProgress } from '../progress.ts';
import type { OpenTarget } from '../targets/target.ts';
import { knowledgeOf } from './deviations.ts';
import { judge } from './judge.ts';
import { followFindings } from './liveFindings.ts';
import { publish } from './publish.ts';

secret('hush7');
const [found = expect.unreachable()] = (await planted('lagging-replica-read')).counterexamples;

test('a finding is told once, in two lines without secrets that steer nothing', () => {
  const told: string[] = [];
  const terminal = { write: (text: string) => told.push(text) };
  redactWrites(terminal);
  const clock = vi.spyOn(performance, 'now').mockReturnValue(26_000);
  onTestFinished(() => clock.mockRestore());
  const findings = followFindings({}, new SearchProgress(terminal, { startMs: 1_000 }));
  findings.onUnexcused({ ...found, message: '::error::hush7\n\u001b[2J' });
  findings.onUnexcused(found);
  expect(told).toEqual(['found after 25 s: a query misses an acknowledged write (DU-1)\n  : :error::*** [2J\n']);
});

test('the log is read for the step that failed, not for the end of its scenario', () => {
  const clock = vi.spyOn(Date, 'now').mockReturnValue(100_000);
  onTestFinished(() => clock.mockRestore());
  const exceptionsBetween = vi.fn(() => []);
  const findings = followFindings(
    { log: { file: 'frontend.log', exceptionsBetween } },
    new SearchProgress({ write: () => undefined }),
  );
  findings.onFailure(found);
  clock.mockReturnValue(160_000);
  findings.onUnexcused(found);
  expect(exceptionsBetween.mock.calls).toEqual([[80_000, 101_000]]);
});

test('the last exceptions before a finding, the log and the remarks are in every report', {
  tags: 'long',
}, async () => {
  const folder = tempFolder();
  const profile = profiles['documented-3.4'];
  const logs = [['Old', 'First', 'Second', 'Broken: <b>hush7\n\tat Tablet.java:7']];
  const target: OpenTarget = {
    adapter: memoryAdapter(profile, mutantNamed('unknown-quorum-becomes-majority'), 'faulty'),
    log: { file: 'frontend.log', exceptionsBetween: () => logs.pop() ?? ['Later'] },
    remarks: () => ['a plan was refused: hush7'],
    close: async () => undefined,
  };
  let printed = '';
  const stream = { write: (text: string) => (printed += text) };
  redactWrites(stream);
  const io = { stdout: stream, stderr: stream, env: {}, exitWith: () => undefined };
  const drawn = { profile, suite: ['replication'], seed: 1, runs: 40, length: 40, shrink: 50, bail: true } as const;
  const options = { ...drawn, format: 'table', out: join(folder, 'out') } as const;
  const named = { target: 'memory', profile: profile.name };
  const division = { isPart: false, run: runCampaign, finish: () => undefined };
  const knowledge = knowledgeOf(undefined, target.adapter.capabilities, new Date());
  const follower = {
    progress: new SearchProgress(stream),
    signal: new AbortController().signal,
    track: vi.fn(),
    save: vi.fn(),
  };
  const result = await judge(target, options, { division, knowledge, recorder: undefined, follower, startMs: 0 }, io);
  expect(await publish({ result, named }, options, io)).toBe(1);

  const [json = '', md = '', page = ''] = ['json', 'md', 'html'].map((ending) =>
    readFileSync(join(options.out, `report.${ending}`), 'utf8'),
  );
  expect(checkReportForm(JSON.parse(json))).not.toHaveProperty('flaws');
  expect(JSON.parse(json).counterexamples).toContainEqual(
    expect.objectContaining({ exceptions: ['First', 'Second', 'Broken: <b>***\nat Tablet.java:7'] }),
  );
  expect(printed).toMatch(/\n {2}logged .* First\n.*\nended early by --bail; 1 remark\n/s);
  for (const text of [json, md, page])
    expect(text).toMatch(/(?=.*frontend\.log)(?=.*a plan was refused).*Tablet\.java:7/s);
  expect(page).toContain('Broken: &#60;b&#62;');
  expect(printed + json + md + page).not.toContain('hush7');
});
