/**
 * Builds the driver of a correct store in memory for any design of `design.ts`, with methods that simulate the faults.
 * The kit's own tests expect no violation on it, and plant flaws in it that must be found.
 */

import type { Sharded } from '../../stores/driver/sharded.ts';
import type { MachineFaults, Replicated } from '../../stores/driver/store.ts';
import { never, pause } from '../memoryCluster.ts';
import { MemoryShards } from '../memoryShards.ts';
import { type Design, hasNodeValues, hasTransactions, repairsLazily } from './design.ts';
import { type GeneratedNode, type NumberedWrite, Replicas } from './replicas.ts';

const SETTLE_MS = 20_000;

/** A driver of either kind, as a plain object whose members can be replaced. */
export type GeneratedDriver = Replicated | Sharded;

function idsIn(changes: Iterable<NumberedWrite>): readonly string[] {
  return [...changes].filter(({ sort }) => sort === 'id').map(({ key }) => key);
}

function keysIn(changes: Iterable<NumberedWrite>): Record<string, string> {
  const latest = new Map<string, NumberedWrite>();
  for (const change of changes)
    if (change.sort === 'key' && change.number > (latest.get(change.key)?.number ?? 0)) latest.set(change.key, change);
  const keys: Record<string, string> = {};
  for (const { key, value } of latest.values()) if (value !== undefined) keys[key] = value;
  return keys;
}

function unexpiredIn(changes: Iterable<NumberedWrite>): readonly string[] {
  const nowMs = performance.now();
  return [...changes].filter(({ sort, value }) => sort === 'expiring' && Number(value) > nowMs).map(({ key }) => key);
}

/** Splitting the names anew in each read took a quarter of the time of a run. */
const rowsOf = new WeakMap<NumberedWrite, readonly string[]>();

function rowsIn(changes: Iterable<NumberedWrite>): Record<string, readonly string[]> {
  const rows = new Map<string, string[]>();
  for (const change of changes) {
    if (change.sort !== 'transaction') continue;
    if (!rowsOf.has(change)) rowsOf.set(change, (change.value ?? '').split(' '));
    for (const row of rowsOf.get(change) ?? []) {
      const ids = rows.get(row) ?? [];
      ids.push(change.key);
      rows.set(row, ids);
    }
  }
  return Object.fromEntries(rows);
}

/** The methods that begin and end faults. A design that repairs at once does so shortly after each of them. */
function faultsOf(replicas: Replicas, { repair, recoveryMs }: Design) {
  const afterwards = (): string => {
    if (repair === 'at once') setTimeout(() => replicas.repair(), 2 * recoveryMs);
    return 'it took effect';
  };
  const change = async (nodes: readonly string[], to: Partial<GeneratedNode>): Promise<string> => {
    for (const node of nodes) Object.assign(replicas.named(node), to);
    // The leader may be gone, and an election takes its time from the moment at which that is noticed.
    replicas.leader();
    return afterwards();
  };
  const start = (node: string) => change([node], { isStopped: false, upAtMs: performance.now() + recoveryMs });
  const machines: MachineFaults = {
    async cutLinks(links) {
      replicas.links = links;
      return change([], {});
    },
    cutPower: (nodes) => change(nodes, { isStopped: true }),
    fillDisk: (node, isFull) => change([node], { isFull }),
    damageFile: (node) => change([node], { isDamaged: true }),
    stopGracefully: (node) => change([node], { isStopped: true }),
  };
  return {
    ...machines,
    start,
    stop: (node: string) => change([node], { isStopped: true }),
    freeze: (node: string, isFrozen: boolean) => change([node], { isFrozen }),
    async replace(node: string) {
      Object.assign(replicas.named(node), { isDamaged: false }).changes.clear();
      await start(node);
    },
  };
}

