/** The bugs that the fixed scenarios of a replicated store look for. Each scenario ends by healing and reading. */
import type { Replicated } from '../driver.ts';
import type { Bug } from '../kind.ts';
import { toleratedOutages } from './nodes.ts';
import { type NodeRef, type ReplicatedStep, rolesOf } from './steps.ts';

type ReplicatedBug = Bug<Replicated, ReplicatedStep>;

/** What a session notes when the system's answers show it. */
export const situations = {
  crashedAfterWrite: 'all nodes crashed after an acknowledged write',
  leaderCrashed: 'the leader crashed after an acknowledged write',
  unacknowledged: 'a write without a quorum went unacknowledged',
  writtenInOutage: 'a write was acknowledged while a node was down',
  failedOver: 'a write was acknowledged while the former leader was down',
  staleNode: 'the application read while a running node lacked an acknowledged write',
  copiesCounted: 'a follower caught up after a short outage',
  compacted: 'the log was discarded while a follower was behind',
  refilled: 'a node with an empty disk caught up',
} as const;

const write: ReplicatedStep = { do: 'write' };
const patientWrite: ReplicatedStep = { do: 'write', patient: true };
const patientRead: ReplicatedStep = { do: 'read', patient: true };
const writers: ReplicatedStep = { do: 'startWriters' };
const stop = (...nodes: NodeRef[]): ReplicatedStep => ({ do: 'stop', nodes });
const start = (...nodes: NodeRef[]): ReplicatedStep => ({ do: 'start', nodes });
const freeze = (...nodes: NodeRef[]): ReplicatedStep => ({ do: 'freeze', nodes });
const scenario = (name: string, ...steps: ReplicatedStep[]) => [{ name, steps }];
const onlyIf = (applies: unknown, ...bugs: ReplicatedBug[]) => (applies ? bugs : []);

/** The most common misconfigurations come first. */
export function bugsOf(driver: Replicated): readonly ReplicatedBug[] {
  const survivesOutage = toleratedOutages(driver) > 0;
  return [
    ...quorumBugs(driver),
    ...onlyIf(survivesOutage, ...availabilityBugs(driver)),
    ...onlyIf(survivesOutage && !driver.staleReads, ...staleReadBugs(driver)),
    ...onlyIf(survivesOutage && driver.fixedLeader === undefined, ...failoverBugs(driver)),
    ...onlyIf(driver.nodes.length > 1, ...cloneBugs(driver)),
  ];
}

function quorumBugs(driver: Replicated): readonly ReplicatedBug[] {
  const roles = rolesOf(driver);
  const tooMany = roles.slice(0, roles.length - driver.quorum + 1);
  return [
    {
      title: 'acknowledged writes are only in memory',
      properties: ['DU-1', 'WQ-12'],
      situation: situations.crashedAfterWrite,
      scenarios: scenario('all nodes crash under load', writers, stop(...roles)),
    },
    {
      title: 'a write is acknowledged before a quorum has it, or a timeout is taken for a failure',
      properties: ['WQ-3', 'WQ-6'],
      situation: situations.unacknowledged,
      needs: ['freeze'],
      scenarios: scenario('too many nodes freeze', freeze(...tooMany), patientWrite),
    },
    {
      title: 'a write is acknowledged while too few nodes run, or a refused write appears later',
      properties: ['WQ-13', 'WQ-6'],
      situation: situations.unacknowledged,
      scenarios: scenario('too many nodes crash', stop(...tooMany), patientWrite),
    },
    ...onlyIf(driver.fixedLeader !== undefined && roles.length > 1, {
      title: 'writes are lost when only the leader crashes',
      properties: ['DU-1', 'WQ-3'],
      situation: situations.leaderCrashed,
      scenarios: scenario('the leader crashes right after a write', write, write, stop('leader'), {
        do: 'countCopies',
      }),
    }),
  ];
}

function availabilityBugs(driver: Replicated): readonly ReplicatedBug[] {
  const followers = rolesOf(driver).slice(0, -1);
  const [first, last] = [followers.slice(0, toleratedOutages(driver)), followers.slice(-toleratedOutages(driver))];
  const freezes = [
    scenario('the first followers freeze', freeze(...first), write),
    scenario('the last followers freeze', freeze(...last), write),
  ];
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
      scenarios: scenario('followers crash in turn', stop(...first), write, start(...first), stop(...last), write),
    },
    ...onlyIf(driver.freeze && driver.fixedLeader, ...freezes.map(hanging)),
    // A driver that looks for the leader may get stuck on one of the frozen nodes, so either scenario will do.
    ...onlyIf(driver.freeze && driver.leader, hanging(freezes.flat())),
  ];
}

