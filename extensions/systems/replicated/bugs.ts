/** The bugs that the fixed scenarios of a replicated store look for. */
import type { Replicated } from '../driver.ts';
import { seconds } from '../run.ts';
import { keys } from '../workloads/keys.ts';
import { nemesisBugs } from './nemesisBugs.ts';
import { isDynamic, longestOutageMs, toleratedOutages } from './quorum.ts';
import { action, onlyIf, plain, type ReplicatedBug, scenario } from './scenario.ts';
import { answeredBeside, FORMER_LEADER, situations } from './situations.ts';
import { type NodeRef, placesOf, type ReplicatedStep, rolesOf } from './steps.ts';

const { writers, write, patientWrite, read, patientRead, heal } = plain;
const [stop, start, freeze, resume] = [action('stop'), action('start'), action('freeze'), action('resume')];

/** The most common misconfigurations come first. */
export function bugsOf(driver: Replicated): readonly ReplicatedBug[] {
  const [survivesOutage, further] = [toleratedOutages(driver) > 0, nemesisBugs(driver)];
  const all = stop(...rolesOf(driver));
  const inMemory = (scenarios: ReplicatedBug['scenarios']): ReplicatedBug => ({
    title: 'acknowledged writes are only in process memory',
    properties: ['DU-1', 'WQ-12'],
    situation: situations.crashedAfterWrite,
    scenarios,
  });
  return [
    inMemory(scenario('all nodes crash under load', writers, all)),
    ...further.slice(0, 1),
    // One crash may come just after a periodic flush.
    inMemory(scenario('all nodes crash three times', writers, all, heal, all, heal, all)),
    ...quorumBugs(driver),
    ...onlyIf(survivesOutage, ...availabilityBugs(driver)),
    ...onlyIf(survivesOutage && !driver.staleReads, ...staleReadBugs(driver)),
    ...onlyIf(survivesOutage && driver.fixedLeader === undefined, ...failoverBugs(driver)),
    ...onlyIf(driver.nodes.length > 1, ...cloneBugs(driver)),
    ...further.slice(1),
  ];
}

function quorumBugs(driver: Replicated): readonly ReplicatedBug[] {
  const roles = rolesOf(driver);
  const tooMany = roles.slice(0, roles.length - driver.quorum + 1);
  const [situation, held] = [situations.unacknowledged, seconds(longestOutageMs(driver))];
  const frozen = {
    situation,
    needs: ['freeze'],
    scenarios: scenario('too many nodes freeze', writers, freeze(...tooMany), patientWrite),
  } as const;
  const crashed = { situation, scenarios: scenario('too many nodes crash', writers, stop(...tooMany), patientWrite) };
  return [
    { ...frozen, properties: ['WQ-3'], title: `a write is acknowledged within ${held} while too many nodes hang` },
    {
      ...frozen,
      properties: ['WQ-6'],
      title: 'a write that timed out is called failed, and read later',
      proof: [situations.gaveUp],
    },
    { ...crashed, properties: ['WQ-13'], title: `a write is acknowledged within ${held} while too few nodes run` },
    { ...crashed, properties: ['WQ-6'], title: 'a refused write appears later', proof: [situations.refused] },
    ...onlyIf(driver.fixedLeader !== undefined && roles.length > 1, {
      title: 'writes are always lost when only the leader crashes',
      properties: ['DU-1', 'WQ-3'],
      situation: situations.leaderCrashed,
      scenarios: scenario('the leader crashes right after a write', writers, write, stop('leader'), {
        do: 'countCopies',
      }),
    }),
  ];
}

function availabilityBugs(driver: Replicated): readonly ReplicatedBug[] {
  const followers = rolesOf(driver).slice(0, -1);
  const [first, last] = [followers.slice(0, toleratedOutages(driver)), followers.slice(-toleratedOutages(driver))];
  const freezes = [
    scenario('the first followers freeze', writers, freeze(...first), write),
    scenario('the last followers freeze', writers, freeze(...last), write),
  ];
  // A node counts for a dynamic quorum only once it has rejoined.
  const back = isDynamic(driver) ? heal : start(...first);
  const hanging = (scenarios: ReplicatedBug['scenarios']): ReplicatedBug => ({
    title: 'a write waits for a follower that hangs',
    properties: ['WQ-12'],
    situation: situations.writtenInOutage,
    scenarios,
  });
  return [
    {
      title: 'a write needs more nodes than the quorum',
      properties: ['WQ-12'],
      situation: situations.writtenInOutage,
      scenarios: scenario('followers crash in turn', writers, stop(...first), write, back, stop(...last), write),
    },
    ...onlyIf(driver.freeze && driver.fixedLeader, ...freezes.map(hanging)),
    // A driver that looks for the leader may get stuck on one of the frozen nodes, so either scenario will do.
    ...onlyIf(driver.freeze && driver.leader, hanging(freezes.flat())),
  ];
}

