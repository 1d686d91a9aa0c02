import { type Adapter, TargetError } from '../../../adapters/adapter.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { suites as allSuites } from '../../../properties/questions/index.ts';
import { OPENING_RUNS } from '../../campaign/jobs.ts';
import { coverageFirst } from '../../campaign/steering/coverageFirst.ts';
import { sampleFor } from '../../campaign/steering/sample.ts';
import { walkOptionsOf } from '../../campaign/underway.ts';
import { campaignDefaults } from '../../scenarios/defaults.ts';
import { cutAfter } from '../../scenarios/edits.ts';
import { restoresFirst } from '../../scenarios/sharedData/stepped/steppedRestores.ts';
import { drawableSuites } from '../../scenarios/walking/suites.ts';
import type { Build } from '../traces/build.ts';
import type { SearchOptions } from '../types.ts';
import { codeOf, type Drawn, type Guide, steppedScenarios } from './steppedDraw.ts';

/** A stepped system takes about a second for so many commands, and shrinking runs them many times. */
const STEPPED_LENGTH = 60;

/**
 * Gives the scenario of each run in turn, from 1. Without a guide it depends on the base alone, so that a base can be recorded.
 * @throws TargetError if the base can do nothing of the suites
 */
export function scenariosFor(
  { adapter, profile }: Build,
  options: SearchOptions,
): (run: number, guide?: Guide) => Drawn {
  const { seed = campaignDefaults.seed, length = lengthFor(adapter) } = options;
  const suites = drawableSuites(options.suites ?? allSuites, adapter.capabilities);
  if (suites.length === 0) throw new TargetError('unable', `${adapter.target} can do nothing of these suites`);
  const drawing = walkOptionsOf({ adapter, profile: adapter.behaviour ?? profile, suites, length });
  const sample = adapter.mode === 'async' && adapter.stepping === undefined ? sampleFor(adapter, drawing) : undefined;
  const chooser = coverageFirst(drawing, [], seed, undefined, undefined, sample && ((draw) => sample.choose(draw)));
  // Stepped shared data has a sequence of its own.
  if (adapter.stepping !== undefined && adapter.topology?.sharedData !== undefined)
    return (nth, guide) => {
      const run = codeOf(guide).some((name) => /restor|SnapshotConfig/i.test(name)) ? restoresFirst(nth) : nth;
      return { scenario: { ...chooser.scenarioOf(run), profile: profile.name } };
    };
  // The opening runs of a campaign only serve its certificate.
  const ofCampaign = (nth: number, guide?: Guide): Scenario =>
    chooser.scenarioOf(OPENING_RUNS + nth, guide?.prefixes());
  const corpus = adapter.stepping?.seeds?.();
  if (corpus === undefined) return (run, guide) => ({ scenario: { ...ofCampaign(run, guide), profile: profile.name } });
  let stepped: Generator<Drawn, never> | undefined;
  return (_, guide) => {
    stepped ??= steppedScenarios(drawing, seed, corpus, ofCampaign, guide);
    const drawn = stepped.next().value;
    return {
      ...drawn,
      scenario: { ...cutAfter(drawn.scenario, length - 1), profile: profile.name, suite: drawing.suite },
    };
  };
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
