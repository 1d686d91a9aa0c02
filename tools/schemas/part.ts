import type { Happening } from '../../adapters/adapter.ts';
import { type Sent, storedCapabilities, type Transcript } from '../../adapters/adapter.ts';
import {
  type Counterexample,
  type Deviations,
  type Harm,
  harmLevels,
  type KnownDeviation,
  type LastingHarm,
  type Repetition,
  type Row,
  type ScenarioFinding,
  type Shard,
  startingPoints,
  subjectKinds,
  subjects,
  type Tally,
  type Timeline,
  type TraceStep,
  type WithDefaultTimings,
  type Witness,
} from '../../engine/index.ts';
import type { CheckpointFile, Manifest, ShardFile, Terms } from '../../fixtures/parts/format.ts';
import { profileNames } from '../../model/profile.ts';
import {
  between,
  both,
  either,
  exactly,
  flag,
  integer,
  listOf,
  mapOf,
  matching,
  named,
  natural,
  number,
  oneOf,
  open,
  optional,
  ref,
  someOf,
  texts,
  words,
} from '../../model/util/schema.ts';
import type { Subject } from '../../properties/questions/index.ts';
import { suiteNames } from '../../properties/questions/index.ts';
import { rowKinds } from '../../properties/rowKinds.ts';
import { design } from './design.ts';
import { disagreement } from './disagreement.ts';
import { schemaFile } from './file.ts';
import { goals } from './goals.ts';
import { incidentDetails } from './incidents.ts';
import { subjectMembers, tabletsOfSubject } from './subject.ts';
import { scenario } from './words.ts';

const recorded = <T>(name: string) => ref<T>(`urn:tabletproof:schema:recording:1#/$defs/${name}`);
const profile = someOf<string>(profileNames);

/** Folders of the report are named after the property. */
const finding = { property: matching('^[A-Za-z][A-Za-z0-9-]{0,31}$'), kind: words };

const row = open<Row>({ subject: oneOf(subjects), name: words, owners: texts, cells: mapOf(words) });
const timeline = open<Omit<Timeline, 'isRealTime'>>({
  moments: listOf(open({ step: natural, atMs: number, changed: listOf(row), gone: texts })),
  aliases: listOf(open({ noun: words, id: words, name: words })),
  isFine: flag,
});
const happenings = optional(
  recorded<readonly Happening[]>('seen/properties/seen/properties/interleaving/properties/happenings'),
);
const step = open<TraceStep>({
  command: recorded('command/properties/command'),
  outcome: recorded('command/properties/outcome'),
  nowMs: number,
  changes: texts,
  happenings,
});
const witness = named(
  'witness',
  open<Witness>({ scenario, trace: listOf(step), timeline: optional(timeline), unfinished: happenings }),
);
const evidence = either(
  both(open<{ form: 'scenario' }>({ form: exactly('scenario') }), witness),
  open<Exclude<Counterexample['evidence'], Witness>>({ form: exactly('law'), calls: listOf(recorded('law')) }),
);
const harm = open<Harm>({ lostLoads: natural, outageMs: number });
const facts = mapOf(either(words, flag));
const circumstances = listOf(facts, undefined, 1);
const subject = named('subject', open<Subject>({ ...subjectMembers, tablets: tabletsOfSubject }));
const repetition = open<Repetition>({ runs: natural, failures: natural });
const counterexample = named(
  'counterexample',
  open<Omit<Counterexample, 'basis' | 'exceptions' | 'losesRows' | 'tolerated' | 'toleratedBy'>>({
    ...finding,
    ...incidentDetails,
    clauses: texts,
    message: words,
    subject: optional(subject),
    evidence,
    foundCommands: natural,
    foundRun: natural,
    foundSource: optional(words),
    shrinkExecutions: natural,
    excusedBy: optional(listOf(design)),
    circumstances: optional(circumstances),
    soundSystem: optional(words),
    repetition: optional(repetition),
    unconfirmed: optional(exactly(true)),
    harm: optional(
      open<LastingHarm>({
        level: oneOf(harmLevels),
        waitedSeconds: natural,
        startedFrom: optional(oneOf(startingPoints)),
        symptoms: texts,
        hasUnavoidable: optional(exactly(true)),
      }),
    ),
    withDefaultTimings: optional(
      open<WithDefaultTimings>({ tries: natural, scenario: optional(scenario), wasUnchecked: optional(exactly(true)) }),
    ),
    needsShortTimings: optional(exactly(true)),
    transcript: optional(
      open<Transcript>({
        version: words,
        configuration: texts,
        statements: listOf(listOf(open<Sent>({ sql: words, error: optional(words) }))),
      }),
    ),
    alsoShows: optional(listOf(open(finding))),
    worst: optional(both(witness, open<{ harm: Harm }>({ harm }))),
  }),
);
const found = open<ScenarioFinding>({
  failure: open({
    ...finding,
    message: words,
    subject: optional(subject),
    ...incidentDetails,
    index: integer(),
    circumstances: optional(circumstances),
    isKnown: optional(exactly(true)),
  }),
  scenario,
  run: natural,
  source: optional(words),
  worst: optional(open({ scenario, run: natural, harm })),
  soundSystem: optional(words),
  repetition: optional(repetition),
});
const capabilities = listOf(oneOf(storedCapabilities));
const knownDeviation = open<KnownDeviation>({
  property: words,
  kinds: texts,
  reason: words,
  clauses: optional(texts),
  when: optional(facts),
  subject: optional(oneOf(subjectKinds)),
  habit: optional(words),
  suspected: optional(flag),
  link: optional(words),
  until: optional(words),
  withinRuns: optional(natural),
  needs: optional(capabilities),
  onlyThere: optional(flag),
});
const deviations = open<Deviations>({
  profile,
  deviations: listOf(knownDeviation),
  unable: listOf(open({ capabilities, reason: words })),
});
const terms = open<Terms>({ without: capabilities, conventions: flag, deviations: optional(deviations) });
const ofShards = between(1, 9_999);

