import { type Adapter, lawNames, type SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import { type SoundVariant, variantsUnder, variedAdapter } from '../../adapters/variants/catalog.ts';
import type { Profile } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { memoized } from '../../model/util/memo.ts';
import { basisOf, essenceOf, isRelease, Limits, type Property } from '../../properties/questions/index.ts';
import { newJudge } from '../running/checker/judge.ts';
import { runSync } from '../running/execute.ts';
import type { Counterexample, ScenarioFinding } from '../running/findings.ts';
import { unshrunk } from '../running/findings.ts';
import type { FailureKind } from '../search/finding.ts';
import { findingKey } from '../search/finding.ts';
import type { Campaign } from './terms.ts';

type Checking = Pick<Campaign, 'profile' | 'properties'> & { readonly adapter: Adapter };
type Evidence = Counterexample['evidence'];

/** So many other sets of free decisions the reference is tried with, each with so many decisions a command. */
const OTHER_CHOICES = 4;
const DECISIONS = 16;

/**
 * Tries an accusation on sound systems before it is made: on the reference with other free decisions, and on its variants. If one of
 * them fails alike, the kit is at fault, and the counterexample names that system.
 */
export function checked(options: Checking, counterexample: Counterexample): Counterexample {
  const soundSystem = soundSystemFailing(options, counterexample, counterexample.evidence);
  return soundSystem === undefined ? counterexample : { ...counterexample, soundSystem };
}

/** For each target, the earliest run in which a finding has stood the check. The jobs of a thread share it. */
const earliestUpheld = new WeakMap<Adapter, Map<string, number>>();

/**
 * Checks a failure as soon as it is met, so that a false alarm does not take the place of a true finding of its kind. One that comes
 * after a true finding is never reported, and needs no check.
 */
export function checkedAsMet(options: Checking & Pick<Campaign, 'seed'>, found: ScenarioFinding): ScenarioFinding {
  const upheld = earliestUpheld.get(options.adapter) ?? new Map<string, number>();
  const key = `${options.seed} ${findingKey(found.failure)}`;
  if ((upheld.get(key) ?? Number.POSITIVE_INFINITY) < found.run) return found;
  const { soundSystem } = checked(options, unshrunk(found, options.properties));
  if (soundSystem !== undefined) return { ...found, soundSystem };
  earliestUpheld.set(options.adapter, upheld.set(key, found.run));
  return found;
}

/** Whether any sound system fails in this way, too. */
export function failsOnSoundSystem(options: Checking, finding: FailureKind, scenario: Scenario): boolean {
  return soundSystemFailing(options, finding, { form: 'scenario', scenario, trace: [] }) !== undefined;
}

function soundSystemFailing(options: Checking, finding: FailureKind, evidence: Evidence): string | undefined {
  const property = accuserOf(options, finding);
  if (property === undefined) return undefined;
  const { profile } = options;
  const { kind } = finding;
  const fails = (adapter: SyncAdapter, tried: Evidence): boolean => failsAlike(adapter, profile, property, kind, tried);
  const reference = memoryAdapter(profile);
  if (withOtherChoices(evidence).some((tried) => fails(reference, tried))) return reference.target;
  return variantsFor(profile, property, kind).find((adapter) => fails(adapter, evidence))?.target;
}

/** Whether the reference fails in this way, too, so that shrinking must not go there. */
export function failsOnReference(options: Checking, finding: FailureKind, scenario: Scenario): boolean {
  const property = accuserOf(options, finding);
  const evidence = { form: 'scenario', scenario, trace: [] } as const;
  return (
    property !== undefined &&
    failsAlike(memoryAdapter(options.profile), options.profile, property, finding.kind, evidence)
  );
}

/** The property, if its word is to be checked. One without a basis is the user's own, and may demand what the reference does not do. */
function accuserOf({ adapter, properties }: Checking, finding: FailureKind): Property | undefined {
  const property = properties.find(({ id }) => id === finding.property);
  return adapter.isSound === true || property?.basis === undefined ? undefined : property;
}

/**
 * Variants are sound by the documentation. One that departs from conventions is no witness about any, and a slow one is none
 * where the checker or the timeout of clones is tuned to be faster.
 */
function variantsFor(profile: Profile, property: Property, kind: string): readonly SyncAdapter[] {
  if (isRelease(profile)) return [];
  const isConvention = basisOf(property, kind)?.is === 'convention';
  const page = property.clauses[0]?.[0] ?? '';
  return variantsUnder(profile)
    .filter(({ clauses, differs }) => clauses[0]?.startsWith(page) && !(isConvention && differs !== undefined))
    .filter((variant) => (variant.profile?.schedulerIntervalMs ?? 0) <= Limits.slowestRoundMs(profile))
    .filter((variant) => (variant.profile?.cloneDurationMs ?? 0) < profile.cloneTimeoutMinMs)
    .map(adaptersUnder(profile));
}

/** Making the rules of a variant costs more than running a shrunk scenario on it. */
const adaptersUnder = memoized((profile: Profile) =>
  memoized((variant: SoundVariant) => variedAdapter(profile, [variant])),
);

function withOtherChoices(evidence: Evidence): readonly Evidence[] {
  if (evidence.form === 'law') return [evidence];
  return withOtherDecisions(evidence.scenario).map((scenario) => ({ ...evidence, scenario }));
}

/** The scenario, and the same with other free decisions. */
export function withOtherDecisions(scenario: Scenario): readonly Scenario[] {
  const others = Array.from({ length: OTHER_CHOICES }, (_, way) => {
    const decisions = Array.from({ length: DECISIONS }, (_, nth) => way * (nth + 1));
    return { ...scenario, choices: scenario.commands.map(() => decisions) };
  });
  return [scenario, ...others];
}

function failsAlike(
  adapter: SyncAdapter,
  profile: Profile,
  property: Property,
  kind: string,
  evidence: Evidence,
): boolean {
  const inForce = adapter.inForce ?? profile;
  if (evidence.form === 'scenario') {
    const judge = newJudge([property], inForce);
    runSync(adapter, evidence.scenario, judge);
    return judge.failures.some((failure) => failure.kind === kind);
  }
  if (property.form !== 'law') return false;
  const law = [property, ...essenceOf(property)].findLast((each) => (each.kind ?? 'law broken') === kind);
  // Any other kind is a breakdown of the target, which no sound system has.
  if (law === undefined) return false;
  const calls = evidence.calls.flatMap(({ law, args }) =>
    lawNames.filter((name) => name === law).map((name) => ({ law: name, args })),
  );
  const answers = calls.map((call) => adapter.law(call));
  // The questions hold the numbers of the target, whatever the sound system has declared.
  return law.judge(calls, answers, profile) !== undefined;
}
