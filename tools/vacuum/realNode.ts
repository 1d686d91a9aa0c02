import { setTimeout as sleep } from 'node:timers/promises';
import { type BrpcCall, brpcOn } from '../../extensions/cluster/backend/adapters/real/calls.ts';
import { BackendNode } from '../../extensions/cluster/backend/adapters/real/node.ts';
import { schemaOf, schemaType, type TabletSpec } from '../../extensions/cluster/backend/adapters/real/schema.ts';
import { write } from '../../extensions/cluster/backend/adapters/real/write.ts';
import { ports } from '../../extensions/cluster/local/addresses.ts';
import { Backends } from '../../extensions/cluster/local/backends.ts';
import { backendConfiguration } from '../../extensions/cluster/local/configuration.ts';
import { Partitions } from '../../extensions/cluster/local/partitions.ts';
import type { Supervisor } from '../../extensions/cluster/local/supervisor.ts';
import { needed, optional } from '../../extensions/simulation/wire/fields.ts';
import { taskTypes } from '../../extensions/simulation/wire/messages/agent.ts';
import { ok, statusType } from '../../extensions/simulation/wire/messages/common.ts';
import { bool, int32, message, repeated, string } from '../../extensions/simulation/wire/protobuf.ts';
import { list, struct } from '../../extensions/simulation/wire/thrift.ts';
import { handler, plainMethod } from '../../extensions/simulation/wire/thriftCalls.ts';
import { tabletIds } from './operations.ts';
import type { ComputeNode } from './play.ts';

const LAKE_TABLET = 2;
/** A node deletes logs and aborted rows after it has answered. */
const DELETION_MS = 50;

const versionsRequest = message({
  tabletId: needed(1, int32),
  newest: needed(2, int32),
  oldest: needed(3, int32),
  checksFiles: needed(4, bool),
});
const versionType = message({
  metadata: needed(1, message({ version: needed(2, int32) })),
  missingFile: optional(2, string),
});
const versionsResponse = message({ tablet: needed(2, message({ versions: optional(3, repeated(versionType)) })) });

const status = needed(1, statusType);
const schemasType = struct({ status, schemas: needed(2, list(struct({ status, schema: needed(2, schemaType) }))) });
const schema = schemaOf(specOf(tabletIds[0]));
/** A node asks its leader for a schema that it has not cached. */
const schemaHandler = handler(plainMethod('getTableSchema', schemasType), () => ({
  status: ok,
  schemas: [{ status: ok, schema }],
}));

/** A backend whose lake service keeps all tablets on its first disk, as in StarRocks' unit tests. */
export class RealNode implements ComputeNode {
  readonly backend: BackendNode;
  readonly address: ComputeNode['address'];
  readonly #supervisor: Supervisor;
  readonly #call: BrpcCall;

  private constructor(supervisor: Supervisor, backend: BackendNode, call: BrpcCall) {
    this.backend = backend;
    this.address = { host: backend.host, port: ports.brpc };
    this.#supervisor = supervisor;
    this.#call = call;
  }

  /**
   * Starts one without a cache, so that a deleted file is missed at once.
   * @param servesSchemas whether its leader knows `getTableSchema`
   */
  static async start(supervisor: Supervisor, servesSchemas = true): Promise<RealNode> {
    const configuration = [
      ...backendConfiguration('default'),
      'lake_metadata_cache_limit = 0',
      'enable_load_spill = false',
    ];
    const backends = new Backends(supervisor, new Partitions(supervisor), configuration);
    const { host } = await backends.start([{ medium: 'HDD', totalBytes: 2 ** 31 }]);
    const backend = new BackendNode(supervisor, 1, host);
    await backend.listen(servesSchemas ? [schemaHandler] : []);
    await backend.greet();
    return new RealNode(supervisor, backend, brpcOn(await supervisor.dial(host, ports.brpc), 'LakeService'));
  }

  async create(isShared: boolean): Promise<void> {
    await this.#inFolder('mkdir -p log && rm -f meta/*.meta log/*.log data/*.dat');
    for (const tablet of tabletIds.map(specOf)) {
      const table = { tableId: 1, schema, hasPersistentIndex: false, tabletType: LAKE_TABLET };
      const create = { ...tablet, ...table, version: 1, medium: 0, sharesFirstVersion: isShared };
      const answer = await this.backend.carryOut({ type: taskTypes.create, create });
      if (answer.status !== 'ok') throw new Error(`a tablet was not created: ${JSON.stringify(answer)}`);
    }
  }

  async write(transactionId: number, withRows: readonly number[], to: readonly number[] = tabletIds): Promise<void> {
    for (const id of to) {
      const load = { transactionId, tablet: specOf(id), receivers: [this.backend], hasPrimary: false, isLake: true };
      const stored = await write({ ...load, changes: withRows.includes(id) ? [[transactionId, id]] : [] });
      if (stored.length === 0) throw new Error(`transaction ${transactionId} was not written`);
    }
  }

  async ask(method: string, body: Buffer): Promise<Buffer> {
    return (await this.#call(method, { body })).body;
  }

  async files(): Promise<readonly string[]> {
    await sleep(DELETION_MS);
    return (await this.#inFolder('find meta log data')).match(/^\w+\/\w{16}_.*/gm) ?? [];
  }

  async readable(tabletId: number, newest: number): Promise<readonly number[]> {
    const request = versionsRequest.encode({ tabletId, newest, oldest: 1, checksFiles: true });
    const { versions = [] } = versionsResponse.decode(await this.ask('get_tablet_metadatas', request)).tablet;
    return versions.flatMap((each) => (each.missingFile ? [] : each.metadata.version)).sort((a, b) => a - b);
  }

  async #inFolder(command: string): Promise<string> {
    const text = `cd nodes/${this.backend.host}/be/disk0 && ${command}`;
    const { exitCode, output } = await this.#supervisor.order('runScript', { text, variables: {}, limitMs: 30_000 });
    if (exitCode !== 0) throw new Error(`${command}: ${output}`);
    return output;
  }
}

function specOf(tabletId: number): TabletSpec {
  return { tabletId, partitionId: 1, keys: 'duplicate', change: 'link' };
}
