import {
  type CaseFailure,
  type CaseFinding,
  type CaseGoalResult,
  type CaseOccurrence,
  type CaseResult,
  type FailureCause,
  findingStatuses,
  lossExtents,
  obstacleIds,
  replayOutcomes,
} from '../../engine/search/index.ts';
import {
  anything,
  count,
  either,
  exactly,
  flag,
  integer,
  listOf,
  mapOf,
  number,
  oneOf,
  open,
  optional,
  record,
  texts,
  words,
} from '../../model/util/schema.ts';
import { subjectNames } from '../../properties/questions/index.ts';
import { version as kit } from '../version.ts';
import { type Changes, changesSchema } from './changes.ts';
import { diagramSchema } from './diagram.ts';
import type {
  CaseKind,
  DescribedCase,
  ListedFault,
  ListedPair,
  ListedPart,
  ListedProperty,
  OpenCaseTarget,
  ProgramLog,
  TimelineEntry,
} from './kind.ts';
import { evidenceSchema, historyName, proofSchema, summarySchema, totalsSchema } from './summarySchema.ts';

/** A search as plain JSON, in the same form for every kind of target. A shard stores it, and reports are made from it. */
export interface CaseRecord {
  /** The value of `--target`. */
  readonly target: string;
  readonly baseline?: string | undefined;
  readonly seed: number;
  readonly version?: string | undefined;
  readonly source?: string | undefined;
  readonly properties: readonly ListedProperty[];
  readonly notChecked: NonNullable<OpenCaseTarget['notChecked']>;
  readonly notSelected?: OpenCaseTarget['notSelected'];
  readonly notTried?: OpenCaseTarget['notTried'];
  readonly usualLimits?: OpenCaseTarget['usualLimits'];
  readonly pairs?: OpenCaseTarget['pairs'];
  readonly isLibrary?: OpenCaseTarget['isLibrary'];
  readonly isSimulated?: OpenCaseTarget['isSimulated'];
  readonly systemName?: OpenCaseTarget['systemName'];
  readonly parts?: OpenCaseTarget['parts'];
  readonly untestedParts?: OpenCaseTarget['untestedParts'];
  readonly caches?: OpenCaseTarget['caches'];
  readonly withoutBackup?: OpenCaseTarget['withoutBackup'];
  readonly changes?: Changes | undefined;
  readonly notes?: OpenCaseTarget['notes'];
  readonly faults?: OpenCaseTarget['faults'];
  readonly histories?: OpenCaseTarget['histories'];
  /** The release of tabletproof. */
  readonly kit?: string;
  readonly result: CaseResult<DescribedCase>;
}

/** Records a result as it is now. The search may go on changing it. */
export function caseRecord<Case, Run, F extends CaseFailure>(
  kind: Pick<CaseKind<Case, Run, F>, 'fixture' | 'describe'>,
  opened: Omit<OpenCaseTarget<Case, Run, F>, 'arbitrary' | 'run' | 'check'>,
  { findings, ...totals }: CaseResult<Case, F>,
  { target, baseline, seed }: Pick<CaseRecord, 'target' | 'baseline' | 'seed'>,
): CaseRecord {
  const { properties, notChecked = [], notSelected, notTried, notes, faults, histories, version, source } = opened;
  const described = findings.map(({ scenario, failure, ...rest }) => {
    const found = { property: failure.property, kind: failure.kind };
    const fixture = kind.fixture.write(scenario, found);
    return {
      ...rest,
      failure: {
        ...found,
        message: failure.message,
        known: failure.known,
        isListed: failure.isListed,
        cause: failure.cause,
        mustRecur: failure.mustRecur,
        isGrave: failure.isGrave,
        overload: failure.overload,
        harshness: failure.harshness,
        milderFaults: failure.milderFaults,
        extent: failure.extent,
      },
      scenario: { ...kind.describe(scenario, failure), size: opened.sizeOf(scenario), fixture },
    };
  });
  const result = { ...structuredClone(totals), findings: described };
  const { usualLimits, pairs, isLibrary, isSimulated, systemName, parts, untestedParts, caches } = opened;
  const scope = { properties, notChecked, notSelected, notTried, usualLimits, isLibrary, systemName, notes, faults };
  const ofParts = { parts, untestedParts, caches, withoutBackup: opened.withoutBackup };
  return { target, baseline, seed, version, source, ...scope, ...ofParts, pairs, isSimulated, histories, kit, result };
}

