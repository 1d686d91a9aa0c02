/**
 * Implements the built-in client for etcd 3 with the package etcd3, which gives a driver its methods to write and read.
 * Calls go to any member, since members pass writes on to the leader.
 */

import type { Etcd3, IOptions, IRangeRequest } from 'etcd3';
import { messageOf } from '../../../fixtures/errors.ts';
import { durations } from '../../host/durations.ts';
import { optionalLibrary } from '../../host/library.ts';
import { firstOf, retry } from '../../host/processes/attempts.ts';
import type { Answer } from '../stores/driver/store.ts';
import { authorityOf } from './addresses.ts';
import { answerTo, Refusal, refusingIf } from './answers.ts';
import { type ClientOptions, type Operations, type ReplicationClient, someValues } from './client.ts';
import { etcdCatchUp, etcdMetrics } from './etcdCatchUp.ts';
import { etcdSwitchover } from './etcdSwitchover.ts';
import { type Isolation, isolationFlaws, isolationKey, namedLevel } from './isolation.ts';
import { adopted } from './lifetime.ts';
import { expectLocalLogin } from './passwords.ts';
import type { Launch, Protocol, Site } from './protocol.ts';
import { routesFor, selfDeclaredLeader } from './routing.ts';
import { rowsIn, withId } from './rows.ts';
import { etcdSettings, etcdTuning } from './settings/etcd.ts';

const library = optionalLibrary('etcd3', async () => await import('etcd3'));

const IDS = 'tabletproof/ids';
const KEYS = 'tabletproof/keys';
const EXPIRING = 'tabletproof/expiring';
const ROWS = 'tabletproof/rows';
/** A comparison of revisions gives no less. */
const LEVELS = ['serializable'];
/** A read of everything takes longer than a write. */
const READ_FACTOR = 2.5;

/**
 * Errors from before a proposal. A timeout or a change of the leader leaves the outcome open, and so does
 * "database space exceeded", as etcd's guide to maintenance says.
 */
const REFUSAL = /No connection established|etcdserver: (too many requests|request is too large|permission denied)/;

/** Whether an error of etcd3 says that the call has changed nothing. */
export function isEtcdRefusal(error: unknown): boolean {
  return REFUSAL.test(messageOf(error));
}

/** A client of etcd's members. */
export interface EtcdClient extends ReplicationClient {
  /** Removes the member with this peer URL and adds it anew, as is needed before it starts with an empty disk. */
  readdMember(peerUrl: string): Promise<void>;
  /** The name and the peer URLs of each member. */
  members(): Promise<readonly { readonly name: string; readonly peerUrls: readonly string[] }[]>;
}

type Policy = NonNullable<NonNullable<IOptions['faultHandling']>['global']>;

const neverAborted = new AbortController().signal;

/** By default etcd3 repeats a call three times, also a write, and then shuns the member for five seconds. */
const oneAttempt: Policy = {
  get _altReturn(): never {
    throw new Error('this member exists only for the type checker');
  },
  onSuccess: () => ({ dispose() {} }),
  onFailure: () => ({ dispose() {} }),
  execute: async (call, signal = neverAborted) => call({ signal }),
};

function settingsFor(options: ClientOptions, server: string): IOptions {
  const { user = 'root', password, timeoutMs = durations.clients.etcdCallMs } = options;
  return {
    hosts: authorityOf(options, server),
    ...(password !== undefined && { auth: { username: user, password } }),
    faultHandling: { global: oneAttempt, host: () => oneAttempt },
    defaultCallOptions: (call) => ({ deadline: Date.now() + timeoutMs * (call.method === 'range' ? READ_FACTOR : 1) }),
    grpcOptions: {
      'grpc.enable_retries': 0,
      'grpc.enable_http_proxy': 0,
      'grpc.enable_channelz': 0,
      'grpc.initial_reconnect_backoff_ms': 100,
      'grpc.max_reconnect_backoff_ms': 200,
      'grpc.max_receive_message_length': -1,
    },
  };
}

const refuse = refusingIf(() => true);

