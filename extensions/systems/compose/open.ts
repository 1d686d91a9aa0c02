/**
 * Turns a compose file into a system that the kit can test. `loadCompose` reads the file and prepares Docker, and
 * returns a function that starts a new, confined copy of the cluster and gives a driver for it.
 */

import { TargetError } from '../../../adapters/adapter.ts';
import { messageOf } from '../../../fixtures/errors.ts';
import { persistently } from '../../host/containers/attempts.ts';
import { expectLocalEngine } from '../../host/containers/connection.ts';
import { Engine } from '../../host/containers/engine.ts';
import { durations } from '../../host/durations.ts';
import { Scope } from '../../host/processes/scope.ts';
import type { Client } from '../clients/client.ts';
import type { OpenClient } from '../clients/protocol.ts';
import type { Settings } from '../clients/settings/tuning.ts';
import type { NamedStore, OpenSystem } from '../scenarios/driver.ts';
import type { Replicated, Store } from '../stores/driver/store.ts';
import { type Obstacles, obstaclesIn } from './abilities.ts';
import { layoutOf } from './backup/layout.ts';
import { backupService } from './backup/open.ts';
import { catchUpOf } from './catchUp.ts';
import { openClient, type WriteRoles } from './clients.ts';
import { jobsOf } from './copies.ts';
import { notesOn } from './copy/notes.ts';
import { fixedNetworks, type Rewritten } from './copy/rewrite.ts';
import { expectOrdinaryMounts, storageFor } from './copy/storage.ts';
import { faultsOn } from './faults.ts';
import { ANY_NODE, firstStoreName, isSharded, locatorsIn } from './file/block.ts';
import { clusterIn, clustersIn, type DeclaredCluster } from './file/cluster.ts';
import { readComposeFiles } from './file/read.ts';
import { restartsOf } from './file/restartPolicy.ts';
import { runbooksOf } from './file/runbooks.ts';
import { leftOutOf, systemNameOf } from './file/scope.ts';
import { FirstStart, type Started, startEmpty } from './firstStart.ts';
import { imagesOf, toolImage } from './images.ts';
import { firstStartFaultOn } from './interruptedStart.ts';
import { ComposeOperator } from './operator.ts';
import { recreationOn } from './recreation.ts';
import { designOf, settlingOf, votingOf, watchingForFailover } from './roles.ts';
import { settingsOf } from './settings.ts';
import type { Blueprint, Materials, Stack } from './stack.ts';
import { awaitInitialised, expectJoined, patiently, runSetup } from './startup.ts';

const asTargetError = (error: unknown) => Promise.reject(new TargetError('unable', messageOf(error)));

let tried: Promise<Obstacles> | undefined;

/**
 * The engine, and the faults that it refuses. They are tried once in each process.
 * @throws TargetError
 */
export async function preparedEngine(): Promise<Pick<Blueprint, 'engine' | 'toolImage' | 'obstacles' | 'processors'>> {
  await expectLocalEngine();
  const engine = await Engine.open();
  const tools = await toolImage(engine);
  tried ??= obstaclesIn(engine, tools);
  const { NCPU } = await persistently(() => engine.docker.info());
  return { engine, toolImage: tools, obstacles: await tried, processors: Number(NCPU) || Infinity };
}

/** @param first the blueprint of another copy of the same files, whose images are not built again. */
async function blueprintOf(cluster: DeclaredCluster, first?: Blueprint): Promise<Blueprint> {
  const runbooks = await runbooksOf(cluster);
  [cluster, ...runbooks.stages].forEach(expectOrdinaryMounts);
  await cluster.protocol.library?.load().catch(asTargetError);
  const prepared = await preparedEngine();
  const { engine } = prepared;
  async function materialsOf(stage: DeclaredCluster, before?: Materials): Promise<Materials> {
    const images = await imagesOf(engine, stage, (before ?? first)?.images);
    return { images, storage: storageFor(stage, images.volumes, before?.storage, images) };
  }
  const materials = await materialsOf(runbooks.whole);
  const stages = new Map<DeclaredCluster, Materials>();
  for (const stage of runbooks.stages) stages.set(stage, await materialsOf(stage, materials));
  return { cluster, runbooks, ...materials, stages, ...prepared };
}

