import type { Order } from '../../../../adapters/adapter.ts';
import { statusCodes } from '../../wire/messages/common.ts';
import * as Lake from '../../wire/messages/lake.ts';
import type { Listeners } from '../machine.ts';
import { given, NotOffered, refusalOf } from '../refusal.ts';
import { ROW_BYTES } from '../tablet.ts';
import { keepLog } from './alter.ts';
import { deleteTablets } from './deletion.ts';
import { vacuumFully } from './fullVacuum.ts';
import { abort, compact } from './load.ts';
import { notingMisses } from './misses.ts';
import { logName } from './names.ts';
import { publish, storeBundle, type Unstored } from './publish.ts';
import type { LakeTablet } from './tablet.ts';
import { type Vacuumed, vacuum } from './vacuum.ts';
import type { Worker } from './worker.ts';

/** For a publication that names no timeout. */
const PUBLISH_MS = 60_000;

/** How the work on some tablets has ended. */
interface Ended {
  readonly failed: readonly number[];
  readonly status: { readonly code: number; readonly message?: string };
}

/** Publishes, compacts, vacuums and deletes what lies in the store (service/service_be/lake_service.cpp). */
export class LakeService {
  readonly #worker: Pick<Worker, 'tablet' | 'turnToPublish' | 'noteMiss'>;
  readonly #context: Listeners;

  constructor(worker: Pick<Worker, 'tablet' | 'turnToPublish' | 'noteMiss'>, context: Listeners) {
    this.#worker = worker;
    this.#context = context;
  }

