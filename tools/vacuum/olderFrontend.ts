import { launchOf } from '../../extensions/cluster/local/cluster.ts';
import { Supervisor } from '../../extensions/cluster/local/supervisor.ts';
import { plainCluster } from '../../model/plainCluster.ts';
import { tabletIds } from './operations.ts';
import { RealNode } from './realNode.ts';

/**
 * Loads into a real lake service under a frontend with `getTableSchema`, and under one without: `olderFrontend.ts FOLDER`.
 * It ends with 1 if only the second load fails, and with 2 if the first does. It needs the same backend as `record.ts`.
 */

/** A load names its schema by the id of its tablet, so only that of the first tablet has a schema file to fall back to. */
const loaded = tabletIds.slice(0, 1);

async function loads(folder: string, servesSchemas: boolean): Promise<boolean> {
  const supervisor = new Supervisor(launchOf({ folder, frontends: 0, topology: plainCluster(1) }), { cloneMs: 0 });
  try {
    const node = await RealNode.start(supervisor, servesSchemas);
    await node.create(false);
    const failure = await node.write(1, loaded, loaded).then(() => undefined, String);
    process.stdout.write(`${servesSchemas ? 'with' : 'without'} getTableSchema: ${failure ?? 'loaded'}\n`);
    return failure === undefined;
  } finally {
    await supervisor.close();
  }
}

const [folder] = process.argv.slice(2);
if (folder === undefined) throw new Error('usage: olderFrontend.ts FOLDER');
process.exitCode = (await loads(folder, true)) ? Number(!(await loads(folder, false))) : 2;
