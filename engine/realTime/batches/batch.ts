import type * as fc from 'fast-check';
import { type Adapter, type Capability, ownTableKinds } from '../../../adapters/adapter.ts';
import { plainCluster, plainDisk } from '../../../model/plainCluster.ts';
import type { DiskSpec, Scenario, Topology } from '../../../model/scenario.ts';
import type { Steering } from '../../campaign/steering/steering.ts';
import { oneOf, type Random } from '../../scenarios/random.ts';
import { arbitraryOf, generate } from '../../scenarios/seeded.ts';
import type { WalkOptions } from '../../scenarios/walking/plan.ts';
import { type DueFaults, drawFaultSchedule } from './faultSchedule.ts';
import { drawMember } from './members.ts';

/** So many scenarios share a cluster, and so each of its waits. */
export const BATCH_SIZE = 24;

/** Among so many a fault schedule is chosen, and each member. */
const candidates = { schedules: 6, members: 3 };

const ssd: DiskSpec = { ...plainDisk, medium: 'SSD' };
const disksOfBackends: readonly (readonly DiskSpec[])[] = [
  [plainDisk, plainDisk],
  [plainDisk, plainDisk, ssd],
];

/** A cluster for batches: the target's own, or one with several disks where it takes any. */
export function drawCluster({ topology, takesAnyTopology }: Adapter, random: Random): Topology | undefined {
  if (takesAnyTopology !== true) return topology;
  const disks = oneOf(random, disksOfBackends);
  return plainCluster(4 + random.below(2), () => disks);
}

/** Draws scenarios that can run side by side: each has tables and faults of its own, and all have the same fault schedule. */
export async function drawBatch(
  given: WalkOptions & { readonly topology: Topology; readonly due?: DueFaults },
  size: number,
  steering: Steering,
  chance: fc.Random,
): Promise<readonly Scenario[]> {
  const isAllowed = (capability: Capability): boolean =>
    given.sharesFaults === true || ownTableKinds.some((kind) => kind === capability);
  const options = { ...given, capabilities: new Set([...given.capabilities].filter(isAllowed)) };
  const membersUnder = (schedule: ReturnType<typeof drawFaultSchedule>) =>
    arbitraryOf((random) => ({ schedule, scenario: drawMember(options, schedule, random) }));
  const schedules = arbitraryOf((random) =>
    drawFaultSchedule(options.topology, options.capabilities, random, given.due),
  );
  const first = await steering.best(candidates.schedules, () => generate(schedules.chain(membersUnder), chance));
  const [members, others] = [[first], membersUnder(first.schedule)];
  while (members.length < size) members.push(await steering.best(candidates.members, () => generate(others, chance)));
  return members.map(({ scenario }) => scenario);
}
