/** Ways to simplify that several definitions use. */

import type {
  Advance,
  Command,
  OnPartitions,
  Recycle,
  ShowReplicaStatus,
  ShowTablets,
  TabletRef,
} from '../scenario.ts';

/** Durations in seconds that say something: periods of the system, and the times after which things are over. */
const durations: readonly number[] = [1, 5, 14, 15, 20, 25, 40, 60, 61, 120, 181, 200, 300, 900, 1200, 14400];

type AboutPartitions =
  | OnPartitions<'repairTable'>
  | OnPartitions<'cancelRepair'>
  | OnPartitions<'showReplicaDistribution'>
  | ShowReplicaStatus
  | ShowTablets;

/** Those of the values that are lower than this one. */
export function lower(values: readonly number[], than: number): readonly number[] {
  return values.filter((value) => value < than);
}

/** The numbers from 1 below this one; of many only some. */
export function below(value: number): readonly number[] {
  return [1, 2, 3, 4, 5, value - 1].filter(
    (lower, nth, all) => lower >= 1 && lower < value && all.indexOf(lower) === nth,
  );
}

/** About all partitions, which need no names, or about a single one of several. */
export function withFewerPartitions(command: AboutPartitions): Command[] {
  const { partitions, ...whole } = command;
  if (partitions === undefined) return [];
  const single = partitions.length > 1 ? partitions.map((partition) => ({ ...command, partitions: [partition] })) : [];
  return [whole, ...single];
}

/** The same command with less time. */
export function shorter(command: Advance | Recycle): Command[] {
  return lower(durations, command.seconds).map((seconds) => ({ ...command, seconds }));
}

/** The same command on the first tablet of its partition. */
export function inFirstBucket(command: Extract<Command, TabletRef>): Command[] {
  return command.bucket > 0 ? [{ ...command, bucket: 0 }] : [];
}