const property = { id: words, title: words, subjects: optional(listOf(oneOf(subjectNames))) };
const entry = open<TimelineEntry>({
  atMs: number,
  lane: words,
  text: words,
  fault: optional(oneOf(['begins', 'ends'])),
});

const finding = open<CaseFinding<DescribedCase>>({
  failure: open<
    Omit<
      CaseFailure,
      'isNote' | 'precedence' | 'mayHideWorse' | 'endsSearch' | 'hasEndedEarly' | 'isBeforeCase' | 'isProvisional'
    >
  >({
    mustRecur: optional(flag),
    isGrave: optional(flag),
    overload: optional(words),
    harshness: optional(count),
    milderFaults: optional(listOf(count)),
    extent: optional(oneOf(lossExtents)),
    property: words,
    kind: words,
    message: words,
    known: optional(words),
    isListed: optional(flag),
    cause: optional(open<FailureCause>({ name: words, gravity: number, explainedBy: optional(texts) })),
  }),
  scenario: open<DescribedCase>({
    steps: listOf(texts),
    columns: optional(texts),
    setup: optional(words),
    expected: optional(words),
    harm: optional(words),
    isFaultless: optional(flag),
    likeness: optional(record({ key: words, rank: count })),
    advice: optional(words),
    proofCommand: optional(words),
    timeline: optional(listOf(entry)),
    logs: optional(listOf(open<ProgramLog>({ name: words, text: words }))),
    earlier: optional(texts),
    proof: optional(proofSchema),
    diagram: optional(diagramSchema),
    size: count,
    fixture: anything,
  }),
  run: count,
  source: optional(words),
  sourceId: optional(words),
  alsoBreaks: optional(texts),
  repetition: optional(record({ runs: count, failures: count })),
  status: oneOf(findingStatuses),
  times: count,
  foundSize: count,
  shrinkExecutions: count,
  replay: optional(oneOf(replayOutcomes)),
});

/** The form of a record in a file. */
export const caseRecordSchema = open<CaseRecord>({
  target: words,
  baseline: optional(words),
  seed: integer(),
  version: optional(words),
  source: optional(words),
  properties: listOf(open<ListedProperty>(property)),
  notChecked: listOf(
    open<CaseRecord['notChecked'][number]>({ ...property, reason: words, isPromised: optional(exactly(true)) }),
  ),
  notSelected: optional(listOf(open<ListedProperty>(property))),
  notTried: optional(texts),
  usualLimits: optional(texts),
  pairs: optional(listOf(open<ListedPair>({ id: words, operation: words, fault: words }))),
  isLibrary: optional(flag),
  isSimulated: optional(flag),
  systemName: optional(words),
  parts: optional(listOf(open<ListedPart>({ name: words, title: words }))),
  untestedParts: optional(texts),
  caches: optional(texts),
  withoutBackup: optional(texts),
  changes: optional(changesSchema),
  notes: optional(texts),
  faults: optional(listOf(open<ListedFault>({ name: words, title: words, targets: optional(texts) }))),
  histories: optional(listOf(historyName)),
  kit: optional(words),
  result: open<CaseRecord['result']>({
    runs: count,
    steps: count,
    exercised: mapOf(count),
    counts: mapOf(number),
    goals: listOf(
      open<CaseGoalResult>({
        situation: words,
        situationId: optional(words),
        caseId: optional(words),
        name: optional(words),
        decides: texts,
        obstacle: optional(words),
        obstacleId: optional(oneOf(obstacleIds)),
        failedProperty: optional(words),
        proof: optional(texts),
        proofIds: optional(texts),
        isOptional: optional(flag),
        isPending: optional(exactly(true)),
        isNotInjected: optional(exactly(true)),
        isImpossible: optional(exactly(true)),
        evidence: optional(evidenceSchema),
      }),
    ),
    occurrences: optional(
      listOf(
        open<CaseOccurrence>({
          property: words,
          kind: words,
          message: words,
          facts: mapOf(either(words, flag)),
          otherFaults: optional(texts),
        }),
      ),
    ),
    notChecked: optional(mapOf(words)),
    evidence: optional(listOf(evidenceSchema)),
    summaries: optional(listOf(summarySchema)),
    totals: optional(totalsSchema),
    findings: listOf(finding),
    interrupted: optional(record({ fault: words, message: words })),
    bailed: optional(exactly(true)),
  }),
});