/** Each key gets a lease of its own. Without the lease the key is never sent. */
async function putExpiring({ kv, leaseClient }: Etcd3, key: string, ttlMs: number): Promise<void> {
  const { ID: lease } = await leaseClient.leaseGrant({ TTL: Math.ceil(ttlMs / 1000) }).catch(refuse);
  await kv.put({ key: Buffer.from(`${EXPIRING}/${key}`), value: Buffer.from(key), lease });
}

/** Writes the rows only if they still have the revisions at which they were read. */
async function transact({ kv }: Etcd3, id: string, rows: readonly string[]): Promise<void> {
  const keys = rows.map((row) => Buffer.from(`${ROWS}/${row}`));
  const { responses } = await kv.txn({ success: keys.map((key) => ({ request_range: { key } })) }).catch(refuse);
  const found = responses.map(({ response_range }) => response_range.kvs[0]);
  const { succeeded } = await kv.txn({
    compare: keys.map((key, nth) => ({
      key,
      target: 'Mod',
      result: 'Equal',
      mod_revision: found[nth]?.mod_revision ?? 0,
    })),
    success: keys.map((key, nth) => ({
      request_put: { key, value: Buffer.from(withId(found[nth]?.value.toString(), id)) },
    })),
  });
  if (!succeeded) throw new Refusal('another transaction has changed the rows');
}

function operationsOn(options: ClientOptions, on: (server: string) => Etcd3): Operations {
  const routes = routesFor({ ...options, leader: undefined, failover: false }, async () => undefined);
  async function send(server: string, call: (etcd: Etcd3) => Promise<unknown>): Promise<Answer> {
    await call(on(server)).catch(refusingIf(isEtcdRefusal));
    return 'ok';
  }
  const change = (call: (etcd: Etcd3) => Promise<unknown>) => answerTo(routes.write((server) => send(server, call)));
  const put = (key: string, value = '') =>
    change(({ kv }) => kv.put({ key: Buffer.from(key), value: Buffer.from(value) }));
  // A serializable read is answered from the member's own copy.
  async function range(request: IRangeRequest, node: string | undefined) {
    if (node !== undefined) return (await on(node).kv.range({ ...request, serializable: true })).kvs;
    return (await routes.read((server) => on(server).kv.range(request))).kvs;
  }
  async function entriesIn(folder: string, node: string | undefined, keys_only = false) {
    const kvs = await range({ key: Buffer.from(`${folder}/`), range_end: Buffer.from(`${folder}0`), keys_only }, node);
    return kvs.map(({ key, value }) => [key.toString('utf8', folder.length + 1), value.toString()] as const);
  }
  const namesIn = async (folder: string, node?: string) => (await entriesIn(folder, node, true)).map(([name]) => name);
  const readValue = async (node: string | undefined, id: string) =>
    (await range({ key: Buffer.from(`${IDS}/${id}`) }, node))[0]?.value;
  return {
    ...someValues,
    ...namedLevel(options, LEVELS),
    write: (id, value) => put(`${IDS}/${id}`, value),
    read: () => namesIn(IDS),
    readValue: (id) => readValue(undefined, id),
    ...(options.nodes.length > 0 && { readNode: (node: string) => namesIn(IDS, node), readNodeValue: readValue }),
    concurrentKeyWrites: true,
    putKey: (key, value) => put(`${KEYS}/${key}`, value),
    deleteKey: (key) => change(({ kv }) => kv.deleteRange({ key: Buffer.from(`${KEYS}/${key}`) })),
    readKeys: async (node) => Object.fromEntries(await entriesIn(KEYS, node)),
    writeExpiring: (key, ttlMs) => change((etcd) => putExpiring(etcd, key, ttlMs)),
    readExpiring: (node) => namesIn(EXPIRING, node),
    transact: (id, rows) => change((etcd) => transact(etcd, id, rows)),
    readRows: async (node) => rowsIn(Object.fromEntries(await entriesIn(ROWS, node))),
  };
}

