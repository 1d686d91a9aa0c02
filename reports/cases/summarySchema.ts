/** The forms in which shards and `report.json` store what histories show. */
import {
  type Bounds,
  type CallSeries,
  type Cost,
  type Counted,
  callOutcomes,
  type Evidence,
  type FaultBand,
  type GridCell,
  type Hit,
  type Incident,
  purposes,
  type RunPlot,
  type RunSummary,
  runOutcomes,
  type Totals,
  type UnprovenClaim,
} from '../../engine/search/index.ts';
import {
  count,
  decimal,
  flag,
  listOf,
  matching,
  number,
  oneOf,
  open,
  optional,
  record,
  texts,
  words,
} from '../../model/util/schema.ts';
import type { RecordedRun } from '../report.ts';
import { historyPath } from './histories.ts';
import type { FailureProof } from './kind.ts';

/** A path that cannot leave the report, since pages link it and `merge` copies it. */
export const historyName = matching(historyPath.source);

const counted = listOf(open<Counted>({ name: words, count }));
const citation = { file: historyName, lines: listOf(count) };

const cell = open<GridCell>({
  row: count,
  request: words,
  example: words,
  fault: words,
  outcome: oneOf(['untried', 'passes', 'fails']),
  detail: optional(words),
});

const plot = open<RunPlot>({
  ms: number,
  series: listOf(
    open<CallSeries>({ outcome: oneOf(callOutcomes), atMs: listOf(number), latencyMs: listOf(decimal(0.1)) }),
  ),
  bands: listOf(open<FaultBand>({ node: words, fault: words, fromMs: number, toMs: number })),
});

/** See {@link Evidence}. */
export const evidenceSchema = open<Evidence>({
  situation: words,
  situationId: optional(words),
  ...citation,
  events: optional(listOf(record({ line: count, atMs: number, text: words }))),
});

const bounds = open<Bounds>({ atLeast: number, atMost: optional(number) });

const incident = open<Incident>({
  id: optional(words),
  part: optional(words),
  happened: words,
  times: count,
  scenario: optional(words),
  scenarioId: optional(words),
  fault: optional(words),
  costs: listOf(
    open<Cost>({
      column: words,
      text: words,
      harm: number,
      ms: optional(bounds),
      writes: optional(bounds),
      isWithinBudget: optional(flag),
      isUnbounded: optional(flag),
      needsRestart: optional(flag),
      evidence: evidenceSchema,
    }),
  ),
});

/** See {@link Totals}. */
export const totalsSchema = open<Totals>({
  began: words,
  ended: words,
  scenarios: count,
  attempted: count,
  acknowledged: count,
  lost: count,
  reads: count,
  longestOutageMs: number,
  missed: optional(record({ ms: count, writes: count })),
  faults: counted,
  errors: counted,
  readBack: optional(count),
  forms: optional(count),
  untriedForms: optional(count),
  hits: optional(listOf(open<Hit>({ fault: words, target: words, isIdle: flag, times: count }))),
  pairs: optional(listOf(words)),
  incidents: optional(listOf(incident)),
});

const listedRunMembers = { name: words, purpose: oneOf(purposes), outcome: oneOf(runOutcomes), ...citation };

/** See {@link RunSummary}. */
export const summarySchema = open<RunSummary>({
  ...listedRunMembers,
  caseId: optional(words),
  isFixed: flag,
  totals: totalsSchema,
  plot,
  cells: optional(listOf(cell)),
  facts: optional(listOf(evidenceSchema)),
});

/** See {@link FailureProof}. */
export const proofSchema = open<FailureProof>({
  file: historyName,
  events: listOf(record({ line: count, atMs: number, text: words, isCited: flag })),
  plot,
  beganMs: number,
  lost: optional(texts),
});

/** A file and some of its lines. */
export const citationSchema = record(citation);

/** See {@link UnprovenClaim}. */
export const unprovenSchema = open<UnprovenClaim>({
  caseId: optional(words),
  bug: words,
  missing: texts,
  obstacle: optional(words),
});

/** See {@link RecordedRun}. */
export const recordedRunSchema = open<RecordedRun>({
  kit: optional(words),
  serverVersion: optional(words),
  histories: listOf(historyName),
  totals: totalsSchema,
  claims: listOf(record({ bug: words, evidence: listOf(evidenceSchema) })),
  scenarios: listOf(record({ ...listedRunMembers, ms: number, attempted: count, acknowledged: count, lost: count })),
});
