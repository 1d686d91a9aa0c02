import { allCapabilities, lawNames } from '../adapters/adapter.ts';
import { jsonText } from '../fixtures/write.ts';
import type { JsonType } from '../model/views/columns.ts';
import { hintsView, loadView, replicaStatusView, slotsView, tasksView } from '../model/views/replication.ts';
import { clusterSnapshotJobsView, clusterSnapshotsView } from '../model/views/snapshot.ts';
import type { View } from '../model/views/view.ts';
import { suites } from '../properties/judging/index.ts';
import { arrayOf, type Fields, flag, number, record, type Schema, text, texts } from './schemaParts.ts';

const scenario = 'urn:tabletproof:schema:scenario:1';
const index = { type: 'integer', minimum: 0, maximum: 10_000_000 };
const medium = { enum: ['HDD', 'SSD'] };

function pairOf(...prefixItems: readonly Schema[]): Schema {
  return { type: 'array', prefixItems, minItems: prefixItems.length, maxItems: prefixItems.length };
}

/** A number stands for what was at that place before. */
function changedOf(items: Schema): Schema {
  return arrayOf({ anyOf: [index, items] });
}

/** The typed rows of a view. */
function rowsOf(view: View<object>): Schema {
  const columns: Readonly<Record<string, { readonly json: JsonType; readonly mainOnly: boolean }>> = {
    ...view.columns,
  };
  const fields = Object.entries(columns).map(([name, { json, mainOnly }]) => ({
    name,
    mainOnly,
    schema: { type: json },
  }));
  const having = (mainOnly: boolean): Fields =>
    Object.fromEntries(fields.filter((each) => each.mainOnly === mainOnly).map(({ name, schema }) => [name, schema]));
  return arrayOf(record(having(false), having(true)));
}

const disk = record({ pathHash: text, medium, totalBytes: number, freeBytes: number, online: flag });
const backend = record(
  { name: text, id: text, alive: flag, decommissioned: flag, freeBytes: number, disks: arrayOf(disk) },
  { foreignReplicas: number },
);
const partition = record({
  name: text,
  visibleVersion: number,
  replicationNum: number,
  first: number,
  buckets: number,
});
const table = record({
  name: text,
  replicationNum: number,
  writeQuorum: text,
  medium,
  altering: flag,
  partitions: arrayOf(partition),
});
const tablet = record({
  index,
  table: text,
  partition: text,
  bucket: index,
  tabletId: text,
  replicationNum: number,
  visibleVersion: number,
  replicas: rowsOf(replicaStatusView),
  missing: number,
});
const file = record({ path: text, bytes: number, etag: text });
const folder = record({
  volume: text,
  serviceId: text,
  name: text,
  files: arrayOf(file),
  feJournalId: number,
  starmgrJournalId: number,
  isIntact: flag,
});
const sharedTable = record(
  { name: text, database: text, volume: text, path: text, visibleVersion: number },
  { loads: texts },
);
const catalog = record(
  {},
  {
    ...Object.fromEntries(
      'catalogs databases views users roles grants loadJobs resourceGroups functions recycled'
        .split(' ')
        .map((name) => [name, texts]),
    ),
    tables: arrayOf(sharedTable),
    volumes: arrayOf(record({ name: text, location: text, isDefault: flag, comment: text })),
  },
);
const sharedData = record(
  {},
  {
    isUp: flag,
    clockMs: number,
    intervalMs: number,
    snapshots: rowsOf(clusterSnapshotsView),
    jobs: rowsOf(clusterSnapshotJobsView),
    followerSnapshots: rowsOf(clusterSnapshotsView),
    followerJobs: rowsOf(clusterSnapshotJobsView),
    catalog,
    frontends: arrayOf(record({ host: text, role: { enum: ['leader', 'follower', 'observer'] } })),
    computeNodes: texts,
    bucket: record({}, { folders: arrayOf(folder), strays: texts, data: arrayOf(pairOf(text, text)) }),
    restoreState: { enum: ['restoring', 'finished'] },
  },
);
const sighted = { tabletId: text, backendId: text };
const sighting = {
  oneOf: [
    record({ ...sighted, saw: { enum: ['holds', 'read', 'recovered'] }, version: number }, { newest: number }),
    record({ ...sighted, saw: { enum: ['lostVersion'] }, version: number, reported: number }),
    record({ ...sighted, saw: { const: 'cloneOrder' }, version: number, sourceId: text }),
    record({ ...sighted, saw: { enum: ['cloned', 'dropped'] } }),
  ],
};
const seen = record(
  { touched: arrayOf(index) },
  {
    nowMs: number,
    backends: changedOf(backend),
    tables: changedOf(table),
    tablets: arrayOf(pairOf(index, { anyOf: [{ type: 'null' }, tablet] })),
    pending: rowsOf(tasksView),
    running: rowsOf(tasksView),
    scheduled: texts,
    ended: rowsOf(tasksView),
    slots: rowsOf(slotsView),
    hints: rowsOf(hintsView),
    load: record({ HDD: rowsOf(loadView), SSD: rowsOf(loadView) }),
    witnessed: arrayOf(sighting),
    sharedData,
  },
);

