import { crash, createTable, load, wait } from '../../../../model/commands/script.ts';
import type { Profile } from '../../../../model/profile.ts';
import type { Command, Topology } from '../../../../model/scenario.ts';
import { oneOf, type Random, shuffled } from '../../random.ts';

const gigabyte = 1024 ** 3;

/**
 * A table on each medium, which one backend misses, and time for the moves to it. Their tablets mostly have one replica. Only then is it
 * certain which replica a move takes away, and so from which medium.
 */
export function tablesOnBothMedia({ backends }: Topology, profile: Profile, random: Random): readonly Command[] {
  const backend = oneOf(random, backends).name;
  const tables = shuffled(random, ['SSD', 'HDD'] as const).flatMap((medium, nth) => {
    const table = `t${nth + 1}`;
    const shape = { replicationNum: oneOf(random, [1, 1, 1, 2]), buckets: 4 + random.below(8) };
    return [
      createTable({ table, medium, ...shape, rowBytes: oneOf(random, [1024, gigabyte, 10 * gigabyte]) }),
      load('', table),
    ];
  });
  const untilDead = wait((profile.heartbeatRetryTimes + 2) * profile.heartbeatIntervalMs);
  const moves = [1, 1, 1].map(() => wait(profile.statisticsIntervalMs));
  return [crash(backend), untilDead, ...tables, { do: 'restartBackend', backend }, ...moves];
}
