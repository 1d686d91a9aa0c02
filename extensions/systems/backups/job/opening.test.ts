import type { ChildProcess } from 'node:child_process';
import { subscribe, unsubscribe } from 'node:diagnostics_channel';
import { setImmediate } from 'node:timers/promises';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { isWhole } from '../../../../adapters/testing/effort.ts';
import { isRunning } from '../../../host/processes/output.ts';
import { Scope } from '../../../host/processes/scope.ts';
import { allowsFence, archiveJob, jobOf, opened } from '../../testing/jobFiles.ts';

const servers = (): number =>
  process.getActiveResourcesInfo().filter((name) => /ServerWrap|PipeWrap/.test(name)).length;

/**
 * Opens a job, and closes its scope at one step of that. The start and the end of each program are the steps.
 * @returns whether the opening had so many steps.
 */
async function stopAt(step: number, keys: object): Promise<boolean> {
  const scope = new Scope();
  const children: ChildProcess[] = [];
  const serversBefore = servers();
  let steps = 0;
  const takeStep = (): void => {
    if (steps++ === step) void scope.close();
  };
  const watch = (message: unknown): void => {
    const child: ChildProcess = Reflect.get(Object(message), 'process');
    children.push(child.once('spawn', takeStep).once('exit', takeStep));
  };
  subscribe('child_process', watch);
  await Promise.allSettled([scope.run(async () => jobOf(keys)())]);
  const wasStopped = steps > step;
  if (!wasStopped) await scope.close();
  await setImmediate();
  unsubscribe('child_process', watch);
  const left = () => ({ step, programs: children.filter(isRunning).length, servers: servers() - serversBefore > 0 });
  await expect.poll(left, { timeout: 30_000, interval: 10 }).toEqual({ step, programs: 0, servers: false });
  return wasStopped;
}

const jobs = [
  ['a folder with fixed paths', { ...archiveJob(), setup: ':', paths: { '/data': '$SOURCE', '/b': '$BACKUP_DIR' } }],
  ['a bucket', { keep: 1, backup: ':', list: ':', restore: ':' }],
  ['SQLite', { ...archiveJob(), source: 'sqlite' }],
  ['PostgreSQL', { ...archiveJob(), source: 'postgres' }],
] as const;

describe.runIf(await allowsFence())('a run that is stopped while it opens', { tags: 'long' }, () => {
  test.each(isWhole ? jobs : jobs.slice(0, 1))(
    'a job for %s ends at every step, leaves nothing running, and warns of nothing',
    { timeout: 600_000 },
    async (_, keys) => {
      const printed = vi.spyOn(process.stderr, 'write');
      onTestFinished(() => printed.mockRestore());
      // The first database server leaves a template for later ones, which a program guards until the kit ends.
      await (await opened(jobOf(keys))).close?.();
      let step = 0;
      while (await stopAt(step, keys)) step += 1;
      expect(step).toBeGreaterThan(10);
      expect(printed.mock.calls).toEqual([]);
    },
  );
});
