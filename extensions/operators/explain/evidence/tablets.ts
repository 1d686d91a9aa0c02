import { type ReplicaState, replicaStates } from '../../../../model/replication/decisions/healthFacts.ts';
import type { ReplicaVersions } from '../../../../model/replication/decisions/versions.ts';
import { grouped } from '../../../../model/util/lists.ts';
import { type Catalog, type Home, homeOfSheet, mayBeSame, replicationNumOf, tabletOfPath } from './homes.ts';
import { has, lastWith, type Row, rowsWith, type Sheet } from './sheets.ts';

/** What a row tells of the backend of its replica. `unavailable`: it is dead, is leaving or is gone. */
export type Liveness = 'alive' | 'dead' | 'leaving' | 'dropped' | 'unavailable';

/** A replica, as one of the views of replicas shows it. */
export interface SeenReplica extends Pick<ReplicaVersions, 'version' | 'lastFailedVersion'> {
  readonly row: Row;
  readonly backendId: number;
  readonly state: ReplicaState;
  readonly bad: boolean;
  /** An operator has called it bad. */
  readonly setBadForce: boolean;
  readonly liveness: Liveness | undefined;
}

/** A tablet of which replicas were shown. */
export interface SeenTablet {
  readonly id: number;
  readonly home: Home;
  readonly sheet: Sheet;
  readonly rows: readonly Row[];
  readonly replicas: readonly SeenReplica[];
  readonly missing: number;
  /** No replica was left out. */
  readonly isWhole: boolean;
  /** Where its own rows tell. */
  readonly visibleVersion: number | undefined;
}

/** More than any tablet has. A wrong number in a text must not keep the model busy without end. */
export const MOST_REPLICAS = 32;

/** Stands for the id of a tablet whose replicas were copied without anything that names it. */
export const UNNAMED = 0;

/**
 * Each tablet as the most telling of its answers shows it, and of equal ones the latest.
 *
 * @param usualReplicas with so many rows a tablet is worth examining, even if its answer may lack rows, unless its partition asks for another number.
 */
export function tabletsIn(
  sheets: readonly Sheet[],
  { homes, named, partitions }: Catalog,
  usualReplicas: number,
): Map<number, SeenTablet> {
  const tablets = new Map<number, SeenTablet>();
  for (const sheet of sheets.filter(listsReplicas)) {
    const [above, { isComplete }] = [named(homeOfSheet(sheet)), sheet];
    const own = isComplete ? [] : partitions.filter(({ home }) => mayBeSame(home, above));
    const wanted = own.reduce((most, each) => Math.max(most, replicationNumOf(each) ?? 0), 0) || usualReplicas;
    for (const [id, rows] of rowsByTablet(sheet)) {
      const known = tablets.get(id);
      const home = homes.get(id) ?? (known?.home.table === undefined ? above : known.home);
      const seen = tabletOf(id, home, rows, isComplete || rows.length >= wanted);
      const isBetter = known === undefined || worthOf(seen) >= worthOf(known) || overtakes(seen, known);
      tablets.set(id, isBetter ? seen : { ...known, home });
    }
  }
  return tablets;
}

function listsReplicas(sheet: Sheet): boolean {
  return has(sheet, 'BackendId', 'Version|Status', 'ReplicaId|TabletId|LstFailedVersion') && !has(sheet, 'Alive');
}

/** A later answer that shows a replica otherwise counts, however little else it shows. */
function overtakes(later: SeenTablet, earlier: SeenTablet): boolean {
  return later.replicas.some(({ backendId, lastFailedVersion, bad }) => {
    const before = earlier.replicas.find((each) => each.backendId === backendId);
    if (before === undefined || before.lastFailedVersion > 0 !== lastFailedVersion > 0) return true;
    return has(later.sheet, 'IsBad') && before.bad !== bad;
  });
}

function rowsByTablet(sheet: Sheet): ReadonlyMap<number, readonly [Row, ...Row[]]> {
  if (has(sheet, 'TabletId')) return grouped(sheet.rows, (row) => row.id('TabletId'));
  const urls = sheet.rows.slice(0, 20).map((each) => each.text('MetaUrl') ?? '');
  const [, inUrl = UNNAMED] = /\/header\/(\d{1,15})/.exec(urls.join(' ')) ?? [];
  const id = tabletOfPath(sheet.path) ?? Number(inUrl);
  return grouped(sheet.rows, () => id);
}

