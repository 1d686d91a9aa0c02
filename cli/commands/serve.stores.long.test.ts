import { join } from 'node:path';
import { expect, onTestFinished, test } from 'vitest';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { createBucketOf, realStores } from '../../adapters/testing/stores.ts';
import { certify } from '../testing/judging.ts';
import { keyVariablesOf, startServed } from '../testing/servedProcess.ts';

const effort = isWhole ? '--suite snapshot,restore --runs 20' : '--suite retention --runs 2 --length 60';

test.for(realStores)(
  'snapshots and restores on $name, with keys that cannot create a bucket',
  async (store, { skip }) => {
    skip(!store.isInstalled, `${store.name} is not installed`);
    // SeaweedFS 4.18 can lose an object that is put while it removes an empty folder (seaweedfs/seaweedfs#10779).
    skip(!isWhole && store.name !== 'MinIO', 'only whole sweeps try more than one store');
    const folder = tempFolder();
    const access = await store.start(folder);
    await expect(createBucketOf({ ...access, bucket: 'another' })).rejects.toThrow(/did not create itself/);

    const { place, kill } = await startServed({ ...access, dataFolder: join(folder, 'served') });
    onTestFinished(kill);
    // Soon after its start, SeaweedFS holds writes for over ten seconds while it waits for further volume servers.
    const { code, out, err } = await certify(
      `mysql://root@${place.host}:${place.port}/?timeout=60s`,
      // On a real store, shrinking would outlast the test, which then could not show the finding.
      ['--allow-destructive', '--jobs', '1', '--shrink', '0', ...effort.split(' ')],
      { TABLETPROOF_S3_ENDPOINT: access.endpoint, TABLETPROOF_S3_BUCKET: access.bucket, ...keyVariablesOf(access) },
    );
    expect(code, out + err).toBe(0);
    expect(out).toMatch(/^retention +pass /m);
  },
);
