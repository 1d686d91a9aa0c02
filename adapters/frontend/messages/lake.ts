import { needed, optional, type ValueOf } from '../wire/fields.ts';
import { int32, message, repeated, string } from '../wire/protobuf.ts';

/** The service for tablets in an object store: `lake_service.proto` in StarRocks' `gensrc/proto`. */

const statusType = message({ code: needed(1, int32), message: optional(2, string) });
const transactionsType = repeated(message({ id: needed(1, int32), commitSeconds: optional(2, int32) }));
const tabletIds = optional(1, repeated(int32));

/** Makes one version of each transaction, after the base. */
export const publishRequest = message({
  tabletIds,
  baseVersion: needed(3, int32),
  newVersion: needed(4, int32),
  transactions: needed(7, transactionsType),
});
export type PublishRequest = ValueOf<typeof publishRequest>;

/** The same for several nodes, of which one is asked. */
export const aggregateRequest = message({ requests: needed(2, repeated(publishRequest)) });
export const publishResponse = message({ failed: tabletIds, status: needed(3, statusType) });

/** Removes what transactions have written. */
export const abortRequest = message({ tabletIds, transactions: optional(5, transactionsType) });
/** Removes only their logs. */
export const deleteLogsRequest = message({ tabletIds, transactions: optional(3, transactionsType) });
export const deleteLogsResponse = message({ status: needed(1, statusType) });

/** Removes all objects of tablets. */
export const deleteTabletsRequest = message({ tabletIds });
/** Removes a folder, in the store of a tablet. */
export const dropTableRequest = message({ tabletId: needed(1, int32), path: optional(2, string) });
/** The answer to both. */
export const deletionResponse = message({ failed: tabletIds, status: needed(2, statusType) });

/** Asks for the sizes of tablets. */
export const statsRequest = message({
  tablets: optional(1, repeated(message({ tabletId: needed(1, int32), version: needed(2, int32) }))),
});
export const statsResponse = message({
  tablets: optional(
    1,
    repeated(message({ tabletId: needed(1, int32), rows: needed(2, int32), bytes: needed(3, int32) })),
  ),
});

const oldestType = repeated(message({ tabletId: needed(1, int32), minVersion: optional(2, int32) }));

/** Removes the versions before one, unless they were still visible at a time. */
export const vacuumRequest = message({
  tabletIds,
  minRetainVersion: needed(2, int32),
  graceSeconds: needed(3, int32),
  tablets: optional(7, oldestType),
  retained: optional(9, repeated(int32)),
});
export type VacuumRequest = ValueOf<typeof vacuumRequest>;

export const vacuumResponse = message({
  status: needed(1, statusType),
  files: needed(2, int32),
  bytes: needed(3, int32),
  version: needed(4, int32),
  tablets: optional(5, oldestType),
  extraBytes: needed(6, int32),
});
