import { needed, optional, type ValueOf } from '../fields.ts';
import { big, i32, i64, list, struct, text } from '../thrift.ts';

/** The codes of a status that the backends give or tell apart. */
export const statusCodes = {
  ok: 0,
  cancelled: 1,
  notImplemented: 3,
  runtimeError: 4,
  internalError: 6,
  timeout: 8,
  publishTimeout: 14,
  notFound: 31,
  corruption: 32,
  invalidArgument: 33,
  serviceUnavailable: 41,
  versionAlreadyMerged: 45,
} as const;

/** How a call or a task has ended. */
export const statusType = struct({ code: needed(1, i32), messages: optional(2, list(text)) });
export type Status = ValueOf<typeof statusType>;

/** All went well. */
export const ok: Status = { code: statusCodes.ok };

/** An answer that is only a status. */
export const outcomeType = struct({ status: needed(1, statusType) });

/** Where a frontend listens. */
export const addressType = struct({ host: needed(1, text), port: needed(2, i32) });

/** The id of a query, of an instance of a fragment, or of a load. */
export const uniqueIdType = struct({ hi: needed(1, big), lo: needed(2, big) });
export type UniqueId = ValueOf<typeof uniqueIdType>;

/** The replicas that have stored a load, or have failed to. */
export const replicasType = list(struct({ tabletId: needed(1, i64), backendId: needed(2, i64) }));
export type Replicas = ValueOf<typeof replicasType>;
