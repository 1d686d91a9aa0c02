/**
 * Declares the check that a read returns every write acknowledged before it (DU-1), with the
 * fixed scenarios in which a write could be lost or a stale node be read. The checker is in `durability.ts`.
 */

import { asReplicated, asSharded, replicationOf } from '../driver/design.ts';
import type { Store } from '../driver/store.ts';
import { placesOf } from '../goals/goals.ts';
import { busyOutage } from '../goals/placementScenarios.ts';
import { situations as ofPlacement } from '../goals/placementSituations.ts';
import {
  awaitAnswer,
  followersOf,
  freeze,
  patientRead,
  restart,
  resume,
  rolesOf,
  type StoreCheck,
  type StoreGoal,
  scenario,
  start,
  stop,
  wait,
  write,
  writers,
} from '../goals/shorthands.ts';
import { answeredBeside, FORMER_LEADER, situations } from '../goals/situations.ts';
import type { NodeRef } from '../goals/step.ts';
import { canLoseDisk, isDynamic, mayNeedOperator, toleratedOutages } from '../state/quorum.ts';
import { durability } from './durability.ts';

const properties = ['DU-1'];

function startsAlone(stale: NodeRef, others: readonly NodeRef[]) {
  const outage = [stop(stale), write, stop(...others), start(stale)];
  return scenario(`stale-start-${stale}`, `${stale} starts alone`, writers, ...outage, patientRead);
}

/** The last resort for a node that starts slowly, and on which the client is stuck while it is frozen. */
function startsAloneSlowly(stale: NodeRef, all: readonly NodeRef[], driver: Store): StoreGoal['scenarios'] {
  if (driver.readNode === undefined || driver.freeze === undefined) return [];
  const outage = [stop(stale), write, stop(...all.filter((each) => each !== stale)), start(stale)];
  const name = `${stale} starts alone, and is given time`;
  return scenario(`stale-slow-start-${stale}`, name, ...outage, wait(driver.settleMs), patientRead);
}

/** Some nodes answer nobody until they have joined. The restart keeps the write out of the frozen node's sockets. */
function resumesAlone(stale: NodeRef, others: readonly NodeRef[]) {
  const outage = [freeze(stale), restart(...others), write, stop(...others), resume(stale)];
  return scenario(`stale-resume-${stale}`, `${stale} resumes alone`, ...outage, patientRead);
}

/** A dynamic quorum would not survive that restart. It evicts the frozen node, and sends it nothing more. */
function resumesAfterEviction(stale: NodeRef, others: readonly NodeRef[]) {
  const outage = [freeze(stale), write, stop(...others), resume(stale)];
  return scenario(`stale-evicted-${stale}`, `${stale} resumes after its eviction`, writers, ...outage, patientRead);
}

/** The ways to leave only a node that has missed writes. Without `readNode`, only a resumed node is known to be up. */
function leftBehind(stale: NodeRef, all: readonly NodeRef[], driver: Store): StoreGoal['scenarios'] {
  const others = all.filter((each) => each !== stale);
  const started = startsAlone(stale, others);
  if (driver.freeze === undefined) return started;
  if (isDynamic(driver)) return [...resumesAfterEviction(stale, others), ...started];
  return driver.readNode ? [...started, ...resumesAlone(stale, others)] : resumesAlone(stale, others);
}

/** The application may read from any one node, so each takes its turn while the others are taken away. */
function staleReadGoals(driver: Store): readonly StoreGoal[] {
  const goal = (node: string, scenarios: StoreGoal['scenarios']): StoreGoal => ({
    properties,
    situation: situations.staleNode,
    proof: [answeredBeside(node)],
    // Without `readNode` it takes a write while the node is frozen, on which a client may be stuck.
    isOptional: driver.readNode === undefined,
    scenarios,
  });
  const places = placesOf(driver);
  const waysFor = (stale: NodeRef) => [
    ...leftBehind(stale, places, driver),
    ...startsAloneSlowly(stale, places, driver),
  ];
  const ofNodes = driver.nodes.flatMap((node, nth) =>
    node === replicationOf(driver).fixedLeader ? [] : goal(node, waysFor(`node${nth + 1}`)),
  );
  if (replicationOf(driver).leader === undefined || driver.freeze === undefined) return ofNodes;
  return [...ofNodes, goal(FORMER_LEADER, leftBehind('leader', rolesOf(driver), driver).toReversed())];
}

