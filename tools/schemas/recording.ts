import {
  type BackendView,
  checks,
  type DiskView,
  type Happening,
  type Incident,
  lawNames,
  type PartitionView,
  type Sighting,
  storedCapabilities,
  type TabletView,
  type TableView,
} from '../../adapters/adapter.ts';
import type * as Format from '../../fixtures/runs/format.ts';
import { medium } from '../../model/commands/members.ts';
import { activities } from '../../model/commands/unmodelled.ts';
import type { Outcome, ResultSet, TabletContent } from '../../model/scenario.ts';
import {
  anything,
  between,
  described,
  either,
  exactly,
  flag,
  integer,
  listOf,
  mapOf,
  named,
  nothing,
  number,
  objectOf,
  oneOf,
  open,
  optional,
  orNull,
  record,
  ref,
  type SchemaOf,
  text,
  texts,
  words,
} from '../../model/util/schema.ts';
import type { JsonType } from '../../model/views/columns.ts';
import { hintsView, loadView, replicaStatusView, slotsView, tasksView } from '../../model/views/replication.ts';
import type {
  CatalogView,
  SharedTableView,
  SnapshotFileView,
  SnapshotFolderView,
} from '../../model/views/sharedData.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../../model/views/snapshot.ts';
import type { View } from '../../model/views/view.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { schemaFile } from './file.ts';
import { goals } from './goals.ts';
import { incident, type Stored } from './incidents.ts';
import { command, topology } from './words.ts';

const index = between(0, 10_000_000);

function pairOf<One, Other>(one: SchemaOf<One>, other: SchemaOf<Other>): SchemaOf<readonly [One, Other]> {
  return { json: { type: 'array', prefixItems: [one.json, other.json], minItems: 2, maxItems: 2 } };
}

/** A number stands for what was at that place before. */
const changedOf = <T>(item: SchemaOf<T>) => listOf(either(index, item));

/** The typed rows of a view. */
function rowsOf({ columns }: View<object>) {
  const all = Object.entries<{ readonly json: JsonType; readonly mainOnly: boolean }>({ ...columns });
  const members = all.map(
    ([name, { json: type, mainOnly }]) => [name, mainOnly ? optional({ json: { type } }) : { json: { type } }] as const,
  );
  return listOf(objectOf(Object.fromEntries(members)));
}

const disk = open<DiskView>({ pathHash: words, medium, totalBytes: number, freeBytes: number, online: flag });
const backend = open<BackendView>({
  name: words,
  id: words,
  alive: flag,
  decommissioned: flag,
  freeBytes: number,
  disks: listOf(disk),
  foreignReplicas: optional(number),
});
const partition = open<PartitionView>({
  name: words,
  visibleVersion: number,
  replicationNum: number,
  first: number,
  buckets: number,
});
const table = open<TableView>({
  name: words,
  replicationNum: number,
  writeQuorum: words,
  medium,
  altering: flag,
  hasPrimaryKey: optional(flag),
  partitions: listOf(partition),
});
const tablet = open<TabletView>({
  index,
  table: words,
  partition: words,
  bucket: index,
  tabletId: words,
  replicationNum: number,
  visibleVersion: number,
  replicas: rowsOf(replicaStatusView),
  missing: number,
});
const file = open<SnapshotFileView>({ path: words, bytes: number, etag: words });
const folder = open<SnapshotFolderView>({
  volume: words,
  serviceId: words,
  name: words,
  files: listOf(file),
  feJournalId: number,
  starmgrJournalId: number,
  isIntact: flag,
});
const sharedTable = open<Omit<SharedTableView, 'loads'> & Partial<SharedTableView>>({
  name: words,
  database: words,
  volume: words,
  path: words,
  visibleVersion: number,
  loads: optional(texts),
});
const catalog = open<Partial<CatalogView>>({
  catalogs: optional(texts),
  databases: optional(texts),
  views: optional(texts),
  users: optional(texts),
  roles: optional(texts),
  grants: optional(texts),
  loadJobs: optional(texts),
  resourceGroups: optional(texts),
  functions: optional(texts),
  recycled: optional(texts),
  tables: optional(listOf(sharedTable)),
  volumes: optional(listOf(open({ name: words, location: words, isDefault: flag, comment: words }))),
});
const sharedData = open<Format.SeenSharedData>({
  isUp: optional(flag),
  clockMs: optional(number),
  intervalMs: optional(number),
  snapshots: optional(rowsOf(clusterSnapshotsView)),
  jobs: optional(rowsOf(clusterSnapshotJobsView)),
  followerSnapshots: optional(rowsOf(clusterSnapshotsView)),
  followerJobs: optional(rowsOf(clusterSnapshotJobsView)),
  catalog: optional(catalog),
  frontends: optional(listOf(open({ host: words, role: oneOf(['leader', 'follower', 'observer']) }))),
  computeNodes: optional(texts),
  bucket: optional(
    open({ folders: optional(listOf(folder)), strays: optional(texts), data: optional(listOf(pairOf(words, words))) }),
  ),
  restoreState: optional(oneOf(['restoring', 'finished'])),
});

