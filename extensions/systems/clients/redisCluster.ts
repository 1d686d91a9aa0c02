/**
 * Implements the built-in client for Redis Cluster and Valkey Cluster. It spreads the test's data over all shards, and
 * follows redirections itself: the cluster client of ioredis sends commands again, and cannot reach the addresses of
 * containers.
 */

import type { Redis } from 'ioredis';
import { messageOf } from '../../../fixtures/errors.ts';
import { grouped } from '../../../model/util/lists.ts';
import { durations } from '../../host/durations.ts';
import { retry } from '../../host/processes/attempts.ts';
import type { Answer, Store } from '../stores/driver/store.ts';
import { answerTo, Refusal } from './answers.ts';
import type { Client, ClientOptions, Operations } from './client.ts';
import { Misfit } from './client.ts';
import { Connections } from './connections.ts';
import { adopted } from './lifetime.ts';
import type { Protocol } from './protocol.ts';
import { connectorFor, isRedisRefusal, isSharded, redis } from './redis.ts';
import { redisSettings, redisTuning } from './settings/redis.ts';

/**
 * The data lies in one slot of every 64. Each move of that many slots then carries some, and a slot has many keys, as in
 * a real cluster.
 */
const BAND = 64;
/** So many hash tags are all but certain to have one among the first few slots of each band. */
const CANDIDATES = 16_384;
const MOST_REDIRECTIONS = 5;

/** Where the nodes are, and what the application waits for. */
export interface RedisClusterOptions extends ClientOptions {
  /** For how many replicas each write waits by `WAIT`. */
  readonly wait?: number | undefined;
  /** The node that the cluster means by an address. */
  readonly nodeAt: (host: string, port: number) => string | undefined;
}

/** A command on one key, whose hash tag says which node serves it. */
interface Request {
  readonly tag: string;
  readonly command: readonly [name: string, ...args: string[]];
  /** The node to which an `ASK` has sent it. */
  readonly asking?: string | undefined;
}

/** Sends each command to the node that serves its key. A redirected command has done nothing, so it may be sent again. */
class Router {
  private readonly options: RedisClusterOptions;
  private readonly connections: Connections<Redis>;
  readonly #owners = new Map<string, string>();
  #turn = 0;

  constructor(options: RedisClusterOptions, connections: Connections<Redis>) {
    this.options = options;
    this.connections = connections;
  }

