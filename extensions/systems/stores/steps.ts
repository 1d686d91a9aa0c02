/**
 * Defines the schema and the wording of the steps in a scenario for a store. It also says what a driver
 * lacks to take a step, and which simpler steps to try when a failed scenario is shrunk.
 */

import {
  type AnyMembers,
  between,
  type Cases,
  flag,
  listOf,
  matching,
  optional,
  type SchemaOf,
  unionOf,
} from '../../../model/util/schema.ts';
import { durations } from '../../host/durations.ts';
import { lackingFor } from '../scenarios/faultSelection.ts';
import { asReplicated } from './driver/design.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Replicated, Store } from './driver/store.ts';
import { withFewerRounds } from './faults/crashLoop.ts';
import { faults } from './faults/index.ts';
import { actionOf, faultCases } from './faults/steps.ts';
import { placesOf } from './goals/goals.ts';
import { rolesOf } from './goals/shorthands.ts';
import { movingRoles, type OwnStep, type PlacementStep, type StoreStep, wordsFor } from './goals/step.ts';
import {
  describeRehearsalStep,
  earlierMoments,
  isRehearsalStep,
  lackingToRehearse,
  rehearsalCases,
} from './procedures/steps.ts';

const node = matching(`^(leader|(follower|node)[1-9][0-9]{0,2}|${[...movingRoles.keys()].join('|')})$`);

const ownCases: Cases<OwnStep, 'do'> = {
  write: [
    'Writes until one write is acknowledged, and under a fault then reads. Without a quorum it tries each only briefly.',
    {
      patient: optional('Without a quorum, keeps writing and waits for the answers.', flag),
      count: optional('How many further writes the load then makes.', between(1, 200_000)),
    },
  ],
  read: ['Reads as the application does.', { patient: optional('First waits for a stale node to answer.', flag) }],
  startWriters: ['Starts writers and readers, which go on at full speed until the scenario ends.', {}],
  writeOldKeys: ['Starts the load, and writes thousands of keys that it then overwrites and deletes.', {}],
  startTransactions: [
    'Starts the load, with further clients that make transactions until the cluster next comes to rest.',
    { contend: optional('They change the same rows.', flag) },
  ],
  outlast: [
    'Lets the load make many writes or run for a minute, and the faults last for at least `outageMs`.',
    {
      writes: optional('20,000 when absent.', between(0, 200_000)),
      afterStall: optional('Does nothing unless a write or read of this scenario has been awaited in vain.', flag),
    },
  ],
  awaitCopy: [
    'Waits until a node receives a full copy or has caught up, or for `ms` if the driver cannot tell.',
    { node, ms: between(0, durations.outages.longestWaitMs) },
  ],
  wait: [
    'Lets time pass.',
    {
      ms: between(0, durations.outages.longestWaitMs),
      untilFailover: optional('Ends early once another node leads.', flag),
    },
  ],
  awaitAnswer: [
    'Lets the faults last under load until the store has a new leader or serves again, and otherwise for `settleMs`.',
    {},
  ],
  findWorstLoss: [
    'Ends all faults, counts the lost writes, and repeats the steps since the last `heal` for as long as that may show a greater loss.',
    {},
  ],
  heal: ['Ends all faults, waits until every node has caught up, and checks the data.', {}],
  replace: ['Ends all faults, gives a follower an empty disk, and waits until it has caught up.', { node }],
  addNode: [
    'Adds an empty node. Without a placement, it first ends all faults, and waits until the node has its data.',
    {},
  ],
  removeNode: [
    'Ends all faults, and takes a node out for good, if the cluster has more nodes than at first.',
    { node },
  ],
  countCopies: ['Looks for the acknowledged writes, but for the last one, on the running nodes.', {}],
  countSurvivors: ['Counts the acknowledged writes that would be gone if the stopped leader never came back.', {}],
  compact: [
    'Lets the system discard its log, if it takes writes and at most one node is stopped.',
    {
      ms: optional(
        'Begins that under any fault, and goes on after this time. It may then fail.',
        between(1, durations.outages.longestWaitMs),
      ),
    },
  ],
  deleteAll: ['Deletes all data of a library between two compactions, and writes again. No further step is taken.', {}],
};

const place = between(1, 1000);
const nodes = listOf(node, 1000, 1);
const placementCases: Cases<PlacementStep, 'do'> = {
  crash: ['Kills a node, unless a fault is in force or it has the only complete replica of a shard.', { node: place }],
  lose: ['The same, and its disk is lost.', { node: place }],
  stayIdle: ['Keeps faults from starting writers, until the scenario ends.', {}],
  start: ['Without nodes, ends all faults and starts the nodes that are down.', {}],
  throttle: ['Slows copies down until the next `settle`.', {}],
  watch: ['Waits for copies to run, and watches them beside concurrent writers.', {}],
  interrupt: ['Kills the destination of a running copy, as `crash` does.', {}],
  settle: ['Ends the throttling and the faults of the machines, and waits for the repairs and moves that are due.', {}],
};

