/**
 * Serves the kit's own bucket to the containers of a copy, in place of one outside the file. Their networks have no
 * route to this process, so the gate relays a port to a Unix socket.
 */

import { once } from 'node:events';
import { chmodSync, mkdtempSync, rmSync } from 'node:fs';
import { tmpdir } from 'node:os';
import { join } from 'node:path';
import { makeFolders } from '../../../../adapters/folders.ts';
import { type BucketAccess, sendSigned } from '../../../../adapters/objects/signedRequest.ts';
import { Processes } from '../../../host/processes/processes.ts';
import { Scope } from '../../../host/processes/scope.ts';
import { JobClock } from '../../backups/job/clock.ts';
import { JobBucket, startStore } from '../../backups/job/stores/bucket.ts';
import { S3Gate } from '../../backups/proxy/s3Gate.ts';
import type { S3Message } from '../../backups/proxy/s3Messages.ts';
import { GATE } from '../copy/gate.ts';
import type { Rewritten } from '../copy/rewrite.ts';
import type { Stack } from '../stack.ts';
import { BUCKET_PORT } from './layout.ts';
import type { Stored } from './volumes.ts';

/** A store in which each bucket exists, whatever the job calls it. */
class AnyBucket extends JobBucket {
  private readonly store: BucketAccess;
  readonly #created = new Map<string, Promise<unknown>>();

  constructor(store: BucketAccess) {
    super(store, new JobClock(false, 0), false);
    this.store = store;
  }

  override async forward(message: S3Message) {
    const { bucket } = message;
    if (bucket && !this.#created.has(bucket))
      this.#created.set(bucket, sendSigned({ ...this.store, bucket }, { method: 'PUT', key: '' }));
    await this.#created.get(bucket ?? '');
    return super.forward(message);
  }

  /** Uploads are refused whenever they are denied, whoever sends them. */
  override spares(): boolean {
    return false;
  }
}

/** The bucket of one copy. It ends with the scope. */
export class KitBucket {
  private readonly gate: S3Gate;
  private readonly folder: string;
  /** The objects by their keys. */
  readonly contents = new Map<string, Stored>();
  #uploads = 0;

  private constructor(gate: S3Gate, folder: string) {
    this.gate = gate;
    this.folder = folder;
  }

  static async start(): Promise<KitBucket> {
    const upstream = new AnyBucket(await startStore({}, new Processes()));
    const gate = new S3Gate(upstream);
    // Only the outer folder keeps other users of the machine out, since the gate's user must reach the socket.
    const outer = mkdtempSync(join(tmpdir(), 'tabletproof-'));
    Scope.adopt({ close: async () => rmSync(outer, { recursive: true, force: true }) });
    const folder = join(outer, 'bucket');
    makeFolders(folder);
    chmodSync(folder, 0o755);
    await once(gate.server.listen({ path: join(folder, 'socket'), writableAll: true }), 'listening');
    const bucket = new KitBucket(gate, folder);
    upstream.watchers.push((message) => bucket.#note(message));
    return bucket;
  }

  /** Mounts the socket into the gate. */
  readonly amend = (file: Rewritten): Rewritten => {
    const volumes = [{ type: 'bind', source: this.folder, target: '/bucket' }];
    return { ...file, services: { ...file.services, [GATE]: { ...file.services[GATE], volumes } } };
  };

  /** Opens the port for the containers. */
  async serve(stack: Stack): Promise<void> {
    const relay = `socat -b65536 TCP4-LISTEN:${BUCKET_PORT},fork,reuseaddr UNIX-CONNECT:/bucket/socket`;
    const probe = `socat /dev/null TCP4:127.0.0.1:${BUCKET_PORT},retry=100,interval=0.05`;
    await stack.run({ service: GATE, run: `${relay} >/dev/null 2>&1 & ${probe}` });
  }

  /** Refuses all uploads, or accepts them again. */
  async denyUploads(on: boolean): Promise<void> {
    await this.gate.faults.deny('put', on);
  }

  #note({ kind, keys, body }: S3Message): void {
    for (const key of keys) {
      if (kind === 'delete') this.contents.delete(`/${key}`);
      if (kind !== 'put') continue;
      this.#uploads += 1;
      const bytes = Math.max(body.length, this.contents.get(`/${key}`)?.bytes ?? 0);
      this.contents.set(`/${key}`, { bytes, stamp: `${this.#uploads}` });
    }
  }
}