/** Opens a store with a quorum on these nodes. */
export function replicatedStore(design: Design, replicas = new Replicas(design)): Replicated {
  const contents = async (node?: string): Promise<Iterable<NumberedWrite>> => {
    if (node === undefined) return replicas.contents(await replicas.sources());
    await pause(design.callMs / 4);
    const replica = replicas.named(node);
    if (!replicas.listens(replica)) throw new Error('connection refused');
    return replica.isFrozen ? never() : replica.changes;
  };
  const readValue = async (id: string): Promise<string | undefined> => {
    const sources = await replicas.sources();
    const change = replicas.ids.get(id);
    return change && replicas.canRead(change, sources) ? change.value : undefined;
  };
  const readNodeValue = async (node: string, id: string): Promise<string | undefined> => {
    await contents(node);
    const change = replicas.ids.get(id);
    return change && replicas.named(node).changes.has(change) ? change.value : undefined;
  };
  const repair = async (): Promise<void> => {
    await pause(design.recoveryMs + 1000);
    replicas.repair();
  };
  return {
    ...faultsOf(replicas, design),
    nodes: replicas.all.map(({ name }) => name),
    quorum: replicas.quorum,
    settleMs: SETTLE_MS,
    dynamicQuorum: false,
    ...(design.layout === 'fixed leader' && { fixedLeader: 'a' }),
    ...(design.layout === 'failover' && { leader: async () => replicas.leader()?.name }),
    ...(repairsLazily(design) && { lazyRepair: true }),
    ...(design.repair.endsWith('on demand') && { repair }),
    write: (id, value = '') => replicas.write('id', id, value),
    read: () => contents().then(idsIn),
    ...(design.hasLocalRead && { readNode: (node: string) => contents(node).then(idsIn) }),
    ...(design.hasValues && { readValue, valueBytes: 16, largestValueBytes: design.largestValueBytes ?? 200 }),
    ...(design.hasValues && design.hasFewValues && { valueEvery: 8 }),
    ...(hasNodeValues(design) && { readNodeValue }),
    ...(design.hasExpiry && {
      writeExpiring: (key: string, ttlMs: number) => replicas.write('expiring', key, `${performance.now() + ttlMs}`),
      readExpiring: (node?: string) => contents(node).then(unexpiredIn),
    }),
    ...(hasTransactions(design) && {
      transact: (id: string, rows: readonly string[]) => replicas.write('transaction', id, rows.join(' ')),
      readRows: (node?: string) => contents(node).then(rowsIn),
    }),
    ...(design.transactions === 'isolated' && { isolation: 'serializable' }),
    ...(design.hasKeys && {
      concurrentKeyWrites: true,
      putKey: (key: string, value: string) => replicas.write('key', key, value),
      deleteKey: (key: string) => replicas.write('key', key, undefined),
      readKeys: (node?: string) => contents(node).then(keysIn),
    }),
    close: async () => {},
  };
}

function shardedStore({ size, recoveryMs, callMs, hasLocalRead, hasKeys }: Design): Sharded {
  const shards = new MemoryShards(
    ...(size === 5 ? (['five nodes', 'three replicas'] as const) : []),
    ...(recoveryMs > 10 ? (['slow start'] as const) : []),
    ...(recoveryMs > 1000 ? (['slow failover'] as const) : []),
  );
  const { putKey, deleteKey, readKeys, readNode, outageMs: _, ...others } = shards.withMachines();
  const slowly =
    <Args extends unknown[], Result>(call: (...args: Args) => Promise<Result>) =>
    (...args: Args) =>
      pause(callMs).then(() => call(...args));
  return {
    ...others,
    write: slowly(shards.write),
    read: slowly(shards.read),
    stop: (node) => shards.stop(node),
    start: (node) => shards.start(node),
    replace: (node) => shards.replace(node),
    forget: (node) => shards.forget(node),
    throttle: (on) => shards.throttle(on),
    ...(hasLocalRead && readNode && { readNode }),
    ...(hasKeys &&
      putKey &&
      deleteKey &&
      readKeys && {
        concurrentKeyWrites: true,
        putKey: slowly(putKey),
        deleteKey: slowly(deleteKey),
        readKeys: slowly(readKeys),
      }),
  };
}

/** Opens a new store of this design. */
export function soundStore(design: Design): GeneratedDriver {
  const store = design.layout === 'sharded' ? shardedStore(design) : replicatedStore(design);
  // A sound compaction takes its time, and changes nothing that a client can see.
  if (design.hasCompaction) store.compact = () => pause(2 * design.callMs);
  const { cutPower: _power, fillDisk: _full, damageFile: _damage, ...others } = store;
  return design.lacksDiskFaults ? others : store;
}
