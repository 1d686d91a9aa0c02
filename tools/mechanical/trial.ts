import { isDeepStrictEqual } from 'node:util';
import type { Observation, SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import { at } from '../../model/vector.ts';
import { campaignDefaults, coverageFirst, judgeLaw, OPENING_RUNS, runSync } from '../../properties/campaign/index.ts';
import { properties } from '../../properties/catalog.ts';
import { basisOf, essenceOf, type LawProperty, newJudge, suites } from '../../properties/judging/index.ts';
import type { Instrumented } from './instrument.ts';

/**
 * What became of a mutant. `caught`: it gets no certificate. `shown`: a client sees something else than on the reference, and it passes.
 * `silent`: it has decided otherwise, and nobody could see it. `idle`: it has never decided otherwise.
 */
export interface Fate {
  readonly is: 'caught' | 'shown' | 'silent' | 'idle';
  /** What has caught it; or the first difference, and the notes that it gets. */
  readonly detail: string;
  /** It has broken off, which anybody would notice. */
  readonly throws?: true;
}

interface Seen {
  readonly command: Command;
  readonly outcome: Outcome;
  readonly before: Observation;
  readonly after: Observation;
}

/** The questions and scenarios of a certificate, each with the sites whose mutants could make a difference there. */
export interface Baseline {
  readonly profile: Profile;
  readonly model: Instrumented;
  readonly laws: readonly { readonly law: LawProperty; readonly felt: ReadonlySet<number> }[];
  readonly runs: readonly {
    readonly scenario: Scenario;
    readonly steps: readonly Seen[];
    readonly felt: ReadonlySet<number>;
  }[];
}

const judged = properties.filter(({ form }) => form !== 'law');
const LAW_SAMPLES = 300;

/** Plays so many scenarios of a default certificate on the model while no site is mutated. */
export async function baselineOf(model: Instrumented, profile: Profile, count: number): Promise<Baseline> {
  const adapter = adapterOf(model, profile);
  const laws: Baseline['laws'][number][] = [];
  model.probe.mutate(-1);
  // The laws of the suite `restore` are about a file, and take long.
  for (const law of properties) {
    if (law.form !== 'law' || law.suite === 'restore') continue;
    await judgeLaw(law, adapter, profile, campaignDefaults.seed, LAW_SAMPLES);
    laws.push({ law, felt: model.probe.takeFelt() });
  }
  const runs = scenariosOf(profile, count).map((scenario) => ({
    scenario,
    steps: play(adapter, scenario),
    felt: model.probe.takeFelt(),
  }));
  return { profile, model, laws, runs };
}

function scenariosOf(profile: Profile, count: number): readonly Scenario[] {
  const reference = memoryAdapter(profile);
  const { length, seed, runs } = campaignDefaults;
  const options = { profile, suite: suites.join(), length, capabilities: reference.capabilities };
  const chooser = coverageFirst(options, judged, seed, profile, runs);
  return Array.from({ length: count }, (_, nth) => {
    const scenario = chooser.scenarioOf(nth + 1);
    const judge = newJudge(judged, profile);
    if (nth < OPENING_RUNS) runSync(reference, scenario, judge);
    chooser.note(judge);
    return scenario;
  });
}

/** Each scenario gets a topology of its own, or the model would answer from the run that it remembers. */
export function adapterOf({ memoryAdapter, probe }: Instrumented, profile: Profile): SyncAdapter {
  const adapter = memoryAdapter(profile);
  return {
    ...adapter,
    open: (topology) => {
      const session = adapter.open({ ...topology });
      const apply = (command: Command, choices: readonly number[]): Outcome => {
        probe.beginStep();
        return session.apply(command, choices);
      };
      return { apply, observe: () => session.observe() };
    },
    law: (call) => {
      probe.beginStep();
      return adapter.law(call);
    },
  };
}

function play(adapter: SyncAdapter, { topology, commands, choices }: Scenario): readonly Seen[] {
  const session = adapter.open(topology);
  let after = session.observe();
  return commands.map((command, nth) => {
    const before = after;
    const outcome = session.apply(command, choices[nth] ?? []);
    after = session.observe();
    return { command, outcome, before, after };
  });
}

/** Tries the mutant of one site until it is caught. A model that throws gets no certificate either. */
export async function fateOf(baseline: Baseline, site: number): Promise<Fate> {
  baseline.model.probe.mutate(site);
  try {
    return await tried(baseline, site);
  } catch (error) {
    return { is: 'caught', throws: true, detail: `throws: ${error instanceof Error ? error.message : String(error)}` };
  }
}

async function tried({ model, profile, laws, runs }: Baseline, site: number): Promise<Fate> {
  const adapter = adapterOf(model, profile);
  const notes = new Set<string>();
  const accuses = (failure: { readonly property: string; readonly kind: string }): boolean => {
    const isNote =
      basisOf(properties.find(({ id }) => id === failure.property) ?? {}, failure.kind)?.is === 'convention';
    if (isNote) notes.add(failure.property);
    return !isNote || profile.name.startsWith('starrocks-');
  };
  const asked = laws.filter(({ felt }) => felt.has(site));
  for (const law of asked.flatMap((each) => [each.law, ...essenceOf(each.law)])) {
    const { counterexample } = await judgeLaw(law, adapter, profile, campaignDefaults.seed, LAW_SAMPLES);
    if (counterexample !== undefined && accuses(counterexample)) return { is: 'caught', detail: law.id };
  }
  const played = [...runs.entries()].filter(([, { felt }]) => felt.has(site));
  const differences: string[] = [];
  for (const [nth, { scenario, steps: expected }] of played) {
    const steps = play(adapter, scenario);
    const difference = firstDifference(expected, steps);
    if (difference === undefined) continue;
    differences.push(`run ${nth + 1}, ${difference}`);
    const judge = newJudge(judged, profile);
    for (const { command, outcome, before, after } of steps) judge.feed(command, outcome, before, after);
    const failure = judge.failures.find(accuses);
    if (failure !== undefined) return { is: 'caught', detail: `${failure.property} in run ${nth + 1}` };
  }
  const noted = notes.size === 0 ? [] : [`notes ${[...notes].join(' ')}`];
  const shown = differences.length === 0 ? [] : [`in ${differences.length} runs, first in ${differences[0]}`];
  if (shown.length + noted.length > 0) return { is: 'shown', detail: [...shown, ...noted].join('; ') };
  return { is: asked.length + played.length > 0 ? 'silent' : 'idle', detail: '' };
}

const views = [
  'backends',
  'tables',
  'pending',
  'running',
  'scheduled',
  'ended',
  'slots',
  'hints',
  'load',
  'sharedData',
] as const;

/** Where a client first sees something else. What neither side has changed in a step is still the same. */
function firstDifference(expected: readonly Seen[], steps: readonly Seen[]): string | undefined {
  for (const [nth, one] of steps.entries()) {
    const other = expected[nth] ?? one;
    const differs = (of: (seen: Observation) => unknown): boolean =>
      (of(one.before) !== of(one.after) || of(other.before) !== of(other.after)) &&
      !isDeepStrictEqual(of(one.after), of(other.after));
    const where = `step ${nth + 1} (${one.command.do})`;
    if (!isDeepStrictEqual(one.outcome, other.outcome)) return `${where}: the answer`;
    const touched = [...one.after.touched, ...other.after.touched];
    if (touched.some((index) => differs(({ tablets }) => at(tablets, index)))) return `${where}: replicas`;
    const view = views.find((name) => differs((seen) => seen[name]));
    if (view !== undefined) return `${where}: ${view}`;
  }
  return undefined;
}