const cells = arrayOf(arrayOf({ type: ['string', 'null'] }));
const resultSet = record({ columns: texts, rows: cells });
const content = record({ table: text, partition: text, bucket: index, loads: texts });
const outcome = {
  oneOf: [
    record({ kind: { const: 'done' } }),
    record({ kind: { const: 'loaded' }, status: { enum: ['VISIBLE', 'COMMITTED'] } }),
    record({ kind: { const: 'answered' }, contents: arrayOf(content) }),
    record({ kind: { const: 'listed' }, results: arrayOf(resultSet) }),
    record({ kind: { enum: ['refused', 'indefinite'] }, message: text }),
  ],
};
const broke = record(
  {
    fault: { enum: ['unreachable', 'refusedLogin', 'disconnected', 'timeout', 'nonsense', 'unable'] },
    message: text,
  },
  {
    isUnrest: {
      description: 'The views never stood still, which ended this scenario and not the campaign.',
      type: 'boolean',
    },
  },
);
const run = { description: 'The number of the scenario, from 1.', ...index };
const choices = { $ref: `${scenario}#/properties/choices/items` };

/** Each kind of line by the key that it alone has. */
const lines: Readonly<Record<string, Schema>> = {
  kind: record(
    {
      kind: { const: 'tabletproof-recording' },
      version: { const: 1 },
      kit: text,
      target: text,
      profile: { type: 'string', maxLength: 64 },
      suites: arrayOf({ enum: suites }),
      seed: { type: 'integer' },
      startedAt: text,
    },
    {},
    'The first line: what was recorded.',
  ),
  capabilities: record(
    { capabilities: arrayOf({ enum: allCapabilities }), inForce: { type: 'object' } },
    {},
    'What the target can do, and the numbers that it was checked against.',
  ),
  law: record(
    { law: { enum: lawNames }, args: arrayOf(true) },
    { answer: true, broke },
    'A question to a pure decision, and the answer if the target gave one.',
  ),
  topology: record(
    { run, topology: { $ref: `${scenario}#/$defs/topology` } },
    { spare: run },
    'A scenario begins, perhaps on one of the further clusters.',
  ),
  command: record(
    { command: { $ref: `${scenario}#/$defs/command` }, run, choices, outcome },
    {},
    'A command of a scenario, and how it ended.',
  ),
  seen: record({ seen, run }, {}, 'What a client saw: what has changed since the last observation.'),
  broke: record({ broke, run }, {}, 'The conversation broke off.'),
  sql: record(
    { sql: text },
    {
      ms: { description: 'How long the answer took, in milliseconds.', ...number },
      columns: arrayOf({ anyOf: [text, record({ name: text })] }),
      rows: cells,
      ok: { anyOf: [flag, record({ info: text })] },
      error: record({ errno: number, message: text }),
      again: { description: 'The same answer as the last time.', const: true },
      column_count: { type: 'integer', minimum: 1, maximum: 4096 },
      raw_row_packets: cells,
    },
    'A statement and its answer. Sessions that were recorded by hand consist of these lines only.',
  ),
  ctl: record({ ctl: text }, {}, 'What steered the system from outside, in sessions that were recorded by hand.'),
  phase: record(
    { phase: { enum: ['shrinking', 'scenarios'] } },
    { finding: record({ property: text, kind: text }, {}, 'The failure.') },
    'What the scenarios are for from now on. shrinking: they try a failure again and shorten it. scenarios: the search goes on.',
  ),
  end: record({ end: { enum: ['complete', 'full'] } }, {}, 'The last line; full: there was no room for the rest.'),
};

/** `fixtures/schemas/recording.schema.json`: one line of a recording; `$defs` has each kind of line by its own key. */
export function renderRecordingSchema(): string {
  return jsonText({
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $id: 'urn:tabletproof:schema:recording:1',
    title: 'Recording',
    description:
      'One line of a recorded run. Made by `npm run docs`. A line is of the kind that its own key names: kind, capabilities, law, topology, command, seen, broke, sql, ctl, phase or end.',
    anyOf: Object.keys(lines).map((name) => ({ $ref: `#/$defs/${name}` })),
    $defs: lines,
  });
}