  /** @param wait for how many replicas a write waits. It rejects if there are fewer. */
  async send(requests: readonly Request[], wait = 0, hops = 0): Promise<readonly unknown[]> {
    if (hops > MOST_REDIRECTIONS) throw new Refusal('the nodes keep redirecting the command');
    const nodes = this.options.nodes.filter((node) => this.options.isInUse?.(node) !== false);
    const anyNode = nodes[this.#turn++ % nodes.length] ?? '';
    const nodeFor = requests.map(({ tag, asking }) => asking ?? this.#owners.get(tag) ?? anyNode);
    const replies = new Map<Request, unknown>();
    const sendTo = async (node: string): Promise<void> => {
      const own = requests.filter((_, nth) => nodeFor[nth] === node);
      const results = await this.#pipeline(node, own, wait);
      const redirected = own.flatMap((request, nth) => {
        const [error, reply] = results[nth] ?? [new Error(`${node} has not answered`)];
        replies.set(request, reply);
        return error ? [{ request, next: this.#redirected(request, error) }] : [];
      });
      const again = redirected.map(({ next }) => next);
      const later = again.length === 0 ? [] : await this.send(again, wait, hops + 1);
      for (const [nth, { request }] of redirected.entries()) replies.set(request, later[nth]);
    };
    await Promise.all([...new Set(nodeFor)].map(sendTo));
    return requests.map((request) => replies.get(request));
  }

  async #pipeline(node: string, requests: readonly Request[], wait: number) {
    const all = requests.flatMap(({ command, asking }) => (asking ? [['asking'], [...command]] : [[...command]]));
    const exchange = async (connection: Redis) => {
      const results = ((await connection.pipeline(all).exec()) ?? []).filter((_, nth) => all[nth]?.[0] !== 'asking');
      const mustWait = wait > 0 && results.every(([error]) => !error);
      if (mustWait && (await connection.wait(wait, durations.clients.redisWaitMs)) < wait)
        throw new Error('too few replicas have answered');
      return results;
    };
    return this.connections.use(node, exchange).catch((error: unknown) => {
      // Another node may have taken over its slots.
      for (const [tag, owner] of this.#owners) if (owner === node) this.#owners.delete(tag);
      throw error;
    });
  }

  /** @throws the error, unless it is a redirection. */
  #redirected({ tag, command }: Request, error: Error): Request {
    const [, kind, host = '', port] = /^(MOVED|ASK) \d+ (.*):(\d+)$/.exec(error.message) ?? [];
    if (kind === undefined) throw isRedisRefusal(error) ? new Refusal(error) : error;
    const node = this.options.nodeAt(host, Number(port));
    if (node === undefined)
      throw new Refusal(new Misfit(`the cluster redirects to ${host}:${port}, which is no address of a node`));
    if (kind === 'MOVED') this.#owners.set(tag, node);
    return { tag, command, asking: kind === 'ASK' ? node : undefined };
  }
}

/** One hash tag for each band of slots. They come in no order of their slots, so that writes in a row reach all shards. */
async function tagsBy(connection: Redis): Promise<readonly string[]> {
  const candidates = Array.from({ length: CANDIDATES }, (_, nth) => `t${nth}`);
  const slots = (await connection.pipeline(candidates.map((tag) => ['cluster', 'keyslot', tag])).exec()) ?? [];
  const [error] = slots.flatMap(([failure]) => failure ?? []);
  if (error !== undefined) throw error;
  const all = candidates.map((tag, nth) => ({ tag, slot: Number(slots[nth]?.[1]) }));
  const bands = grouped(all, ({ slot }) => Math.floor(slot / BAND));
  // Tools move the lowest slots first, so that even a short move meets data.
  return [...bands.values()].map((band) => band.reduce((low, each) => (each.slot < low.slot ? each : low)).tag);
}

function operationsOn({ wait = 0 }: RedisClusterOptions, tags: readonly string[], writes: Router, reads: Router) {
  // A scan would miss a key that moves between two nodes meanwhile, so each key is read by its name.
  const written = new Set<string>();
  const tagOf = (name: string) => tags[Number(name.replace(/\D/g, '')) % tags.length] ?? '';
  const on = (tag: string, name: string, key: string, ...args: string[]): Request => ({
    tag,
    command: [name, `tabletproof:{${tag}}:${key}`, ...args],
  });
  const change = (request: Request) => answerTo(writes.send([request], wait).then((): Answer => 'ok'));
  return {
    write: (id) => change(on(tagOf(id), 'sadd', 'ids', id)),
    read: async () => (await reads.send(tags.map((tag) => on(tag, 'smembers', 'ids')))).flat().map(String),
    concurrentKeyWrites: true,
    putKey(key, value) {
      written.add(key);
      return change(on(tagOf(key), 'set', key, value));
    },
    deleteKey: (key) => change(on(tagOf(key), 'del', key)),
    async readKeys() {
      const keys = [...written];
      const values = await reads.send(keys.map((key) => on(tagOf(key), 'get', key)));
      return Object.fromEntries(keys.flatMap((key, nth) => (values[nth] === null ? [] : [[key, String(values[nth])]])));
    },
  } satisfies Operations;
}

/** A client of a cluster with any number of shards. It cannot read the copy of a single node. */
export async function redisClusterClient(options: RedisClusterOptions): Promise<Client> {
  const connector = await connectorFor(options);
  const open = () => new Connections(connector, options.timeoutMs ?? durations.clients.redisClusterCallMs);
  const [forWrites, forReads] = [open(), open()];
  const inUse = () => options.nodes.filter((node) => options.isInUse?.(node) !== false);
  const ask = async (node: string, name: string, argument: string) =>
    String(await forReads.use(node, (connection) => connection.call(name, argument)));
  async function expectJoined(node: string): Promise<void> {
    if (!/^cluster_state:ok/m.test(await ask(node, 'CLUSTER', 'INFO')))
      throw new Error(`${node} is in no cluster that covers all slots; create that under setup in x-tabletproof`);
    if (/^master_link_status:down/m.test(await ask(node, 'INFO', 'replication')))
      throw new Error(`${node} has not reached its primary`);
  }
  /** Only a node's own line names the slots that it is sending or receiving. */
  async function movesOf(node: string): Promise<readonly string[]> {
    const own = /^.*\bmyself\b.*$/m.exec(await ask(node, 'CLUSTER', 'NODES'))?.[0] ?? '';
    const open = [...own.matchAll(/\[(\d+)-([<>])-/g)];
    return open.map(([, slot, way]) => `the move of slot ${slot} ${way === '>' ? 'from' : 'to'} ${node}`);
  }
  const named = (node: string) => (error: unknown) =>
    Promise.reject(new Error(`${node}: ${messageOf(error)}`, { cause: error }));
  return adopted<Client>(options, {
    async prepare(waitMs): Promise<Operations & Pick<Store, 'openMoves'>> {
      await retry(() => Promise.all(inUse().map(expectJoined)), waitMs);
      const [first = ''] = inUse();
      const [tags, info] = [await forReads.use(first, tagsBy), await ask(first, 'INFO', 'server')];
      const valkey = /^valkey_version:(\S+)/m.exec(info)?.[1];
      return {
        ...operationsOn(options, tags, new Router(options, forWrites), new Router(options, forReads)),
        openMoves: async () => (await Promise.all(inUse().map((node) => movesOf(node).catch(named(node))))).flat(),
        serverVersion: valkey === undefined ? `Redis ${/^redis_version:(\S+)/m.exec(info)?.[1]}` : `Valkey ${valkey}`,
      };
    },
    settingsOf: (node) =>
      redisSettings((name) => forReads.use(node, (connection) => connection.call('CONFIG', 'GET', name))),
    leads: async (node) => /^role:master/m.test(await ask(node, 'INFO', 'replication')),
    async close() {
      forWrites.close();
      forReads.close();
    },
  });
}

const { refusal: _refusal, replicates: _replicates, ...ofAnyServer } = redis.recognition;

/** Redis Cluster and Valkey Cluster in a compose file. */
export const redisCluster: Protocol<Pick<RedisClusterOptions, 'wait'>> = {
  name: 'redis-cluster',
  port: redis.port,
  ...(redis.library && { library: redis.library }),
  leadership: 'none',
  isSharded: true,
  keys: Object.fromEntries(Object.entries(redis.keys ?? {}).filter(([key]) => key === 'wait')),
  tuning: redisTuning,
  recognition: {
    ...ofAnyServer,
    isOwn: isSharded,
    guess(nodes, others) {
      const [first] = nodes;
      if (first === undefined || [...nodes, ...others].some((each) => each.says(/--cluster\s+create/))) return {};
      if ([...nodes, ...others].some((each) => each.mentions(/_CLUSTER_CREATOR$/))) return {};
      const addresses = nodes.map(
        (node) => `${node.name}:${node.setting(ofAnyServer.portFrom ?? [])?.value ?? redis.port}`,
      );
      const replicas = nodes.length >= 6 && nodes.length % 2 === 0 ? ' --cluster-replicas 1' : '';
      const run = `${/valkey/.test(first.image) ? 'valkey' : 'redis'}-cli --cluster create ${addresses.join(' ')}${replicas} --cluster-yes`;
      return { setup: [[{ service: first.name, run }], 'no service creates the cluster'] };
    },
  },
  open: async (options, site) => ({
    client: await redisClusterClient({ ...options, nodeAt: (host) => site.nodeAt(host) }),
  }),
};
