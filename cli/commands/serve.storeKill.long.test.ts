import { join } from 'node:path';
import { setTimeout as wait } from 'node:timers/promises';
import { describe, expect, test } from 'vitest';
import { createS3Store } from '../../adapters/objects/s3/store.ts';
import { missingCephTools, startCeph } from '../../adapters/testing/ceph.ts';
import { tempFolder } from '../../adapters/testing/cleanup.ts';
import { isWhole } from '../../adapters/testing/effort.ts';
import { seeded } from '../../adapters/testing/scenarios.ts';
import { openClient } from '../../adapters/testing/servers.ts';
import { startServed, until } from '../testing/servedProcess.ts';
import { Witness } from '../testing/witness.ts';

const chosen = process.env.TABLETPROOF_KILLS;
/** More of them take as many times as long; `TABLETPROOF_KILLS=50 npx vitest run cli/commands/serve.storeKill.long.test.ts` is for a release. */
const kills = Number(chosen ?? 2);
const bucket = 'store-kill';
const missing = missingCephTools();
const folder = tempFolder();

describe.skipIf(missing.length > 0 || !(isWhole || chosen !== undefined))(
  `a killed store${missing.map((tool) => `, ${tool} is not installed`).join('')}`,
  () => {
    test(
      'has what it acknowledged, and every complete snapshot in it can be restored',
      async () => {
        const ceph = await startCeph({ folder: join(folder, 'ceph'), store: 'bluestore' });
        const { url: endpoint, accessKey, secretKey, region } = ceph;
        const place = { endpoint, accessKey, secretKey, bucket };
        const store = await createS3Store({ ...place, region, style: 'path', timeoutMs: 10_000, attempts: 3 });
        const draw = seeded(4711);
        const witness = new Witness(store, bucket, draw);
        const serve = () => startServed({ ...place, dataFolder: join(folder, 'data') });
        let server = await serve();
        let restores = 0;
        try {
          await witness.begin(await openClient(server.place));
          for (let kill = 0; kill < kills; kill += 1) {
            const start = witness.statements;
            const enough = start + 15 + draw(15);
            const working = witness.work(await openClient(server.place));
            await until(() => witness.statements >= enough || witness.failure !== undefined);
            expect(witness.failure).toBeUndefined();
            await wait(draw(30));
            // Every other time the server goes on, and has to make up for what the store did not take.
            const isServerKilled = kill % 2 === 0;
            await Promise.all([ceph.kill(), isServerKilled ? server.kill() : undefined]);
            await working;
            await ceph.restart();
            expect(await witness.lost()).toEqual([]);
            if (isServerKilled) server = await serve();
            const client = await openClient(server.place);
            expect(await witness.contradicted(client)).toEqual([]);
            const { restored, wrong } = await witness.restoreAll(client);
            expect(wrong).toEqual([]);
            restores += restored;
            await client.close();
          }
          expect(restores).toBeGreaterThanOrEqual(kills);
          if (chosen !== undefined)
            process.stdout.write(`${kills} kills, ${witness.statements} statements, ${restores} snapshots restored\n`);
        } finally {
          await server.kill();
          await ceph.kill();
          store.close();
        }
      },
      600_000 + kills * 60_000,
    );
  },
);
