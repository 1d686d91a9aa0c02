import type { Guard } from '../../../adapters/adapter.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { inTurn } from '../../../engine/scenarios/random.ts';
import { type Drawing, isSteppedSharedData, sourcesFor } from '../../../engine/scenarios/sources.ts';
import { early, type Source, share, table } from '../../../engine/scenarios/sourceTable.ts';
import { type Topic, topicsOf } from '../../../engine/scenarios/swarm/topics.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { subjectsToCompare } from '../../../model/grammar/grammar.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { combination, combinationCount } from '../../simulation/scenarios/combinations.ts';
import type { Cues } from '../../simulation/scenarios/cues.ts';
import {
  EVERY_STATEMENT,
  everyClause,
  everyStatement,
  subjectsToward,
} from '../../simulation/scenarios/everyStatement.ts';
import { excerpt, exploringSwarm, variationAmong } from '../../simulation/scenarios/exploring.ts';
import { cuedOverlap } from '../../simulation/scenarios/overlaps/overlap.ts';
import { inspectionRows, sharedDataRows, simulationSources } from '../../simulation/scenarios/sources.ts';

/** The name of the source that combines what the code around the change names. */
export const GUARDED = 'guarded';

/** What the sources of a comparison draw for. */
export interface ComparedDrawing extends Drawing {
  /** Only for stepped frontends with replicated tablets. */
  readonly change?: ChangedCode;
  /** Only for builds that differ in how they restore. */
  readonly restoresFirst?: boolean;
}

/** What is known of the code in which two builds differ. */
export interface ChangedCode {
  /** The scenarios of the seed corpus. */
  readonly corpus: readonly Scenario[];
  /** Those of them that reach the changed methods, each up to that step. */
  readonly aimed: readonly Omit<Prefix, 'weight'>[];
  /** The parts of the frontend that have changed. */
  readonly topics: readonly Topic[];
  /** The steps of earlier runs that have reached a rare part of the change. */
  prefixes(): readonly Prefix[];
  /** Whether there is a changed method that no run has entered. */
  hasUnentered?(): boolean;
  /** What decides whether the change runs. */
  guards?(): readonly Guard[];
  /** The words of the code around it. */
  cues?(): Cues;
}

/** The sources that aim at the change, and then those of a campaign. */
export function comparisonSources({ options, change, restoresFirst, ...drawing }: ComparedDrawing): readonly Source[] {
  if (isSteppedSharedData(options)) return table(sharedDataRows(options, restoresFirst));
  const targetSources = change === undefined ? simulationSources : { ...simulationSources, inspection: () => [] };
  const ofCampaign = sourcesFor({ ...drawing, options: { ...options, targetSources } });
  return change === undefined ? ofCampaign : [...aimedAt(change, options), ...ofCampaign];
}

/** A comparison runs only some dozen scenarios in a minute, so most are about the change. */
function aimedAt(change: ChangedCode, options: WalkOptions): readonly Source[] {
  const { aimed, corpus, topics } = change;
  const sql = options.capabilities.has('statement');
  const cues = (): Cues => change.cues?.() ?? new Map();
  const canOverlap = cues().size > 0 && options.capabilities.has('monitor') && options.capabilities.has('unmodelled');
  const subjects = subjectsToward(change.guards?.() ?? []);
  const ofSubject: Source['draw'] = (nth, random) => everyStatement(inTurn(subjects, nth), options, random);
  const whileUnentered: Source['draw'] = (nth, random) =>
    change.hasUnentered?.() === true ? ofSubject(nth, random) : undefined;
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return table([
    ['aimed',         true, early(3, 7, aimed.length),             (nth, random) => excerpt(inTurn(aimed, nth), options, random)],
    [GUARDED,         canOverlap, share(1, 3),                     (_, random) => cuedOverlap(cues(), options, random)],
    [EVERY_STATEMENT, sql,  share(1, 2, subjectsToCompare.length), whileUnentered],
    ['variation',     true, share(1, 2),                           (_, random) => variationAmong(change.prefixes(), topics, options, random, cues())],
    // The swarms below have unmodelled commands already.
    ...inspectionRows(options).filter(([name]) => name !== 'unmodelled'),
    ['clauses',       sql,  share(1, 3, 2),                        (nth, random) => everyClause(nth, options, random)],
    ['subject',       sql,  share(1, 8),                           ofSubject],
    ['focused',       true, share(2, 3),                           (nth, random) => exploringSwarm(inTurn(topics, nth), options, random)],
    ['combination',   true, share(1, 3, combinationCount),         (nth, random) => combination(nth, options, random)],
    ['corpus',        true, share(1, 2, corpus.length),            (nth) => corpus[nth]],
    ['topic',         true, share(1, 2),                           (nth, random) => exploringSwarm(inTurn(topicsOf([]), nth), options, random)],
  ]);
}
