import { definitionOf, isSnapshotCommand } from '../../../model/commands/definitions.ts';
import { snapshotInterval } from '../../../model/commands/script.ts';
import { plainCluster } from '../../../model/plainCluster.ts';
import type { Command, CommandKind, Topology } from '../../../model/scenario.ts';

/** The cluster of a trial, where the target does not have one already. */
export const tabletTopology = plainCluster(4);

/** The same for shared data; the second volume is there to be used and dropped. */
export const sharedDataTopology: Topology = {
  backends: [],
  sharedData: {
    volumes: [
      { name: 'v1', location: 's3://bucket/v1' },
      { name: 'v2', location: 's3://bucket/v2' },
    ],
    frontends: ['fe1'],
    computeNodes: ['cn1'],
  },
};

/** The shortest way to see on this cluster that a kind of command does something. */
export function probeOf(kind: CommandKind, { backends, sharedData }: Topology): readonly Command[] {
  // Items about tablets have no effect on a cluster with shared data.
  if (sharedData !== undefined && kind === 'setConfig') return [snapshotInterval(77)];
  const table = { do: 'createTable', table: 't1', partitions: ['p1'] } as const;
  return definitionOf(kind).probe({ ...table, replicationNum: backends.length, writeQuorum: 'ALL', buckets: 1 });
}

/** Whether a kind of command is one on tablets. */
export function isTabletKind(kind: CommandKind): boolean {
  return !isSnapshotCommand({ do: kind });
}
