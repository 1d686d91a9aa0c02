import type {
  JudgedDeviation,
  JudgedDeviations,
  Note,
  OldBug,
  OldBugResult,
  PropertyResult,
  SessionAccount,
  SituationResult,
} from '../../engine/index.ts';
import {
  harmLevels,
  oldBugStatuses,
  type SubjectResult,
  startingPoints,
  subjectVerdicts,
  tolerationRules,
} from '../../engine/index.ts';
import { reasonIds, replayOutcomes } from '../../engine/search/index.ts';
import {
  between,
  closed,
  count,
  definition,
  described,
  exactly,
  flag,
  integer,
  listOf,
  mapOf,
  matching,
  named,
  natural,
  oneOf,
  open,
  optional,
  record,
  text,
  texts,
} from '../../model/util/schema.ts';
import type { Basis } from '../../properties/questions/index.ts';
import { subjectNames } from '../../properties/questions/index.ts';
import { rowKinds } from '../../properties/rowKinds.ts';
import { changesSchema } from '../../reports/cases/changes.ts';
import { citationSchema, recordedRunSchema, unprovenSchema } from '../../reports/cases/summarySchema.ts';
import type { OldBugDocument } from '../../reports/oldBugs/entries.ts';
import type { Report, ReportedCounterexample, UnconfirmedFailure } from '../../reports/report.ts';
import type { ReportedSubject, ToleratedFailure } from '../../reports/tolerated.ts';
import { design } from './design.ts';
import { conditions } from './deviations.ts';
import { schemaFile } from './file.ts';
import { goals } from './goals.ts';
import { incidentDetails, stacks } from './incidents.ts';
import { subjectMembers } from './subject.ts';
import { clause, day, property, schemaLink } from './words.ts';

const word = text(64);
const kind = text(200, 1);
const message = text(100_000);

const clauses = listOf(clause, 64);

const subject = definition<ReportedSubject>('subject', 'What a failure is about.', subjectMembers);

const basis = definition<Basis>('basis', 'What a demand rests on.', {
  is: described(
    'Whether the documentation states it, implies it, or leaves it to a convention of StarRocks.',
    oneOf(['stated', 'implied', 'convention']),
  ),
  source: described('The section of the documentation, or where StarRocks has the convention.', text(1_000)),
  text: described('What is stated, in the words of the kit; the argument; or what StarRocks does.', text(2_000)),
  sentences: optional('The clauses whose sentences state it.', listOf(text(200), 100)),
  declarable: optional('The numbers by which it is measured, as a program can declare them.', listOf(text(200), 100)),
});

const note = closed<Omit<Note, 'isNew'>>({
  kind: described('The kind of divergence.', text(1_000)),
  message: described('What was seen first.', text(20_001)),
  basis,
  stacks,
  needsShortTimings: optional("It has healed, and did not show with StarRocks' default timings.", exactly(true)),
});

const propertyResult = definition<PropertyResult>('propertyResult', 'One property and its verdict.', {
  id: property,
  title: text(1_000, 1),
  clauses,
  level: oneOf(['must', 'should']),
  suite: word,
  verdict: oneOf(['pass', 'vacuous', 'unknown', 'fail']),
  exercised: described('How often it had something to check.', count),
  unconfirmed: optional('It has shown a failure that did not come again, so it is no plain pass.', exactly(true)),
  reason: optional(message),
  reasonId: optional('Why the verdict is unknown. Unlike the reason, it keeps its wording.', oneOf(reasonIds)),
  skipped: optional(
    'How often a precondition did not hold, by the reason, the most frequent first.',
    mapOf(integer({ minimum: 1 })),
  ),
  notes: optional('Where the target departs from conventions that do not bind it.', listOf(note, 1_000)),
  unable: optional('What the property needs and the target cannot do.', listOf(word, 1_000)),
  unshown: optional('The kinds of rows that it reads and the target has never shown.', listOf(oneOf(rowKinds))),
  isMain: optional('It is a main promise of a chosen subject, so no inability excuses it.', exactly(true)),
  tolerated: optional(
    'It does not count against the certificate: a known deviation, or something that the target cannot do by its nature.',
    exactly(true),
  ),
});

const subjectResult = definition<SubjectResult>('subjectResult', 'One of the five subjects and its verdict.', {
  subject: oneOf(subjectNames),
  verdict: oneOf(subjectVerdicts),
  properties: described('How many of its properties were part of the run.', count),
  checked: described('How many of those have passed or failed.', count),
  failed: described('Those that have failed, known deviations aside.', listOf(property)),
  unchecked: described('Its main promises that have neither passed nor failed.', listOf(property)),
  wouldCatch: optional('The bugs that this run would have caught.', texts),
});

