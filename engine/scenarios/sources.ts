/**
 * How a seed and the number of a run become a scenario. The table gives the run to a source, as its nth turn. The source draws from a
 * seed of its own, so its nth scenario is the same whatever the other sources draw, and whatever the shares are.
 */

import { combination, combinationCount } from '../../extensions/simulation/scenarios/combinations.ts';
import { EVERY_STATEMENT, everyClause, everyStatement } from '../../extensions/simulation/scenarios/everyStatement.ts';
import { excerpt, exploringSwarm, variationAmong } from '../../extensions/simulation/scenarios/exploring.ts';
import { monitoredScenario } from '../../extensions/simulation/scenarios/inspected/monitored.ts';
import {
  statementsWithLeaders,
  statementsWithRestart,
  statementsWithRestore,
} from '../../extensions/simulation/scenarios/inspected/statements.ts';
import {
  dataLoss,
  duringCooldown,
  unmodelledSwarm,
} from '../../extensions/simulation/scenarios/inspected/unmodelled.ts';
import { overlapScenario } from '../../extensions/simulation/scenarios/overlaps/overlap.ts';
import { duringSchemaChange, schemaChangeCount } from '../../extensions/simulation/scenarios/schemaChanges.ts';
import { settledSwarm } from '../../extensions/simulation/scenarios/settled.ts';
import { hasFullVacuum } from '../../extensions/simulation/scenarios/sharedData/fullVacuum.ts';
import {
  steppedDamage,
  steppedFullVacuum,
  steppedGarbage,
  steppedRestore,
  steppedWalk,
} from '../../extensions/simulation/scenarios/sharedData/stepped.ts';
import { type Topic, topicsOf } from '../../extensions/simulation/scenarios/topics.ts';
import { subjectsToCompare } from '../../model/grammar/grammar.ts';
import type { CommandKind, Scenario } from '../../model/scenario.ts';
import { campaignDefaults, EQUAL_RUNS, UNEQUAL_RUNS } from './defaults.ts';
import type { Prefix } from './edits.ts';
import type { Random } from './random.ts';
import { inTurn } from './random.ts';
import { scriptCount, scriptedScenario } from './scripts/goals/episodes.ts';
import { interruptions } from './scripts/interruptions.ts';
import { steppedDrill, steppedDrillCount, unequalDrill } from './scripts/steppedDrills.ts';
import { garbageDuringJob, outagesWithShortHistory } from './sharedData/garbage.ts';
import { walkSharedDataDrill } from './sharedData/walk.ts';
import { walk, walkDrill, walkPrepared } from './walk.ts';
import type { WalkOptions } from './walking/plan.ts';
import { drawSuite, isSharedDataSuite, suitesOf } from './walking/suites.ts';

/** The first runs of a campaign are one job, because each is chosen by what the runs before it have left unexercised. */
export const OPENING_RUNS = 20;

/** What the sources draw for. Whatever needs scenarios to be run is handed in. */
export interface Drawing {
  readonly options: WalkOptions;
  /** Chooses an opening run by what it exercises. Only a campaign has them. */
  readonly opening?: (random: Random) => Scenario;
  /** Takes one of several random walks; the first when absent. */
  readonly choose?: ((draw: () => Scenario) => Scenario) | undefined;
  /** Only for a comparison of stepped frontends with replicated tablets. */
  readonly change?: Change;
  /** Only for a comparison of builds that differ in how they restore. */
  readonly restoresFirst?: boolean;
}

/** What is known of the code in which two builds differ. */
export interface Change {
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
}

/** One way to make scenarios. */
export interface Source {
  /** What a finding says. The seed of the source follows from it, so another name gives other scenarios. */
  readonly name: string;
  /** How many it takes of so many runs that the sources above it have left. */
  readonly share: (runs: number) => number;
  /** Its nth scenario, from 0; undefined if the target cannot run that one. */
  readonly draw: (nth: number, random: Random) => Scenario | undefined;
}

/** The sources for a target and its suites. Each takes its share of the runs that those above it leave, and the last takes the rest. */
export function sourcesFor(drawing: Drawing): readonly Source[] {
  const { isDense, topology } = drawing.options;
  if (isDense === true && topology?.sharedData !== undefined) return ofSteppedSharedData(drawing);
  return [...ofComparison(drawing), ...ofCampaign(drawing)];
}