type Saw<What> = { readonly tabletId: string; readonly backendId: string; readonly saw: What };

const sighted = { tabletId: words, backendId: words };
const versioned = { ...sighted, version: number };
const sighting = either(
  open<Saw<'holds' | 'read' | 'recovered'> & { version: number; newest?: number }>({
    ...sighted,
    saw: oneOf(['holds', 'read', 'recovered']),
    version: number,
    newest: optional(number),
  }),
  open<Sighting & Saw<'lostVersion'>>({ saw: oneOf(['lostVersion']), ...versioned, reported: number }),
  open<Sighting & Saw<'cloneOrder'>>({ saw: exactly('cloneOrder'), ...versioned, sourceId: words }),
  open<Saw<'cloned' | 'dropped'>>({ ...sighted, saw: oneOf(['cloned', 'dropped']) }),
);
const happening = open<Happening>({
  atMs: number,
  is: oneOf(['begins', 'waits', 'answers', 'changes']),
  call: optional('Which of the commands, from 0.', index),
  delayMs: optional(number),
  place: optional(words),
});
const seen = open<Omit<Format.Seen, 'inHand'>>({
  touched: listOf(index),
  nowMs: optional(number),
  backends: optional(changedOf(backend)),
  tables: optional(changedOf(table)),
  tablets: optional(listOf(pairOf(index, either(nothing, tablet)))),
  pending: optional(rowsOf(tasksView)),
  running: optional(rowsOf(tasksView)),
  scheduled: optional(texts),
  ended: optional(rowsOf(tasksView)),
  historyGaps: optional('How often so far the whole history was replaced between two readings.', index),
  slots: optional(rowsOf(slotsView)),
  hints: optional(rowsOf(hintsView)),
  load: optional(open({ HDD: rowsOf(loadView), SSD: rowsOf(loadView) })),
  witnessed: optional(listOf(sighting)),
  sharedData: optional(sharedData),
  isStale: optional('The views could not be read, since a thread was held with its locks.', exactly(true)),
  isOverlapped: optional('The next command began before all had answered.', exactly(true)),
  interleaving: optional(
    'How commands went that overlapped, or one beside which the system did work of its own.',
    open<NonNullable<Format.Seen['interleaving']>>({
      happenings: listOf(happening),
      looks: listOf(ref<Format.Seen>('#/$defs/seen/properties/seen')),
    }),
  ),
  interim: optional(
    'What was seen within a wait, each since the one before. The members beside this list are then since the last of them.',
    listOf(ref<Format.Seen>('#/$defs/seen/properties/seen')),
  ),
});

const cells = listOf(listOf(orNull(words)));
const resultSet = open<ResultSet>({ columns: texts, rows: cells });
const content = open<TabletContent>({ table: words, partition: words, bucket: index, loads: texts });
const outcome = either(
  open<Outcome & { kind: 'done' }>({ kind: exactly('done') }),
  open<Outcome & { kind: 'loaded' }>({ kind: exactly('loaded'), status: oneOf(['VISIBLE', 'COMMITTED']) }),
  open<Outcome & { kind: 'answered' }>({ kind: exactly('answered'), contents: listOf(content) }),
  open<Outcome & { kind: 'listed' }>({ kind: exactly('listed'), results: listOf(resultSet) }),
  open<{ kind: 'refused' | 'indefinite'; message: string }>({ kind: oneOf(['refused', 'indefinite']), message: words }),
);
const broke = open<Format.Broken>({
  fault: oneOf(['unreachable', 'refusedLogin', 'disconnected', 'timeout', 'nonsense', 'unable']),
  message: words,
  isUnrest: optional('The views never stood still, which ended this scenario and not the campaign.', flag),
});
const run = described('The number of the scenario, from 1.', index);
const choices = ref<readonly number[]>('urn:tabletproof:schema:scenario:1#/properties/choices/items');

