/**
 * Opens the built-in database or S3 client that a compose file names under `x-tabletproof`, and points it at the kit's
 * running copy of the cluster. For etcd, it also adds a member anew before that returns with an empty disk.
 */

import {
  type Client,
  type ClientOptions,
  type EtcdClient,
  etcdClient,
  mysqlClient,
  postgresClient,
  redisClient,
  s3Client,
} from '../clients/index.ts';
import { optionalLibrary } from '../clients/library.ts';
import type { ClientName } from './file/block.ts';
import type { Service } from './file/project.ts';
import type { Stack } from './stack.ts';

/** Who takes the writes. */
export type Roles = Pick<ClientOptions, 'leader' | 'failover'>;

/** A client, and what its protocol needs before a node comes back with an empty disk. */
export interface OpenClient {
  readonly client: Client;
  /** Gives the change to the node's service. */
  readonly beforeReplacing?: (node: string) => Promise<(service: Service) => Service>;
}

/** @throws Error that names the package, if the library of a client is not installed. */
export async function expectLibrary(client: ClientName): Promise<void> {
  if (client === 'postgres') await optionalLibrary('pg', async () => await import('pg'));
  if (client === 'redis') await optionalLibrary('ioredis', async () => await import('ioredis'));
  if (client === 'etcd') await optionalLibrary('etcd3', async () => await import('etcd3'));
}

/** etcd refuses a setting that is given both as an option and as a variable. */
function joiningExistingCluster(service: Service): Service {
  const option = /(-initial-cluster-state[= ])["']?new["']?/;
  const command = (service.command ?? []).map((word, nth, all) =>
    all[nth - 1]?.endsWith('-initial-cluster-state') ? 'existing' : word.replace(option, '$1existing'),
  );
  if (command.some((word) => word.includes('-initial-cluster-state'))) return { ...service, command };
  return { ...service, environment: { ...service.environment, ETCD_INITIAL_CLUSTER_STATE: 'existing' } };
}

/** etcd's procedure for a lost disk: remove the member, add it anew, and let it join. */
async function readdMember(stack: Stack, etcd: EtcdClient, node: string) {
  const peerUrls = (await etcd.members()).flatMap(({ peerUrls }) => peerUrls);
  const own = peerUrls.find((url) => stack.nodeAt(new URL(url).hostname) === node);
  if (own === undefined) throw new Error(`none of the peer URLs ${peerUrls.join(', ')} leads to ${node}`);
  await etcd.readdMember(own);
  return joiningExistingCluster;
}

export async function openClient(stack: Stack, roles: Roles): Promise<OpenClient> {
  const { block, login, nodeEndpoints, entry, sentinels } = stack.blueprint.cluster;
  const namesOf = (endpoints: typeof entry) => endpoints.map(({ name }) => name);
  const { user, password, database } = login;
  const options = {
    ...roles,
    nodes: namesOf(nodeEndpoints),
    entry: namesOf(entry),
    addresses: stack.ports,
    user,
    password,
  };
  switch (block.client) {
    case 'mysql':
      return { client: await mysqlClient({ ...options, database }) };
    case 'postgres':
      return { client: await postgresClient({ ...options, database }) };
    case 's3':
      return { client: await s3Client({ ...options, bucket: block.bucket, region: block.region }) };
    case 'redis': {
      const { wait, sentinelPassword } = block;
      const nodeAt = (host: string) => stack.nodeAt(host);
      return {
        client: await redisClient({ ...options, wait, sentinels: namesOf(sentinels), sentinelPassword, nodeAt }),
      };
    }
    case 'etcd': {
      const client = await etcdClient(options);
      return { client, beforeReplacing: (node) => readdMember(stack, client, node) };
    }
  }
}
