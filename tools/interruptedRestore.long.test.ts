/**
 * The kit leaves nothing behind if it is interrupted or killed while a backup is being restored. A compose file is
 * started only on an engine of tools/compose/withEngine.sh that has the image postgres:15.
 */
import { spawn } from 'node:child_process';
import { once } from 'node:events';
import { readdirSync, readFileSync, writeFileSync } from 'node:fs';
import { join } from 'node:path';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { stringify } from 'yaml';
import { tempFolder } from '../adapters/testing/cleanup.ts';
import { isWhole } from '../adapters/testing/effort.ts';
import { builtProgram } from '../cli/testing/builtProgram.ts';
import { resourcesWith } from '../extensions/systems/compose/testing/resources.ts';
import { allowsFence, archiveJob } from '../extensions/systems/testing/jobFiles.ts';

const signals = ['SIGINT', 'SIGKILL'] as const;
const patience = { timeout: 240_000, interval: 100 };
/** A restore that never ends, and that no other test runs. */
const SECONDS = `9999.${process.pid}`;
const RESTORE = `sleep ${SECONDS}`;

function processesWith(part: 'cmdline' | 'environ', text: string): readonly string[] {
  return readdirSync('/proc').filter((id) => {
    try {
      return /^\d+$/.test(id) && readFileSync(`/proc/${id}/${part}`, 'utf8').includes(text);
    } catch {
      return false;
    }
  });
}

/** @param further what else the kit may have made. It must be something during the restore. */
async function interrupt(
  file: object,
  scenario: string,
  signal: NodeJS.Signals,
  further: () => readonly string[],
): Promise<void> {
  const folder = tempFolder();
  const temporary = tempFolder();
  writeFileSync(join(folder, 'target.yaml'), stringify(file));
  const words = [builtProgram, 'certify', '--target', 'system:target.yaml', '--scenario', scenario, '--jobs', '1'];
  const env = { ...process.env, TMPDIR: temporary, NODE_DISABLE_COMPILE_CACHE: '1' };
  const kit = spawn(process.execPath, words, { cwd: folder, env, stdio: 'ignore' });
  onTestFinished(() => void kit.kill('SIGKILL'));
  const restores = () => processesWith('cmdline', `sleep\0${SECONDS}`);
  await expect.poll(() => restores().length > 0 || kit.exitCode !== null, patience).toBe(true);
  expect([kit.exitCode, further().length > 0]).toEqual([null, true]);
  kit.kill(signal);
  await once(kit, 'exit');
  const left = () => [
    ...restores(),
    ...processesWith('environ', temporary),
    ...readdirSync(temporary),
    ...readdirSync(folder).filter((name) => !['target.yaml', 'tabletproof-report'].includes(name)),
    ...further(),
  ];
  await expect.poll(left, { ...patience, timeout: 60_000 }).toEqual([]);
}

describe.runIf(await allowsFence())('the restore of a job file', { timeout: 400_000 }, () => {
  test.each(signals)('leaves nothing after %s', async (signal) => {
    // Every process of the sandbox has the PATH of the kit, also those that only hold its namespaces.
    const mark = tempFolder();
    vi.stubEnv('PATH', `${process.env.PATH}:${mark}`);
    onTestFinished(() => void vi.unstubAllEnvs());
    const job = { ...archiveJob(), clock: 'moved', restore: RESTORE, settleSeconds: 300 };
    await interrupt(job, 'nights', signal, () => processesWith('environ', mark));
  });
});

describe.runIf(process.env.TABLETPROOF_TEST_ENGINE === '1')(
  'the restore of a compose file',
  { timeout: 400_000 },
  () => {
    const diskGigabytes = 5;
    const resources = () => Object.values(resourcesWith(diskGigabytes)).flat();

    test.each(isWhole ? signals : (['SIGKILL'] as const))('leaves nothing after %s', async (signal) => {
      const before = resources();
      const environment = { PGPASSWORD: 'hunter22', PGHOST: 'db', PGUSER: 'postgres' };
      const backup = { service: 'job', run: 'pg_dump >/backups/dump', list: 'ls /backups', restore: RESTORE };
      const file = {
        services: {
          db: {
            image: 'postgres:15',
            environment: { POSTGRES_PASSWORD: 'hunter22' },
            volumes: ['data:/var/lib/postgresql/data'],
          },
          job: { image: 'postgres:15', command: 'sleep 1000', environment, volumes: ['backups:/backups'] },
        },
        volumes: { data: {}, backups: {} },
        'x-tabletproof': { client: 'postgres', nodes: ['db'], diskGigabytes, backup },
      };
      await interrupt(file, 'backup', signal, () => resources().filter((each) => !before.includes(each)));
    });
  },
);