const manifest = named(
  'manifest',
  open<Manifest>({
    kit: words,
    target: words,
    title: words,
    capabilities,
    profile,
    design: optional(design),
    suites: listOf(oneOf(suiteNames), undefined, 1),
    seed: integer(),
    runs: natural,
    length: between(1, 100_000),
    shrink: optional(natural),
    only: optional(texts),
    baseline: optional(words),
    customIds: optional(texts),
    terms: optional(terms),
    causes: optional(open({ release: optional(profile) })),
  }),
);

const tally = named(
  'tally',
  open<Tally>({
    runs: natural,
    commands: natural,
    exercised: mapOf(natural),
    unanswered: mapOf(words),
    found: listOf(found),
    counterexamples: listOf(counterexample),
    old: optional(listOf(counterexample)),
    skipped: optional(mapOf(mapOf(natural))),
    goals: optional(goals),
    overlaps: optional(texts),
    races: optional(open<NonNullable<Tally['races']>>({ scenarios: number, overlapped: number })),
    unshown: optional(listOf(oneOf(rowKinds))),
    unjudged: optional(mapOf(natural)),
    interrupted: optional(open({ fault: words, message: words, disagreement: optional(disagreement) })),
    reach: optional(open({ known: natural, missed: texts })),
    coverage: optional(
      open({
        branches: natural,
        reached: optional(listOf(natural)),
        corpus: optional(listOf(open({ probes: listOf(natural) }))),
      }),
    ),
  }),
);

const part = { version: exactly(1), manifest, shard: open<Shard>({ index: ofShards, count: ofShards }), tally };

const shardFile = named(
  'shardFile',
  'What a shard leaves for merge.',
  open<ShardFile>({ kind: exactly('tabletproof-shard'), ...part }),
);

const checkpointFile = named(
  'checkpointFile',
  'What a run leaves for --resume: the tally of all jobs below next, except the open ones.',
  open<CheckpointFile>({
    kind: exactly('tabletproof-checkpoint'),
    ...part,
    elapsedMs: natural,
    next: natural,
    open: listOf(natural),
  }),
);

export const partSchema = schemaFile(
  'part',
  'Part of a campaign',
  'The work of a shard, or of a run that has not ended.',
  either(shardFile, checkpointFile),
);
