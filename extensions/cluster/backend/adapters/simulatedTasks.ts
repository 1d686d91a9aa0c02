import type { Storage } from '../../../simulation/backends/storage.ts';
import { type Task, taskType } from '../../../simulation/wire/messages/agent.ts';
import { quorums, type TableSink } from '../../../simulation/wire/messages/plans.ts';
import { decode, encode } from '../../../simulation/wire/thrift.ts';
import type { BackendTask, Place, TableKind, Write } from '../model/operations.ts';
import type { Request } from '../model/steps.ts';
import { tabletIdAt } from './answers.ts';
import { taskFor, wholeTaskType } from './real/tasks.ts';

/** Each simulated session has backends of its own, so all have the same tablet. */
export const TABLET_ID = 10_000;

/** The task that a simulated backend reads from the bytes that a real one is sent. */
export function simulatedTask(request: BackendTask & Request, table: TableKind, { disks }: Storage): Task {
  const place: Place = request.do === 'alter' ? { ...request, shadow: true } : request;
  const tabletId = tabletIdAt(TABLET_ID, place);
  const task = taskFor(
    request,
    { ...table, shadow: place.shadow, tabletId, partitionId: TABLET_ID },
    {
      transactionId: (load) => load,
      pathHash: (disk) => BigInt(disks.find(({ medium }) => medium === disk)?.pathHash ?? 0),
      source: (from) => ({ host: `b${from}`, agentPort: 0, httpPort: 0 }),
    },
  );
  const signature = 'load' in request ? request.load : tabletId;
  return decode(taskType, encode(wholeTaskType, { protocol: 0, signature, ...task }));
}

/**
 * The plan of a load into one tablet.
 * @param isEmpty its only row goes to another tablet of the partition
 */
export function simulatedSink({ load, to, direct }: Write, tabletId: number, isEmpty: boolean): TableSink {
  return {
    ...{ transactionId: load, databaseId: 1, tableId: TABLET_ID },
    ...{ replicationNum: to.length, quorum: quorums.indexOf('ONE'), hasPrimaries: direct !== true },
    schema: { slots: ['k', 'v'].map((column, id) => ({ id, tuple: 0, column })) },
    layout: {
      partitions: [{ id: TABLET_ID, indexes: [{ id: tabletId, tabletIds: isEmpty ? [0, tabletId] : [tabletId] }] }],
    },
    directory: { nodes: to.map((id) => ({ id })) },
    location: {
      tablets: [
        { tabletId, backendIds: to },
        { tabletId: 0, backendIds: [] },
      ],
    },
  };
}
