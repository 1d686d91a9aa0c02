/**
 * How a seed and the number of a run become a scenario. The table gives the run to a source, as its nth turn. The source draws from a
 * seed of its own, so its nth scenario is the same whatever the other sources draw, and whatever the shares are.
 */

import type { Scenario } from '../../model/scenario.ts';
import { campaignDefaults, EQUAL_RUNS, UNEQUAL_RUNS } from './defaults.ts';
import { diskFaultScenario } from './diskFaults.ts';
import type { Random } from './random.ts';
import { scriptCount, scriptedScenario } from './scripts/goals/episodes.ts';
import { interruptions } from './scripts/interruptions.ts';
import { steppedDrill, steppedDrillCount, unequalDrill } from './scripts/steppedDrills.ts';
import { garbageDuringJob, outagesWithShortHistory } from './sharedData/garbage.ts';
import { walkSharedDataDrill } from './sharedData/walk.ts';
import { past, type Source, share, table } from './sourceTable.ts';
import { settledSwarm } from './swarm/settled.ts';
import { walk, walkDrill, walkPrepared, walkVariedDisks } from './walk.ts';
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
}

/** The sources for a target and its suites. Each takes its share of the runs that those above it leave, and the last takes the rest. */
export function sourcesFor(drawing: Drawing): readonly Source[] {
  const { options, opening } = drawing;
  const own = options.targetSources;
  if (options.diskFaults !== undefined)
    return table([['disk-faults', true, share(1, 1), (nth, random) => diskFaultScenario(nth, options, random)]]);
  if (own !== undefined && isSteppedSharedData(options)) return table(own.sharedData(options));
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
  // The simulated backends of a stepped frontend keep their fixed list of scenarios.
  const variesDisks = ownsCluster && hasTablets && !isStepped;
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
    ...(own && isStepped ? own.inspection(options) : []),
    ['script',         isStepped,                   share(1, 2, scriptCount),       (nth, random) => scriptedScenario(nth, options, random)],
    ...(own && alters ? own.schemaChanges(options) : []),
    ['stepped-drill',  isStepped,                   share(1, 2, steppedDrillCount), (nth, random) => steppedDrill(nth, options, random)],
    ['swarm',          isStepped,                   share(1, 2),                    (nth, random) => settledSwarm(options, random, nth)],
    ['faults',         isStepped,                   share(1, 2),                    (_, random) => chosenWalk(withEveryFault, random)],
    ['prepared',       ownsCluster && prepares,     share(1, 10),                   (nth, random) => walkPrepared(options, random, nth)],
    ['disks',          variesDisks,                 share(1, 8),                    (_, random) => walkVariedDisks(options, random)],
    ['walk',           true,                        share(1, 1),                    (_, random) => chosenWalk(drawing, random)],
  ]);
}

/** Whether the target is stepped and has shared data, so that only its own sources suit it. */
export function isSteppedSharedData({ isDense, topology }: WalkOptions): boolean {
  return isDense === true && topology?.sharedData !== undefined;
}

/** The sources of a target whose time passes by itself. They share its time, not its runs, so `LiveWorkload` gives them their turns. */
export type RealTimeSource = 'script' | 'backlog' | 'chosen' | 'batch' | 'walk';

/** A run, as its source counts it. */
export interface Turn {
  readonly source: Source;
  /** How many runs the source has had before. */
  readonly nth: number;
}

/** Whose turn a run is, counted from 1. The source draws it with `chanceFor(seed, source.name, nth)`. */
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

/** Whether a turn of a campaign will have shared data, as far as that is known without generating its scenario. */
export function isSharedDataTurn({ source }: Turn, options: WalkOptions, random: Random): boolean {
  if (source.name === 'walk') return isSharedDataSuite(drawSuite(options.suite, options.capabilities, random));
  return source.name === 'snapshot-drill' || source.name === 'outage-drill';
}