/** SHOW TABLET FROM does not say which replicas are bad. */
function worthOf({ isWhole, sheet }: SeenTablet): number {
  return 2 * Number(isWhole) + Number(has(sheet, 'IsBad'));
}

function tabletOf(id: number, home: Home, rows: readonly [Row, ...Row[]], hasAllRows: boolean): SeenTablet {
  const listed = rows.filter((row) => row.whole('BackendId') !== -1 && row.text('Status') !== 'MISSING');
  const replicas = listed.map(replicaIn).filter((replica) => replica !== undefined);
  const holders = new Set(replicas.map(({ backendId }) => backendId));
  return {
    id,
    home,
    sheet: rows[0].sheet,
    rows,
    replicas,
    missing: has(rows[0].sheet, 'Status') ? rows.length - listed.length : 0,
    isWhole: hasAllRows && holders.size === listed.length && rows.length <= MOST_REPLICAS,
    // The column holds the visible version (statements.md#admin-show-replica-status).
    visibleVersion: listed[0]?.id('CommittedVersion'),
  };
}

function replicaIn(row: Row): SeenReplica | undefined {
  const [backendId, version] = [row.id('BackendId'), row.whole('Version')];
  const lastFailedVersion = row.whole('LastFailedVersion', 'LstFailedVersion');
  if (backendId === undefined || version === undefined || lastFailedVersion === undefined) return undefined;
  const bad = row.flag('IsBad') === true;
  return {
    row,
    backendId,
    version,
    lastFailedVersion,
    state: replicaStates.find((state) => state === row.text('State')) ?? 'NORMAL',
    bad,
    setBadForce: bad && row.flag('IsSetBadForce') === true,
    liveness: livenessIn(row, bad),
  };
}

const inMessages: ReadonlyMap<string, Liveness> = new Map([
  ['ALIVE', 'alive'],
  ['DEAD', 'dead'],
  ['DECOMM', 'leaving'],
  ['NIL', 'dropped'],
]);

/** DEAD is also the status of a bad replica, and then says nothing of its backend. */
function livenessIn(row: Row, bad: boolean): Liveness | undefined {
  const status = row.word('Status');
  if (status === undefined) return inMessages.get(row.text('Backend') ?? '');
  if (status !== 'DEAD') return 'alive';
  return bad ? undefined : 'unavailable';
}

/** What `SHOW PROC '/statistic'` and the paths below it tell. */
export interface Statistic {
  /** The rows of databases, or that of the sums where it stands alone; empty when it was not shown. */
  readonly rows: readonly Row[];
  /** Of all databases; undefined unless all were shown. */
  readonly tablets: number | undefined;
  readonly replicas: number;
  readonly unhealthy: number;
  /** Those that were named. */
  readonly unhealthyIds: ReadonlySet<number>;
}

/** By the latest answers. */
export function statisticIn(sheets: readonly Sheet[]): Statistic {
  const sheet = lastWith(sheets, 'UnhealthyTabletNum');
  const shown = sheet?.rows ?? [];
  const [total, databases] = [shown.filter(isTotal), shown.filter((row) => !isTotal(row))];
  const sum = (name: string) =>
    Math.max(...[total, databases].map((rows) => rows.reduce((all, row) => all + (row.id(name) ?? 0), 0)));
  const isLegible = (row: Row) => row.id('UnhealthyTabletNum') !== undefined;
  const hasAll = total.some(isLegible) || (sheet?.isComplete === true && shown.length > 0 && shown.every(isLegible));
  const lists = new Map(rowsWith(sheets, 'UnhealthyTablets').map((row) => [row.sheet.path ?? row.sheet.line, row]));
  const named = [...lists.values()].flatMap((row) => row.text('UnhealthyTablets')?.match(/\d{1,15}/g) ?? []);
  return {
    rows: databases.length > 0 ? databases : total,
    tablets: hasAll ? sum('TabletNum') : undefined,
    replicas: sum('ReplicaNum'),
    unhealthy: Math.max(sum('UnhealthyTabletNum'), sheet === undefined ? named.length : 0),
    unhealthyIds: new Set(named.map(Number)),
  };
}

function isTotal(row: Row): boolean {
  return row.text('DbId') === 'Total';
}
