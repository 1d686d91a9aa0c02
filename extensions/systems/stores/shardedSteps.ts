/**
 * Defines the schema and the wording of the steps in a scenario for a sharded store. It also says what a driver lacks
 * to take a step, and draws random scenarios.
 */

import * as fc from 'fast-check';
import { between, type Cases, listOf, matching, type SchemaOf, unionOf } from '../../../model/util/schema.ts';
import { lackingFor, offeredBy } from '../scenarios/faultSelection.ts';
import type { DrawnScenario } from '../scenarios/kind.ts';
import type { Sharded } from './driver/sharded.ts';
import type { Action, Fault } from './faults/fault.ts';
import { faults } from './faults/index.ts';
import { actionOf, besideLoneFaults, faultCases, mixedActions, randomStep } from './faults/steps.ts';
import { placesOf } from './goals/goals.ts';
import type { OwnStep, ShardStep } from './goals/shardStep.ts';

/** Those that `--nemesis` selects. Without them, a driver may rely on at most one node being down. */
export const machineFaults = faults.filter(({ title }) => title !== undefined);

const node = between(1, 1000);
const ownCases: Cases<OwnStep, 'do'> = {
  crash: ['Kills a node, unless a fault is in force or it has the only complete replica of a shard.', { node }],
  lose: ['The same, and its disk is lost.', { node }],
  write: ['Writes a batch, and reads all.', {}],
  startWriters: ['Starts writers and readers at full speed, as every fault but `crash` does.', {}],
  stayIdle: ['Keeps faults from starting writers, until the scenario ends.', {}],
  start: ['Ends all faults, and starts the nodes that are down.', {}],
  addNode: ['Adds an empty node.', {}],
  throttle: ['Slows copies down until the next `settle`.', {}],
  watch: ['Waits for copies to run, and watches them beside concurrent writers.', {}],
  interrupt: ['Kills the destination of a running copy, as `crash` does.', {}],
  settle: ['Ends the throttling and the faults of the machines, and waits for the repairs and moves that are due.', {}],
};

/** The schema of a step in a fixture. */
export const stepSchema: SchemaOf<ShardStep> = unionOf('do', [
  ...Object.entries(ownCases),
  ...faultCases(machineFaults, listOf(matching('^node[1-9][0-9]{0,2}$'), 1000, 1)),
]);

/** The faults of the machines that a driver has. */
export function faultsOf(driver: Sharded): readonly Fault[] {
  return offeredBy(driver, machineFaults);
}

/** The nodes of a step by their names, or where there is none by their numbers. */
export function nodesOf(step: ShardStep, names: readonly string[]): readonly string[] {
  const places = 'nodes' in step ? step.nodes.map((ref) => Number(ref.slice('node'.length))) : [];
  return [...new Set('node' in step ? [step.node] : places)].map((place) => names[place - 1] ?? `node ${place}`);
}

const words = {
  write: 'write and read',
  startWriters: 'start concurrent writers',
  stayIdle: 'start no writers',
  start: 'end the faults, and start what is stopped',
  addNode: 'add an empty node',
  throttle: 'slow copies down',
  watch: 'watch the copies while clients write',
  interrupt: 'crash the destination of a copy',
  settle: 'let the cluster come to rest',
};

/** The step in words. */
export function describeStep(step: ShardStep, names: readonly string[] = []): string {
  const nodes = nodesOf(step, names).join(', ');
  if ('nodes' in step) return actionOf(step).describe(nodes, step);
  if (!('node' in step)) return words[step.do];
  return step.do === 'crash' ? `crash ${nodes}` : `lose ${nodes} with its disk`;
}

const methods: Partial<Record<OwnStep['do'], keyof Sharded>> = {
  lose: 'replace',
  addNode: 'addNode',
  throttle: 'throttle',
  watch: 'copies',
  interrupt: 'copies',
};

/** What the driver lacks to take a step. */
export function lacking(step: ShardStep, driver: Sharded): readonly string[] {
  const nodes = nodesOf(step, driver.nodes).filter((each) => !driver.nodes.includes(each));
  if ('nodes' in step) return [...nodes, ...lackingFor(actionOf(step).fault, driver)];
  const method = methods[step.do];
  return method !== undefined && driver[method] === undefined ? [...nodes, method] : nodes;
}

/** A fault that lasts is followed by writes, which give it time. */
function episodeOf(action: Action, all: readonly string[]): fc.Arbitrary<ShardStep[]> {
  const step = randomStep(action, fc.shuffledSubarray([...all], { minLength: 1 }), all.length);
  return step.map((fault) => (action.endedBy ? [fault, { do: 'write' }] : [fault]));
}

/** Random steps under load. None adds a node, since the cluster serves further scenarios. */
export function randomScenario(driver: Sharded, length: number): fc.Arbitrary<DrawnScenario<ShardStep>> {
  const slow = driver.throttle && driver.copies ? (['throttle', 'watch', 'interrupt'] as const) : [];
  const plain = fc.record({ do: fc.constantFrom('write', 'start', 'settle', ...slow) });
  const stops = fc.constantFrom('crash', ...(driver.replace ? (['lose'] as const) : []));
  const stop = fc.record({ do: stops, node: fc.integer({ min: 1, max: driver.nodes.length }) });
  const machines = mixedActions(faultsOf(driver)).map((action) => ({
    weight: action.weight,
    arbitrary: episodeOf(action, placesOf(driver)),
  }));
  const fault: fc.Arbitrary<ShardStep[]> = fc.oneof({ weight: 8, arbitrary: fc.tuple(stop) }, ...machines);
  const rest = fc.array(fc.oneof(fault, fc.tuple(plain)), { minLength: length, maxLength: length });
  const mixed = fc
    .tuple(fault, rest)
    .map((drawn) => ({ steps: [{ do: 'startWriters' } as const, ...drawn.flat(2)].slice(0, length) }));
  return besideLoneFaults(mixed, faultsOf(driver), driver);
}
