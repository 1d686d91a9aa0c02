import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Mutant } from '../../adapters/mutants/mutant.ts';
import { withDesign } from '../../model/design.ts';
import { type Profile, profileNamed } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import { coverageFirst } from '../campaign/steering/coverageFirst.ts';
import type { Origin } from '../campaign/trial.ts';
import type { Judge } from '../running/checker/judge.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runSync } from '../running/execute.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { judgeLaw } from '../running/laws.ts';
import { OPENING_RUNS } from '../scenarios/sources.ts';
import { Budget, search } from '../search/index.ts';
import { never } from '../search/pacing/timeLimit.ts';
import { minimize } from '../shrinking/minimize.ts';

/** How a planted fault is hunted. */
export interface Planting {
  readonly properties: readonly Property[];
  readonly profile: Profile;
  readonly seed: number;
  /** The most scenarios for one mutant. */
  readonly runs: number;
  readonly length: number;
  readonly shrinkExecutions: number;
  /** The shortest counterexample that is known of a mutant, in commands. */
  readonly shortestKnown: ReadonlyMap<string, number>;
  /** Shrinking ends when it has reached that length, for those who want to know whether it does, and keep no case. */
  readonly stopsAtShortestKnown?: boolean;
  /** Proves the length of the shortest counterexample by exhaustive search; undefined if it cannot. */
  readonly proveShortest?: (mutant: Mutant, profile: Profile, mostCommands: number) => number | undefined;
}

/** How one mutant fared. */
export interface MutantResult {
  readonly name: string;
  readonly clauses: readonly string[];
  readonly expected: readonly string[];
  readonly caught: boolean;
  /** Properties that fail in the scenario that caught it; in any scenario, when none did. */
  readonly by: readonly string[];
  /** Scenarios until an expected property failed; 0 when a law did before any. */
  readonly runs: number;
  /** Length of the shrunk case; 0 for a law, null when it was not caught. */
  readonly commands: number | null;
  /** The shortest length that is proven; null while none is. */
  readonly shortest: number | null;
  /** The shortest length that is known, of this and recorded counterexamples. */
  readonly shortestKnown: number | null;
  readonly counterexample: Counterexample | undefined;
}

export interface MutantReport {
  readonly total: number;
  readonly caught: number;
  readonly mutants: readonly MutantResult[];
}

/** Plants a fault and tells which property noticed it. */
export async function runMutant(given: Planting, mutant: Mutant): Promise<MutantResult> {
  const options = { ...given, profile: profileOf(given, mutant) };
  const adapter = memoryAdapter(options.profile, mutant, `memory:${mutant.name}`);
  const laws = await brokenLaws(options, mutant, adapter);
  const byLaw = laws.map((broken) => broken.property);
  if (laws[0] !== undefined) return resultOf(options, mutant, byLaw, 0, laws[0]);
  const hunted = await hunt(options, mutant, adapter);
  if (hunted.found === undefined) return resultOf(options, mutant, hunted.by, hunted.runs, undefined);
  const counterexample = await minimize(hunted.found, {
    adapter,
    profile: options.profile,
    properties: options.properties.filter((property) => property.id === hunted.found?.failure.property),
    executions: options.shrinkExecutions,
    isUntold: options.stopsAtShortestKnown === true,
    shortEnough: options.stopsAtShortestKnown === true ? (options.shortestKnown.get(mutant.name) ?? 0) : 0,
  });
  return resultOf(options, mutant, hunted.by, hunted.runs, counterexample);
}

/** A fault that does not show in the profile that was asked for is planted in the one where it does. */
function profileOf({ profile }: Planting, mutant: Mutant): Profile {
  return withDesign(
    (mutant.profile === undefined ? undefined : profileNamed(mutant.profile)) ?? profile,
    mutant.design,
  );
}

/** The laws that speak for this fault and that it breaks. */
async function brokenLaws(options: Planting, mutant: Mutant, adapter: SyncAdapter): Promise<Counterexample[]> {
  const broken: Counterexample[] = [];
  for (const property of options.properties) {
    if (property.form !== 'law' || !mutant.expected.includes(property.id)) continue;
    const result = await judgeLaw(property, adapter, options.profile, options.seed, 300);
    if (result.counterexample !== undefined) broken.push(result.counterexample);
  }
  return broken;
}

interface Hunt {
  readonly found: ScenarioFinding | undefined;
  readonly by: readonly string[];
  readonly runs: number;
}

