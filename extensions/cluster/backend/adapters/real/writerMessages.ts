import { needed, optional } from '../../../../simulation/wire/fields.ts';
import { bool, bytes, int32, message, repeated, string } from '../../../../simulation/wire/protobuf.ts';

/** What the coordinator of a load sends to the writers of tablets: internal_service, descriptors and data in StarRocks' `gensrc/proto`. */

const ofChannel = {
  id: needed(1, message({ hi: needed(1, int32), lo: needed(2, int32) })),
  indexId: needed(2, int32),
};

const typeType = message({
  nodes: needed(
    1,
    repeated(message({ kind: needed(1, int32), scalar: needed(2, message({ type: needed(1, int32) })) })),
  ),
});

const slotType = message({
  id: needed(1, int32),
  tuple: needed(2, int32),
  type: needed(3, typeType),
  position: needed(4, int32),
  offset: needed(5, int32),
  nullByte: needed(6, int32),
  nullBit: needed(7, int32),
  name: needed(8, string),
  index: needed(9, int32),
  isMaterialized: needed(10, bool),
});

const schemaType = message({
  databaseId: needed(1, int32),
  tableId: needed(2, int32),
  version: needed(3, int32),
  slots: needed(4, repeated(slotType)),
  tuple: needed(5, message({ id: needed(1, int32), bytes: needed(2, int32), nullBytes: needed(3, int32) })),
  index: needed(6, message({ id: needed(1, int32), columns: needed(2, repeated(string)), hash: needed(3, int32) })),
});

const tabletType = message({
  partitionId: needed(1, int32),
  tabletId: needed(2, int32),
  replicas: needed(3, repeated(message({ host: needed(1, string), port: needed(2, int32), id: needed(3, int32) }))),
});

/** Of `tablet_writer_open`. */
export const openRequest = message({
  ...ofChannel,
  transactionId: needed(3, int32),
  schema: needed(4, schemaType),
  tablet: needed(5, tabletType),
  senders: needed(6, int32),
  makesRollup: needed(7, bool),
  backendId: needed(10, int32),
  isVectorized: needed(20, bool),
  isLake: optional(21, bool),
  hasPrimary: needed(23, bool),
  timeoutMs: needed(24, int32),
  quorum: needed(25, int32),
});

const chunkType = message({
  data: needed(1, bytes),
  compression: needed(2, int32),
  slotPlaces: needed(4, repeated(int32)),
  areNullable: needed(5, repeated(bool)),
});

/** Of `tablet_writer_add_chunk`. */
export const chunkRequest = message({
  ...ofChannel,
  sender: needed(3, int32),
  isLast: needed(4, bool),
  sequence: needed(5, int32),
  tabletIds: optional(6, repeated(int32)),
  chunk: optional(7, chunkType),
  partitionId: needed(8, int32),
  transactionId: needed(9, int32),
  timeoutMs: needed(10, int32),
});

/** Of `tablet_writer_cancel`. */
export const cancelRequest = message({ ...ofChannel, sender: needed(3, int32), transactionId: needed(4, int32) });

const status = needed(1, message({ code: needed(1, int32), message: optional(2, string) }));

/** The answer to `tablet_writer_open`. */
export const openResponse = message({ status });

/** The answer to `tablet_writer_add_chunk`. A primary replica also names the others that have stored the rows. */
export const chunkResponse = message({
  status,
  stored: optional(2, repeated(message({ backendId: optional(5, int32) }))),
});
