import { TargetError } from '../../../adapters/adapter.ts';
import { lawsOf } from '../../../engine/campaign/jobs.ts';
import { findingKey } from '../../../engine/index.ts';
import type { Counterexample } from '../../../engine/running/findings.ts';
import { judgeLaw } from '../../../engine/running/laws.ts';
import { tolerate } from '../../../engine/tolerating/tolerate.ts';
import { essenceOf, type LawProperty } from '../../../properties/questions/index.ts';
import { isAmong } from '../examining/promises.ts';
import type { Build } from '../traces/build.ts';
import type { Both, StepFailure, Symptom } from '../types.ts';

/** How often each law is asked. It depends on no option, so a recorded base was asked the same. */
const QUESTIONS = 30;

/** A law that a build breaks, with its questions unless it comes from a recording. */
export type BrokenLaw = StepFailure & Pick<Symptom, 'law'>;

/** The laws that a build breaks; undefined if it answers none. */
export async function brokenLaws(build: Build, seed: number): Promise<BrokenLaw[] | undefined> {
  if (!build.adapter.capabilities.has('laws')) return undefined;
  const found: Counterexample[] = [];
  for (const law of lawsOf(build)) {
    const own = await counterexamplesOf(build, law, seed);
    found.push(...own);
    for (const essence of own.length === 0 ? [] : essenceOf(law))
      found.push(...(await counterexamplesOf(build, essence, seed)));
  }
  return found
    .filter((law) => tolerate(build, law) === undefined)
    .map((law) => ({ property: law.property, kind: law.kind, message: law.message, index: -1, law }));
}

async function counterexamplesOf(
  { adapter, profile }: Build,
  law: LawProperty,
  seed: number,
): Promise<Counterexample[]> {
  const { counterexample, interrupted } = await judgeLaw(law, adapter, profile, seed, QUESTIONS);
  if (interrupted !== undefined) throw new TargetError('nonsense', `${adapter.target}: ${interrupted.message}`);
  return counterexample === undefined ? [] : [counterexample];
}

/** The laws that only one build breaks. */
export function lawSymptoms({ base, target }: Both<readonly BrokenLaw[] | undefined>): Symptom[] {
  if (base === undefined || target === undefined) return [];
  const symptom =
    (how: 'breaks' | 'fixes') =>
    ({ law, ...promise }: BrokenLaw): Symptom => ({
      ...{ kind: `law ${findingKey(promise)}`, run: 0, aspects: [], breaks: [], fixes: [] },
      ...{ [how]: [promise], ...(law && { law }) },
    });
  return [
    ...target.filter((each) => !isAmong(base, each)).map(symptom('breaks')),
    ...base.filter((each) => !isAmong(target, each)).map(symptom('fixes')),
  ];
}
