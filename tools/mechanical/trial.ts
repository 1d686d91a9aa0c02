import { isDeepStrictEqual } from 'node:util';
import type { Observation, SyncAdapter } from '../../adapters/adapter.ts';
import { campaignDefaults, type FailureKind, type Judge, judgeLaw, newJudge } from '../../engine/index.ts';
import { scenariosOnReference } from '../../engine/selfCheck/mutation.ts';
import type { Profile } from '../../model/profile.ts';
import type { Command, Outcome, Scenario } from '../../model/scenario.ts';
import { at } from '../../model/util/vector.ts';
import { properties } from '../../properties/catalog.ts';
import {
  basisOf,
  essenceOf,
  isConventional,
  type LawProperty,
  type Property,
  suites,
} from '../../properties/questions/index.ts';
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
    /** The MUSTs that have something to judge there. */
    readonly musts: readonly string[];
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
  const campaign = { ...campaignDefaults, profile };
  const scenarioOf = scenariosOnReference(campaign, { suite: suites.join() }, judged, campaign.runs);
  const runs = Array.from({ length: count }, (_, nth) => {
    const scenario = scenarioOf(nth + 1);
    const steps = play(adapter, scenario);
    return { scenario, steps, felt: model.probe.takeFelt(), musts: mustsOf(judgeOf(steps, profile), profile) };
  });
  return { profile, model, laws, runs };
}

function judgeOf(steps: readonly Seen[], profile: Profile): Judge {
  const judge = newJudge(judged, profile);
  for (const { command, outcome, before, after } of steps) judge.feed(command, outcome, before, after);
  return judge;
}

function mustsOf({ exercised }: Judge, profile: Profile): readonly string[] {
  const binds = (property: Property): boolean => bindsConventions(profile) || !isConventional(property);
  return judged.filter((each, nth) => exercised[nth] !== 0 && each.level === 'must' && binds(each)).map(({ id }) => id);
}

function bindsConventions({ name }: Profile): boolean {
  return name.startsWith('starrocks-');
}

/** Each scenario gets a topology of its own, or the model would answer from the run that it remembers. */
export function adapterOf({ memoryAdapter, probe }: Instrumented, profile: Profile): SyncAdapter {
  const adapter = memoryAdapter(profile);
  return {
    ...adapter,
    open: (topology) => {
      probe.beginStep();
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
  const accuses = (failure: FailureKind): boolean => {
    const isNote =
      basisOf(properties.find(({ id }) => id === failure.property) ?? {}, failure.kind)?.is === 'convention';
    if (isNote) notes.add(failure.property);
    return !isNote || bindsConventions(profile);
  };
  const asked = laws.filter(({ felt }) => felt.has(site));
  for (const law of asked.flatMap((each) => [each.law, ...essenceOf(each.law)])) {
    const { counterexample } = await judgeLaw(law, adapter, profile, campaignDefaults.seed, LAW_SAMPLES);
    if (counterexample !== undefined && accuses(counterexample)) return { is: 'caught', detail: law.id };
  }
  const played = [...runs.entries()].filter(([, { felt }]) => felt.has(site));
  const differences: string[] = [];
  const musts = runs.map((run) => run.musts);
  for (const [nth, { scenario, steps: expected }] of played) {
    const steps = play(adapter, scenario);
    const difference = firstDifference(expected, steps);
    if (difference === undefined) continue;
    differences.push(`run ${nth + 1}, ${difference}`);
    const judge = judgeOf(steps, profile);
    const failure = judge.failures.find(accuses);
    if (failure !== undefined) return { is: 'caught', detail: `${failure.property} in run ${nth + 1}` };
    musts[nth] = mustsOf(judge, profile);
  }
  const exercised = new Set(musts.flat());
  const vacuous = runs.flatMap((run) => run.musts).find((id) => !exercised.has(id));
  if (vacuous !== undefined) return { is: 'caught', detail: `${vacuous} has nothing to check` };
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
    const differing = (name: string, of: (seen: Observation) => unknown): readonly string[] =>
      of(one.before) === of(one.after) && of(other.before) === of(other.after)
        ? []
        : cellsApart(name, of(one.after), of(other.after));
    const touched = [...one.after.touched, ...other.after.touched];
    const cells = [
      ...cellsApart('answer', one.outcome, other.outcome),
      ...touched.flatMap((index) => differing('tablets', ({ tablets }) => at(tablets, index))),
      ...views.flatMap((name) => differing(name, (seen) => seen[name])),
    ];
    if (cells.length > 0) return `step ${nth + 1} (${one.command.do}): ${[...new Set(cells)].slice(0, 8).join(' ')}`;
  }
  return undefined;
}

/** The names of the members in which two values differ, such as `pending.LstVisit`. Lists of different lengths count as a whole. */
function cellsApart(name: string, one: unknown, other: unknown): readonly string[] {
  if (isDeepStrictEqual(one, other)) return [];
  if (Array.isArray(one) && Array.isArray(other))
    return one.length === other.length ? one.flatMap((each, nth) => cellsApart(name, each, other[nth])) : [name];
  const [members, others] = [new Map(membersOf(one)), new Map(membersOf(other))];
  const inner = [...members].flatMap(([key, value]) => cellsApart(`${name}.${key}`, value, others.get(key)));
  return inner.length > 0 && others.size > 0 ? inner : [name];
}

function membersOf(value: unknown): readonly (readonly [string, unknown])[] {
  return typeof value === 'object' && value !== null ? Object.entries(value) : [];
}
