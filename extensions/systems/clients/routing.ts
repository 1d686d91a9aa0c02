/**
 * Chooses the server to which a built-in client sends each write and read: a proxy if there is one, or else the leader,
 * or else any node. In a cluster with failover, it finds the current leader by asking the servers.
 */

import { durations } from '../../host/durations.ts';
import { Refusal } from './answers.ts';
import { balancer } from './balancer.ts';
import type { ClientOptions, Operations } from './client.ts';

/** Sends one call to one server, and never repeats it. */
export type Route = <Reply>(call: (server: string) => Promise<Reply>) => Promise<Reply>;

/** The ways to a cluster. Writes and reads are balanced apart, since only one of them may hang. */
export interface Routes {
  readonly write: Route;
  readonly read: Route;
  /** What the driver tells the kit about the leader. */
  readonly roles: Pick<Operations, 'fixedLeader' | 'leader'>;
}

/** Gives the node that leads now, if any. */
export type FindLeader = () => Promise<string | undefined>;

/**
 * Finds the leader by asking all servers at once, and takes the first that names one. A server is not asked again
 * while its last answer is outstanding.
 */
export function leaderFinder(
  servers: readonly string[],
  leaderBy: (server: string) => Promise<string | undefined>,
): FindLeader {
  const outstanding = new Map<string, Promise<string>>();
  function ask(server: string): Promise<string> {
    const answer =
      outstanding.get(server) ??
      leaderBy(server)
        .then((leader) => leader ?? Promise.reject(new Error(`${server} names no leader`)))
        .finally(() => outstanding.delete(server));
    outstanding.set(server, answer);
    return answer;
  }
  return () =>
    new Promise((resolve) => {
      const timer = setTimeout(resolve, durations.clients.askForRoleMs, undefined);
      Promise.any(servers.map(ask))
        .then(resolve, () => resolve(undefined))
        .finally(() => clearTimeout(timer));
    });
}

/** Finds the node that says of itself that it leads. */
export function selfDeclaredLeader(nodes: readonly string[], leads: (node: string) => Promise<boolean>): FindLeader {
  return leaderFinder(nodes, async (node) => ((await leads(node)) ? node : undefined));
}

/** Spares each call a round of questions. */
export function remembering(findLeader: FindLeader): FindLeader {
  let leader: string | undefined;
  let foundMs = 0;
  return async () => {
    if (leader !== undefined && performance.now() - foundMs < durations.clients.trustLeaderMs) return leader;
    leader = await findLeader();
    foundMs = performance.now();
    return leader;
  };
}

function toCurrentLeader(findLeader: FindLeader): Route {
  return async (call) => {
    const leader = await findLeader();
    if (leader === undefined) throw new Refusal('no node says that it leads');
    return call(leader);
  };
}

/** Sends calls to the entry if there is one, or else to the leader, or else to any node. */
export function routesFor(options: ClientOptions, askNodes: FindLeader): Routes {
  const { nodes, entry = [], leader, failover = false } = options;
  if (leader !== undefined && failover) throw new Error('give leader or failover, not both');
  const fixedRole = leader === undefined ? {} : { fixedLeader: leader };
  const roles = failover ? { leader: failover === true ? askNodes : failover } : fixedRole;
  if (entry.length === 0 && failover) {
    const route = toCurrentLeader(failover === true ? remembering(askNodes) : failover);
    return { write: route, read: route, roles };
  }
  const direct = leader === undefined ? nodes : [leader];
  const servers = entry.length > 0 ? entry : direct;
  return { write: balancer(servers, options.isInUse), read: balancer(servers, options.isInUse), roles };
}