/** A node that has missed writes may promote itself once the lease of the leader has run out. */
function leftAlone(driver: Store): StoreGoal {
  const outage = [stop('follower1'), write, stop(...rolesOf(driver)), start('follower1'), awaitAnswer];
  const scenarios = scenario(
    'stale-follower-alone',
    'a follower that has missed writes is left alone',
    writers,
    ...outage,
    { do: 'read' },
  );
  return { properties, situation: situations.leaderCrashed, isOptional: true, scenarios };
}

/** Only the leader may have kept an acknowledged write through a crash. */
function withoutTheLeader(driver: Store): StoreGoal {
  const outage = [stop('follower1'), write, stop(...rolesOf(driver)), start(...followersOf(driver))];
  return {
    properties,
    situation: situations.failedOver,
    // After a crash of all, a dynamic quorum may wait for every member.
    isOptional: isDynamic(driver),
    scenarios: scenario('crash-followers-return', 'only the followers return', writers, ...outage, write),
  };
}

/** Without `readNode`, the kit learns whether empty disks were filled by leaving the data nowhere else. */
function onlyNewDisks(driver: Store): StoreGoal {
  const replacements = followersOf(driver)
    .slice(0, 3)
    .map((node) => ({ do: 'replace', node }) as const);
  return {
    properties: ['DU-1', 'WQ-12', 'RD-1'],
    situation: situations.leaderCrashed,
    isOptional: true,
    scenarios: scenario(
      'only-new-disks',
      'disks are replaced in turn, and the last old one stops',
      write,
      ...replacements,
      stop('leader'),
      write,
    ),
  };
}

/** A store without a quorum may refuse all writes while a node is down, so that none of its nodes can be left behind. */
function withoutQuorum(driver: Store): readonly StoreGoal[] {
  const goals = [...(driver.staleReads ? [] : staleReadGoals(driver)), withoutTheLeader(driver)];
  return goals.map((goal) => ({ ...goal, isOptional: true }));
}

/** An empty file, index or list of segments is a special case in many libraries, and no other scenario makes one. */
const emptied: StoreGoal = {
  properties,
  situation: situations.emptied,
  isOptional: true,
  scenarios: scenario('delete-all', 'all data is deleted', writers, { do: 'deleteAll' }),
};

/** Reads return what was acknowledged. */
export const keptWrites: StoreCheck = {
  properties: [
    {
      id: 'DU-1',
      subjects: ['quorum', 'clones'],
      title: 'a read returns every write acknowledged before it',
      isAboutLoss: true,
    },
  ],
  checker: (driver) => durability(asReplicated(driver) !== undefined, (outages) => mayNeedOperator(driver, outages)),
  goals(driver) {
    if (asSharded(driver)) return [{ properties, situation: ofPlacement.readAfterCrash, scenarios: [busyOutage] }];
    const replicated = asReplicated(driver);
    if (driver.deleteId) return [emptied];
    if (replicated === undefined) return driver.nodes.length > 1 ? withoutQuorum(driver) : [];
    if (toleratedOutages(driver) === 0) return [];
    const hasFailover = replicated.fixedLeader === undefined && replicated.dynamicQuorum !== true;
    return [
      ...(driver.staleReads ? [] : staleReadGoals(driver)),
      ...(hasFailover ? [withoutTheLeader(driver)] : []),
      ...(replicated.leader ? [leftAlone(driver)] : []),
      ...(driver.readNode === undefined && driver.replace && canLoseDisk(driver) ? [onlyNewDisks(driver)] : []),
    ];
  },
};