/** A server without replicas has none to give up on, and a built-in client with no proxy before it acknowledges nothing itself. */
function writeTimeoutOf({ block, nodes, nodeEndpoints, entry }: DeclaredCluster): number | undefined {
  const isDirectAndAlone = nodes.length === 1 && nodeEndpoints.length === 1 && entry.length === 0;
  return block.writeTimeoutMs ?? (isDirectAndAlone ? durations.compose.loneWriteMs : undefined);
}

/** The members of the driver that the block declares. */
function declarationsOf(cluster: DeclaredCluster) {
  const { block, nodes } = cluster;
  const { staleReads, monotonicReads, dynamicQuorum, lazyRepair } = block;
  const writeTimeoutMs = writeTimeoutOf(cluster);
  return {
    nodes,
    systemName: systemNameOf(cluster),
    ...leftOutOf(cluster),
    isFromFile: true,
    notPromised: {
      ...(!isSharded(block) && !block.incremental && { 'CL-1': 'the block does not say incremental: true' }),
      ...block.notPromised,
    },
    ...(block.backup !== undefined && { hasBackup: true }),
    ...(block.budget !== undefined && { budget: block.budget }),
    ...(block.outageMs !== undefined && { outageMs: block.outageMs }),
    ...(writeTimeoutMs !== undefined && { writeTimeoutMs }),
    ...(staleReads !== undefined && { staleReads }),
    ...(monotonicReads !== undefined && { monotonicReads }),
    ...(dynamicQuorum !== undefined && { dynamicQuorum }),
    ...(lazyRepair !== undefined && { lazyRepair }),
  };
}

/** Why the driver may lack each optional member. Reports would otherwise advise adding it, which a compose file cannot. */
function lackingMembers({ block }: DeclaredCluster): Readonly<Record<string, string>> {
  const client = `the client ${block.client}`;
  return {
    readNode: block.ownCopies === false ? 'ownCopies is false' : `${client} cannot read the copy of a single node`,
    readValue:
      block.client === 'redis-cluster' ? `${client} stores values only under keys` : 'add valueBytes to the block',
    writeExpiring: `${client} has none with these servers`,
    transact: `${client} has none with these servers`,
    putKey: 'add valueBytes and overwrites to the block',
    replace: 'notPromised names SC-11',
    repair: 'list the commands under repair in x-tabletproof',
    restoreQuorum: 'let the start script of the nodes do that',
  };
}

/**
 * What an operator does: replace a node, and repair.
 * @param firstStartMs how long a node may initialise an empty disk.
 */
function operatorOf(stack: Stack, { client, beforeReplacing }: OpenClient, firstStartMs: number) {
  const { block, setup, repair, protocol, nodeEndpoints } = stack.blueprint.cluster;
  async function replace(node: string): Promise<void> {
    await stack.recreate(node, await beforeReplacing?.(node));
    const hasEnded = () => stack.isClosed || stack.server(node).ends > 0;
    if (protocol.hasSlowFirstStart && nodeEndpoints.some(({ name }) => name === node))
      await awaitInitialised(client, node, firstStartMs, hasEnded);
    await runSetup(
      stack,
      client,
      setup.filter(({ service }) => service === node),
    );
  }
  async function runRepair(): Promise<void> {
    for (const command of repair) await stack.run(command);
  }
  return {
    ...(block.notPromised?.['SC-11'] === undefined && { replace }),
    ...(repair.length > 0 && { repair: runRepair }),
  };
}

/** The driver of a compose file. It has a quorum unless the cluster is sharded. */
export type ComposeDriver = Store & Partial<Replicated>;

