import { isDeepStrictEqual } from 'node:util';
import type { Command } from '../../../model/scenario.ts';
import { shownLengthMs } from '../../../model/snapshot/interval.ts';
import type { FrontendView, SharedDataView } from '../../../model/views/sharedData.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../../model/views/snapshot.ts';
import { TargetError } from '../../adapter.ts';
import { askRows } from '../connection/ask.ts';
import { unreadable } from '../connection/failures.ts';
import type { RowsAnswer, Wire } from '../connection/wire.ts';
import { SHOW_STATUS } from '../statements/sharedData.ts';
import { createRowReader } from '../views/rowCache.ts';
import type { BucketReader, Listing } from './bucket.ts';
import { type CatalogLook, cell, type Home, names, rows } from './catalog.ts';
import type { Locations } from './locations.ts';
import { chaosMeans, type SharedMeans } from './means.ts';

/** Everything of a view but the bucket, and where what it lists by name only lives. */
export interface SqlLook {
  readonly view: Omit<SharedDataView, 'bucket'>;
  readonly recycled: readonly Home[];
  readonly nowMs: number;
}

/** A whole view, and what the statements have shown of it. */
export interface SharedLook {
  readonly nowMs: number;
  readonly sharedData: SharedDataView;
  readonly sql: SqlLook;
}

/** The error of an FE that does not run. */
const serverDown = 1053;
/** The item of the configuration that says how often snapshots are made. */
export const intervalItem = 'automated_cluster_snapshot_interval_seconds';

/** How often the bucket or the snapshots are listed until two listings around other statements agree. */
const mostBrackets = 5;

/** Reads a cluster with shared data; what did not change since the look before is the same object. */
export class SharedReader {
  readonly #snapshots = createRowReader(clusterSnapshotsView);
  readonly #jobs = createRowReader(clusterSnapshotJobsView);
  readonly #locations: Locations;
  readonly #bucket: BucketReader;
  readonly #means: SharedMeans;
  #last: SqlLook | undefined;
  #mayHaveOwnInterval = false;

  constructor(locations: Locations, bucket: BucketReader, means: SharedMeans = chaosMeans(locations)) {
    this.#locations = locations;
    this.#bucket = bucket;
    this.#means = means;
  }

  /** Learns of a command that is sent. Once one has named an interval, the configuration no longer tells which is in force. */
  note(command: Command): void {
    this.#mayHaveOwnInterval ||= 'interval' in command;
  }

  /** What the statements show. While the FE is down it is what was seen last, but for the time. */
  async lookAtSql(wire: Wire): Promise<SqlLook> {
    const nowMs = await this.#means.nowMs(wire);
    const answer = await wire.ask('SHOW FRONTENDS');
    if (answer.kind === 'error' && answer.errno === serverDown && this.#last !== undefined) {
      const restoreState = await this.#means.restoreState(wire);
      const { view } = this.#last;
      this.#last = { ...this.#last, nowMs, view: { ...view, isUp: false, restoreState } };
      return this.#last;
    }
    this.#last = await this.#lookWhileUp(wire, nowMs);
    return this.#last;
  }

  /** Both, read so that the bucket is the one that the statements were about (snapshots.md#reading-the-views). */
  async look(wire: Wire): Promise<SharedLook> {
    let listing = await this.#bucket.list();
    for (let nth = 0; nth < mostBrackets; nth += 1) {
      const sql = await this.lookAtSql(wire);
      const after = await this.#bucket.list();
      if (isSame(listing, after)) {
        const bucket = await this.#bucket.view(after, sql.view.catalog.volumes);
        return { nowMs: sql.nowMs, sharedData: { ...sql.view, bucket }, sql };
      }
      listing = after;
    }
    throw new TargetError(
      'unable',
      `the bucket changed during each of ${mostBrackets} observations; let the target come to rest`,
    );
  }

