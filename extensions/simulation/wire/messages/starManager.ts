import { needed, optional, type ValueOf } from '../fields.ts';
import { int32, message, string } from '../protobuf.ts';

/** Between the star manager and its workers: `starlet.proto`, `manager.proto` and `file_store.proto` in the jar `starcommon`. */

/** The methods that a worker offers, and the one that it calls. */
export const starMethods = {
  heartbeat: '/staros.Starlet/StarletHeartbeat',
  addShard: '/staros.Starlet/AddShard',
  removeShard: '/staros.Starlet/RemoveShard',
  getShard: '/staros.StarManager/GetShard',
} as const;

/** Without a code all went well. */
const statusType = message({ code: optional(1, int32), message: optional(2, string) });

/** The answer of a worker. */
export const workerResponse = message({ status: needed(1, statusType) });

/** The star manager asks whether a worker lives, and tells it whose it is. */
export const starHeartbeat = message({
  leader: needed(1, string),
  serviceId: needed(2, string),
  groupId: optional(3, int32),
});
export type StarLeader = ValueOf<typeof starHeartbeat>;

/** Asks where the data of a shard lies. */
export const shardRequest = message({
  serviceId: needed(1, string),
  shardId: needed(2, int32),
  groupId: optional(3, int32),
});

const keysType = message({ accessKey: needed(1, string), secretKey: needed(2, string) });
const bucketType = message({
  bucket: needed(1, string),
  region: optional(2, string),
  endpoint: optional(3, string),
  credential: optional(4, message({ keys: optional(2, keysType) })),
});
const placeType = message({ store: needed(1, message({ s3: optional(3, bucketType) })), path: needed(2, string) });
export type ShardPlace = ValueOf<typeof placeType>;

/** The star manager's answer, with the place of the shard. */
export const shardResponse = message({
  status: optional(1, statusType),
  shard: optional(2, message({ place: needed(5, placeType) })),
});