/** Draws scenarios until an expected property fails. */
async function hunt(options: Planting, mutant: Mutant, adapter: SyncAdapter): Promise<Hunt> {
  const judged = options.properties.filter((property) => property.form !== 'law');
  const scenarioOf = scenariosFor(
    options,
    { suite: suitesOf(options, mutant), isDense: mutant.isDense === true },
    judged,
  );
  const expected = judged.filter(({ id }) => mutant.expected.includes(id));
  const budget = new Budget({ endMs: never, bail: true });
  let found: ScenarioFinding | undefined;
  await search<Origin, Judge, ScenarioFinding>({
    budget,
    workload: { jobs: { count: options.runs }, job: (nth) => [[{ scenario: scenarioOf(nth + 1), run: nth + 1 }]] },
    driver: {
      run: async ({ scenario }) => {
        const judge = newJudge(expected, options.profile);
        runSync(adapter, scenario, judge, () => (judge.failures.length > 0 ? 'stop' : undefined));
        return judge;
      },
    },
    oracle: {
      check: (origin, { failures: [failure] }) => {
        found = failure && { failure, ...origin };
        if (found !== undefined) budget.noteViolation();
      },
    },
  });
  if (found !== undefined) return { found, by: objectors(options, adapter, found.scenario), runs: found.run };
  const by = new Set<string>();
  for (let run = 1; run <= options.runs; run += 1)
    for (const id of objectors(options, adapter, scenarioOf(run))) by.add(id);
  return { found: undefined, by: [...by], runs: options.runs };
}

/** All properties that fail in a scenario. Asking them costs as much as running it, so the hunt itself does without. */
function objectors({ properties, profile }: Planting, adapter: SyncAdapter, scenario: Scenario): string[] {
  const judge = newJudge(properties, profile);
  runSync(adapter, scenario, judge);
  return judge.failures.map(({ property }) => property);
}

/** Gives the scenario of a run, counted from 1. */
type Scenarios = (run: number) => Scenario;

/** Drawing a scenario costs as much as judging it, so the faults of a suite share the first ones. */
const shared = new Map<string, Scenarios>();
const SHARED_RUNS = 300;

/** Which scenarios reach a fault. */
interface Focus {
  readonly suite: string;
  readonly isDense?: boolean;
}

function scenariosFor(options: Planting, focus: Focus, judged: readonly Property[]): Scenarios {
  const key = JSON.stringify([options.profile, options.length, options.seed, focus, judged.map(({ id }) => id)]);
  const scenarios = shared.get(key) ?? scenariosOnReference(options, focus, judged);
  shared.set(key, scenarios);
  return scenarios;
}

/**
 * The scenarios that a campaign runs on the reference: they know nothing of a mutant. Ask for the opening runs in their order.
 *
 * @param sought the properties that the opening runs are chosen to exercise.
 * @param runs how many the campaign has.
 */
export function scenariosOnReference(
  { profile, length, seed }: Pick<Planting, 'profile' | 'length' | 'seed'>,
  focus: Focus,
  sought: readonly Property[],
  runs?: number,
): Scenarios {
  const reference = memoryAdapter(profile);
  const options = { profile, ...focus, length, capabilities: reference.capabilities, takesSkew: true };
  const chooser = coverageFirst(options, sought, seed, profile, runs);
  const kept: Scenario[] = [];
  const draw: Scenarios = (run) => {
    const scenario = chooser.scenarioOf(run);
    const judge = newJudge(sought, profile);
    if (run < OPENING_RUNS) runSync(reference, scenario, judge);
    chooser.note(judge);
    if (run <= SHARED_RUNS) kept[run] = scenario;
    return scenario;
  };
  return (run) => kept[run] ?? draw(run);
}

/** The suites of the properties that must notice the fault: what they speak of has to happen. */
function suitesOf({ properties }: Planting, { expected }: Mutant): string {
  const suites = properties.filter(({ id }) => expected.includes(id)).map(({ suite }) => suite);
  return suites.length === 0 ? 'replication' : [...new Set(suites)].sort().join();
}

function resultOf(
  options: Planting,
  mutant: Mutant,
  by: readonly string[],
  runs: number,
  counterexample: Counterexample | undefined,
): MutantResult {
  const commands = lengthOf(counterexample);
  const known = options.shortestKnown.get(mutant.name);
  const { name, clauses, expected } = mutant;
  return {
    name,
    clauses,
    expected,
    caught: counterexample !== undefined,
    by: [...new Set(by)],
    runs,
    commands,
    shortest: provenShortest(options, mutant, commands),
    shortestKnown: commands === null ? (known ?? null) : Math.min(commands, known ?? commands),
    counterexample,
  };
}

/** What a search proves to be the shortest; nothing is shorter than a question to a law. */
function provenShortest(options: Planting, mutant: Mutant, commands: number | null): number | null {
  const { profile, proveShortest, shortestKnown } = options;
  // The scopes are clusters that keep replicated tablets.
  if (proveShortest === undefined || commands === null || mutant.snapshotRules !== undefined) return null;
  if (commands === 0) return 0;
  const mostCommands = Math.min(commands, shortestKnown.get(mutant.name) ?? commands);
  return proveShortest(mutant, profile, mostCommands) ?? null;
}

function lengthOf(counterexample: Counterexample | undefined): number | null {
  if (counterexample === undefined) return null;
  return counterexample.evidence.form === 'law' ? 0 : counterexample.evidence.scenario.commands.length;
}