/** A client that reads linearizably, and always finds the leader itself. */
export async function etcdClient(options: ClientOptions): Promise<EtcdClient> {
  expectLocalLogin(options);
  const etcd3 = await library.load();
  const { nodes, entry = [] } = options;
  const servers = [...nodes, ...entry];
  const connections = new Map(servers.map((server) => [server, new etcd3.Etcd3(settingsFor(options, server))]));
  function on(server: string): Etcd3 {
    const connection = connections.get(server);
    if (connection === undefined) throw new Error(`${server} is none of the nodes`);
    return connection;
  }
  const onAny = <Reply>(call: (etcd: Etcd3) => Promise<Reply>) => firstOf(servers, (server) => call(on(server)));
  async function leads(node: string): Promise<boolean> {
    const { leader, header } = await on(node).maintenance.status();
    return leader === header.member_id;
  }
  const addEntry = (node: string) => on(node).kv.deleteRange({ key: Buffer.from('tabletproof/nothing') });
  const listMembers = async () => (await onAny(({ cluster }) => cluster.memberList({}))).members;
  return adopted<EtcdClient>(options, {
    async prepare(waitMs) {
      const { version } = await retry(() => onAny(({ maintenance }) => maintenance.status()), waitMs);
      const roles = nodes.length > 0 && { leader: selfDeclaredLeader(nodes, leads) };
      return { ...operationsOn(options, on), ...roles, serverVersion: `etcd ${version}` };
    },
    catchUp: async () => etcdCatchUp(options, addEntry, selfDeclaredLeader(nodes, leads)),
    leads,
    settingsOf: (node) => etcdMetrics(options, node).then(etcdSettings),
    members: async () => (await listMembers()).map(({ name, peerURLs }) => ({ name, peerUrls: peerURLs })),
    // etcd refuses a change of members until the others have been connected for five seconds.
    readdMember: (peerUrl) =>
      retry(async () => {
        const former = (await listMembers()).find(({ peerURLs }) => peerURLs.includes(peerUrl));
        if (former !== undefined) await onAny(({ cluster }) => cluster.memberRemove({ ID: former.ID }));
        await onAny(({ cluster }) => cluster.memberAdd({ peerURLs: [peerUrl] }));
      }),
    async close() {
      for (const connection of connections.values()) connection.close();
    },
  });
}

/** etcd refuses a setting that is given both as an option and as a variable. */
function joiningExistingCluster(launch: Launch): Launch {
  const option = /(-initial-cluster-state[= ])["']?new["']?/;
  const command = (launch.command ?? []).map((word, nth, all) =>
    all[nth - 1]?.endsWith('-initial-cluster-state') ? 'existing' : word.replace(option, '$1existing'),
  );
  if (command.some((word) => word.includes('-initial-cluster-state'))) return { command };
  return { environment: { ...launch.environment, ETCD_INITIAL_CLUSTER_STATE: 'existing' } };
}

/** etcd's procedure for a lost disk: remove the member, add it anew, and let it join. */
async function readd(client: EtcdClient, site: Site, node: string) {
  const peerUrls = (await client.members()).flatMap(({ peerUrls }) => peerUrls);
  const own = peerUrls.find((url) => site.nodeAt(new URL(url).hostname) === node);
  if (own === undefined) throw new Error(`none of the peer URLs ${peerUrls.join(', ')} leads to ${node}`);
  await client.readdMember(own);
  return joiningExistingCluster;
}

/** etcd in a compose file. */
export const etcd: Protocol<Isolation> = {
  name: 'etcd',
  port: 2379,
  library,
  leadership: 'elected',
  keys: isolationKey,
  flaws: (settings) => isolationFlaws(settings, LEVELS),
  switchover: etcdSwitchover,
  tuning: etcdTuning,
  recognition: {
    servers: /etcd/,
    dataFrom: ['--data-dir', '-data-dir', 'ETCD_DATA_DIR', /^data-dir:[ \t]*["']?([^\s"']+)/m],
    dataFolders: /^\/(etcd[-_]data|var\/etcd(\/data)?|var\/lib\/etcd)$/,
    logins: [{ user: [], password: ['ETCD_ROOT_PASSWORD'] }],
    presetData: (node) => [`${node.setting(['--name', '-name', 'ETCD_NAME'])?.value ?? 'default'}.etcd`],
  },
  async open(options, site) {
    const client = await etcdClient(options);
    return { client, beforeReplacing: (node) => readd(client, site, node) };
  },
};
