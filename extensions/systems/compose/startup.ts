/** Waits until a new copy of a cluster serves: runs its setup, learns who leads, and creates the tables. */

import { setTimeout as sleep } from 'node:timers/promises';
import { messageOf } from '../../../fixtures/errors.ts';
import { durations } from '../../host/durations.ts';
import { CommandFailure } from '../../host/processes/output.ts';
import { type Client, Misfit, NoRole, type Operations } from '../clients/client.ts';
import { CommandError } from '../clients/lineWriter.ts';
import { within } from '../history/run.ts';
import type { Command } from './file/block.ts';
import type { DeclaredCluster } from './file/cluster.ts';
import { viewOf } from './file/view.ts';
import type { Stack } from './stack.ts';

const REFUSED_LOGIN =
  /access denied|not allowed to connect|authentication failed|pg_hba|client password|(role|database) ".*" does not exist|unknown database|permission denied|NOAUTH|WRONGPASS|DENIED|user name is empty|access key|signature|requires authentication/i;

const NO_TABLE = /(table|relation) .* does(n't| not) exist/i;

/** An error that waiting will hardly cure. */
class Lasting extends Error {
  readonly ms: number;

  /** @param ms for how long it is waited out nonetheless. */
  constructor(message: string, ms = durations.compose.lastingErrorMs) {
    super(message);
    this.ms = ms;
  }
}

/** A node has ended for good during a start, or ends whenever it is started. */
export class NodeEnded extends Error {}

/** Whether the error, or one that has led to it, is a mistake in the block. */
function isMistake(error: unknown): boolean {
  if (error instanceof Misfit || error instanceof CommandError) return true;
  if (error instanceof CommandFailure) return error.couldNotRun;
  return error instanceof Error && isMistake(error.cause);
}

function classified(error: unknown): unknown {
  const message = messageOf(error);
  if (isMistake(error)) return new Lasting(message);
  if (error instanceof Lasting || !REFUSED_LOGIN.test(message)) return error;
  return new Lasting(`${message}. Check user, password and database in x-tabletproof`);
}

async function expectAlive(stack: Stack): Promise<void> {
  if (stack.isClosed) throw new Error('the cluster has been closed');
  const { nodes, project } = stack.blueprint.cluster;
  const { progress } = stack;
  await progress.look();
  const [ended] = await stack.revivals.hopelessAmong(nodes.filter((node) => stack.server(node).exitCode !== undefined));
  if (ended !== undefined) throw new NodeEnded(`${ended} has ended before any fault`);
  const { repeating, quietMs } = progress;
  // A replica may end again and again until its primary is ready.
  const mayBeCured = repeating.length < Object.keys(project.services).length && quietMs < durations.compose.forOthersMs;
  if (repeating.length > 0 && !mayBeCured)
    throw new NodeEnded(`${repeating[0]} keeps ending in the same way before any fault`);
}

/** The proxies and voters. */
function partnersOf({ nodes, entry, locators, block }: DeclaredCluster): readonly string[] {
  const used = [...entry, ...locators].map(({ service }) => service);
  return [...used, ...Object.keys(block.sides ?? {})].filter((name) => !nodes.includes(name));
}

/** The services beside the nodes without which the cluster hardly forms: those, and jobs in a node's image. */
function helpersOf(cluster: DeclaredCluster): readonly string[] {
  const { project, nodes } = cluster;
  const imageOf = (name: string) => viewOf(project, name).image;
  const jobs = Object.keys(project.services).filter((name) => nodes.some((node) => imageOf(node) === imageOf(name)));
  return [...partnersOf(cluster), ...jobs.filter((name) => !nodes.includes(name))];
}

/** A cluster may serve without one of its voters, but would then be blamed for not failing over. */
async function revivePartners(stack: Stack): Promise<void> {
  for (; ; await sleep(durations.compose.pollMs)) {
    const failed = await stack.failedAmong(partnersOf(stack.blueprint.cluster));
    if ((await stack.revivals.hopelessAmong(failed)).length === failed.length) return;
  }
}

/** Whether the client can reach no proxy, or none of the services that name the leader. */
function isCutOff({ entry, locators }: DeclaredCluster, failed: readonly string[]): boolean {
  return [entry, locators].some((all) => all.length > 0 && all.every(({ service }) => failed.includes(service)));
}

/**
 * Repeats a step of the start until it succeeds.
 * @throws Error that begins with `what`, once a node has ended or waiting is in vain.
 */
export async function patiently<Result>(stack: Stack, what: string, step: () => Promise<Result>): Promise<Result> {
  const { cluster } = stack.blueprint;
  const beganMs = performance.now();
  let hopefulMs = beganMs;
  for (; ; await sleep(durations.compose.pollMs)) {
    await expectAlive(stack);
    try {
      const result = await step();
      await revivePartners(stack);
      await stack.failedAmong([]);
      return result;
    } catch (thrown) {
      const error = classified(thrown);
      const failed = await stack.revivals.hopelessAmong(await stack.failedAmong(helpersOf(cluster)));
      const now = performance.now();
      if (!(error instanceof Lasting)) hopefulMs = now;
      // The block's `settleMs` is the longest that a start may take.
      const lastingMs = Math.max(error instanceof Lasting ? error.ms : 0, cluster.block.settleMs ?? 0);
      const limitMs = failed.length > 0 ? durations.compose.withoutHelperMs : durations.compose.startMs;
      const isStuck = Math.min(now - beganMs, stack.progress.quietMs) > limitMs;
      if (now - hopefulMs > lastingMs || isStuck || isCutOff(cluster, failed))
        throw new Error(`${what}: ${messageOf(error)}`, { cause: thrown });
    }
  }
}

/** Rejects while the node's server is not up. One that refuses the account, or has no role yet, is up. */
function expectAnswer(client: Pick<Client, 'leads'>, node: string): Promise<boolean> {
  const isAnswer = (error: unknown) => error instanceof NoRole || classified(error) instanceof Lasting;
  return client.leads(node).catch((error: unknown) => isAnswer(error) || Promise.reject(error));
}

/**
 * Gives a node with an empty disk up to `ms` to answer. An image first builds its data folder and runs its scripts,
 * which can take longer than the deadline for catching up. A node that stays silent is left to that deadline.
 */
export async function awaitInitialised(
  client: Pick<Client, 'leads'>,
  node: string,
  ms: number,
  hasEnded: () => boolean,
): Promise<void> {
  const endMs = performance.now() + ms;
  while (performance.now() < endMs && !hasEnded()) {
    if ((await within(endMs - performance.now(), () => expectAnswer(client, node))).is === 'answered') return;
    await sleep(durations.compose.pollMs);
  }
}

/** Runs commands in order. Each waits until its service answers, if that is a node, and is repeated if it fails. */
export async function runSetup(stack: Stack, client: Client, commands: readonly Command[]): Promise<void> {
  const { nodeEndpoints } = stack.blueprint.cluster;
  // The command may be the one that creates the account, or gives the node its role.
  const answers = (node: string) => expectAnswer(client, node);
  // A command may need another node, which can be slower to start than its own.
  async function fail(error: unknown): Promise<never> {
    if (isMistake(error)) throw error;
    if (nodeEndpoints.length === 0) throw new Lasting(messageOf(error), durations.compose.unknownStartMs);
    const asked = await Promise.allSettled(nodeEndpoints.flatMap(({ name }) => (stack.has(name) ? answers(name) : [])));
    throw asked.every(({ status }) => status === 'fulfilled') ? new Lasting(messageOf(error)) : error;
  }
  for (const command of commands) {
    const { service } = command;
    if (nodeEndpoints.some(({ name }) => name === service))
      await patiently(stack, `${service} does not answer`, () => answers(service));
    await patiently(stack, 'setup fails', () => stack.run(command).catch(fail));
  }
}

/**
 * Waits until one node leads and the others follow it, and gives that node. A replica that is attached only after
 * the tables were created may never get them.
 */
export function soleLeader(stack: Stack, client: Client, declared: string | undefined): Promise<string> {
  const { block, protocol, nodeEndpoints } = stack.blueprint.cluster;
  const nodes = nodeEndpoints.map(({ name }) => name);
  const ask = (node: string) =>
    client
      .leads(node)
      .catch((error: unknown) => Promise.reject(new Error(`${node}: ${messageOf(error)}`, { cause: error })));
  const what = nodes.length === 1 ? 'the server does not serve' : 'the nodes do not form a cluster';
  return patiently(stack, what, async () => {
    const answers = await Promise.all(nodes.map(ask));
    const leaders = nodes.filter((_, nth) => answers[nth]);
    const [leader] = leaders;
    if (leader === undefined) throw new Error('no node takes writes');
    const right = client.missingRight?.();
    if (leaders.length > 1 && right !== undefined) {
      // Only a leader that never moves can be taken on the block's word.
      if (declared !== undefined && leaders.includes(declared) && block.procedures === undefined) return declared;
      const advice = 'Grant that, set read_only on the replicas, or name a fixed leader in x-tabletproof';
      throw new Lasting(`${leaders.join(' and ')} take writes, and it needs ${right} to ask which follows. ${advice}`);
    }
    if (leaders.length > 1) {
      const orAny = protocol.leadership === 'primary' ? ', or say `leader: any` if every node takes writes' : '';
      const advice = `Start replication under setup in x-tabletproof${orAny}`;
      throw new Lasting(`${leaders.join(' and ')} take writes and follow no other node. ${advice}`);
    }
    if (declared !== undefined && leader !== declared)
      throw new Lasting(`${leader} takes the writes, but leader is ${declared}`);
    return leader;
  });
}

/**
 * Waits until each node has the test's tables. Nothing else shows that they belong together where all take writes, or
 * where the account may not ask whom they follow.
 */
export async function expectJoined(stack: Stack, { readNode }: Operations): Promise<void> {
  const read = (node: string) =>
    readNode?.(node).catch((error: unknown) => {
      const said = `${node}: ${messageOf(error)}`;
      throw NO_TABLE.test(said)
        ? new Lasting(`${said}, although another node has created it`)
        : new Error(said, { cause: error });
    });
  const { nodes } = stack.blueprint.cluster;
  await patiently(stack, 'the nodes do not form a cluster', () => Promise.all(nodes.map(read)));
}