  /** What was seen last, with the bucket as it is now: for whoever knows that the FE is down, and cannot even connect. */
  async lookWhileDown(nowMs: number): Promise<SharedLook> {
    if (this.#last === undefined) throw new TargetError('unable', 'the FE is down, and was never seen');
    const sql = { ...this.#last, nowMs, view: { ...this.#last.view, isUp: false } };
    const bucket = await this.#bucket.view(await this.#bucket.list(), sql.view.catalog.volumes);
    return { nowMs, sharedData: { ...sql.view, bucket }, sql };
  }

  /** Both views of one moment. A job that finishes between the two statements would seem to have left no snapshot. */
  async snapshotsAndJobs(wire: Wire): Promise<Pick<SharedDataView, 'snapshots' | 'jobs'>> {
    const listed = () => this.#rows(wire, 'cluster_snapshots', this.#snapshots);
    let before = await listed();
    for (let nth = 1; ; nth += 1) {
      const jobs = await this.#rows(wire, 'cluster_snapshot_jobs', this.#jobs);
      const snapshots = this.#means.isInRealTime ? await listed() : before;
      if (isDeepStrictEqual(before, snapshots) || nth === mostBrackets) return { snapshots, jobs };
      before = snapshots;
    }
  }

  async #lookWhileUp(wire: Wire, nowMs: number): Promise<SqlLook> {
    const before = this.#last;
    const found = await this.#means.catalog(wire);
    const { snapshots, jobs } = await this.snapshotsAndJobs(wire);
    const view = {
      isUp: true,
      clockMs: await this.#means.clockMs(wire),
      intervalMs: (this.#mayHaveOwnInterval ? await shownIntervalOf(wire) : undefined) ?? (await intervalOf(wire)),
      snapshots,
      jobs,
      // There is one FE to connect to.
      followerSnapshots: snapshots,
      followerJobs: jobs,
      catalog: keptCatalog(before?.view.catalog, found),
      frontends: kept(before?.view.frontends, await frontendsOf(wire)),
      computeNodes: kept(before?.view.computeNodes, await this.#means.computeNodes(wire)),
      restoreState: await this.#means.restoreState(wire),
    };
    return { nowMs, view, recycled: found.recycled };
  }

  async #rows<Row>(wire: Wire, table: string, read: (sql: string, answer: RowsAnswer) => Row): Promise<Row> {
    const sql = `SELECT * FROM information_schema.${table}`;
    const answer = await askRows(wire, sql);
    const cells = answer.rows.map((row) => row.map((text) => (text === null ? null : this.#locations.symbolic(text))));
    return read(sql, { ...answer, columns: answer.columns.map((name) => name.toUpperCase()), rows: cells });
  }
}

async function frontendsOf(wire: Wire): Promise<readonly FrontendView[]> {
  const sql = 'SHOW FRONTENDS';
  return (await rows(wire, sql)).map((row) => {
    const role = cell(row, 'Role').toLowerCase();
    if (role === 'leader' || role === 'follower' || role === 'observer') return { host: cell(row, 'IP'), role };
    throw unreadable(sql, `Role is "${role.slice(0, 20)}", expected LEADER, FOLLOWER or OBSERVER`);
  });
}

/** Undefined while OFF. What is wrong with the statement or its answer is SN-22's to judge. */
async function shownIntervalOf(wire: Wire): Promise<number | undefined> {
  const answer = await wire.ask(SHOW_STATUS);
  if (answer.kind !== 'rows') return undefined;
  const cellOf = (column: string): string => answer.rows[0]?.[answer.columns.indexOf(column)] ?? '';
  return /^(?:true|1|on)$/i.test(cellOf('Enabled')) ? shownLengthMs(cellOf('Interval')) : undefined;
}

async function intervalOf(wire: Wire): Promise<number> {
  const sql = `ADMIN SHOW FRONTEND CONFIG LIKE '${intervalItem}'`;
  const [text] = await names(wire, sql, 'Value');
  if (text !== undefined && /^\d{1,12}$/.test(text)) return Number(text) * 1000;
  throw unreadable(
    sql,
    `expected a whole number of seconds, got ${text === undefined ? 'no row' : `"${text.slice(0, 20)}"`}`,
  );
}

function isSame(left: Listing, right: Listing): boolean {
  return (
    left.length === right.length &&
    left.every(({ key, etag }, nth) => key === right[nth]?.key && etag === right[nth]?.etag)
  );
}

function keptCatalog(
  before: SharedDataView['catalog'] | undefined,
  { catalog }: CatalogLook,
): SharedDataView['catalog'] {
  if (before === undefined) return catalog;
  const tables = kept(before.tables, catalog.tables);
  return kept(before, { ...catalog, tables });
}

/** `before` when both say the same. */
function kept<T>(before: T | undefined, next: T): T {
  return before !== undefined && isDeepStrictEqual(before, next) ? before : next;
}
