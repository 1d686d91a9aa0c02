import { type Adapter, TargetError } from '../../adapters/adapter.ts';
import type { Scenario } from '../../model/scenario.ts';
import {
  campaignDefaults,
  coverageFirst,
  drawableSuites,
  OPENING_RUNS,
  type Prefix,
  sampleFor,
  seededForRun,
  swarm,
  walkOptionsOf,
} from '../campaign/index.ts';
import { suites as allSuites } from '../judging/index.ts';
import type { Build } from './build.ts';
import type { SearchOptions } from './types.ts';

/** A stepped system takes about a second for so many commands, and shrinking runs them many times. */
const STEPPED_LENGTH = 60;

type Draw = (run: number, prefixes?: readonly Prefix[]) => Scenario;

/**
 * The scenario of each run, from 1. Without prefixes it depends on the base alone, so that a base can be recorded.
 * @throws TargetError if the base can do nothing of the suites
 */
export function scenariosFor({ adapter, profile }: Build, options: SearchOptions): Draw {
  const { seed = campaignDefaults.seed, length = lengthFor(adapter) } = options;
  const suites = drawableSuites(options.suites ?? allSuites, adapter.capabilities);
  if (suites.length === 0) throw new TargetError('unable', `${adapter.target} can do nothing of these suites`);
  const drawing = walkOptionsOf({ adapter, profile: adapter.behaviour ?? profile, suites, length });
  const sample = adapter.mode === 'async' ? sampleFor(adapter, drawing) : undefined;
  const chooser = coverageFirst(drawing, [], seed, undefined, undefined, sample && ((draw) => sample.choose(draw)));
  // The opening runs of a campaign only serve its certificate.
  const walked: Draw = (turn, prefixes) => chooser.scenarioOf(OPENING_RUNS + turn, prefixes);
  const inTurn: Draw = (run, prefixes, turn = Math.ceil(run / 2)) =>
    run % 2 === 1 ? swarm(drawing, seededForRun(seed, -turn), turn - 1) : walked(turn, prefixes);
  return (run, prefixes) => ({
    ...(adapter.stepping === undefined ? walked(run) : inTurn(run, prefixes)),
    profile: profile.name,
  });
}

function lengthFor({ stepping }: Adapter): number {
  return stepping === undefined ? campaignDefaults.length : STEPPED_LENGTH;
}

/** The numbers of the runs that the options and the time allow. There is always a first one. */
export function* runNumbers({ runs, timeLimitMs, onProgress }: SearchOptions, endMs: number): Generator<number> {
  const most = runs ?? (timeLimitMs === undefined ? campaignDefaults.runs : Number.POSITIVE_INFINITY);
  for (let run = 1; run <= most && (run === 1 || performance.now() < endMs); run += 1) {
    yield run;
    onProgress?.(run);
  }
}
