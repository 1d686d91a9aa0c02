/** A fault lasts until the job gives up, and a job that outlasts it has not shown how it fails. */

import { expect, test } from 'vitest';
import { memoryBackups, type Trait } from '../testing/memoryBackups.ts';
import { check, complaints, withVerdict } from '../testing/verdicts.ts';
import type { Backups } from './driver.ts';

const SETTLE_MS = memoryBackups().settleMs;
const options = { scenarios: ['the database refuses connections'], shrinkExecutions: 0 };

/** A job that waits for its database for some time, and then goes on without it. */
function patient(patienceMs: number, ...traits: readonly Trait[]): () => Backups {
  return () => {
    const job = memoryBackups('controlled', ...traits);
    let isDown = false;
    return {
      ...job,
      faults: ['unreachable'],
      async renewSource(days, fault) {
        isDown = fault !== undefined;
        return (await job.renewSource?.(days, fault)) ?? 0;
      },
      async endFault() {
        await job.renewSource?.(0);
        isDown = false;
      },
      async backup() {
        for (let ms = 0; isDown && ms < patienceMs; ms += 100) await new Promise((resolve) => setTimeout(resolve, 100));
        await job.backup?.();
      },
    };
  };
}

test('a job that gives up late is judged by what it does then', async () => {
  expect(complaints(await check(patient(2 * SETTLE_MS), options))).toEqual([]);
  expect(withVerdict('fail', await check(patient(2 * SETTLE_MS, 'hides failures'), options))).toEqual(['SN-25']);
});

test('a job that outlasts the fault is not accused, and has kept no promise by that', async () => {
  const result = await check(patient(Number.POSITIVE_INFINITY), options);
  expect([result.verdict, result.findings, withVerdict('pass', result)]).toEqual(['unknown', [], []]);
  expect(complaints(result)[0]).toMatch(/still waited .* `notPromised: \{unreachable: it waits\}`/);
});

test('a fault that the job has waited out once still lasts for `settleMs`, since it may give up elsewhere', async () => {
  const lasted: number[] = [];
  function open(): Backups {
    const job = patient(Number.POSITIVE_INFINITY)();
    let beganMs = 0;
    return {
      ...job,
      faults: ['empty'],
      async backup() {
        beganMs = performance.now();
        await job.backup?.();
      },
      async endFault() {
        lasted.push(performance.now() - beganMs);
        await job.endFault?.();
      },
    };
  }
  await check(open, { scenarios: ['source-empty'], shrinkExecutions: 0 });
  expect(lasted.slice(0, 2).map((ms) => Math.round(ms / SETTLE_MS))).toEqual([3, 1]);
});

test('a job is not accused that waits for a source which cannot be given back during a run', async () => {
  const open = () => ({ ...patient(Number.POSITIVE_INFINITY)(), endFault: undefined });
  const result = await check(open, options);
  expect([result.verdict, result.findings]).toEqual(['unknown', []]);
  expect(complaints(result)[0]).toContain('still waited');
});

test('a job that retries an upload for ever has not shown what it reports of a failure', async () => {
  const result = await check(() => memoryBackups('retries'), { scenarios: ['uploads are denied'] });
  expect(result.verdict).toBe('conforms');
  expect(complaints(result)).toEqual([expect.stringMatching(/^SN-25: the job still waited/)]);
});
