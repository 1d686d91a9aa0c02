import { grouped } from '../../../model/lists.ts';
import { referenceRules } from '../../../model/replication/rules.ts';
import type { Evidence } from '../evidence/evidence.ts';
import { has, type Row } from '../evidence/sheets.ts';
import { balanced, emptySpace, type Layout, type Store, storesIn } from '../forecast/moves.ts';
import { percentText, sentence } from '../words.ts';

/** Something that an operator would call uneven. Whether the cluster does too is for the model to say. */
export interface Unevenness {
  readonly between: 'backends' | 'disks';
  readonly what: string;
  readonly rows: readonly Row[];
  /** What could be evened out. Empty where the disks were not shown. */
  readonly stores: readonly Store[];
  /** The backend that should get more, or whose disks differ. */
  readonly backendId: number;
  /** The backend that is fuller, if that is only because of other files than replicas. */
  readonly cluttered?: number | undefined;
}

/** One difference between backends, and one between the disks of a backend. */
export function unevennessIn(evidence: Evidence): readonly Unevenness[] {
  const stores = storesIn(evidence);
  const acrossBackends = [...betweenBackends(stores), ...ofTable(evidence, stores)];
  const withinOne = [...grouped(stores, ({ backendId, medium }) => `${backendId} ${medium}`).values()].flatMap(
    betweenDisks,
  );
  return [...acrossBackends.slice(0, 1), ...[...withinOne, ...bySums(evidence, stores)].slice(0, 1)];
}

/** Whether nothing would be said of these stores: those of the cluster, or the disks of one backend. */
export function isEven(between: Unevenness['between'], stores: readonly Store[]): boolean {
  return (between === 'disks' ? betweenDisks(stores) : betweenBackends(stores)).length === 0;
}

/**
 * Whether the model's balancer makes it so. The disks of a backend must get even with and without moves by the numbers of replicas, which
 * depend on what was not shown, and also when the backend has given to others what it has above the average.
 */
export function getsEven(evidence: Evidence, between: Unevenness['between'], layout: Layout): boolean {
  if (between === 'backends') return isEven(between, balanced(layout));
  const kept = Math.min(1, dataShareOf(storesIn(evidence)) / dataShareOf(layout.stores) || 1);
  const drained = layout.stores.map((store) => {
    const dataBytes = kept * store.dataBytes;
    return { ...store, dataBytes, freeBytes: store.freeBytes + store.dataBytes - dataBytes };
  });
  const withoutCounts = { ...layout, partitions: Number.POSITIVE_INFINITY };
  return [layout, withoutCounts, { ...withoutCounts, stores: drained }].every((each) =>
    isEven(between, balanced(each)),
  );
}

function dataShareOf(stores: readonly Store[]): number {
  return sumOf(stores, 'dataBytes') / sumOf(stores, 'totalBytes');
}

function betweenBackends(stores: readonly Store[]): readonly Unevenness[] {
  const media = [...grouped(stores, ({ medium }) => medium ?? 'HDD').values()];
  return [...byCount(stores, ''), ...media.flatMap((same) => byUse(same, stores))];
}

/** Shares that differ by less are even, whatever is configured: a high threshold is a reason for unevenness, not a denial of it. */
const SPREAD = 0.1;

function extremes(members: readonly Store[], amountOf: (store: Store) => number): readonly (Store | undefined)[] {
  const sorted = members.toSorted((one, other) => amountOf(one) - amountOf(other));
  return [sorted[0], sorted.at(-1)];
}

function sumOf(stores: readonly Store[], part: 'totalBytes' | 'freeBytes' | 'dataBytes' | 'replicas'): number {
  return stores.reduce((all, store) => all + store[part], 0);
}

function summed(stores: readonly Store[]): readonly Store[] {
  return [...grouped(stores, ({ backendId }) => backendId).values()].map((own) => ({
    ...own[0],
    totalBytes: sumOf(own, 'totalBytes'),
    freeBytes: sumOf(own, 'freeBytes'),
    dataBytes: sumOf(own, 'dataBytes'),
    replicas: sumOf(own, 'replicas'),
  }));
}

