import {
  type Abilities,
  type Adapter,
  type ChangedMethod,
  carriesOut,
  type Guard,
  type SeedCorpus,
  TargetError,
} from '../../../adapters/adapter.ts';
import { sampleFor } from '../../../engine/campaign/steering/sample.ts';
import { walkOptionsOf } from '../../../engine/campaign/walkOptions.ts';
import { campaignDefaults } from '../../../engine/scenarios/defaults.ts';
import type { Prefix } from '../../../engine/scenarios/edits.ts';
import { cutAfter, withUnequalTablets } from '../../../engine/scenarios/edits.ts';
import { oneIn } from '../../../engine/scenarios/random.ts';
import { chanceFor, generateOnce } from '../../../engine/scenarios/seeded.ts';
import { type Drawing, turnOf } from '../../../engine/scenarios/sources.ts';
import { topicsOf } from '../../../engine/scenarios/swarm/topics.ts';
import type { WalkOptions } from '../../../engine/scenarios/walking/plan.ts';
import { drawableSuites, isSharedDataSuite } from '../../../engine/scenarios/walking/suites.ts';
import type { Scenario } from '../../../model/scenario.ts';
import { suites as allSuites } from '../../../properties/questions/index.ts';
import type { Cues } from '../../simulation/scenarios/cues.ts';
import type { Build } from '../traces/build.ts';
import type { SearchOptions } from '../types.ts';
import { propertiesNamedBy, withGuards } from './guards.ts';
import { seedsToward } from './seeds.ts';
import { type ChangedCode, comparisonSources, GUARDED } from './sources.ts';
import { withFlips, withShortIntervals } from './switches.ts';

/** A stepped system takes about a second for so many commands, and shrinking runs them many times. */
const STEPPED_LENGTH = 60;
/** A source that keeps missing the change gets one in so many of its turns. */
const ASTRAY_TURNS = 3;
const NEAREST_CALLERS = 4;
/** A guard in a changed method is turned in one of so many scenarios. A seed or a variation may need the usual value to get there. */
const guardOdds = { guarded: 2, other: 4 };
/** The code that finds, fetches, checks or loads a snapshot. */
const RESTORING = /restor|SnapshotConfig|ImageLoader|loadImage|checksum|MetaBlockReader|persist\/Storage\./i;

/** What is known of the code in which two builds differ. */
export interface Guide {
  readonly changed: readonly ChangedMethod[];
  /** The source files that differ, and have no probes. */
  readonly otherFiles: readonly string[];
  /** The steps of earlier runs that have reached a rare part of it. */
  prefixes(): readonly Prefix[];
  /** Whether the scenarios of a source keep missing it. */
  isAstray?(source: string): boolean;
  /** Whether it has a method that no run has entered. */
  hasUnentered?(): boolean;
  /** The callers of such methods, the nearest first. */
  readonly approaches?: readonly ChangedMethod[];
  /** What decides whether it runs. */
  guards?(): readonly Guard[];
  /** The words of the code around it. */
  cues?(): Cues;
}

/** The scenario of a run. */
export interface Drawn {
  readonly scenario: Scenario;
  /** The name of its source; absent if it was recorded. */
  readonly source?: string;
}

/**
 * Gives the scenario of each run in turn. Without a guide it depends on the base alone, so that a base can be recorded.
 * @throws TargetError if the base can do nothing of the suites
 */
