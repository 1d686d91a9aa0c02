/**
 * Determines which node of a Compose cluster leads, and how many nodes hold an acknowledged write. Both come from the
 * section `x-tabletproof` where it declares them, and otherwise from asking the servers and from defaults. The run is
 * ended if a leader that was only assumed to be fixed fails over.
 */

import { durations } from '../../host/durations.ts';
import type { Client } from '../clients/client.ts';
import { seconds } from '../history/run.ts';
import type { WriteRoles } from './clients.ts';
import type { Faults } from './faults.ts';
import { ANY_NODE, hasFailover, isSharded } from './file/block.ts';
import type { DeclaredCluster } from './file/cluster.ts';
import { CachedServiceView, viewOf } from './file/view.ts';
import type { Stack } from './stack.ts';
import { soleLeader } from './startup.ts';

/** The roles, with what was assumed about them. */
export interface AssumedRoles {
  readonly roles: WriteRoles;
  /** Absent if the cluster is sharded. */
  readonly quorum?: number;
  /** The node that was found to lead, and is only assumed to do so for good. */
  readonly assumedLeader?: string;
  readonly notes: readonly string[];
}

async function rolesOf(stack: Stack, client: Client): Promise<Omit<AssumedRoles, 'quorum'>> {
  const { block, protocol, nodeEndpoints } = stack.blueprint.cluster;
  const declared = block.leader === ANY_NODE ? undefined : block.leader;
  const hasReplicas = protocol.leadership !== 'none' && nodeEndpoints.length > 0;
  if (!hasReplicas || block.leader === ANY_NODE) return { roles: { leader: declared }, notes: [] };
  const leader = await soleLeader(stack, client, declared);
  if (protocol.leadership === 'elected') return { roles: {}, notes: [] };
  if (hasFailover(block)) return { roles: { failover: true }, notes: [] };
  if (declared !== undefined) return { roles: { leader }, notes: [] };
  const note = `${leader} was found to lead, and is taken as a fixed leader (see leader and failover in x-tabletproof).`;
  return { roles: { leader }, assumedLeader: leader, notes: [note] };
}

/** The services beside the nodes that elect their leader. */
function votersOf({ project, protocol, nodes, locators }: DeclaredCluster): readonly string[] {
  const isVoter = (name: string) =>
    locators.some(({ service }) => service === name) || protocol.recognition.isVoter?.(viewOf(project, name));
  return Object.keys(project.services).filter((name) => !nodes.includes(name) && isVoter(name));
}

/** Whether one of two nodes must be able to go on alone, with what was assumed about the voters. */
export function votingOf(cluster: DeclaredCluster): {
  readonly outsideVoters: boolean;
  readonly notes: readonly string[];
} {
  const { block, nodes } = cluster;
  const voters = hasFailover(block) && !isSharded(block) ? votersOf(cluster) : [];
  const isAssumed = block.outsideVoters === undefined && nodes.length === 2 && voters.length > 0;
  const unplaced = voters.filter((voter) => block.sides?.[voter] === undefined);
  const notes = [
    isAssumed &&
      `Failover is demanded, since ${voters.join(', ')} can elect a leader (see outsideVoters in x-tabletproof).`,
    unplaced.length > 0 && `No partition cut ${unplaced.join(', ')} off from any node (see sides in x-tabletproof).`,
  ];
  return { outsideVoters: block.outsideVoters ?? isAssumed, notes: notes.flatMap((note) => note || []) };
}

/** The longest that a restart or an election may take. The default leaves room for the waits that the file has set up. */
export function settlingOf({ block, project, protocol }: DeclaredCluster): {
  readonly settleMs: number;
  readonly notes: readonly string[];
} {
  const setup = (block.setup ?? []).map(
    ({ service, run }) => new CachedServiceView(project, service, { command: [run].flat() }),
  );
  const services = Object.keys(project.services).map((name) => viewOf(project, name));
  const waits = protocol.recognition.waitsMs?.([...services, ...setup]) ?? [];
  const waitMs = Math.min(Math.max(0, ...waits), durations.compose.longestTimerMs);
  if (block.settleMs !== undefined || waitMs + durations.compose.electionMs <= durations.compose.usualSettleMs)
    return { settleMs: block.settleMs ?? durations.compose.usualSettleMs, notes: [] };
  const settleMs = waitMs + durations.compose.electionMs;
  const note = `Recovery may take ${seconds(settleMs)}, since the servers are set to wait ${seconds(waitMs)} for a leader that is gone (see settleMs in x-tabletproof).`;
  return { settleMs, notes: [note] };
}

/** Waits until the nodes have their roles. */
export async function designOf(stack: Stack, client: Client): Promise<AssumedRoles> {
  const { block, protocol, nodes } = stack.blueprint.cluster;
  if (isSharded(block)) return { roles: {}, notes: [] };
  const found = await rolesOf(stack, client);
  const right = client.missingRight?.();
  const unasked = `The account lacks ${right}, so the nodes were not asked whom they follow.`;
  const design = right === undefined ? found : { ...found, notes: [...found.notes, unasked] };
  if (block.quorum !== undefined) return { ...design, quorum: block.quorum };
  // Replication from a leader is asynchronous unless somebody says otherwise.
  const hasLeader = design.roles.leader !== undefined || design.roles.failover === true;
  const quorum = protocol.quorum?.(block, nodes.length) ?? (hasLeader ? 1 : Math.floor(nodes.length / 2) + 1);
  const note = `An acknowledged write is taken to be on ${quorum} of ${nodes.length} nodes (see quorum in x-tabletproof).`;
  return { ...design, quorum, notes: [...design.notes, note] };
}

/**
 * Ends the run if another node has taken over from a leader that was only assumed to be fixed.
 * The client would go on writing to the old one, and a sound cluster would be blamed for refusing that.
 * @param mayHaveMoved says whether a procedure has begun, which may move the leader on purpose.
 */
export function watchingForFailover(
  stack: Stack,
  client: Client,
  leader: string,
  faults: Faults,
  mayHaveMoved = () => false,
): Partial<Faults> {
  const others = stack.blueprint.cluster.nodes.filter((node) => node !== leader);
  async function expectNoFailover(): Promise<void> {
    if (mayHaveMoved()) return;
    const serving = others.filter((node) => stack.server(node).isServing);
    const answers = await Promise.all(serving.map((node) => client.leads(node).catch(() => false)));
    const successor = serving.find((_, nth) => answers[nth]);
    if (successor === undefined) return;
    throw new Error(
      `${successor} now takes writes in place of ${leader}. Say failover: true or leader: ${leader} in x-tabletproof`,
    );
  }
  const { start, freeze, cutLinks } = faults;
  const beforeReturnOf = async (node: string) => node === leader && expectNoFailover();
  return {
    start: (node) => beforeReturnOf(node).then(() => start(node)),
    ...(freeze && {
      freeze: async (node, on) => (on ? freeze(node, on) : beforeReturnOf(node).then(() => freeze(node, on))),
    }),
    ...(cutLinks && { cutLinks: (links) => expectNoFailover().then(() => cutLinks(links)) }),
  };
}