function ofCampaign(drawing: Drawing): readonly Source[] {
  const { options, opening } = drawing;
  const suites = suitesOf(options);
  const ownsCluster = options.topology === undefined && options.capabilities.has('virtualTime');
  const hasTablets = suites.some((suite) => !isSharedDataSuite(suite));
  const hasSnapshots = suites.includes('snapshot');
  const isStepped = hasTablets && options.isDense === true;
  const prepares = suites.includes('replication') && options.capabilities.has('prepareLoad');
  const alters = suites.includes('replication') && options.scriptsSchemaChanges === true;
  const hasSizes = ownsCluster && hasTablets && opening !== undefined && options.takesSkew === true;
  const endOfDefault = past(isStepped ? EQUAL_RUNS : campaignDefaults.runs - UNEQUAL_RUNS, UNEQUAL_RUNS);
  const interrupts = ownsCluster && hasTablets && opening !== undefined && !isStepped;
  const beforeSizes = past(campaignDefaults.runs - UNEQUAL_RUNS - interruptions.length, interruptions.length);
  const withEveryFault = { ...drawing, options: { ...options, drawsDenseCommands: true } };
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return table([
    ['sizes',          hasSizes,                    endOfDefault,                   (nth, random) => unequalDrill(nth, options, random)],
    ['interruption',   interrupts,                  beforeSizes,                    (nth, random) => walkDrill(options, random, nth, interruptions)],
    ['opening',        opening !== undefined,       share(1, 1, OPENING_RUNS),      (_, random) => opening?.(random)],
    ['drill',          ownsCluster && hasTablets,   share(1, 5),                    (nth, random) => walkDrill(options, random, nth)],
    ['snapshot-drill', ownsCluster && hasSnapshots, share(1, 40),                   (nth, random) => walkSharedDataDrill(garbageDuringJob(nth), options, random)],
    ['outage-drill',   ownsCluster && hasSnapshots, share(1, 80),                   (_, random) => walkSharedDataDrill(outagesWithShortHistory(), options, random)],
    ...(isStepped && drawing.change === undefined ? forInspection(drawing) : []),
    ['script',         isStepped,                   share(1, 2, scriptCount),       (nth, random) => scriptedScenario(nth, options, random)],
    ['schema-change',  alters,                      share(1, 8, schemaChangeCount), (nth, random) => duringSchemaChange(nth, options, random)],
    ['stepped-drill',  isStepped,                   share(1, 2, steppedDrillCount), (nth, random) => steppedDrill(nth, options, random)],
    ['swarm',          isStepped,                   share(1, 2),                    (nth, random) => settledSwarm(options, random, nth)],
    ['faults',         isStepped,                   share(1, 2),                    (_, random) => chosenWalk(withEveryFault, random)],
    ['prepared',       ownsCluster && prepares,     share(1, 10),                   (nth, random) => walkPrepared(options, random, nth)],
    ['walk',           true,                        share(1, 1),                    (_, random) => chosenWalk(drawing, random)],
  ]);
}

/** They make code run for the checks that need no model. A comparison has unmodelled swarms of its own. */
function forInspection({ options, change }: Drawing): readonly Row[] {
  const can = (kind: CommandKind): boolean => options.capabilities.has('inspection') && options.capabilities.has(kind);
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return [
    ['overlap',    can('monitor') && can('unmodelled'),    share(1, 3),  (nth, random) => overlapScenario(nth, options, random)],
    ['monitored',  can('monitor'),                         share(1, 16), (_, random) => monitoredScenario(options, random)],
    ['data-loss',  can('monitor'),                         share(1, 24), (nth, random) => dataLoss(nth, options, random)],
    ['cooldown',   can('monitor'),                         share(1, 24), (_, random) => duringCooldown(options, random)],
    ['statements', can('statement'),                       share(1, 10), (nth, random) => statementsWithLeaders(nth, options, random)],
    ['unmodelled', can('monitor') && change === undefined, share(1, 8),  (nth, random) => unmodelledSwarm(nth, options, random)],
  ];
}

