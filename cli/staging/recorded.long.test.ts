import { execFileSync } from 'node:child_process';
import { readdirSync, readFileSync } from 'node:fs';
import { join } from 'node:path';
import { afterEach, beforeEach, expect, test, vi } from 'vitest';
import type { Rehearsal } from '../../extensions/cluster/staging/rehearsal.ts';
import { bugScriptOf } from '../../extensions/cluster/staging/reports/script.ts';
import { type Staging, stage } from '../../extensions/cluster/staging/stage.ts';
import { knownBugs } from '../../fixtures/bugs.ts';
import { readFixture } from '../../fixtures/read.ts';
import { readRecordedLines } from '../../fixtures/runs/read.ts';
import { allProperties } from '../../properties/catalog.ts';
import { missingFor } from '../../properties/questions/index.ts';
import { replayingAdapter } from '../../reports/recordings/runs/adapter.ts';

const root = join(import.meta.dirname, '../..');
const folder = join(root, 'fixtures/staged');
const names = readdirSync(folder).filter((name) => !name.includes('.'));
const listed = knownBugs().flatMap(({ fixtures }) => fixtures);

beforeEach(() => void vi.useFakeTimers());
afterEach(() => void vi.useRealTimers());

/** Stages a fixture on the recording of a real cluster. */
async function restaged(name: string, path: string): Promise<Staging> {
  const recording = readRecordedLines(join(folder, name, 'recording.jsonl.gz'));
  if (recording.form !== 'campaign') return expect.fail('it holds no scenario');
  const rehearsal: Rehearsal = JSON.parse(readFileSync(join(folder, name, 'rehearsal.json'), 'utf8'));
  const [fixture, adapter] = [readFixture(join(root, path)), replayingAdapter(recording)];
  const properties = allProperties.filter(
    (each) => fixture.properties.includes(each.id) && missingFor(each, adapter).length === 0,
  );
  const staging = stage(adapter, fixture.scenario, { properties, profile: recording.profile }, rehearsal);
  return (await Promise.all([staging, vi.runAllTimersAsync()]))[0];
}

test.for(names.filter((name) => !name.endsWith('-control')))(
  '%s has the result that the manual gives',
  async (name) => {
    const { result, run } = await restaged(name, `examples/found/${name}.json`);

    expect(result === 'reproduced' ? run?.harm.level : result).toBe(
      listed.find((each) => each.name === name)?.onCluster,
    );
    const script = run && bugScriptOf(run);
    if (typeof script === 'object') execFileSync('bash', ['-n'], { input: script.text });
  },
);

test.for(names.filter((name) => name.endsWith('-control')))('%s passes', async (name) => {
  expect(await restaged(name, `fixtures/controls/${name.replace(/-control$/, '')}.json`)).toMatchObject({
    result: 'not reproduced',
    failures: [],
    run: { harm: { level: 'healed' } },
  });
});
