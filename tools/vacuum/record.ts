import { writeFileSync } from 'node:fs';
import { gzipSync } from 'node:zlib';
import { launchOf } from '../../extensions/cluster/local/cluster.ts';
import { Supervisor } from '../../extensions/cluster/local/supervisor.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { sample } from '../../properties/fastCheck.ts';
import { sequences } from './operations.ts';
import { play, type Step } from './play.ts';
import { RealNode } from './realNode.ts';

/**
 * Records the lake service of a real backend, for `recorded.test.ts`: `record.ts FOLDER [SEED]`.
 * The backend must be of 4.1 or later, and use `FixedLocationProvider`. A release does not.
 */

const [folder, seed = '1'] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: record.ts FOLDER [SEED]');

const PARTITIONS = 44;
/** The last two partitions get so many loads first, to pass `lake_max_garbage_version_distance`. */
const MANY_LOADS = 100;

const supervisor = new Supervisor(launchOf({ folder, frontends: 0, topology: plainCluster(1) }), { cloneMs: 0 });
try {
  const node = await RealNode.start(supervisor);
  const recorded: Step[][] = [];
  for (let nth = 1; nth <= PARTITIONS; nth += 1) {
    const arbitrary = sequences(1_000 * nth, nth % 2 === 0, nth > PARTITIONS - 2 ? MANY_LOADS : 0);
    const operations = sample(arbitrary, { seed: Number(seed) * PARTITIONS + nth, numRuns: 1, unbiased: true }).flat();
    const steps: Step[] = [];
    for await (const step of play(node, operations)) steps.push(step);
    recorded.push(steps);
    process.stdout.write(`${recorded.flat().length} operations\n`);
  }
  const file = new URL(`${node.backend.version.replace(/[^\w.-]/g, '')}.json.gz`, import.meta.url);
  writeFileSync(file, gzipSync(JSON.stringify(recorded), { level: 9 }));
} finally {
  await supervisor.close();
}
