import { Cursor } from '../../../../simulation/wire/cursor.ts';
import { needed, type ValueOf } from '../../../../simulation/wire/fields.ts';
import { addressType, statusCodes, type UniqueId, uniqueIdType } from '../../../../simulation/wire/messages/common.ts';
import * as Plans from '../../../../simulation/wire/messages/plans.ts';
import type { Address } from '../../../../simulation/wire/network.ts';
import { bool, decode, encode, i32, i64, list, map, struct, text } from '../../../../simulation/wire/thrift.ts';
import type { Answer } from '../../model/steps.ts';
import { failure } from '../answers.ts';
import type { BrpcCall } from './calls.ts';
import { columnsOf, primitives, type TabletSpec, typeOf, typeType } from './schema.ts';

/** The plan of `SELECT k, v` on one tablet, with all fields that a real backend needs. */

const scanType = struct({
  tuple: needed(1, i32),
  keyNames: needed(2, list(text)),
  keyTypes: needed(3, list(i32)),
  isPreaggregated: needed(4, bool),
});

const nodeType = struct({
  id: needed(1, i32),
  type: needed(2, i32),
  children: needed(3, i32),
  limit: needed(4, i64),
  tuples: needed(5, list(i32)),
  nullableTuples: needed(6, list(bool)),
  isCompact: needed(8, bool),
  scan: needed(18, scanType),
});

const termType = struct({
  kind: needed(1, i32),
  type: needed(2, typeType),
  children: needed(4, i32),
  slot: needed(15, struct({ id: needed(1, i32), tuple: needed(2, i32) })),
  scale: needed(20, i32),
});

const fragmentType = struct({
  plan: needed(2, struct({ nodes: needed(1, list(nodeType)) })),
  outputs: needed(4, list(struct({ terms: needed(1, list(termType)) }))),
  sink: needed(5, struct({ type: needed(1, i32), result: needed(3, struct({ protocol: needed(1, i32) })) })),
  partitioning: needed(6, struct({ type: needed(1, i32) })),
});

const slotType = struct({
  id: needed(1, i32),
  tuple: needed(2, i32),
  type: needed(3, typeType),
  nullBit: needed(7, i32),
  name: needed(8, text),
  isMaterialized: needed(10, bool),
  isNullable: needed(12, bool),
});

const tableType = struct({
  id: needed(1, i64),
  type: needed(2, i32),
  columns: needed(3, i32),
  clusteringColumns: needed(4, i32),
  name: needed(7, text),
  database: needed(8, text),
});

const descriptorsType = struct({
  slots: needed(1, list(slotType)),
  tuples: needed(2, list(struct({ id: needed(1, i32), tableId: needed(4, i64) }))),
  tables: needed(3, list(tableType)),
});

const rangeType = struct({
  hosts: needed(1, list(addressType)),
  hash: needed(2, text),
  version: needed(3, text),
  versionHash: needed(4, text),
  tabletId: needed(5, i64),
  database: needed(6, text),
});

const instanceType = struct({
  queryId: needed(1, uniqueIdType),
  id: needed(2, uniqueIdType),
  ranges: needed(3, map(i32, list(struct({ range: needed(1, struct({ tablet: needed(4, rangeType) })) })))),
  senders: needed(4, map(i32, i32)),
  instances: needed(51, i32),
});

const deploymentType = struct({
  protocol: needed(1, i32),
  fragment: needed(2, fragmentType),
  descriptors: needed(3, descriptorsType),
  instance: needed(4, instanceType),
  coordinator: needed(5, addressType),
  number: needed(6, i32),
  globals: needed(7, struct({ now: needed(1, text), nowMs: needed(2, i64), zone: needed(3, text) })),
  options: needed(8, struct({ batchSize: needed(4, i32) })),
  isPipeline: needed(50, bool),
  parallelism: needed(51, i32),
});

const OLAP_TABLE = 1;

/** A query of one version of a tablet. */
export interface Query {
  readonly id: UniqueId;
  readonly tablet: TabletSpec;
  readonly version: number;
  readonly coordinator: Address;
}

/** Runs a query on a backend. */
export async function query(call: BrpcCall, asked: Query): Promise<Answer> {
  const attachment = encode(deploymentType, deploymentOf(asked));
  let reply = await call('exec_plan_fragment', { body: Plans.execRequest.encode({ protocol: 'binary' }), attachment });
  const rows: string[] = [];
  for (;;) {
    const { status, isLast } = Plans.response.decode(reply.body);
    if (status.code !== statusCodes.ok) return failure(status.message ?? `status ${status.code}`);
    if (reply.attachment?.length) rows.push(...decode(Plans.resultType, reply.attachment).rows.map(rowOf));
    if (isLast === 1) return { status: 'ok', rows: rows.sort() };
    reply = await call('fetch_data', { body: Plans.fetchRequest.encode({ instanceId: asked.id }) });
  }
}

/** In MySQL's text format, a short value has one byte of length before it. */
function rowOf(bytes: Buffer): string {
  const cursor = new Cursor(bytes);
  return `${cursor.take(cursor.byte())}=${cursor.take(cursor.byte())}`;
}

function deploymentOf({ id, tablet, version, coordinator }: Query): ValueOf<typeof deploymentType> {
  const { tabletId, partitionId: tableId } = tablet;
  const slots = columnsOf(tablet).map(({ name, primitive }, nth) => ({
    ...{ id: nth, tuple: 0, name, type: typeOf(primitive) },
    ...{ nullBit: -1, isMaterialized: true, isNullable: false },
  }));
  const table = { id: tableId, type: OLAP_TABLE, columns: 2, clusteringColumns: 0, name: 't', database: 'd' };
  const range = { hosts: [], hash: `${tabletId}`, version: `${version}`, versionHash: '0', tabletId, database: 'd' };
  const ranges = new Map([[0, [{ range: { tablet: range } }]]]);
  return {
    ...{ protocol: 0, coordinator, number: 0, isPipeline: true, parallelism: 1, options: { batchSize: 256 } },
    fragment: fragmentOf(slots),
    descriptors: { slots, tuples: [{ id: 0, tableId }], tables: [table] },
    instance: { queryId: id, id, ranges, senders: new Map(), instances: 1 },
    globals: { now: '', nowMs: 0, zone: 'UTC' },
  };
}

function fragmentOf(slots: readonly ValueOf<typeof slotType>[]): ValueOf<typeof fragmentType> {
  const scan = { tuple: 0, keyNames: ['k'], keyTypes: [primitives.int], isPreaggregated: true };
  const node = { id: 0, type: Plans.nodeTypes.olapScan, children: 0, limit: -1, isCompact: false, scan };
  return {
    plan: { nodes: [{ ...node, tuples: [0], nullableTuples: [false] }] },
    outputs: slots.map((slot) => ({
      terms: [{ kind: Plans.termTypes.slot, type: slot.type, children: 0, slot, scale: -1 }],
    })),
    sink: { type: Plans.sinkTypes.result, result: { protocol: 0 } },
    partitioning: { type: 0 },
  };
}
