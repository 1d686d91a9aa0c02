import type { FaultStep } from '../faults/fault.ts';
import { tookEffect, wasMet } from '../faults/proofs.ts';
import type { Bug } from '../kind.ts';
import { keys } from '../workloads/keys.ts';
import type { Sharded } from './driver.ts';
import { situations } from './situations.ts';
import { faultsOf, placesOf, type ShardStep } from './steps.ts';

type ShardBug = Bug<Sharded, ShardStep>;
type Scenario = ShardBug['scenarios'][number];

const [interrupt, crash, lose] = [{ do: 'interrupt' }, { do: 'crash', node: 1 }, { do: 'lose', node: 1 }] as const;
const [write, start, addNode] = [{ do: 'write' }, { do: 'start' }, { do: 'addNode' }] as const;
const [throttle, watch, settle] = [{ do: 'throttle' }, { do: 'watch' }, { do: 'settle' }] as const;

const outage = { name: 'a node misses writes', steps: [crash, write] };
const busyOutage = { name: 'a node crashes under load', steps: [{ do: 'startWriters' }, crash, write] } as const;
const loss = { name: 'a node is lost', steps: [throttle, lose, watch, settle] };
const replacement = { name: 'a node is replaced at once', steps: [throttle, lose, start, watch] };
const refill = { name: 'a lost node comes back empty', steps: [lose, settle, throttle, start, watch] };
const growth = { name: 'an empty node joins', steps: [throttle, addNode, watch] };
const brokenRepair = { name: 'a repair is interrupted', steps: [...replacement.steps, interrupt] };

/** The scenario without its slow copies, if the driver cannot show them. */
function fitted(scenario: Scenario, driver: Sharded): Scenario {
  if (driver.throttle && driver.copies) return scenario;
  return { ...scenario, steps: scenario.steps.filter((step) => step !== throttle && step !== watch) };
}

/** Whether the other nodes must take over the replicas of a lost one. */
export function rebuildsElsewhere({ replicas, notPromised }: Sharded, nodes: number): boolean {
  return nodes > replicas && notPromised?.['SC-11'] === undefined;
}

function outageBugs(driver: Sharded): readonly ShardBug[] {
  const missed = {
    properties: ['SC-24'],
    situation: situations.caughtUp,
    needs: ['readNode'],
    scenarios: [outage],
  } as const;
  const crashed = { properties: ['WQ-6'], situation: situations.read, scenarios: [busyOutage] };
  const oldKeys = { ...missed, title: 'a replica never gets the deletions or overwrites that it has missed' };
  return [
    { ...missed, title: 'a replica never gets the writes that it has missed', proof: [situations.gotWrite] },
    ...(keys.needs.every((name) => driver[name])
      ? [{ ...oldKeys, proof: [situations.gotDeletion, situations.gotOverwrite] }]
      : []),
    {
      ...{ title: 'a short outage costs a full copy', properties: ['CL-1'] },
      ...{ situation: situations.copiedBack, needs: ['copies'], scenarios: [outage] },
    },
    {
      ...crashed,
      title: `writes are always lost when ${busyOutage.name}`,
      properties: ['DU-1'],
      situation: situations.readAfterCrash,
    },
    {
      ...crashed,
      title: 'after every crash, reads return something that nobody wrote',
      proof: [situations.readAfterCrash],
    },
    { ...crashed, title: 'every write that is answered as failed is stored', proof: [situations.refused] },
  ];
}

const slow = ['copies', 'throttle'] as const;

function moveBugs(driver: Sharded): readonly ShardBug[] {
  const rebuilds = rebuildsElsewhere(driver, driver.nodes.length);
  const [joining, join] = rebuilds && driver.replace ? ([refill, 'replace'] as const) : ([growth, 'addNode'] as const);
  const moving = { situation: situations.move, needs: [...slow, join], scenarios: [joining] };
  const noRebuild: ShardBug = {
    ...{ title: 'the replicas of a lost node are not rebuilt on the others', properties: ['SC-11'] },
    ...{ situation: situations.rebuilt, needs: ['replace'], scenarios: [fitted(refill, driver)] },
  };
  const inSlots: readonly ShardBug[] = [
    {
      ...{ ...moving, title: 'moves ignore the limit of copies', properties: ['SL-1'] },
      ...{ situation: situations.queue, proof: [situations.queuedMoves], needs: ['limits', ...moving.needs] },
    },
    {
      ...{ ...moving, title: 'moves do not resume after a crash', properties: ['SL-4'] },
      situation: situations.brokenMove,
      scenarios: [{ name: 'a move is interrupted', steps: [...joining.steps, interrupt] }],
    },
  ];
  return [
    ...(rebuilds ? [noRebuild] : []),
    {
      ...{ title: 'an empty node does not get its share, or moves never end', properties: ['LB-10'] },
      ...{ situation: situations.evened, needs: [join], scenarios: [fitted(joining, driver)] },
    },
    { ...moving, title: 'moves remove the old replica before they copy', properties: ['LB-8'] },
    { ...moving, title: 'filling an empty node always gives it one shard twice', properties: ['LB-14'] },
    ...(driver.notPromised?.['LB-10'] === undefined ? inSlots : []),
  ];
}

const repairBugs: readonly ShardBug[] = [
  {
    ...{ title: 'repairs ignore the limit of copies', properties: ['SL-1'] },
    ...{ situation: situations.queue, proof: [situations.queuedRepairs] },
    ...{ needs: ['limits', ...slow, 'replace'], scenarios: [brokenRepair, replacement, loss] },
  },
  {
    ...{ title: 'repairs do not resume after a crash', properties: ['SL-4'] },
    ...{ situation: situations.brokenRepair, needs: [...slow, 'replace'], scenarios: [brokenRepair] },
  },
];

function lossWhen(name: string, fault: FaultStep, ...rest: readonly ShardStep[]) {
  const [title, scenarios] = [`writes are always lost when ${name}`, [{ name, steps: [fault, ...rest] }]];
  return { fault: fault.do, title, properties: ['DU-1'], situation: tookEffect(fault.do), scenarios };
}

/** They are few, since the nodes of a sharded store tend to start slowly. Random scenarios take the other variants. */
function nemesisBugs(driver: Sharded): readonly ShardBug[] {
  const all = placesOf(driver);
  const [first, last] = [all.slice(0, 1), all.slice(-1)];
  const on = (name: string, nodes: readonly string[]): FaultStep => ({ do: name, nodes });
  const [power, fill] = [on('power', all), on('disk-full', all)];
  const withReplicas = [
    lossWhen('a node is cut off', on('partition', first), write, settle, on('partition', last), write),
    lossWhen('a bit flips in a file of one node', { ...on('corruption', last), pick: 3000 }),
  ];
  return [
    {
      ...lossWhen('one node loses power, and then all', on('power', last), write, power),
      title: 'no node syncs a write before it is acknowledged',
    },
    ...(driver.replicas > 1 ? withReplicas : []),
    { ...lossWhen('disks are full', on('disk-full', first), write, fill, write), proof: [wasMet('disk-full')] },
    lossWhen('the nodes are shut down in turn', on('rolling-restart', all)),
  ].filter(({ fault }) => faultsOf(driver).some(({ name }) => name === fault));
}

/** The bugs that the fixed scenarios look for in this cluster. CL-1 comes before any load, which may excuse a full copy. */
export function bugsOf(driver: Sharded): readonly ShardBug[] {
  return [...outageBugs(driver), ...moveBugs(driver), ...repairBugs, ...nemesisBugs(driver)];
}
