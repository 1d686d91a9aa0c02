import { callGrpc, grpcServer } from '../../wire/grpc.ts';
import { statusCodes } from '../../wire/messages/common.ts';
import * as Star from '../../wire/messages/starManager.ts';
import type { Network } from '../../wire/network.ts';
import { Refusal } from '../refusal.ts';
import { s3Bucket } from './bucket.ts';
import { Folder } from './folder.ts';
import type { PublicationQueue } from './publicationQueue.ts';
import { LakeTablet } from './tablet.ts';

const CALL_MS = 30_000;

/** How a compute node talks to the star manager and the store. */
export interface Protocols {
  readonly serve: typeof grpcServer;
  readonly call: typeof callGrpc;
  readonly bucket: typeof s3Bucket;
  /** Where publications wait; without it they never do. */
  readonly publications?: Pick<PublicationQueue, 'turn'>;
  /** Hears of each rewrite or publication that has failed because an object is not there. */
  readonly onMiss?: (tabletId: number, message: string) => void;
}

const realProtocols: Protocols = { serve: grpcServer, call: callGrpc, bucket: s3Bucket };

interface BackendContext {
  readonly protocols?: Protocols;
  readonly network: Network;
  onNotOffered(what: string): void;
}

/** What makes a backend a compute node: it is a worker of the star manager, which knows where each tablet lies (service/staros_worker.cpp). */
export class Worker {
  /** When the last heartbeat of the star manager came, as `Date.now()` counts. */
  heardMs = 0;
  readonly #host: string;
  readonly #context: BackendContext;
  readonly #protocols: Protocols;
  #leader: Star.StarLeader | undefined;

  constructor(host: string, context: BackendContext) {
    this.#host = host;
    this.#context = context;
    this.#protocols = context.protocols ?? realProtocols;
  }

  /** What takes the connections of the star manager. */
  server(): ReturnType<Protocols['serve']> {
    return this.#protocols.serve((method, request) => this.answer(method, request));
  }

  /** Answers a call of the star manager. Shards need not be remembered, since each is asked for when it is used. */
  answer(method: string, request: Buffer): Buffer | undefined {
    const { heartbeat, addShard, removeShard } = Star.starMethods;
    if (method === heartbeat) [this.#leader, this.heardMs] = [Star.starHeartbeat.decode(request), Date.now()];
    else if (method !== addShard && method !== removeShard)
      return void this.#context.onNotOffered(`the method ${method.slice(0, 64)}`);
    return Star.workerResponse.encode({ status: {} });
  }

  /** A tablet. @throws Refusal when the star manager does not know it */
  async tablet(id: number): Promise<LakeTablet> {
    const { status, shard } = Star.shardResponse.decode(await this.#askFor(id));
    if (shard === undefined) throw new Refusal(`failed to get shard ${id}: ${status?.message}`);
    return new LakeTablet(id, new Folder(shard.place, this.#protocols.bucket));
  }

  /** Waits until a publication may begin. @throws Refusal when its time is over first */
  async turnToPublish(timeoutMs: number): Promise<void> {
    if ((await this.#protocols.publications?.turn(timeoutMs)) === false)
      throw new Refusal(`the publication has not begun within ${timeoutMs} ms`, statusCodes.timeout);
  }

  /** Tells that a rewrite or a publication for a tablet has not found an object. */
  noteMiss(tabletId: number, message: string): void {
    this.#protocols.onMiss?.(tabletId, message);
  }

  async #askFor(shardId: number): Promise<Buffer> {
    if (this.#leader === undefined) throw new Refusal('no star manager has sent a heartbeat');
    const [host = '', port] = this.#leader.leader.split(':');
    const connection = this.#context.network.connect({ host, port: Number(port) }, this.#host);
    const request = Star.shardRequest.encode({ ...this.#leader, shardId });
    return this.#protocols.call(connection, Star.starMethods.getShard, request, CALL_MS).catch((error: unknown) => {
      throw new Refusal(`the star manager does not answer: ${String(error)}`);
    });
  }
}
