/** The fixed scenarios of the faults that `--nemesis` selects. */
import type { Replicated } from '../driver.ts';
import { corruption } from '../faults/corruption.ts';
import { diskFull } from '../faults/diskFull.ts';
import type { Fault } from '../faults/fault.ts';
import { partition } from '../faults/partition.ts';
import { power } from '../faults/power.ts';
import { tookEffect, wasMet } from '../faults/proofs.ts';
import { rollingRestart } from '../faults/rollingRestart.ts';
import { offeredBy } from '../faults/selection.ts';
import { seconds } from '../run.ts';
import { isDynamic, isLeaderless, longestOutageMs, toleratedOutages } from './quorum.ts';
import { action, plain, type ReplicatedBug, scenario } from './scenario.ts';
import { placesOf, type ReplicatedStep, rolesOf } from './steps.ts';

/** A bug that loses data, whose situation is that its fault took effect. */
type Loss = Omit<ReplicatedBug, 'situation' | 'properties'> & Partial<ReplicatedBug>;

const { writers, write, patientWrite, heal } = plain;

function lossWhen(name: string, ...steps: ReplicatedStep[]): Loss {
  return { title: `writes are always lost when ${name}`, scenarios: scenario(name, writers, ...steps) };
}

function powerLosses(driver: Replicated): readonly Loss[] {
  const [roles, cut] = [rolesOf(driver), action('power')];
  const all = cut(...roles);
  const title = 'no node syncs a write before it is acknowledged';
  const majority = roles.slice(-Math.floor(roles.length / 2) - 1);
  return [
    { title, scenarios: scenario('all nodes lose power under load', writers, all, heal, all) },
    lossWhen('the leader loses power, and then a majority', cut('leader'), write, heal, cut(...majority)),
    // The leader's disk must not hide that the followers do not sync.
    ...(driver.leader && !isDynamic(driver) && toleratedOutages(driver) > 0
      ? [lossWhen('only the followers return from a power loss', all, action('start')(...roles.slice(0, -1)), write)]
      : []),
  ];
}

function partitions(driver: Replicated): readonly Loss[] {
  if (driver.nodes.length === 1) return [];
  const cut = (how: string, ...nodes: string[]) => action('partition', { how })(...nodes);
  const minority = rolesOf(driver).slice(-Math.max(1, Math.floor((driver.nodes.length - 1) / 2)));
  // Idle links carry little, and a system needs time to act on their silence.
  const hold: ReplicatedStep = { do: 'wait', ms: Math.ceil(Math.min(2000, driver.settleMs / 15)) };
  const outvoted = lossWhen('the leader is in the minority', cut('apart', ...minority), patientWrite, hold);
  const alone = `a leader that is cut off acknowledges a write within ${seconds(longestOutageMs(driver))}`;
  const followers = placesOf(driver).filter((_, nth) => driver.nodes[nth] !== driver.fixedLeader);
  return [
    driver.fixedLeader && driver.quorum > minority.length
      ? { ...outvoted, title: alone, properties: ['WQ-3'] }
      : outvoted,
    ...followers.slice(0, isLeaderless(driver) ? -1 : undefined).map((node) => ({
      ...lossWhen(`${node} is cut off`, cut('apart', node), write, hold),
      title: 'writes are always lost when one node is cut off',
    })),
    ...(driver.nodes.length > 2
      ? [lossWhen('one node bridges a partition', cut('bridge', 'leader'), hold, write)]
      : []),
    lossWhen('a link fails in one direction', cut('incoming', 'leader'), hold, heal, cut('outgoing', 'leader'), hold),
  ];
}

function fullDisks(driver: Replicated): readonly Loss[] {
  const [fill, wait] = [
    action('disk-full'),
    { do: 'wait', ms: Math.ceil(Math.min(1000, driver.settleMs / 15)) } as const,
  ];
  return [
    {
      ...lossWhen('disks are full', fill('leader'), wait, heal, fill(...rolesOf(driver)), wait),
      proof: [wasMet('disk-full')],
    },
  ];
}

function damagedFiles(driver: Replicated): readonly Loss[] {
  if (toleratedOutages(driver) === 0 || driver.quorum === 1) return [];
  const damage = (how: string, pick: number) => action('corruption', { how, pick })('follower1');
  return [
    lossWhen('a bit flips in a file of one node', damage('flip', 5000)),
    lossWhen('a file of one node is truncated', damage('truncate', 5000)),
  ];
}

function rollingRestarts(driver: Replicated): readonly Loss[] {
  return [lossWhen('the nodes are shut down in turn', action('rolling-restart')(...rolesOf(driver)))];
}

/** The faults that most often lose data come first. */
const lossesOf = new Map<Fault, (driver: Replicated) => readonly Loss[]>([
  [power, powerLosses],
  [partition, partitions],
  [diskFull, fullDisks],
  [corruption, damagedFiles],
  [rollingRestart, rollingRestarts],
]);

/** Those of the faults that the driver has. */
export function nemesisBugs(driver: Replicated): readonly ReplicatedBug[] {
  return offeredBy(driver, [...lossesOf.keys()]).flatMap((fault) => {
    const losses = lossesOf.get(fault)?.(driver) ?? [];
    return losses.map((loss) => ({ properties: ['DU-1'], situation: tookEffect(fault.name), ...loss }));
  });
}
