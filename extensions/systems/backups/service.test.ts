/** The checks that only the backup service of a compose file has, on a job in memory. */

import { expect, test } from 'vitest';
import { gapsIn } from '../../../reports/cases/figures.ts';
import { gapLines } from '../../../reports/cases/firstScreen.ts';
import { caseRecord } from '../../../reports/cases/record.ts';
import { caseReport } from '../../../reports/cases/report.ts';
import { searchSystem } from '../runner/checkSystem.ts';
import { reporting } from '../runner/reporting.ts';
import { inFakeTime } from '../testing/fakeTime.ts';
import { memoryBackups, type Trait } from '../testing/memoryBackups.ts';
import { check, complaints } from '../testing/verdicts.ts';
import type { Backups, ComparedSnapshot } from './driver.ts';

const options = { scenarios: ['stays for keepDays'], shrinkExecutions: 0 };

function service(...traits: readonly Trait[]): Backups {
  return { ...memoryBackups('controlled', 'keeps a week', ...traits), service: 'backup' };
}

function undated(job: Backups): Backups {
  return { ...job, list: async () => (await job.list()).map((snapshot) => ({ ...snapshot, isUndated: true })) };
}

test('a backup must stay for keepDays', async () => {
  const sound = await check(() => service(), options);
  expect([sound.verdict, sound.goals.map(({ obstacle }) => obstacle)]).toEqual(['conforms', [undefined]]);
  const hasty = await check(() => service('expires too early'), options);
  expect(complaints(hasty)[0]).toContain('before it was 7 days old');
});

test('a job that cannot tell the age of its backups is not accused, and its keepDays gets no verdict', async () => {
  const { verdict, findings, goals } = await check(() => undated(service('expires too early')), options);
  expect([verdict, findings, goals[0]?.obstacle]).toEqual([
    'unknown',
    [],
    expect.stringContaining('not seen to follow the days'),
  ]);
});

test('the first screen names the data that no backup covers', async () => {
  const open = () => ({ ...service(), withoutBackup: ['the data of queue'] });
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, options));
  const record = caseRecord(reporting, target, result, { target: 'system:job', seed });
  const report = caseReport(reporting, record, { out: '', complete: true });
  expect(gapLines(report)).toContain('No backup in the compose file covers: the data of queue.');
});

test('the first screen names a fault that was skipped', async () => {
  const open = () => ({ ...service(), without: { power: 'no loop devices' } });
  const { target, result } = await inFakeTime(() => searchSystem(open, options));
  expect(gapsIn(target, result)).toContain('the fault "power" of the backup (no loop devices)');
});

test.each([
  ['conforms', service],
  ['violates', () => service('expires too early')],
])('the skipped power loss of a job that writes to a bucket is named if the job %s', async (verdict, job) => {
  const open = (): Backups => ({
    ...job(),
    faults: ['power'],
    crashDisk: async () => ({ states: 0, hasNoDisk: true, text: 'the backups go to a bucket' }),
  });
  const scenarios = ['stays for keepDays', 'the power fails'];
  const { target, result, seed } = await inFakeTime(() => searchSystem(open, { ...options, scenarios }));
  const record = caseRecord(reporting, target, result, { target: 'system:job', seed });
  const report = caseReport(reporting, record, { out: '', complete: true });
  expect(report.verdict).toBe(verdict);
  expect(gapLines(report)).toContain('Skipped: "the power fails after a backup" (the backups go to a bucket).');
});

/** A job with files, whose backup in a run with uploads is as `flaw` says. */
function withUploads(flaw: Partial<ComparedSnapshot> = {}, more: Partial<Backups> = {}): Backups {
  const job = { ...memoryBackups('controlled'), service: 'backup' };
  let flawedVersion: number | undefined;
  return {
    ...job,
    faults: ['uploading'],
    async renewSource(days, fault) {
      const version = (await job.renewSource?.(days)) ?? 0;
      if (fault === 'uploading') flawedVersion = version;
      return version;
    },
    async list() {
      const snapshots: readonly ComparedSnapshot[] = await job.list();
      return snapshots.map((snapshot) => (snapshot.version === flawedVersion ? { ...snapshot, ...flaw } : snapshot));
    },
    ...more,
  };
}

const uploads = { scenarios: ['files are uploaded'], shrinkExecutions: 0 };
const lacking = { restorable: false, isIncomplete: true, problem: 'a row has no file' };

test.each([
  ['uploaded meanwhile', /copies the files before it dumps the database/, /dump the database first/],
  ['older', /leaves out files/, /save all of the folder/],
] as const)(
  'rows without their files (%s) are one finding, with its cause and its repair',
  async (lacksFiles, cause, repair) => {
    const { findings } = await check(() => withUploads({ ...lacking, lacksFiles }), uploads);
    const message = expect.stringMatching(/backup s2 restores without an error, but a row has no file/);
    expect(findings.map(({ failure }) => failure)).toMatchObject([
      { property: 'SP-3', kind: expect.stringMatching(cause), message },
    ]);
    expect(findings[0]?.failure.message).toMatch(repair);
  },
);

test('a job conforms only if a backup was made beside the uploads', async () => {
  expect((await check(() => withUploads(), uploads)).verdict).toBe('conforms');
  const unseen = await check(() => withUploads({}, { hasSourceFaultStruck: () => false }), uploads);
  // This job fails whenever its source has a fault.
  const failing = await check((): Backups => ({ ...service(), faults: ['uploading'] }), uploads);
  expect([unseen.verdict, failing.verdict]).toEqual(['unknown', 'unknown']);
});