/** Where a procedure may move the leader, the client follows it, although the driver names the roles that it began with. */
async function clientFor(stack: Stack, roles: WriteRoles, operator: ComposeOperator) {
  const { block, protocol, nodeEndpoints } = stack.blueprint.cluster;
  const hasLeader = roles.leader !== undefined || roles.failover === true;
  const canAsk = protocol.leadership === 'primary' && nodeEndpoints.length > 0 && locatorsIn(block).length === 0;
  const follows = block.procedures !== undefined && hasLeader && canAsk;
  const opened: OpenClient = await openClient(
    stack,
    follows ? { failover: operator.leaderFinder(() => opened.client, roles.leader) } : roles,
  );
  const operations = await patiently(stack, 'the cluster does not serve', () =>
    opened.client.prepare(durations.compose.prepareMs),
  );
  const { leader: _, ...withoutLeader } = operations;
  if (isSharded(block)) return { opened, operations: withoutLeader };
  const isFixed = follows && roles.leader !== undefined;
  return { opened, operations: isFixed ? { ...withoutLeader, fixedLeader: roles.leader } : operations };
}

/** What the first copy of a cluster has shown of itself, before any fault. */
export interface FirstCopy {
  readonly blueprint: Blueprint;
  /** By node. A server that does not tell its settings has none. */
  readonly settings: ReadonlyMap<string, Settings>;
  /** The fixed leader. */
  readonly leader?: string | undefined;
  readonly quorum?: number | undefined;
}

/** The function that opens copies of a cluster. */
export type ComposeSystem = OpenSystem<ComposeDriver> & {
  /** How many copies may run at once. */
  readonly jobs: number;
  /** Has `first` once a copy has come up. */
  readonly seen: { first?: FirstCopy };
};

/** The account of an application may lack the right to read them. */
function notesOnSettings({ settings }: FirstCopy, client: Client): readonly string[] {
  const silent = [...settings].flatMap(([node, told]) => (Object.keys(told).length === 0 ? node : []));
  if (client.settingsOf === undefined || silent.length === 0) return [];
  return [`The account could not read the settings of ${silent.join(', ')}, so the kit proposes no change to them.`];
}

function notesOnFiles({ storage, obstacles }: Blueprint): readonly string[] {
  if (storage.files.length === 0 || obstacles.copiedFiles === undefined) return [];
  return [`Single files were mounted read-only, since ${obstacles.copiedFiles}.`];
}

async function openCopy(start: () => Promise<Started>, seen: ComposeSystem['seen']): Promise<ComposeDriver> {
  Scope.host()?.leave('containers');
  const beganMs = performance.now();
  const { stack, notes: ofStart } = await start();
  const { blueprint } = stack;
  const { cluster, storage } = blueprint;

  // The roles are learnt by a client that assumes none.
  const { client: scout } = await openClient(stack, {});
  await runSetup(stack, scout, cluster.setup);
  const { roles, quorum, assumedLeader, notes } = await designOf(stack, scout);
  await scout.close();
  const operator = new ComposeOperator(stack);
  const { opened, operations } = await clientFor(stack, roles, operator);
  if (cluster.block.leader === ANY_NODE || scout.missingRight?.() !== undefined) await expectJoined(stack, operations);

  seen.first ??= { blueprint, settings: await settingsOf(stack, opened.client), leader: roles.leader, quorum };
  const catchUp = await catchUpOf(cluster, opened.client);
  const faults = faultsOn(stack);
  const recreation = recreationOn(stack, opened.client);
  const settling = settlingOf(cluster);
  const voting = votingOf(cluster);
  return {
    ...declarationsOf(cluster),
    jobs: jobsOf(blueprint),
    restarts: restartsOf(blueprint.runbooks.whole),
    ...operations,
    ...catchUp,
    ...faults,
    ...(assumedLeader !== undefined &&
      watchingForFailover(stack, opened.client, assumedLeader, faults, () => operator.hasBegun)),
    ...recreation,
    ...firstStartFaultOn(stack),
    ...operatorOf(stack, opened, durations.compose.initialiseAgainMs(performance.now() - beganMs, settling.settleMs)),
    ...operator.members,
    unavailable: {
      ...lackingMembers(cluster),
      ...catchUp.unavailable,
      ...faults.unavailable,
      ...recreation.unavailable,
    },
    ...(quorum !== undefined && { quorum }),
    settleMs: settling.settleMs,
    ...(voting.outsideVoters && { outsideVoters: true }),
    notes: [
      ...stack.revivals.notes,
      ...cluster.notes,
      ...notesOn(blueprint.runbooks.whole, storage),
      ...notesOnFiles(blueprint),
      ...ofStart,
      ...notes,
      ...notesOnSettings(seen.first, opened.client),
      ...voting.notes,
      ...settling.notes,
    ],
    close: () => opened.client.close().then(() => stack.close()),
  };
}