function shareOf({ totalBytes, freeBytes }: Store): number {
  return 1 - freeBytes / totalBytes;
}

/** A backend with less than half of the average, unless its disks are as full as the others. */
function byCount(stores: readonly Store[], of: string): readonly Unevenness[] {
  const backends = summed(stores);
  const [least, most] = extremes(backends, ({ replicas }) => replicas);
  if (least === undefined || most === undefined || most.replicas - least.replicas < 2) return [];
  const average = sumOf(backends, 'replicas') / backends.length;
  const isAsFull = least.dataBytes > 0 && shareOf(least) >= shareOf(most);
  if (referenceRules.classifyLoad(least.replicas, average, 0.5) !== 'LOW' || isAsFull) return [];
  const few = least.replicas === 0 ? `has no replica${of}` : `has only ${least.replicas} replicas${of}`;
  const what = sentence(`backend ${least.backendId} ${few}, while backend ${most.backendId} has ${most.replicas}`);
  return [{ between: 'backends', what, rows: [least.row, most.row], stores, backendId: least.backendId }];
}

/** The emptiest and the fullest of these, if they differ. */
function spreadOf(stores: readonly Store[], toldBy: (least: Store, most: Store) => Omit<Unevenness, 'rows'>) {
  const [least, most] = extremes(stores, shareOf);
  if (least === undefined || most === undefined || shareOf(most) - shareOf(least) <= SPREAD) return [];
  const isCluttered = dataShareOf([most]) - dataShareOf([least]) <= SPREAD / 2;
  return [{ ...toldBy(least, most), rows: [most.row, least.row], cluttered: isCluttered ? most.backendId : undefined }];
}

function fullText(store: Store): string {
  return percentText(shareOf(store));
}

function byUse(same: readonly Store[], stores: readonly Store[]): readonly Unevenness[] {
  return spreadOf(summed(same), (least, most) => {
    const what = `Backend ${most.backendId} is ${fullText(most)} full, and backend ${least.backendId} only ${fullText(least)}.`;
    return { between: 'backends', what, stores, backendId: least.backendId };
  });
}

/** ADMIN SHOW REPLICA DISTRIBUTION lists every backend, also those that can take nothing. */
function ofTable({ sheets, backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  const rows = sheets.findLast((sheet) => has(sheet, 'BackendId', 'ReplicaNum', 'Percent|Graph'))?.rows ?? [];
  const counts = rows.flatMap((row) => {
    const [backendId, replicas] = [row.id('BackendId'), row.id('ReplicaNum')];
    const store = stores.find((each) => each.backendId === backendId);
    if (backendId === undefined || replicas === undefined || (backends.length > 0 && store === undefined)) return [];
    return [{ ...emptySpace, row, backendId, replicas, path: undefined, medium: store?.medium }];
  });
  return byCount(counts, ' of the table');
}

function betweenDisks(stores: readonly Store[]): readonly Unevenness[] {
  return spreadOf(stores, (least, most) => {
    const on = most.backendId === 0 ? '' : `on backend ${most.backendId}, `;
    const what = `${on}the disk ${most.path} is ${fullText(most)} full, and ${least.path} only ${fullText(least)}`;
    return { between: 'disks', what: sentence(what), stores, backendId: most.backendId };
  });
}

function bySums({ backends }: Evidence, stores: readonly Store[]): readonly Unevenness[] {
  return backends.flatMap(({ id, row, disks }) => {
    const [whole = 1, fullest = 0] = [row.share('UsedPct'), row.share('MaxDiskUsedPct')];
    if (disks.length > 0 || fullest - whole <= SPREAD || !stores.some(({ backendId }) => backendId === id)) return [];
    const what = sentence(
      `one disk of backend ${id} is ${percentText(fullest)} full, while the whole backend is at ${percentText(whole)}`,
    );
    return [{ between: 'disks', what, rows: [row], stores: [], backendId: id } as const];
  });
}
