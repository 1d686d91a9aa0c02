import { allCapabilities } from '../adapters/adapter.ts';
import { jsonText } from '../fixtures/write.ts';
import { profileNames } from '../model/profile.ts';
import { subjects } from '../properties/campaign/index.ts';
import { suites } from '../properties/judging/index.ts';
import { arrayOf, flag, number, record, type Schema, text, texts } from './schemaParts.ts';

const count = { type: 'integer', minimum: 0 };
const scenario = { $ref: 'urn:tabletproof:schema:scenario:1' };
const recorded = (name: string): Schema => ({ $ref: `urn:tabletproof:schema:recording:1#/$defs/${name}` });
const own = (name: string): Schema => ({ $ref: `#/$defs/${name}` });
const mapOf = (values: Schema): Schema => ({ type: 'object', additionalProperties: values });

/** Folders of the report are named after the property. */
const finding = { property: { type: 'string', pattern: '^[A-Za-z][A-Za-z0-9-]{0,31}$' }, kind: text };

const row = record({ subject: { enum: subjects }, name: text, owners: texts, cells: mapOf(text) });
const timeline = record({
  moments: arrayOf(record({ step: count, atMs: number, changed: arrayOf(row), gone: texts })),
  aliases: arrayOf(record({ noun: text, id: text, name: text })),
  isFine: flag,
});
const step = record({
  command: recorded('command/properties/command'),
  outcome: recorded('command/properties/outcome'),
  nowMs: number,
  changes: texts,
});
const evidence = {
  anyOf: [
    { allOf: [record({ form: { const: 'scenario' } }), own('witness')] },
    record({ form: { const: 'law' }, calls: arrayOf(recorded('law')) }),
  ],
};
const harm = record({ lostLoads: count, outageMs: number });
const facts = mapOf({ anyOf: [text, flag] });
const circumstances = { type: 'array', minItems: 1, items: facts };
const repetition = record({ runs: count, failures: count });
const counterexample = record(
  {
    ...finding,
    clauses: texts,
    message: text,
    evidence,
    foundCommands: count,
    foundRun: count,
    shrinkExecutions: count,
  },
  {
    circumstances,
    soundSystem: text,
    repetition,
    unconfirmed: { const: true },
    alsoShows: arrayOf(record(finding)),
    worst: { allOf: [own('witness'), record({ harm })] },
  },
);
const found = record(
  {
    failure: record(
      { ...finding, message: text, index: { type: 'integer' } },
      { circumstances, isKnown: { const: true } },
    ),
    scenario,
    run: count,
  },
  { worst: record({ scenario, run: count, harm }), soundSystem: text, repetition },
);
const corpusEntry = record({ run: count, scenario, probes: arrayOf(count), steps: arrayOf(count) });
const capabilities = arrayOf({ enum: allCapabilities });
const knownDeviation = record(
  { property: text, kinds: texts, reason: text },
  {
    clauses: texts,
    when: facts,
    habit: text,
    suspected: flag,
    link: text,
    until: text,
    withinRuns: count,
    needs: capabilities,
    onlyThere: flag,
  },
);
const deviations = record({
  profile: { enum: profileNames },
  deviations: arrayOf(knownDeviation),
  unable: arrayOf(record({ capabilities, reason: text })),
});
const terms = record({ without: capabilities, conventions: flag }, { deviations });
const ofShards = { type: 'integer', minimum: 1, maximum: 9_999 };
const part = {
  version: { const: 1 },
  manifest: own('manifest'),
  shard: record({ index: ofShards, count: ofShards }),
  tally: own('tally'),
};

const $defs = {
  shardFile: record({ kind: { const: 'tabletproof-shard' }, ...part }, {}, 'What a shard leaves for merge.'),
  checkpointFile: record(
    { kind: { const: 'tabletproof-checkpoint' }, ...part, elapsedMs: count, next: count, open: arrayOf(count) },
    {},
    'What a run leaves for --resume: the tally of all jobs below next, except the open ones.',
  ),
  manifest: record(
    {
      kit: text,
      target: text,
      title: text,
      capabilities,
      profile: { enum: profileNames },
      suites: { type: 'array', items: { enum: suites }, minItems: 1 },
      seed: { type: 'integer' },
      runs: count,
      length: { type: 'integer', minimum: 1, maximum: 100_000 },
      shrink: count,
    },
    { only: texts, customIds: texts, terms, causes: record({}, { release: { enum: profileNames } }) },
  ),
  tally: record(
    {
      runs: count,
      commands: count,
      exercised: mapOf(count),
      unanswered: mapOf(text),
      found: arrayOf(found),
      counterexamples: arrayOf(counterexample),
    },
    {
      skipped: mapOf(mapOf(count)),
      interrupted: record({ fault: text, message: text }),
      reach: record({ known: count, missed: texts }),
      coverage: record({ branches: count, corpus: arrayOf(corpusEntry) }),
    },
  ),
  witness: record({ scenario, trace: arrayOf(step) }, { timeline }),
};

/** `fixtures/schemas/part.schema.json`: what shards, checkpoints and queues keep of a campaign. */
export function renderPartSchema(): string {
  return jsonText({
    $schema: 'https://json-schema.org/draft/2020-12/schema',
    $id: 'urn:tabletproof:schema:part:1',
    title: 'Part of a campaign',
    description: 'The work of a shard, or of a run that has not ended. Made by `npm run docs`.',
    anyOf: [own('shardFile'), own('checkpointFile')],
    $defs,
  });
}
