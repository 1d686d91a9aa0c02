import type { Order } from '../../adapter.ts';
import type { Listeners } from '../backends/machine.ts';
import { NotOffered, refusalOf } from '../backends/refusal.ts';
import { ROW_BYTES } from '../backends/tablet.ts';
import { statusCodes } from '../messages/common.ts';
import * as Lake from '../messages/lake.ts';
import type { LakeTablet } from './tablet.ts';
import type { Worker } from './worker.ts';

/** How the work on some tablets has ended. */
interface Ended {
  readonly failed: readonly number[];
  readonly status: { readonly code: number; readonly message?: string };
}

/** Publishes, vacuums and deletes what lies in the store (service/service_be/lake_service.cpp). */
export class LakeService {
  readonly #worker: Worker;
  readonly #surroundings: Listeners;

  constructor(worker: Worker, surroundings: Listeners) {
    this.#worker = worker;
    this.#surroundings = surroundings;
  }

  /** The response to a request over bRPC; undefined for a method of another service. */
  async answer(method: string, body: Buffer): Promise<Buffer | undefined> {
    switch (method) {
      case 'publish_version':
        return this.#publish([Lake.publishRequest.decode(body)]);
      case 'aggregate_publish_version':
        return this.#publish(Lake.aggregateRequest.decode(body).requests);
      case 'abort_txn':
        return Lake.deletionResponse.encode(await this.#forget(Lake.abortRequest.decode(body), 'abort'));
      case 'delete_txn_log':
        return Lake.deleteLogsResponse.encode(await this.#forget(Lake.deleteLogsRequest.decode(body), 'deleteLog'));
      case 'delete_tablet': {
        const { tabletIds } = Lake.deleteTabletsRequest.decode(body);
        return Lake.deletionResponse.encode(await this.#each(tabletIds, (tablet) => tablet.delete()));
      }
      case 'drop_table':
        return this.#dropTable(body);
      case 'drop_tablet_cache':
        // Nothing is cached, so there is no failure to report.
        return Buffer.of();
      case 'get_tablet_stats':
        return this.#stats(body);
      case 'vacuum':
        return this.#vacuum(Lake.vacuumRequest.decode(body));
      default:
        return undefined;
    }
  }

  async #publish(requests: readonly Lake.PublishRequest[]): Promise<Buffer> {
    const all = await Promise.all(requests.map((each) => this.#each(each.tabletIds, (tablet) => tablet.publish(each))));
    return Lake.publishResponse.encode(together(all));
  }

  #forget(
    { tabletIds, transactions = [] }: ReturnType<typeof Lake.abortRequest.decode>,
    how: 'abort' | 'deleteLog',
  ): Promise<Ended> {
    return this.#each(tabletIds, async (tablet) => {
      for (const { id } of transactions) await tablet[how](id);
    });
  }

  async #dropTable(body: Buffer): Promise<Buffer> {
    const { tabletId, path } = Lake.dropTableRequest.decode(body);
    const { status } = await this.#tried(tabletId, async () => (await this.#worker.folder(tabletId, path)).clear(''));
    return Lake.deletionResponse.encode({ status });
  }

  /** A tablet that cannot be read is left out. */
  async #stats(body: Buffer): Promise<Buffer> {
    const tablets: { tabletId: number; rows: number; bytes: number }[] = [];
    for (const { tabletId, version } of Lake.statsRequest.decode(body).tablets ?? []) {
      await this.#each([tabletId], async (tablet) => {
        const { length: rows } = await tablet.rowsAt(version);
        tablets.push({ tabletId, rows, bytes: rows * ROW_BYTES });
      });
    }
    return Lake.statsResponse.encode({ tablets });
  }

  async #vacuum(request: Lake.VacuumRequest): Promise<Buffer> {
    this.#surroundings.onOrder?.(orderOf(request));
    const oldest = new Map(request.tablets?.map(({ tabletId, minVersion = 0 }) => [tabletId, minVersion]));
    let version = request.minRetainVersion;
    const { status } = await this.#each(request.tabletIds ?? [...oldest.keys()], async (tablet, id) => {
      const left = await tablet.vacuum(request, oldest.get(id) ?? 0);
      if (left === undefined) version = request.minRetainVersion - 1;
      else oldest.set(id, left);
    });
    const tablets = [...oldest].map(([tabletId, minVersion]) => ({ tabletId, minVersion }));
    return Lake.vacuumResponse.encode({ status, version, tablets, files: 0, bytes: 0, extraBytes: 0 });
  }

  async #each(ids: readonly number[] = [], act: (tablet: LakeTablet, id: number) => Promise<void>): Promise<Ended> {
    const tries = ids.map((id) => this.#tried(id, async () => act(await this.#worker.tablet(id), id)));
    return together(await Promise.all(tries));
  }

  async #tried(tabletId: number, act: () => Promise<void>): Promise<Ended> {
    try {
      await act();
      return fine;
    } catch (error) {
      const refusal = refusalOf(error);
      if (refusal instanceof NotOffered) this.#surroundings.onNotOffered(refusal.what);
      this.#surroundings.log(`tablet ${tabletId}: ${refusal.message}`);
      return { failed: [tabletId], status: { code: refusal.code, message: refusal.message } };
    }
  }
}

/** A wrong boundary seldom deletes another object, so a comparison sees the boundary itself. */
function orderOf({ minRetainVersion, graceSeconds, retained }: Lake.VacuumRequest): Order {
  return {
    verb: `vacuum below version ${minRetainVersion}`,
    terms: { GraceTimestamp: graceSeconds, Retained: retained?.join(', ') },
  };
}

const fine: Ended = { failed: [], status: { code: statusCodes.ok } };

function together(all: readonly Ended[]): Ended {
  const { status } = all.find(({ failed }) => failed.length > 0) ?? fine;
  return { failed: all.flatMap(({ failed }) => failed), status };
}
