import * as fc from 'fast-check';
import { type SoundVariant, variedAdapter } from '../../adapters/variants/catalog.ts';
import type { Profile } from '../../model/profile.ts';
import { sample } from '../../properties/fastCheck.ts';
import type { Property, Suite } from '../../properties/questions/index.ts';
import { baseSuitesOf } from '../../properties/subjects.ts';
import { runCampaign } from '../runCampaign.ts';
import type { Counterexample } from '../running/findings.ts';

/** How sound variants are judged. */
export interface Varying {
  readonly properties: readonly Property[];
  readonly suites: readonly Suite[];
  readonly profile: Profile;
  readonly seed: number;
  /** Scenarios for each variant and each combination. */
  readonly runs: number;
  readonly length: number;
  readonly shrinkExecutions: number;
}

/** A variant, or several at once, and the properties that accuse it: there must be none. */
export interface SoundnessResult {
  readonly names: readonly string[];
  readonly accusations: readonly Counterexample[];
}

/** Every variant by itself, and then so many random combinations of them. */
export function groupsOf(
  variants: readonly SoundVariant[],
  combinations: number,
  seed: number,
): readonly (readonly SoundVariant[])[] {
  const alone = variants.map((variant) => [variant]);
  if (variants.length < 2 || combinations === 0) return alone;
  const several = fc.subarray([...variants], { minLength: 2, maxLength: Math.min(12, variants.length) });
  return [...alone, ...sample(several, { seed, numRuns: combinations })];
}

/** Judges the reference with all of these variants at once. */
export async function judgeGroup(options: Varying, group: readonly SoundVariant[]): Promise<SoundnessResult> {
  const { profile, seed, runs, length, shrinkExecutions } = options;
  const suites = suitesFor(group, baseSuitesOf(options.suites));
  // Laws ask for the documents' own numbers, which a variant may have others of.
  const properties = options.properties.filter(({ form, suite }) => form !== 'law' && suites.includes(suite));
  const adapter = variedAdapter(profile, group);
  const campaign = {
    adapter,
    profile: adapter.inForce ?? profile,
    seed: seedOf(group, seed),
    runs,
    length,
    shrinkExecutions,
    suites,
    properties,
  };
  const { counterexamples, setAside = [] } = await runCampaign({
    ...campaign,
    timeLimitMs: undefined,
    coverageFirst: false,
  });
  // A note about a convention that no variant departs from is as wrong as any other finding.
  const isForeseen = ({ property, basis }: Counterexample): boolean =>
    basis?.is === 'convention' && group.some(({ differs }) => differs?.includes(property));
  const accusations = [...counterexamples, ...setAside].filter((each) => !isForeseen(each));
  return { names: group.map(({ name }) => name), accusations };
}

/** Each group gets scenarios of its own, and the same ones when it is asked for alone. */
function seedOf(group: readonly SoundVariant[], seed: number): number {
  return fc.hash(`${seed} ${group.map(({ name }) => name).join()}`) >>> 1;
}

/** A variant of snapshots shows in clusters with shared data only, and others only in those without. */
function suitesFor(group: readonly SoundVariant[], suites: readonly Suite[]): readonly Suite[] {
  const clauses = group.flatMap((variant) => variant.clauses);
  return suites.filter((suite) => {
    const letter = suite === 'snapshot' || suite === 'restore' ? 'S' : 'R';
    return clauses.some((clause) => clause.startsWith(letter));
  });
}