/** The fault `crash` and the placement both have a step `start`. Only the first names nodes. */
const start: [string, [string, AnyMembers]] = [
  'start',
  [`Starts those of the nodes that are stopped. ${placementCases.start[0]}`, { nodes: optional(nodes) }],
];

/** The schema of a step in a fixture. */
export const stepSchema: SchemaOf<StoreStep> = unionOf('do', [
  ...new Map([
    ...Object.entries({ ...ownCases, ...placementCases, ...rehearsalCases }),
    ...faultCases(faults, nodes),
    start,
  ]),
]);

const words = {
  startWriters: 'start concurrent writers',
  heal: 'end all faults, and check',
  awaitAnswer: 'wait until the store has answered the fault',
  findWorstLoss: 'end the fault, and repeat it if that may lose more',
  writeOldKeys: 'write thousands of keys',
  addNode: 'add an empty node',
  countCopies: 'count the copies of the acknowledged writes',
  countSurvivors: 'count what is left without the stopped node',
  deleteAll: 'delete everything, and write again',
  stayIdle: 'start no writers',
  start: 'end the faults, and start what is stopped',
  throttle: 'slow copies down',
  watch: 'watch the copies while clients write',
  interrupt: 'crash the destination of a copy',
  settle: 'let the cluster come to rest',
};

/** The step in words. */
export function describeStep(step: StoreStep, nameOf = wordsFor): string {
  if (isRehearsalStep(step)) return describeRehearsalStep(step);
  if ('nodes' in step) return actionOf(step).describe(step.nodes.map(nameOf).join(', '), step);
  switch (step.do) {
    case 'write':
      if (step.count !== undefined) return `write ${step.count} times`;
      return step.patient ? 'write, and wait for the answer' : 'write';
    case 'outlast':
      return `write much, and let much time pass${step.afterStall ? ', if the store has stalled before' : ''}`;
    case 'read':
      return step.patient ? 'read once a stale node answers' : 'read';
    case 'wait':
      return step.untilFailover ? `wait up to ${step.ms} ms for a failover` : `wait ${step.ms} ms`;
    case 'startTransactions':
      return `start transactions on ${step.contend ? 'the same rows' : 'rows of their own'}`;
    case 'compact':
      return step.ms === undefined ? 'discard the old log' : `begin a compaction, and go on after ${step.ms} ms`;
    case 'awaitCopy':
      return `wait for the copy to ${nameOf(step.node)}`;
    case 'replace':
      return `give ${nameOf(step.node)} an empty disk`;
    case 'removeNode':
      return `take ${nameOf(step.node)} out of the cluster`;
    case 'crash':
      return `crash ${nameOf(`node${step.node}`)}`;
    case 'lose':
      return `lose ${nameOf(`node${step.node}`)} with its disk`;
    default:
      return words[step.do];
  }
}

/** The members of the driver that a step needs. */
const needs: Readonly<Record<string, readonly (keyof (Replicated & Sharded))[]>> = {
  addNode: ['addNode'],
  removeNode: ['removeNode'],
  replace: ['quorum', 'replace'],
  startTransactions: ['transact', 'readRows'],
  awaitCopy: ['quorum'],
  countCopies: ['quorum'],
  countSurvivors: ['quorum'],
  compact: ['compact'],
  deleteAll: ['deleteId'],
  crash: ['placement'],
  lose: ['placement', 'replace'],
  stayIdle: ['placement'],
  start: ['placement'],
  throttle: ['placement', 'throttle'],
  watch: ['placement', 'copies'],
  interrupt: ['placement', 'copies'],
  settle: ['placement'],
};

function refsIn(step: StoreStep): readonly string[] {
  if ('nodes' in step) return step.nodes;
  if (!('node' in step)) return [];
  return [typeof step.node === 'number' ? `node${step.node}` : step.node];
}

/** What a driver lacks to take a step of a fixture. */
export function lacking(step: StoreStep, driver: Store): readonly string[] {
  if (isRehearsalStep(step)) return lackingToRehearse(step, driver);
  const known = [...rolesOf(driver), ...placesOf(driver), ...movingRoles.keys()];
  const unknown = refsIn(step).filter((each) => !known.includes(each));
  if ('amid' in step && driver.crashAmid === undefined) return [...unknown, 'a simulation (--simulate)'];
  if ('nodes' in step)
    return [...unknown, ...(actionOf(step).weight > 0 ? lackingFor(actionOf(step).fault, driver) : [])];
  const has = (member: string): unknown => (member === 'quorum' ? asReplicated(driver) : Reflect.get(driver, member));
  return [...unknown, ...(needs[step.do] ?? []).filter((member) => has(member) === undefined)];
}

/** The same fault in fewer rounds or on fewer nodes, or the same procedure with an earlier interruption. */
export function simplerSteps(step: StoreStep): readonly StoreStep[] {
  if (isRehearsalStep(step)) return earlierMoments(step);
  if (!('nodes' in step)) return [];
  const onFewer = step.nodes.map((_, nth) => ({ ...step, nodes: step.nodes.toSpliced(nth, 1) }));
  return [...withFewerRounds(step), ...(step.nodes.length > 1 ? onFewer : [])];
}