/** A restore costs as much as several scenarios. The longest of the first ones opens the job of a second JVM. */
function ofSteppedSharedData({ options, restoresFirst = false }: Drawing): readonly Source[] {
  const restoring = atRuns(restoresFirst ? [1, 2, 3, 4] : [2, 6, 10, 21], 50);
  const [canRestore, hasGrammar] = [options.capabilities.has('restore'), options.capabilities.has('statement')];
  const damagesAll = canRestore && restoresFirst && options.capabilities.has('damageSnapshot');
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return table([
    ['restore',            canRestore,               restoring,       (nth, random) => steppedRestore(nth, options, random)],
    ['damaged-restore',    damagesAll,               share(2, 3, 10), (nth, random) => steppedDamage(nth, options, random)],
    ['garbage',            true,                     share(1, 8),     (nth, random) => steppedGarbage(nth, options, random)],
    ['statements-restore', canRestore && hasGrammar, atRuns([5], 60), (_, random) => statementsWithRestore(options, random)],
    ['statements',         hasGrammar,               share(1, 7),     (nth, random) => statementsWithRestart(nth, options, random)],
    ['full-vacuum',        hasFullVacuum(options),   share(1, 16),    (nth, random) => steppedFullVacuum(nth, options, random)],
    ['snapshot-walk',      true,                     share(1, 1),     (nth, random) => steppedWalk(nth, options, random)],
  ]);
}

/** A comparison runs only some dozen scenarios in a minute, so most are about the change. */
function ofComparison({ options, change }: Drawing): readonly Source[] {
  if (change === undefined) return [];
  const { aimed, corpus, topics } = change;
  const sql = options.capabilities.has('statement');
  const whileUnentered: Source['draw'] = (nth, random) =>
    change.hasUnentered?.() === true ? everyStatement(nth, options, random) : undefined;
  // biome-ignore format: each source keeps one line, so that the shares can be read down a column
  return table([
    ['aimed',         true, early(3, 7, aimed.length),             (nth, random) => excerpt(inTurn(aimed, nth), options, random)],
    [EVERY_STATEMENT, sql,  share(1, 2, subjectsToCompare.length), whileUnentered],
    ['variation',     true, share(1, 2),                           (_, random) => variationAmong(change.prefixes(), topics, options, random)],
    ...forInspection({ options, change }),
    ['clauses',       sql,  share(1, 3, 2),                        (nth, random) => everyClause(nth, options, random)],
    ['subject',       sql,  share(1, 8),                           (nth, random) => everyStatement(nth, options, random)],
    ['focused',       true, share(2, 3),                           (nth, random) => exploringSwarm(inTurn(topics, nth), options, random)],
    ['combination',   true, share(1, 3, combinationCount),         (nth, random) => combination(nth, options, random)],
    ['corpus',        true, share(1, 2, corpus.length),            (nth) => corpus[nth]],
    ['topic',         true, share(1, 2),                           (nth, random) => exploringSwarm(inTurn(topicsOf([]), nth), options, random)],
  ]);
}

/** The sources of a target whose time passes by itself. They share its time, not its runs, so `LiveSearch` gives them their turns. */
export type RealTimeSource = 'script' | 'backlog' | 'chosen' | 'batch' | 'walk';

/** A run, as its source counts it. */
export interface Turn {
  readonly source: Source;
  /** How many runs the source has had before. */
  readonly nth: number;
}

/** Whose turn a run is, counted from 1. The source draws it with `seededFor(seed, source.name, nth)`. */
export function turnOf([source, ...below]: readonly Source[], run: number): Turn {
  if (source === undefined) throw new RangeError('the last source must take all runs that are left');
  const nth = source.share(run - 1);
  return source.share(run) > nth ? { source, nth } : turnOf(below, run - nth);
}

/** A random walk of the model. Campaigns also run one in place of a script that their target cannot play. */
export function chosenWalk({ options, choose = (draw) => draw() }: Drawing, random: Random): Scenario {
  const suite = drawSuite(options.suite, options.capabilities, random);
  return choose(() => walk(options, random, suite));
}

type Row = readonly [name: string, isFor: boolean, share: Source['share'], draw: Source['draw']];

function table(rows: readonly Row[]): readonly Source[] {
  return rows.filter(([, isFor]) => isFor).map(([name, , share, draw]) => ({ name, share, draw }));
}

/** So many `of` so many runs, evenly spread and beginning with the first, until the source has had `most`. */
function share(taken: number, of: number, most = Number.POSITIVE_INFINITY): Source['share'] {
  return (runs) => Math.min(most, Math.ceil((runs * taken) / of));
}

/** So many `first` runs, and then one `of` so many, until the source has had `most`. */
function early(first: number, of: number, most: number): Source['share'] {
  return (runs) => Math.min(most, runs, first + Math.floor(runs / of));
}

/** All runs after the `first` so many, until the source has had `most`. */
function past(first: number, most: number): Source['share'] {
  return (runs) => Math.min(most, Math.max(0, runs - first));
}

/** These runs, and then each multiple of `every`. */
function atRuns(first: readonly number[], every: number): Source['share'] {
  return (runs) => first.filter((run) => run <= runs).length + Math.floor(runs / every);
}