/** The application may read from any one node, so each takes its turn. */
function staleReadBugs(driver: Replicated): readonly ReplicatedBug[] {
  const places = driver.nodes.map((_, nth) => `node${nth + 1}`);
  const bug = (title: string, scenarios: ReplicatedBug['scenarios']): ReplicatedBug => ({
    title,
    properties: ['DU-1'],
    situation: situations.staleNode,
    needs: ['readNode'],
    scenarios,
  });
  const leftBehind = (stale: NodeRef, all: readonly NodeRef[]) => {
    const others = all.filter((each) => each !== stale);
    return [...startsAlone(stale, others), ...(driver.freeze ? resumesAlone(stale, others) : [])];
  };
  return [
    ...places
      .filter((_, nth) => driver.nodes[nth] !== driver.fixedLeader)
      .map((stale) => bug('a node that has missed writes is read', leftBehind(stale, places))),
    ...onlyIf(
      driver.leader && driver.freeze,
      bug('a former leader is read', leftBehind('leader', rolesOf(driver)).toReversed()),
    ),
  ];
}

function startsAlone(stale: NodeRef, others: readonly NodeRef[]) {
  return scenario(`${stale} starts alone`, stop(stale), write, stop(...others), start(stale), patientRead);
}

/** Some nodes answer nobody until they have joined. The restart keeps the write out of the frozen node's sockets. */
function resumesAlone(stale: NodeRef, others: readonly NodeRef[]) {
  const restart: ReplicatedStep = { do: 'restart', nodes: others };
  const resume: ReplicatedStep = { do: 'resume', nodes: [stale] };
  return scenario(`${stale} resumes alone`, freeze(stale), restart, write, stop(...others), resume, patientRead);
}

function failoverBugs(driver: Replicated): readonly ReplicatedBug[] {
  const roles = rolesOf(driver);
  const followers = roles.slice(0, -1);
  const withoutLeader = [stop(...roles), start(...followers), write];
  return [
    {
      title: 'no node takes over from the leader, or writes are lost when one does',
      properties: ['WQ-12', 'DU-1'],
      situation: situations.failedOver,
      scenarios: scenario('the leader crashes under load', writers, stop('leader'), write, { do: 'read' }),
    },
    {
      title: 'an acknowledged write is on the disk of the leader alone',
      properties: ['DU-1'],
      situation: situations.failedOver,
      scenarios: scenario('only the followers return', stop('follower1'), write, ...withoutLeader, { do: 'read' }),
    },
    {
      title: 'a former leader keeps a write that the others never got',
      properties: ['CL-4'],
      situation: situations.failedOver,
      needs: ['readNode'],
      scenarios: scenario('the leader writes alone and crashes', stop(...followers), write, ...withoutLeader),
    },
  ];
}

function cloneBugs(driver: Replicated): readonly ReplicatedBug[] {
  const survivesOutage = toleratedOutages(driver) > 0;
  const outage = [stop('follower1'), write];
  return [
    {
      title: 'a follower does not catch up',
      properties: ['SC-24', 'CL-4'],
      situation: survivesOutage ? situations.writtenInOutage : situations.unacknowledged,
      needs: ['readNode'],
      scenarios: scenario('a follower misses a write', ...outage),
    },
    {
      title: 'a short outage costs a full copy',
      properties: ['CL-1'],
      situation: situations.copiesCounted,
      needs: ['readNode', 'fullCopies'],
      scenarios: scenario('a short outage', ...outage),
    },
    ...onlyIf(driver.compact && survivesOutage, {
      title: 'a follower never recovers once the log that it needs is gone',
      properties: ['SC-24'],
      situation: situations.compacted,
      needs: ['readNode'],
      scenarios: scenario('the log is discarded during an outage', ...outage, { do: 'compact' }, write),
    }),
    {
      title: 'a node with an empty disk is not filled',
      properties: ['SC-11'],
      situation: situations.refilled,
      needs: ['readNode', 'replace'],
      scenarios: scenario('a disk is lost', { do: 'replace', node: 'follower1' }),
    },
  ];
}