/** The application may read from any one node, so each takes its turn. */
function staleReadBugs(driver: Replicated): readonly ReplicatedBug[] {
  const places = placesOf(driver);
  const bug = (title: string, node: string, scenarios: ReplicatedBug['scenarios']): ReplicatedBug => ({
    title,
    properties: ['DU-1'],
    situation: situations.staleNode,
    proof: [answeredBeside(node)],
    needs: ['readNode'],
    scenarios,
  });
  const leftBehind = (stale: NodeRef, all: readonly NodeRef[]) => {
    const others = all.filter((each) => each !== stale);
    if (!driver.freeze) return startsAlone(stale, others);
    return isDynamic(driver)
      ? [...resumesAfterEviction(stale, others), ...startsAlone(stale, others)]
      : [...startsAlone(stale, others), ...resumesAlone(stale, others)];
  };
  return [
    ...driver.nodes.flatMap((node, nth) =>
      onlyIf(
        node !== driver.fixedLeader,
        bug('a node that has missed writes is read', node, leftBehind(`node${nth + 1}`, places)),
      ),
    ),
    ...onlyIf(
      driver.leader && driver.freeze,
      bug('a former leader is read', FORMER_LEADER, leftBehind('leader', rolesOf(driver)).toReversed()),
    ),
  ];
}

function startsAlone(stale: NodeRef, others: readonly NodeRef[]) {
  return scenario(`${stale} starts alone`, writers, stop(stale), write, stop(...others), start(stale), patientRead);
}

/** Some nodes answer nobody until they have joined. The restart keeps the write out of the frozen node's sockets. */
function resumesAlone(stale: NodeRef, others: readonly NodeRef[]) {
  const restart: ReplicatedStep = { do: 'restart', nodes: others };
  return scenario(`${stale} resumes alone`, freeze(stale), restart, write, stop(...others), resume(stale), patientRead);
}

/** A dynamic quorum would not survive that restart. It evicts the frozen node, and sends it nothing more. */
function resumesAfterEviction(stale: NodeRef, others: readonly NodeRef[]) {
  const outage = [freeze(stale), write, stop(...others), resume(stale)];
  return scenario(`${stale} resumes after its eviction`, writers, ...outage, patientRead);
}

function failoverBugs(driver: Replicated): readonly ReplicatedBug[] {
  const roles = rolesOf(driver);
  const followers = roles.slice(0, -1);
  const withoutLeader = [stop(...roles), start(...followers), write];
  // After a crash of all, a dynamic quorum may wait for every member.
  const afterCrash = { situation: situations.failedOver, isOptional: isDynamic(driver) };
  return [
    {
      title: 'no node takes over from the leader',
      properties: ['WQ-12', 'DU-1'],
      situation: situations.failedOver,
      scenarios: scenario('the leader crashes under load', writers, stop('leader'), write, read),
    },
    ...onlyIf(
      driver.dynamicQuorum !== true,
      {
        ...afterCrash,
        title: 'only the leader keeps an acknowledged write through a crash',
        properties: ['DU-1'],
        scenarios: scenario('only the followers return', writers, stop('follower1'), write, ...withoutLeader),
      },
      {
        ...afterCrash,
        title: 'a former leader keeps a write that the others never got',
        properties: ['CL-4'],
        proof: [situations.writtenAlone],
        needs: ['readNode'],
        scenarios: scenario(
          'the leader writes alone and crashes',
          writers,
          stop(...followers),
          write,
          ...withoutLeader,
        ),
      },
    ),
  ];
}

function cloneBugs(driver: Replicated): readonly ReplicatedBug[] {
  const survivesOutage = toleratedOutages(driver) > 0;
  const outage = [stop('follower1'), write];
  const missesWrites = scenario('a follower misses writes', writers, ...outage, write);
  return [
    {
      title: 'a follower does not catch up',
      properties: ['SC-24', 'CL-4'],
      situation: survivesOutage ? situations.writtenInOutage : situations.unacknowledged,
      needs: ['readNode'],
      scenarios: missesWrites,
    },
    ...onlyIf(survivesOutage && keys.needs.every((name) => driver[name]), {
      title: 'a follower never gets the deletions or overwrites that it has missed',
      properties: ['SC-24'],
      situation: situations.deletedInOutage,
      needs: ['readNode'],
      scenarios: missesWrites,
    }),
    {
      title: 'a short outage costs a full copy',
      properties: ['CL-1'],
      situation: situations.copiesCounted,
      proof: [situations.counterRose],
      needs: ['readNode', 'fullCopies'],
      scenarios: scenario('a short outage', ...outage),
    },
    ...onlyIf(driver.compact && survivesOutage, {
      title: 'a follower never recovers once the log that it needs is gone',
      properties: ['SC-24'],
      situation: situations.compacted,
      proof: [situations.outranLog],
      needs: ['readNode'],
      scenarios: scenario('the log is discarded during an outage', writers, ...outage, { do: 'compact' }, write),
    }),
    {
      title: 'a node with an empty disk is not filled',
      properties: ['SC-11'],
      situation: situations.refilled,
      needs: ['readNode', 'replace'],
      scenarios: scenario('a disk is lost', writers, { do: 'replace', node: 'follower1' }),
    },
  ];
}
