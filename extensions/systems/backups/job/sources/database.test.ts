import { existsSync } from 'node:fs';
import { describe, expect, onTestFinished, test, vi } from 'vitest';
import { tempFolder } from '../../../../../adapters/testing/cleanup.ts';
import { allowsFence, jobOf, opened } from '../../../testing/jobFiles.ts';
import type { SourceFault } from '../../driver.ts';
import { serverProgram } from './databaseServer.ts';

const hasFence = await allowsFence();

function isInstalled(program: string): boolean {
  try {
    return existsSync(serverProgram([program], ['/usr/sbin'], ''));
  } catch {
    return false;
  }
}

const servers = [
  {
    source: 'postgres',
    program: 'initdb',
    env: { PGDATABASE: 'shop', PGUSER: 'backup' },
    dump: 'PGHOST= pg_dump -U backup shop',
    careless: 'pg_dump -t accounts; pg_dump -t orders',
    load: 'psql -q',
  },
  {
    source: 'mysql',
    program: 'mariadbd',
    env: { MYSQL_DATABASE: 'shop', MYSQL_USER: 'backup' },
    dump: 'mysqldump -h localhost --single-transaction --databases shop',
    careless: 'mysqldump --skip-lock-tables shop',
    load: 'mysql shop',
  },
];

for (const { source, program, env, dump, careless, load } of servers)
  test.runIf(hasFence && isInstalled(program))(
    `${source} is saved, broken and restored`,
    { tags: 'long' },
    async () => {
      const backup = `if [ $RUN = 5 ]; then ${careless}; else ${dump}; fi >$BACKUP_DIR/dump`;
      const restore = `${load} <$BACKUP_DIR/dump`;
      const job = await opened(jobOf({ source, store: 'folder', keep: 1, env, backup, list: 'echo dump', restore }));
      const night = async (fault?: SourceFault) => {
        await job.renewSource?.(1, fault);
        const outcome = await job.backup?.().then(
          () => 'success',
          () => 'failure',
        );
        expect([job.hasSourceFaultStruck?.(), await job.sourceDamage?.()]).toEqual([fault !== undefined, undefined]);
        return { outcome, ...(await job.list())[0] };
      };
      expect(await night()).toMatchObject({ outcome: 'success', restorable: true, version: 1 });
      expect(await night('unreachable')).toMatchObject({
        outcome: 'failure',
        problem: expect.stringContaining('without its rows'),
      });
      expect(await night('dying')).toMatchObject({ outcome: 'failure', restorable: false });
      expect(await night('changing')).toMatchObject({ outcome: 'success', restorable: true, version: 4 });
      expect(await night('changing')).toMatchObject({
        outcome: 'success',
        problem: expect.stringContaining('mixes rows'),
      });
    },
  );

describe('a server that is not installed', () => {
  test('gets a message that says what to install', () => {
    vi.stubEnv('PATH', tempFolder());
    onTestFinished(() => void vi.unstubAllEnvs());
    expect(() => serverProgram(['initdb'], [], 'apt-get install postgresql')).toThrow(
      /initdb is not on the PATH.*apt-get/,
    );
  });
});