/**
 * Opens a copy from empty volumes.
 * @param amend changes the rewritten file.
 */
export function openBlueprint(blueprint: Blueprint, amend: (file: Rewritten) => Rewritten): Promise<ComposeDriver> {
  return openCopy(() => startEmpty(blueprint, amend), {}).catch(asTargetError);
}

async function systemOf(cluster: DeclaredCluster, seen: ComposeSystem['seen'] = {}): Promise<ComposeSystem> {
  const layout = layoutOf(cluster);
  if (layout !== undefined) expectOrdinaryMounts(layout.cluster);
  const blueprint = await blueprintOf(cluster);
  const backups = layout && backupService(await blueprintOf(layout.cluster, blueprint), layout);
  const starts = new FirstStart(blueprint);
  return Object.assign(() => openCopy(() => starts.startCopy(), seen).catch(asTargetError), {
    seen,
    jobs: jobsOf(blueprint),
    backups: async () => backups,
  });
}

/** A further store. Its images are pulled only if it is selected, and the others are checked also if that fails. */
function furtherStore(cluster: DeclaredCluster): NamedStore & Pick<ComposeSystem, 'seen'> {
  const seen = {};
  let loading: Promise<ComposeSystem> | undefined;
  function prepare(): Promise<ComposeSystem> {
    loading ??= systemOf(cluster, seen);
    return loading;
  }
  async function openBackups() {
    const open = await (await prepare()).backups?.();
    if (open === undefined) throw new RangeError('the store has no backup');
    return open();
  }
  const backups = async () => cluster.block.backup && openBackups;
  const system = Object.assign(async () => (await prepare())(), { backups });
  return { name: cluster.files.store ?? '', system, prepare, seen };
}

/**
 * Loads one store of compose files: an entry under `stores`, or else the one at the top of the block.
 * @throws as `loadCompose` does.
 */
export async function loadStore(target: string, store: string | undefined): Promise<ComposeSystem> {
  return systemOf(clusterIn({ ...(await readComposeFiles(target)), store }));
}

/** The first store of a compose file, with all that the file has. */
export type ComposeApplication = ComposeSystem & {
  /** By the name of each store, which a file with only one does not have. */
  readonly seenOfStores: ReadonlyMap<string | undefined, ComposeSystem['seen']>;
};

/**
 * Reads compose files, and gets the engine and the images ready.
 *
 * @throws DataError if the files are wrong or unsafe.
 * @throws TargetError if Compose, the engine, an image or a library is missing.
 */
export async function loadCompose(target: string): Promise<ComposeApplication> {
  const [cluster, ...further] = clustersIn(await readComposeFiles(target));
  const first = await systemOf(cluster);
  if (further.length === 0) return Object.assign(first, { seenOfStores: new Map([[undefined, first.seen]]) });
  const stores = [
    { name: firstStoreName(cluster.block), system: first, seen: first.seen },
    ...further.map(furtherStore),
  ];
  const needsAllRoom = further.some((each) => fixedNetworks(each).length > 0 || each.block.jobs === 1);
  return Object.assign(() => first(), first, {
    jobs: needsAllRoom ? 1 : first.jobs,
    stores: async () => stores,
    seenOfStores: new Map(stores.map(({ name, seen }) => [name, seen])),
  });
}
