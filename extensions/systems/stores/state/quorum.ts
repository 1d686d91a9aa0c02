/**
 * Computes from a store's declared quorum and the faults in force which nodes can have stored a write, and
 * whether writes and reads must succeed now. Both the steps of a scenario and the checkers rely on these functions.
 * A store without a quorum promises no write and no read during a fault.
 */

import { referenceWriteRules } from '../../../../model/writeQuorum/rules.ts';
import { durations } from '../../../host/durations.ts';
import { adviceFor, hasFailed } from '../../scenarios/advice.ts';
import { asReplicated, asSharded, quorumOf, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import type { Outages } from './outages.ts';

/** Whether any node takes writes. */
export function isLeaderless(driver: Store): boolean {
  const { fixedLeader, leader } = replicationOf(driver);
  return fixedLeader === undefined && leader === undefined;
}

/** Whether two nodes fail over, which they can only by the votes of servers that the kit does not watch. */
function isPairWithVoters(driver: Store): boolean {
  return driver.nodes.length === 2 && replicationOf(driver).outsideVoters === true;
}

/**
 * Whether the quorum may be a majority of the last membership, and not of all nodes. Outside voters act alike: they
 * promote only a node that was following when the leader failed.
 */
export function isDynamic(driver: Store): boolean {
  const replicated = asReplicated(driver);
  return replicated !== undefined && (replicated.dynamicQuorum ?? (isLeaderless(driver) || isPairWithVoters(driver)));
}

/**
 * How many nodes may be down while writes must succeed. An election needs a majority, whatever the write quorum is. A
 * node that has joined may not count for either, so it never raises the number.
 */
export function toleratedOutages(driver: Store, size = driver.nodes.length): number {
  const { quorum, fixedLeader } = replicationOf(driver);
  if (quorum === undefined) return 0;
  const needsMajority = fixedLeader === undefined && !isPairWithVoters(driver);
  const spareAmong = (nodes: number): number =>
    nodes - Math.max(quorum, needsMajority ? referenceWriteRules.quorumSize(nodes, 'MAJORITY') : 1);
  return Math.min(spareAmong(size), spareAmong(driver.nodes.length));
}

/** Whether a node may stay behind. That is also so for a design that needs an operator's repair, if the repair does not work. */
export function isLazy(driver: Store): boolean {
  return replicationOf(driver).lazyRepair === true || hasFailed('repair', driver);
}

/** Why no disk may be lost: in a lazy design it may hold the only copies of a write that a quorum of reads needs. */
export function cannotRefill(driver: Store): string | undefined {
  return isLazy(driver) && driver.repair === undefined
    ? `the design repairs lazily; ${adviceFor(['repair'], driver)}`
    : undefined;
}

/** Whether the kit learns when all nodes hold all data. Otherwise it can only wait for `settleMs`. */
export function canSeeRefill(driver: Store): boolean {
  return driver.repair !== undefined || (driver.readNode !== undefined && !isLazy(driver));
}

/** Whether the design keeps its data and goes on serving when one disk of a cluster at rest is damaged. */
export function canLoseDisk(driver: Store): boolean {
  const copies = asSharded(driver)?.replicas ?? (toleratedOutages(driver) > 0 ? quorumOf(driver) : 1);
  return copies > 1 && cannotRefill(driver) === undefined;
}

/** The most nodes that can have stored a write sent at a line. Without a leader, the client may send it to each itself. */
export function possibleHolders(driver: Store, outages: Outages, since?: number): readonly string[] {
  const down = outages.downSince(since);
  const able = outages.members.filter((node) => !down.some((each) => each.node === node));
  if (outages.cuts.length === 0 || isLeaderless(driver)) return able;
  const entries = able.filter((node) => node === replicationOf(driver).fixedLeader);
  const groups = (entries.length > 0 ? entries : able).map((node) => outages.reachedFrom(node, able, since));
  return groups.sort((one, other) => other.length - one.length)[0] ?? [];
}

/** Whether a write sent at a line can be on a quorum. */
export function canReachQuorum(driver: Store, outages: Outages, since?: number): boolean {
  if (outages.isFaultless || outages.isRearranged) return true;
  const acknowledged = possibleHolders(driver, outages, since).length;
  return referenceWriteRules.loadSucceeds([{ acknowledged, quorum: quorumOf(driver) }]);
}

/** Whether the last membership may have lost its majority, so that the nodes wait for each other or for an operator. */
function mayHaveLostMembership(driver: Store, outages: Outages): boolean {
  return isDynamic(driver) && outages.disturbed.size > toleratedOutages(driver, outages.members.length);
}

/** Whether a system that does not serve may be waiting for what its driver cannot do. */
export function mayNeedOperator(driver: Store, outages: Outages): boolean {
  return replicationOf(driver).restoreQuorum === undefined && mayHaveLostMembership(driver, outages);
}

function runningIn(outages: Outages): readonly string[] {
  const down = outages.nodes('stopped', 'frozen');
  return outages.members.filter((node) => !down.includes(node));
}

/** The running nodes that may lead, since they talk with enough others. */
function ableToLead(driver: Store, outages: Outages): readonly string[] {
  const running = runningIn(outages);
  const size = outages.members.length;
  return running.filter((leader) => {
    const peers = running.filter((node) => !outages.isCut(leader, node) && !outages.isCut(node, leader));
    return (
      (replicationOf(driver).fixedLeader ?? leader) === leader && size - peers.length <= toleratedOutages(driver, size)
    );
  });
}

/** The running nodes that a partition has left without a quorum. Where the leader is fixed, no client depends on them. */
export function cutOff(driver: Store, outages: Outages): readonly string[] {
  const able = ableToLead(driver, outages);
  return replicationOf(driver).fixedLeader === undefined
    ? runningIn(outages).filter((node) => !able.includes(node))
    : [];
}

/** Whether the majority is connected, and hears nothing of the others. A bridge or a one-way link can keep elections going for ever. */
function isCleanSplit(majority: readonly string[], outages: Outages): boolean {
  return majority.every((one) =>
    runningIn(outages).every((other) => {
      const shouldBeCut = !majority.includes(other);
      return outages.isCut(one, other) === shouldBeCut && outages.isCut(other, one) === shouldBeCut;
    }),
  );
}

/** Whether writes must succeed now. They only may where a node or a link is in doubt, or where elections may not end. */
export function outlook(driver: Store, outages: Outages): 'must' | 'may' | 'need not' {
  if (outages.isFaultless) return 'must';
  if (outages.isRearranged) return 'may';
  if (asReplicated(driver) === undefined) return canReachQuorum(driver, outages) ? 'may' : 'need not';
  const able = ableToLead(driver, outages);
  if (able.length === 0) return 'need not';
  // The kit does not know on which side of a partition most of the outside voters are.
  const hasVoters = outages.cuts.length === 0 || !isPairWithVoters(driver);
  const canElect = replicationOf(driver).fixedLeader !== undefined || (hasVoters && isCleanSplit(able, outages));
  return canElect && !outages.isInDoubt && !mayHaveLostMembership(driver, outages) ? 'must' : 'may';
}

/**
 * Whether reads must be answered now. Without a leader, a read may need more nodes than a write, as with an erasure
 * code, so it is demanded only while a single node is away.
 */
export function mustAnswerReads(driver: Store, outages: Outages): boolean {
  if (outlook(driver, outages) !== 'must') return false;
  return !isLeaderless(driver) || outages.members.length - ableToLead(driver, outages).length <= 1;
}

/** How long writes are watched without a quorum. */
export function longestOutageMs({ writeTimeoutMs, settleMs }: Store): number {
  return writeTimeoutMs ?? durations.outages.withoutQuorumMs(settleMs);
}

/** How long a node is away in a long outage. */
export function longOutageMs({ outageMs, settleMs, isSimulated }: Store): number {
  return outageMs ?? (isSimulated ? durations.simulation : durations.outages).longMs(settleMs);
}
