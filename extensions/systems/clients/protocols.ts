/** Lists the built-in clients that a compose file may name. */

import { etcd } from './etcd.ts';
import { commands } from './inService.ts';
import { mongodb } from './mongodb.ts';
import { mysql } from './mysql.ts';
import { postgres } from './postgres.ts';
import type { Protocol } from './protocol.ts';
import { redis } from './redis.ts';
import { redisCluster } from './redisCluster.ts';
import { s3 } from './s3.ts';

/** Where several stores stand in one file, the earlier ones mostly use the later ones, so `init compose` prefers them. */
export const protocols: readonly Protocol[] = [postgres, mysql, mongodb, s3, redisCluster, redis, etcd, commands];

/** @throws RangeError if no client has this name. */
export function protocolNamed(name: string): Protocol {
  const protocol = protocols.find((each) => each.name === name);
  if (protocol === undefined) throw new RangeError(`there is no client ${name}`);
  return protocol;
}