/** Each kind of line by the key that it alone has. */
const lines: Readonly<Record<string, SchemaOf<never>>> = {
  kind: described(
    'The first line: what was recorded.',
    open<Format.HeadLine>({
      kind: exactly('tabletproof-recording'),
      version: exactly(1),
      kit: words,
      target: words,
      profile: text(64),
      suites: listOf(oneOf(suiteNames)),
      seed: integer(),
      startedAt: words,
    }),
  ),
  capabilities: described(
    'What the target can do, and the numbers that it was checked against.',
    open<Format.TargetLine>({ capabilities: listOf(oneOf(storedCapabilities)), inForce: objectOf({}) }),
  ),
  law: described(
    'A question to a pure decision, and the answer if the target gave one.',
    open<Format.LawLine>({
      law: oneOf(lawNames),
      args: listOf(anything),
      answer: optional(anything),
      broke: optional(broke),
    }),
  ),
  topology: described(
    'A scenario begins, perhaps on one of the further clusters.',
    open<Format.RunLine>({
      run,
      topology,
      spare: optional(run),
      isFixed: optional('It is a fixed scenario, which does not count as a run.', exactly(true)),
    }),
  ),
  command: described(
    'A command of a scenario, and how it ended.',
    open<Format.CommandLine>({ command, run, choices, outcome }),
  ),
  seen: described(
    'What a client saw: what has changed since the last observation.',
    open<Format.SeenLine>({ seen, run }),
  ),
  inspected: described(
    'What the checks inside a stepped frontend have found after a command.',
    open<Format.InspectedLine>({
      inspected: open({
        overlap: optional(record({ event: words, during: listOf(oneOf(activities)) })),
        checked: listOf(oneOf(checks)),
        incidents: listOf(open<Pick<Incident, Stored>>(incident)),
        tablesByFact: optional('The tables of which each fact of the incidents holds.', mapOf(listOf(words))),
      }),
      run,
    }),
  ),
  broke: described('The conversation broke off.', open<Format.BrokenLine>({ broke, run })),
  sql: described(
    'A statement and its answer. Sessions that were recorded by hand consist of these lines only.',
    open<Format.AnswerLine>({
      sql: words,
      sentBy: optional('The number of the scenario that sent it. Absent if it concerns the whole cluster.', index),
      ms: optional('How long the answer took, in milliseconds.', number),
      columns: optional(listOf(either(words, open<{ name: string }>({ name: words })))),
      rows: optional(cells),
      ok: optional(either(flag, open<{ info: string }>({ info: words }))),
      error: optional(open({ errno: number, message: words })),
      again: optional('The same answer as the last time.', exactly(true)),
      column_count: optional(between(1, 4096)),
      raw_row_packets: optional(cells),
    }),
  ),
  ctl: described(
    'What steered the system from outside, in sessions that were recorded by hand.',
    open<Format.ControlLine>({ ctl: words }),
  ),
  goals: described('What became of the goals of the fixed scenarios.', open<Format.GoalsLine>({ goals })),
  phase: described(
    'What the scenarios are for from now on. shrinking: they try a failure again and shorten it. scenarios: the search goes on.',
    open<Format.PhaseLine>({
      phase: oneOf(['shrinking', 'scenarios']),
      finding: optional('The failure.', open({ property: words, kind: words })),
    }),
  ),
  end: described(
    'The last line; full: there was no room for the rest.',
    open<Format.EndLine>({ end: oneOf(['complete', 'full']) }),
  ),
};

export const recordingSchema = schemaFile(
  'recording',
  'Recording',
  'One line of a recorded run. A line is of the kind that its own key names: kind, capabilities, law, topology, command, seen, inspected, broke, sql, ctl, phase or end.',
  either(...Object.entries(lines).map(([key, line]) => named(key, line))),
);