export function scenariosFor(
  { adapter, profile }: Build,
  search: SearchOptions,
  target?: Adapter,
): (guide?: Guide) => Drawn {
  const { seed = campaignDefaults.seed, length = lengthFor(adapter) } = search;
  const suites = drawableSuites(search.suites ?? allSuites, adapter.capabilities);
  if (suites.length === 0) throw new TargetError('unable', `${adapter.target} can do nothing of these suites`);
  const options = walkOptionsOf({ adapter, profile: adapter.behaviour ?? profile, suites, length });
  const sample = adapter.mode === 'async' && adapter.stepping === undefined ? sampleFor(adapter, options) : undefined;
  const drawing = { options, choose: sample && ((draw: () => Scenario) => sample.choose(draw)) };
  const hasTablets = adapter.topology?.sharedData === undefined && !suites.every(isSharedDataSuite);
  const corpus =
    adapter.stepping && hasTablets ? (adapter.stepping.seeds?.() ?? { scenarios: [], ways: {} }) : undefined;
  let scenarios: Generator<Drawn, never> | undefined;
  const switches = { base: options.switches ?? [], target: target?.stepping?.switches ?? [] };
  const intervals = (hasTablets && target?.stepping?.intervals) || [];
  const flipping = chanceFor(seed, 'switches', 0);
  const sizing = chanceFor(seed, 'sizes', 0);
  const takesSkew = corpus !== undefined || (adapter.takesSkew === true && target?.takesSkew === true);
  return (guide) => {
    scenarios ??= guidedScenarios(drawing, seed, corpus, guide);
    const { scenario, ...drawn } = scenarios.next().value;
    // A script that is cut loses the end at which its promise is judged.
    const cut = corpus === undefined ? scenario : cutAfter(scenario, (search.length ?? campaignDefaults.length) - 1);
    // With other sizes, a seed or a variation could miss the branch for which it was chosen.
    const maySkew = takesSkew && drawn.source !== 'aimed' && drawn.source !== 'variation';
    const sized = generateOnce(sizing, (random) => (maySkew && oneIn(random, 2) ? withUnequalTablets(cut) : cut));
    const guards = [...(guide?.guards?.() ?? []), ...propertiesNamedBy(guide?.cues?.() ?? new Map())];
    const periodic = [...codeOf(guide), ...guards.flatMap(({ kind, name }) => (kind === 'job' ? name : []))];
    const configured = generateOnce(flipping, (random) => {
      const guarded = withGuards(sized, guards, guardOdds[drawn.source === GUARDED ? 'guarded' : 'other'], random);
      return withFlips(withShortIntervals(guarded, intervals, periodic, random), switches, codeOf(guide), random);
    });
    return { ...drawn, scenario: { ...configured, profile: profile.name, suite: options.suite } };
  };
}

/** The scenarios of successive runs. A source that has nothing in its turn is passed over. */
export function* guidedScenarios(
  drawing: Drawing,
  seed: number,
  corpus?: SeedCorpus,
  guide?: Guide,
): Generator<Drawn, never> {
  const sources = comparisonSources({
    ...drawing,
    ...(corpus && { change: changeOf(corpus, drawing.options, guide) }),
    restoresFirst: codeOf(guide).some((name) => RESTORING.test(name)),
  });
  for (let turn = 1; ; turn += 1) {
    const { source, nth } = turnOf(sources, turn);
    const isAstray = guide?.isAstray?.(source.name) === true;
    if (isAstray && !generateOnce(chanceFor(seed, 'astray', turn), (random) => oneIn(random, ASTRAY_TURNS))) continue;
    const scenario = generateOnce(chanceFor(seed, source.name, nth), (random) => source.draw(nth, random));
    if (scenario !== undefined) yield { scenario, source: source.name };
  }
}

function changeOf(corpus: SeedCorpus, options: WalkOptions, guide: Guide | undefined): ChangedCode {
  const direct = seedsToward(corpus, guide?.changed ?? []);
  const aimed = direct.length > 0 ? direct : seedsToward(corpus, nearestCallers(guide));
  return {
    corpus: corpus.scenarios.filter((scenario) => fits(scenario, options)),
    aimed: aimed.filter(({ scenario }) => fits(scenario, options)),
    topics: topicsOf(codeOf(guide)),
    guards: () => guide?.guards?.() ?? [],
    cues: () => guide?.cues?.() ?? new Map(),
    prefixes: () => guide?.prefixes() ?? [],
    hasUnentered: () => guide?.hasUnentered?.() === true,
  };
}

/** Where nothing is known to reach a change itself, what reaches these comes closest. */
export function nearestCallers(guide: Guide | undefined): readonly ChangedMethod[] {
  return guide?.approaches?.slice(0, NEAREST_CALLERS) ?? [];
}

/** The names of the changed methods and files, with their packages. */
function codeOf(guide: Guide | undefined): string[] {
  const methods = (guide?.changed ?? []).map(({ method }) => method.file.replace(/[^/]*$/, () => method.name));
  return [...new Set(methods), ...(guide?.otherFiles ?? [])];
}

function fits({ commands }: Scenario, options: Abilities): boolean {
  return commands.every((command) => carriesOut(options, command));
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
