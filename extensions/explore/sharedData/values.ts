import { LOAD_JOB_INTERVAL_MS } from '../../../model/snapshot/data.ts';
import { measureOf } from '../../../model/snapshot/draft.ts';
import { memoized, memoizedByValue } from '../../../model/util/memo.ts';
import { EPOCH_MS } from '../../../model/views/columns.ts';
import type { Digest, Resolve } from '../keys/digest.ts';
import { digestOf, type Encoder, exact, type FieldEncoder, list } from '../keys/encoders.ts';
import { type SharedDataFrame, scales } from './frame.ts';

// Ids and times turn up everywhere: in the metadata, in images of it, in rows, in the names of objects. So they are declared by
// the name of their field, or by a pattern of text. Everything else is hashed as it is.

type Any = Encoder<unknown, SharedDataFrame>;

function resolved(resolve: Resolve<SharedDataFrame>): Any {
  return (value, out) => (typeof value === 'number' ? out.defer(resolve, value) : anything(value, out));
}

function ranked(scale: number): Any {
  return resolved((value, { met }) => {
    met[scale]?.push(value);
    return scale;
  });
}

/** A time on the wall clock. */
export const clock = ranked(scales.clock);
const feJournal = ranked(scales.feJournal);
const starmgrJournal = ranked(scales.starmgrJournal);
const id = ranked(scales.id);
const serial = ranked(scales.serial);
const measured = ranked(scales.measured);

/** What is older than the longest interval is due, however old it is. */
export const age = resolved((ms, { state, intervalMs }) =>
  Math.min(measureOf(state) - ms, Math.max(intervalMs, state.config.intervalMs)),
);

/** The same for the interval of continuous loads. */
export const loadAge = resolved((ms, { state }) => Math.min(state.nowMs - ms, LOAD_JOB_INTERVAL_MS));

/** When data was committed or dropped. All that matters is which jobs started later. */
const garbage = resolved((ms, { garbageMs }) => garbageMs.push(ms));

const measuredAge: Any = (ms, out) => {
  measured(ms, out);
  age(ms, out);
};

const fields: Readonly<Record<string, FieldEncoder<unknown, object, SharedDataFrame>>> = {
  id,
  nextId: id,
  tableId: id,
  jobId: id,
  target: id,
  JOB_ID: (text, out) => id(Number(text), out),
  journalId: (value, out, parent) => ('shards' in parent ? starmgrJournal : feJournal)(value, out),
  feJournalId: feJournal,
  FE_JOURNAL_ID: feJournal,
  starmgrJournalId: starmgrJournal,
  STARMGR_JOURNAL_ID: starmgrJournal,
  serial,
  gtid: serial,
  createdMs: clock,
  finishedMs: clock,
  journaledFinishedMs: clock,
  clockMs: clock,
  CREATED_TIME: clock,
  FINISHED_TIME: clock,
  startedMs: measuredAge,
  onSinceMs: measuredAge,
  committedMs: garbage,
  republishedMs: garbage,
  droppedMs: garbage,
  lastMs: loadAge,
};

/** Numbers in names, keys, paths and ETags. */
const patterns: readonly (readonly [RegExp, Encoder<number, SharedDataFrame>])[] = [
  [/(?<=automated_cluster_snapshot_)\d+/g, (ms, out) => clock(ms - EPOCH_MS, out)],
  [/(?<=v2\/(?:image|checksum)\.)\d+/g, feJournal],
  [/(?<=starmgr\/image\.)\d+/g, starmgrJournal],
  [/(?<=\/db)\d+(?=\/\d)|(?<=\/db\d+\/)\d+/g, id],
  [/(?<=\/log\/)\d+(?=\.log)|(?<=^(?:crc-)?fe-)\d+(?=-)|(?<=^(?:star|data|log)-)\d+/g, serial],
];

function encodeText(text: string, out: Digest<SharedDataFrame>): void {
  let rest = text;
  for (const [pattern, encode] of patterns) {
    for (const digits of rest.match(pattern) ?? []) encode(Number(digits), out);
    rest = rest.replaceAll(pattern, '#');
  }
  exact(rest, out);
}

const anyList = list(anything);

function encodeObject(value: object, out: Digest<SharedDataFrame>): void {
  if (Array.isArray(value)) anyList(value, out);
  else if (value instanceof Set) anyList([...value].sort(compareKeys), out);
  else if (value instanceof Map) encodeMap(value, out);
  else encodeRecord(value, out);
}

function encodeRecord(value: object, out: Digest<SharedDataFrame>): void {
  for (const field in value) {
    exact(field, out);
    (fields[field] ?? anything)(Reflect.get(value, field), out, value);
  }
}

/** The order of maps and sets never matters. The only keys that are numbers are ids of tables. */
function encodeMap(map: ReadonlyMap<unknown, unknown>, out: Digest<SharedDataFrame>): void {
  exact(map.size, out);
  for (const key of [...map.keys()].sort(compareKeys)) {
    id(key, out);
    anything(map.get(key), out);
  }
}

/** An order that stays the same when numbers are replaced by their ranks. */
function compareKeys(one: unknown, other: unknown): number {
  if (typeof one === 'number' && typeof other === 'number') return one - other;
  return compareDigests(digestOfText(String(one)), digestOfText(String(other)));
}

/** Orders digests; 0 if they are of equal values. */
export function compareDigests(one: Digest<SharedDataFrame>, other: Digest<SharedDataFrame>): number {
  const byPrint = one.left - other.left || one.right - other.right;
  return one.deferred.reduce((order, { value }, nth) => order || value - (other.deferred[nth]?.value ?? 0), byPrint);
}

const digestOfText = memoizedByValue((text: string) => digestOf(encodeText, text));

/** The digest of an immutable object. Images and snapshots share their parts at every depth, so all digests are kept. */
export const digestOfObject = memoized((value: object) => digestOf(encodeObject, value));

/** Hashes any part of a state or a story. */
export function anything(value: unknown, out: Digest<SharedDataFrame>): void {
  if (typeof value === 'string') out.append(digestOfText(value));
  else if (typeof value === 'object' && value !== null) out.append(digestOfObject(value));
  else exact(value, out);
}
