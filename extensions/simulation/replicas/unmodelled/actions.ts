import { TargetError } from '../../../../adapters/adapter.ts';
import { mustDo } from '../../../../adapters/starrocks/connection/ask.ts';
import { quoted } from '../../../../adapters/starrocks/statements/quoting.ts';
import { ask, refused } from '../../../../adapters/starrocks/unmodelled/ask.ts';
import { CLEAN_QUEUE, rejoin } from '../../../../adapters/starrocks/unmodelled/statements.ts';
import { onTable } from '../../../../adapters/starrocks/unmodelled/tables.ts';
import {
  type Activity,
  type ClusterAction,
  clusterActions,
  isAmong,
  sharedDataActions,
  tableActions,
  type Unmodelled,
} from '../../../../model/commands/unmodelled.ts';
import { SCENARIO_DATABASE } from '../../../../model/replication/names.ts';
import type { Outcome } from '../../../../model/scenario.ts';
import type { Scene } from './scene.ts';

/** The waits between the looks for an activity, in seconds. They are shorter than a clone, and outlast the load statistics together. */
const waits = [0, 1, 1, 1, 1, 1, 1, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2, 2];
/** So long a database stays in the recycle bin: time for two tablet reports of each backend, and a repair. */
const RECYCLED_SECONDS = 12;
const database = quoted(SCENARIO_DATABASE);

/**
 * Carries out what the reference does not model.
 * @throws Refusal when a backend cannot do it
 */
export async function carryOutUnmodelled(command: Unmodelled, scene: Scene): Promise<Outcome> {
  const { action, table = '', backend = '' } = command;
  if (action === 'cutOff')
    throw new TargetError('unable', 'the simulation has no network partitions: use cluster:FOLDER');
  if (action === 'fillDisks') throw new TargetError('unable', 'the simulation has no ENOSPC: use cluster:FOLDER');
  if (isAmong(sharedDataActions, action)) throw new TargetError('unable', `${action} needs shared data`);
  if (action === 'cutPower') return cutPower(command.nodes ?? [], scene);
  if (isAmong(tableActions, action)) return onTable(action, table, scene);
  if (isAmong(clusterActions, action)) return onCluster[action](scene, command);
  if (!scene.names.hasBackend(backend)) return refused(`there is no backend ${backend}`);
  if (action === 'rejoin') return rejoin(backend, scene);
  scene.backends.disturb(action, scene.names.backendAddress(backend).replace(/:.*/, ''));
  return { kind: 'done' };
}

const onCluster: Record<ClusterAction, (scene: Scene, command: Unmodelled) => Promise<Outcome>> = {
  cleanQueue: ({ wire }) => ask(wire, CLEAN_QUEUE),
  recycleDatabase,
  replaceDatabase: ({ wire }) => ask(wire, `DROP DATABASE ${database}`, `CREATE DATABASE ${database}`),
  repeatCommit: async ({ backends }) => {
    backends.loads.repeatCommit();
    return { kind: 'done' };
  },
  killLeader: ({ simulation }, { entries = 1 }) => simulation.order('dieAfter', entries).then(() => ({ kind: 'done' })),
  await: (scene, { activity }) => awaitActivity(scene, activity),
  settle: ({ audit }) => audit.settle(),
};

/** A frontend syncs its journal, so the loss of its power is a change of the leader. */
async function cutPower(nodes: readonly string[], { names, backends, act }: Scene): Promise<Outcome> {
  const hosts = nodes
    .filter((node) => names.hasBackend(node))
    .map((node) => names.backendAddress(node).replace(/:.*/, ''));
  await backends.cutPower(hosts);
  return nodes.includes('leader') || nodes.includes('frontends') ? act({ do: 'changeLeader' }) : { kind: 'done' };
}

async function awaitActivity(scene: Scene, activity: Activity | undefined): Promise<Outcome> {
  if (activity === undefined) return refused('no activity is named');
  for (const seconds of waits.flatMap((each) => new Array<number>(scene.slowness).fill(each))) {
    if ((await scene.audit.activitiesAfter(seconds)).includes(activity)) return { kind: 'done' };
  }
  return refused(`no ${activity} has begun`);
}

/** Views need the database, so one that cannot be recovered is created again, without its tables. */
async function recycleDatabase({ wire, act }: Scene): Promise<Outcome> {
  const dropped = await ask(wire, `DROP DATABASE ${database}`);
  if (dropped.kind !== 'done') return dropped;
  await act({ do: 'advance', seconds: RECYCLED_SECONDS });
  const recovered = await ask(wire, `RECOVER DATABASE ${database}`);
  if (recovered.kind !== 'done') await mustDo(wire, `CREATE DATABASE ${database}`);
  return recovered;
}