const harm = optional(
  'What is left of it long after the faults have ended. Only a target with a virtual clock is asked.',
  closed({
    level: oneOf(harmLevels),
    waitedSeconds: count,
    startedFrom: optional('What the frontend has started from before that wait.', oneOf(startingPoints)),
    symptoms: described('The first few things that are still wrong.', listOf(message, 100)),
    hasUnavoidable: optional('Further things are wrong that no system could have avoided.', exactly(true)),
  }),
);

const oldBug = {
  property,
  kind,
  firstSeen: day,
  lastSeen: day,
  goneSince: optional('The day since which its fixture passes.', day),
  harm,
  isShrunk: optional('Shrinking its fixture has come to an end.', exactly(true)),
};

const foundSource = optional('The source that has made the scenario of that run.', text(200));

const counterexample = definition<ReportedCounterexample>(
  'counterexample',
  'What broke, with the shortest case that shows it.',
  {
    property,
    clauses,
    kind,
    message,
    commands: described('Length of the shrunk scenario; 0 for a law.', count),
    subject: optional(subject),
    basis: optional(basis),
    excusedBy: optional('Each declaration under which the same steps would pass.', listOf(design)),
    ...incidentDetails,
    foundCommands: count,
    foundRun: count,
    foundSource,
    shrinkExecutions: count,
    replay: optional('What came of running it on a fresh system. It counts in any event.', oneOf(replayOutcomes)),
    evidence: optional('The lines of a history that prove it.', citationSchema),
    lost: optional('How many acknowledged writes are gone. `lost.txt` beside the fixture names them.', count),
    repetition: optional(
      'How often it failed again, on a target whose time passes by itself.',
      closed({ runs: between(0, 1_000_000), failures: between(0, 1_000_000) }),
    ),
    exceptions: optional(
      "What the system's log had of exceptions when it first showed, a few lines each.",
      listOf(message, 100),
    ),
    harm,
    showsWithDefaultTimings: optional("Whether it shows on a frontend with StarRocks' default timings.", flag),
    path: described(
      'Where it can be replayed from, within the report.',
      matching('^counterexamples/[A-Za-z0-9._-]+/(fixture|law)\\.json$'),
    ),
    tolerated: optional('It is a known deviation, or the baseline has it too.', exactly(true)),
  },
);

const toleratedFailure = closed<ToleratedFailure>({
  property,
  kind,
  subject: optional(subject),
  rule: described('The first rule that has applied.', oneOf(tolerationRules)),
  deviations: optional('The known deviations that the rule went by.', listOf(message, 10_000)),
});

const unconfirmed = closed<UnconfirmedFailure>({
  property,
  kind,
  message,
  foundRun: count,
  foundSource,
  repetitions: described('How often its scenario was retried; with 0 the verdict is not conforms.', count),
});

const situation = closed<SituationResult>({
  subject: text(200),
  situation: text(200),
  properties: listOf(word),
  reason: optional(text(1_000)),
  missed: optional('The target could have been brought into it, and was not.', exactly(true)),
});

const linesWithReasons = named(
  'linesWithReasons',
  listOf(closed<SessionAccount['notRead'][number]>({ reason: text(1_000), lines: listOf(integer({ minimum: 1 })) })),
);

const session = described(
  'How much of a recorded session was read and checked. An answer is named by the line at which it begins.',
  closed<SessionAccount>({
    lines: natural,
    answers: natural,
    judged: natural,
    judgedInPart: linesWithReasons,
    notJudged: linesWithReasons,
    notRead: linesWithReasons,
  }),
);

const interrupted = described(
  'Why the run ended before its time.',
  closed<NonNullable<Report['interrupted']>>({ fault: word, message }),
);

const deviation = definition<JudgedDeviation>('deviation', 'A known deviation.', {
  property,
  clauses: optional(clauses),
  kinds: listOf(kind, 1_000, 1),
  reason: text(2_000),
  link: optional(text(2_048)),
  until: optional('The last day on which it is tolerated.', text(10)),
  ...conditions,
  habit: optional('The known deviation of a release that shows in this way.', word),
  unjudged: optional('How many subjects it has left unjudged, in all scenarios.', count),
  lacking: optional(
    'What of it the target cannot do, so that it cannot show; absent when it can.',
    listOf(word, 1_000, 1),
  ),
  seen: described('Whether this run showed it; if not, it was too short to say that it is gone.', flag),
});

const notJudged = named(
  'notJudged',
  closed<JudgedDeviations['notJudged'][number]>({
    property,
    unable: described('What the property needs and the target cannot do.', listOf(word, 1_000)),
    reason: message,
  }),
);

const deviations = described(
  'What became of the known deviations that the target was checked with.',
  closed<JudgedDeviations>({
    known: described('The entries of the list that this run could check.', listOf(deviation, 10_000)),
    notJudged: described(
      'Properties that are not checked because of what the target cannot do by its nature.',
      listOf(notJudged, 10_000),
    ),
    outdated: described(
      'What the list says and this run has refuted; any of it forbids a certificate.',
      listOf(message, 20_000),
    ),
  }),
);

