/** What a quorum can do under the faults in force. It follows from which nodes run, and who reaches whom. */
import { referenceWriteRules } from '../../../model/writeQuorum/rules.ts';
import type { Replicated } from '../driver.ts';
import type { Outages } from '../store/outages.ts';

/** Whether any node takes writes. */
export function isLeaderless({ fixedLeader, leader }: Replicated): boolean {
  return fixedLeader === undefined && leader === undefined;
}

/** Whether the quorum may be a majority of the last membership, and not of all nodes. */
export function isDynamic(driver: Replicated): boolean {
  return driver.dynamicQuorum ?? isLeaderless(driver);
}

/** How many nodes may be down while writes must succeed. An election needs a majority, whatever the write quorum is. */
export function toleratedOutages({ nodes, quorum, fixedLeader }: Replicated): number {
  const voters = fixedLeader === undefined ? referenceWriteRules.quorumSize(nodes.length, 'MAJORITY') : 1;
  return nodes.length - Math.max(quorum, voters);
}

/** The most nodes that can have stored a write sent at a line. Without a leader, the client may send it to each itself. */
export function possibleHolders(driver: Replicated, outages: Outages, since?: number): readonly string[] {
  const down = outages.downSince(since);
  const able = driver.nodes.filter((node) => !down.some((each) => each.node === node));
  if (outages.cut === undefined || isLeaderless(driver)) return able;
  const entries = able.filter((node) => node === driver.fixedLeader);
  const groups = (entries.length > 0 ? entries : able).map((node) => outages.reachedFrom(node, able, since));
  return groups.sort((one, other) => other.length - one.length)[0] ?? [];
}

/** Whether a write sent at a line can be on a quorum. */
export function canReachQuorum(driver: Replicated, outages: Outages, since?: number): boolean {
  if (outages.isFaultless) return true;
  const acknowledged = possibleHolders(driver, outages, since).length;
  return referenceWriteRules.loadSucceeds([{ acknowledged, quorum: driver.quorum }]);
}

/** Whether the last membership may have lost its majority, so that the nodes wait for each other or for an operator. */
export function mayHaveLostMembership(driver: Replicated, outages: Outages): boolean {
  return isDynamic(driver) && outages.disturbed.size > toleratedOutages(driver);
}

/**
 * Whether writes must succeed now. They only may where the client can be talking to a node that is cut off or impaired,
 * since the kit does not know where a driver with failover sends them.
 */
export function outlook(driver: Replicated, outages: Outages): 'must' | 'may' | 'need not' {
  const { nodes, fixedLeader } = driver;
  if (outages.isFaultless) return 'must';
  const running = nodes.filter((node) => !outages.nodes('stopped', 'frozen').includes(node));
  const canLead = (leader: string): boolean => {
    const peers = running.filter((node) => !outages.isCut(leader, node) && !outages.isCut(node, leader));
    return (fixedLeader ?? leader) === leader && nodes.length - peers.length <= toleratedOutages(driver);
  };
  if (!running.some(canLead)) return 'need not';
  const isDoubtful = outages.nodes('impaired', 'damaged').length > 0 || (outages.cut && fixedLeader === undefined);
  return isDoubtful || mayHaveLostMembership(driver, outages) ? 'may' : 'must';
}

/** How long writes are watched without a quorum. Systems that give up on their replicas commonly do so within ten seconds. */
export function longestOutageMs({ writeTimeoutMs, settleMs }: Replicated): number {
  return writeTimeoutMs ?? Math.min(settleMs, 12_000);
}
