import type { Observation, TabletView } from '../../../adapters/adapter.ts';
import { wholeOf } from '../../../adapters/observing/parts.ts';
import { noTablets, unseenSharedData } from '../../../adapters/withoutTablets.ts';
import type { Changed, Seen, SeenSharedData } from '../../../fixtures/runs/format.ts';
import { at, set } from '../../../model/util/vector.ts';
import type { LoadRow } from '../../../model/views/replication.ts';
import type { SharedDataView, SnapshotFolderView } from '../../../model/views/sharedData.ts';

/**
 * What has changed from one observation to the next. What did not change is the same object in both, and must be so again
 * when the recording is judged: properties tell by it whether anything has happened.
 * @param before undefined for the first one
 */
export function seenSince(before: Observation | undefined, now: Observation): Seen {
  if (now.interleaving !== undefined) {
    const { happenings, looks } = now.interleaving;
    const interleaving = { happenings, looks: looks.map((look) => changesSince(before, look)) };
    return { ...changesSince(before, now), interleaving };
  }
  const interim = (now.parts ?? []).map((part, nth, parts) => changesSince(parts[nth - 1] ?? before, part));
  const last = interim.pop();
  return last === undefined ? changesSince(before, now) : { ...last, interim };
}

function changesSince(before: Observation | undefined, now: Observation): Seen {
  const { tablets, indices, touched, ended, sharedData, backends, tables, parts, isInterim, ...rest } = now;
  const { isOverlapped, interleaving, ...views } = rest;
  const changed = touched.filter((index) => before === undefined || at(before.tablets, index) !== at(tablets, index));
  const shared = sharedData === undefined ? undefined : sharedSince(before?.sharedData, sharedData);
  return {
    ...changedFields(before, views),
    touched,
    ...(isOverlapped && { isOverlapped }),
    ...(before?.backends === backends ? {} : { backends: changedIn(before?.backends, backends) }),
    ...(before?.tables === tables ? {} : { tables: changedIn(before?.tables, tables) }),
    ...(changed.length === 0 ? {} : { tablets: changed.map((index) => [index, at(tablets, index) ?? null] as const) }),
    ...(ended.length === 0 ? {} : { ended }),
    ...(shared === undefined ? {} : { sharedData: shared }),
  };
}

function changedIn<T>(before: readonly T[] = [], now: readonly T[]): Changed<T> {
  return now.map((element) => {
    const place = before.indexOf(element);
    return place < 0 ? element : place;
  });
}

function sharedSince(before: SharedDataView | undefined, now: SharedDataView): SeenSharedData | undefined {
  if (before === now) return undefined;
  const { catalog, bucket, ...views } = now;
  const { data, ...listed } = bucket;
  const listing = changedFields(before?.bucket, listed);
  const objects = before?.bucket.data === data ? {} : { data: [...data] };
  return {
    ...changedFields(before, views),
    ...(before?.catalog === catalog ? {} : { catalog: changedFields(before?.catalog, catalog) }),
    ...(before?.bucket === bucket ? {} : { bucket: { ...listing, ...objects } }),
  };
}

/** The fields of `now` that are another value, or another object, than in `before`. */
function changedFields<T extends object>(before: T | undefined, now: T): Partial<T> {
  if (before === undefined) return now;
  const known = new Map<string, unknown>(Object.entries(before));
  const changed: Partial<T> = { ...now };
  for (const name of keysOf(now)) if (known.get(name) === now[name]) delete changed[name];
  return changed;
}

function keysOf<T extends object>(record: T): (keyof T & string)[] {
  const keys: (keyof T & string)[] = [];
  for (const key in record) keys.push(key);
  return keys;
}

/** What a client sees of a system of which nothing is known. */
export function emptyObservation(): Observation {
  return { ...noTablets, nowMs: 0, indices: new Map() };
}

/** The observations behind what was recorded of a run, in order. */
export function observationsOf(recorded: readonly Seen[]): Observation[] {
  const indices = new Map<string, number>();
  let last: Observation = { ...noTablets, nowMs: 0, indices };
  return recorded.map(({ interim = [], interleaving, ...seen }) => {
    const looks = interleaving?.looks.map((look) => after(last, look, indices)) ?? [];
    const parts: Observation[] = [];
    for (const part of interim) parts.push({ ...after(parts.at(-1) ?? last, part, indices), isInterim: true });
    last = wholeOf(last, parts, after(parts.at(-1) ?? last, seen, indices));
    return interleaving === undefined ? last : { ...last, interleaving: { ...interleaving, looks } };
  });
}

function after(before: Observation, seen: Omit<Seen, 'interleaving'>, indices: Map<string, number>): Observation {
  const { tablets: changed = [], ended = [], sharedData, backends, tables, ...views } = seen;
  let { tablets } = before;
  for (const [index, tablet] of changed) {
    while (tablets.size < index) tablets = set<TabletView | undefined>(tablets, tablets.size, undefined);
    tablets = set(tablets, index, tablet ?? undefined);
    if (tablet !== null) indices.set(tablet.tabletId, index);
  }
  const { sharedData: sharedBefore, parts, isInterim, isOverlapped, ...others } = before;
  const shared = sharedData === undefined ? sharedBefore : sharedAfter(sharedBefore ?? unseenSharedData, sharedData);
  return {
    ...others,
    ...views,
    load: views.load === undefined ? before.load : { HDD: scored(views.load.HDD), SSD: scored(views.load.SSD) },
    backends: backends === undefined ? before.backends : resolved(before.backends, backends),
    tables: tables === undefined ? before.tables : resolved(before.tables, tables),
    tablets,
    ended,
    indices,
    ...(shared === undefined ? {} : { sharedData: shared }),
  };
}

/** Where no disk works a score is no number, for which JSON has null. */
function scored(rows: readonly LoadRow[]): readonly LoadRow[] {
  return rows.map((row) => ({
    ...row,
    UsedPercent: row.UsedPercent ?? Number.NaN,
    CapCoeff: row.CapCoeff ?? Number.NaN,
    ReplCoeff: row.ReplCoeff ?? Number.NaN,
    Score: row.Score ?? Number.NaN,
  }));
}

/** A number that stands for nothing is left out: the file may have been changed. */
function resolved<T extends object>(before: readonly T[], changed: Changed<T>): readonly T[] {
  return changed.flatMap((element) => (typeof element === 'number' ? (before[element] ?? []) : element));
}

function sharedAfter(before: SharedDataView, seen: SeenSharedData): SharedDataView {
  const { catalog, bucket, ...views } = seen;
  return {
    ...before,
    ...views,
    catalog: catalog === undefined ? before.catalog : { ...before.catalog, ...catalog },
    bucket: bucket === undefined ? before.bucket : bucketAfter(before.bucket, bucket),
  };
}

function bucketAfter(
  before: SharedDataView['bucket'],
  { data, ...listed }: NonNullable<SeenSharedData['bucket']>,
): SharedDataView['bucket'] {
  const folders = listed.folders === undefined ? {} : { folders: listed.folders.map(withoutMarkers) };
  return { ...before, ...listed, ...folders, data: data === undefined ? before.data : new Map(data) };
}

/** Earlier readers took the empty objects that Hadoop's S3A leaves for files of the snapshot, and the snapshot for damaged. */
function withoutMarkers(folder: SnapshotFolderView): SnapshotFolderView {
  const files = folder.files.filter(({ path }) => path !== '' && !path.endsWith('/'));
  return files.length === folder.files.length ? folder : { ...folder, files, isIntact: true };
}