  /** The response to a request over bRPC; undefined for a method of another service. */
  async answer(method: string, body: Buffer): Promise<Buffer | undefined> {
    switch (method) {
      case 'publish_version':
        return Lake.publishResponse.encode(await this.#publish(Lake.publishRequest.decode(body)));
      case 'aggregate_publish_version':
        return Lake.publishResponse.encode(await this.#aggregate(Lake.aggregateRequest.decode(body).requests));
      case 'publish_log_version': {
        const { tabletIds, transaction, version } = Lake.publishLogRequest.decode(body);
        return this.#keepLogs(tabletIds, [transaction], [version]);
      }
      case 'publish_log_version_batch': {
        const { tabletIds, transactions, versions } = Lake.publishLogsRequest.decode(body);
        return this.#keepLogs(tabletIds, transactions, versions);
      }
      case 'compact':
        return Lake.compactResponse.encode(await this.#compact(body));
      case 'abort_txn':
        return Lake.deletionResponse.encode(await this.#abort(body));
      case 'delete_txn_log':
        return Lake.deleteLogsResponse.encode(await this.#deleteLogs(body));
      case 'delete_tablet':
        return Lake.deletionResponse.encode(await this.#deleteTablets(body));
      case 'drop_table':
        return this.#dropTable(body);
      case 'drop_tablet_cache':
        // Nothing is cached, so there is no failure to report.
        return Buffer.of();
      case 'get_tablet_stats':
        return this.#stats(body);
      case 'vacuum':
        return this.#vacuum(Lake.vacuumRequest.decode(body));
      case 'vacuum_full':
        return this.#vacuumFully(Lake.fullVacuumRequest.decode(body));
      default:
        return undefined;
    }
  }

  /** @param unstored takes the versions that the request leaves to another node */
  #publish(request: Lake.LakePublishRequest, unstored: Unstored[] = []): Promise<Ended> {
    return this.#each(request.tabletIds, async (tablet) => {
      await this.#worker.turnToPublish(request.timeoutMs ?? PUBLISH_MS);
      const version = await notingMisses(this.#worker, tablet.id, () => publish(tablet, request));
      if (version !== undefined) unstored.push(version);
    });
  }

  /** Nodes have no state, so this one does the work of the others too. */
  async #aggregate(requests: readonly Lake.LakePublishRequest[]): Promise<Ended> {
    const unstored: Unstored[] = [];
    const ended = together(await Promise.all(requests.map((request) => this.#publish(request, unstored))));
    return hasFailed(ended) ? ended : this.#tried([], () => storeBundle(unstored));
  }

  async #keepLogs(
    ids: readonly number[],
    transactions: readonly Lake.Transaction[],
    versions: readonly number[],
  ): Promise<Buffer> {
    const { failed } = await this.#each(ids, (tablet) =>
      notingMisses(this.#worker, tablet.id, async () => {
        for (const [nth, transaction] of transactions.entries())
          await keepLog(tablet, transaction, given(versions[nth], 'a version for each transaction'));
      }),
    );
    return Lake.publishLogResponse.encode({ failed });
  }

  #compact(body: Buffer): Promise<Ended> {
    const { tabletIds, transactionId, version } = Lake.compactRequest.decode(body);
    return this.#each(tabletIds, (tablet) => compact(tablet, { id: transactionId }, version));
  }

  #abort(body: Buffer): Promise<Ended> {
    const { tabletIds = [], skipsCleanUp, transactionIds, transactions } = Lake.abortRequest.decode(body);
    return this.#each(skipsCleanUp === false ? tabletIds : [], async (tablet) => {
      for (const transaction of transactions ?? withIds(transactionIds)) await abort(tablet, transaction);
    });
  }

  #deleteLogs(body: Buffer): Promise<Ended> {
    const { tabletIds, transactionIds, transactions = [] } = Lake.deleteLogsRequest.decode(body);
    const all = [...withIds(transactionIds), ...transactions];
    return this.#each(tabletIds, ({ id, folder }) => folder.remove(all.map((each) => logName(id, each))));
  }

  #deleteTablets(body: Buffer): Promise<Ended> {
    const { tabletIds } = Lake.deleteTabletsRequest.decode(body);
    return this.#tried(tabletIds, async () => {
      const { folder } = await this.#worker.tablet(Math.min(...tabletIds));
      await deleteTablets(folder, tabletIds);
    });
  }

  async #dropTable(body: Buffer): Promise<Buffer> {
    const { tabletId } = Lake.dropTableRequest.decode(body);
    const { status } = await this.#each([tabletId], async ({ folder }) =>
      folder.remove(await folder.names(), 'a deletion of a partition'),
    );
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
    this.#context.onOrder?.(orderOf(request));
    let reached: Vacuumed = { version: 0, tablets: [] };
    const { status } = await this.#tried([], async () => {
      reached = await vacuum(this.#worker, request);
    });
    return Lake.vacuumResponse.encode({ status, ...reached, files: 0, bytes: 0, extraBytes: 0 });
  }

  async #vacuumFully(request: Lake.FullVacuumRequest): Promise<Buffer> {
    const { fromVersion, belowVersion, graceSeconds, retained } = request;
    this.#context.onOrder?.({
      verb: `vacuum fully below version ${belowVersion}`,
      terms: { MinCheckVersion: fromVersion, GraceTimestamp: graceSeconds, Retained: retained?.join(', ') },
    });
    const { status } = await this.#tried([], () => vacuumFully(this.#worker, request));
    return Lake.fullVacuumResponse.encode({ status, files: 0, bytes: 0 });
  }

  async #each(ids: readonly number[], act: (tablet: LakeTablet) => Promise<void>): Promise<Ended> {
    const tries = ids.map((id) => this.#tried([id], async () => act(await this.#worker.tablet(id))));
    return together(await Promise.all(tries));
  }

  /** @param tabletIds those that a failure is reported for */
  async #tried(tabletIds: readonly number[], act: () => Promise<void>): Promise<Ended> {
    try {
      await act();
      return fine;
    } catch (error) {
      const refusal = refusalOf(error);
      if (refusal instanceof NotOffered) this.#context.onNotOffered(refusal.what);
      this.#context.log(`${tabletIds.length > 0 ? `tablet ${tabletIds}` : 'a partition'}: ${refusal.message}`);
      return { failed: tabletIds, status: { code: refusal.code, message: refusal.message } };
    }
  }
}

/** A wrong boundary or flag seldom deletes another object, so a comparison sees them. Ids of transactions may differ between builds. */
function orderOf({ minRetainVersion, graceSeconds, retained, isBundled, deletesLogs }: Lake.VacuumRequest): Order {
  return {
    verb: `vacuum below version ${minRetainVersion}`,
    terms: {
      GraceTimestamp: graceSeconds,
      Retained: retained?.join(', '),
      FileBundling: isBundled === true,
      DeletesLogs: deletesLogs === true,
    },
  };
}

function withIds(ids: readonly number[] = []): readonly Lake.Transaction[] {
  return ids.map((id) => ({ id }));
}

const fine: Ended = { failed: [], status: { code: statusCodes.ok } };

function hasFailed({ status }: Ended): boolean {
  return status.code !== statusCodes.ok;
}

function together(all: readonly Ended[]): Ended {
  return { failed: all.flatMap(({ failed }) => failed), status: (all.find(hasFailed) ?? fine).status };
}