const report = described(
  'What a certification found. The same seed gives the same bytes: it holds no times and no host names.',
  closed<Report & { readonly $schema?: string }>({
    $schema: schemaLink,
    kind: exactly('tabletproof-report'),
    version: exactly(1),
    kit: optional('The version of the kit that wrote it.', word),
    checkedBy: optional('The version that has run the scenarios, if that is an earlier one.', word),
    verdict: described(
      "Never 'conforms' with a baseline: read baseline.verdict then.",
      oneOf(['conforms', 'violates', 'unknown']),
    ),
    complete: described('False while the run goes on, and for ever when it was killed.', flag),
    target: described('The checked system, without secrets.', text(2_048)),
    profile: word,
    design: optional(design),
    seed: integer(),
    runs: count,
    commands: count,
    subjects: optional(listOf(subjectResult)),
    properties: listOf(propertyResult, 10_000),
    counterexamples: listOf(counterexample, 10_000),
    goals: optional('What became of the goals of the fixed scenarios, which decide the main promises.', goals),
    wouldCatch: optional('What happened in each fixed scenario, on a target with its own kind of case.', texts),
    notRuledOut: optional(
      'Fixed scenarios, under `bug`, with the situations that they were meant to show but did not.',
      listOf(unprovenSchema),
    ),
    notTried: optional('Faults and workloads that the verdict does not cover.', texts),
    recorded: optional('What the histories of a run on a system show.', recordedRunSchema),
    changes: optional('What to change in a system, and what the trial of that has shown.', changesSchema),
    situations: optional(
      'What became of the coverage goals of the scripted scenarios. One with a reason was not reached.',
      listOf(situation),
    ),
    reach: optional(
      'How many combinations of commands, conditions and faults the reference has shown to exist, and those that the target has not met.',
      closed<NonNullable<Report['reach']>>({ known: count, missed: listOf(message, 10_000) }),
    ),
    races: optional(
      'The scenarios that were run for races, and those of them in which commands overlapped.',
      record({ scenarios: count, overlapped: count }),
    ),
    overlaps: optional(
      'How many events have happened during one activity and during two, and for each of those the events that have not.',
      record({
        pairs: record({ met: count, total: count }),
        triples: record({ met: count, total: count }),
        empty: mapOf(texts),
      }),
    ),
    branches: optional(
      'How many branches the scenarios have reached in those classes of a stepped frontend that the kit is about.',
      closed<NonNullable<Report['branches']>>({ reached: count, total: count }),
    ),
    session: optional(session),
    unconfirmed: optional('Failures that may be accidents of timing, and have not come again.', listOf(unconfirmed)),
    tolerated: optional('Each kind of failure that is not held against the target, and why.', listOf(toleratedFailure)),
    interrupted: optional(interrupted),
    deviations: optional(deviations),
    baseline: optional(
      'The build on which failures were replayed, and what became of the bugs in the folder of --old-bugs.',
      closed<NonNullable<Report['baseline']>>({
        verdict: optional('The exit code is 0, 1 or 2, in this order.', oneOf(['no worse', 'worse', 'unknown'])),
        target: text(2_048),
        oldBugs: optional(
          listOf(
            closed<OldBugResult>({
              ...oldBug,
              status: oneOf(oldBugStatuses),
              failsAs: optional(
                'How its fixture fails, if that is another property or kind.',
                closed<Pick<OldBug, 'property' | 'kind'>>({ property, kind }),
              ),
            }),
            10_000,
          ),
        ),
      }),
    ),
    bailed: optional('A finding has ended the search, as --bail asks.', exactly(true)),
    list: optional(
      'The fixed list that the scenarios came from, with its whole length.',
      closed<NonNullable<Report['list']>>({ version: count, runs: count }),
    ),
    leftOut: optional(
      'The suites that the target cannot have, and why.',
      closed<NonNullable<Report['leftOut']>>({ suites: listOf(word, 64), reason: message }),
    ),
    remarks: optional("What the kit's own side of the target could not do; never a finding.", listOf(message)),
    log: optional('The file beside the report that has the log of the system.', text(255)),
  }),
);

export const reportSchema = schemaFile('report', 'Report', report);

export const oldBugSchema = schemaFile(
  'old-bug',
  'Old bug',
  described(
    'A kind of failure that a target shares with its baseline. The fixture.json beside this file shows it. Other members are notes.',
    open<OldBugDocument & { readonly $schema?: string }>({
      $schema: schemaLink,
      kind: exactly('tabletproof-old-bug'),
      version: exactly(1),
      bug: open<OldBug>(oldBug),
    }),
  ),
);
