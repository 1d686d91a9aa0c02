import type { Bug } from '../kind.ts';
import type { Sharded } from './driver.ts';
import type { ShardStep } from './steps.ts';

/** What the answers of a driver can show. */
export const situations = {
  caughtUp: 'a node came back after writes, and every replica was read',
  copiedBack: 'a node came back after writes, and a copy to one of its old replicas ended',
  rebuilt: 'the replicas of a lost node were complete on other nodes',
  queue: 'slow copies ran on a node that had more to copy than its limit',
  move: 'a move was under way',
  evened: 'an empty node received its share of the replicas',
  brokenRepair: 'a node crashed during one of its repairs',
  brokenMove: 'a node crashed during one of its moves',
} as const;

type ShardBug = Bug<Sharded, ShardStep>;
type Scenario = ShardBug['scenarios'][number];

const [interrupt, crash, lose] = [{ do: 'interrupt' }, { do: 'crash', node: 1 }, { do: 'lose', node: 1 }] as const;
const [write, start, addNode] = [{ do: 'write' }, { do: 'start' }, { do: 'addNode' }] as const;
const [throttle, watch, settle] = [{ do: 'throttle' }, { do: 'watch' }, { do: 'settle' }] as const;

const outage = { name: 'a node misses writes', steps: [crash, write] };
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

/** The bugs that the fixed scenarios look for in this cluster. */
export function bugsOf(driver: Sharded): readonly ShardBug[] {
  const rebuilds = rebuildsElsewhere(driver, driver.nodes.length);
  const [joining, join] = rebuilds && driver.replace ? ([refill, 'replace'] as const) : ([growth, 'addNode'] as const);
  const slow = ['copies', 'throttle'] as const;
  const noRebuild: ShardBug = {
    title: 'the replicas of a lost node are not rebuilt on the others',
    properties: ['SC-11'],
    situation: situations.rebuilt,
    needs: ['replace'],
    scenarios: [fitted(refill, driver)],
  };
  const movesInSlots: readonly ShardBug[] = [
    {
      title: 'moves ignore the limit of copies',
      properties: ['SL-1'],
      situation: situations.queue,
      needs: ['limits', ...slow, join],
      scenarios: [joining],
    },
    {
      title: 'moves do not resume after a crash',
      properties: ['SL-4'],
      situation: situations.brokenMove,
      needs: [...slow, join],
      scenarios: [{ name: 'a move is interrupted', steps: [...joining.steps, interrupt] }],
    },
  ];
  return [
    {
      title: 'a replica that has missed writes never gets them, or is read without them',
      properties: ['SC-24', 'DU-1'],
      situation: situations.caughtUp,
      needs: ['readNode'],
      scenarios: [outage],
    },
    {
      title: 'a short outage costs a full copy',
      properties: ['CL-1'],
      situation: situations.copiedBack,
      needs: ['copies'],
      scenarios: [outage],
    },
    ...(rebuilds ? [noRebuild] : []),
    {
      title: 'an empty node does not get its share, or moves never end',
      properties: ['LB-10'],
      situation: situations.evened,
      needs: [join],
      scenarios: [fitted(joining, driver)],
    },
    {
      title: 'a move removes a replica before its copy is complete, or goes to a node that has the shard',
      properties: ['LB-8', 'LB-14'],
      situation: situations.move,
      needs: [...slow, join],
      scenarios: [joining],
    },
    ...(driver.notPromised?.['LB-10'] === undefined ? movesInSlots : []),
    {
      title: 'repairs ignore the limit of copies',
      properties: ['SL-1'],
      situation: situations.queue,
      needs: ['limits', ...slow, 'replace'],
      scenarios: [brokenRepair, replacement, loss],
    },
    {
      title: 'repairs do not resume after a crash',
      properties: ['SL-4'],
      situation: situations.brokenRepair,
      needs: [...slow, 'replace'],
      scenarios: [brokenRepair],
    },
  ];
}
