import { basename } from 'node:path';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Mutant } from '../../adapters/mutants/catalog.ts';
import type { MutantReport } from '../../engine/selfCheck/mutation.ts';
import { corpus } from '../../fixtures/corpus.ts';
import { type Fixture, type LawCase, profileNameOf } from '../../fixtures/documents.ts';
import { replayableIn } from '../../fixtures/read.ts';
import { replayAny } from '../../fixtures/replay.ts';
import { jsonText } from '../../fixtures/write.ts';
import { withDesign } from '../../model/design.ts';
import { propertiesOf } from '../../properties/catalog.ts';
import { leastDemanding } from '../../reports/expectations/demands.ts';
import { mutantCase } from '../../reports/mutantCase.ts';
import type { Io } from '../context.ts';
import { type PlantOptions, plant, suitesFor } from '../plantedFaults.ts';

/** The case of a planted fault. */
export interface FaultCase {
  readonly mutant: string;
  readonly document: Fixture | LawCase;
}

/** A planted fault without a case. */
export interface Missing {
  readonly mutant: string;
  readonly reason: string;
}

/**
 * For each planted fault the shortest case found that tells it from the reference.
 *
 * @param searches whether to search anew where the kit comes with a case for this profile.
 */
export async function faultCases(
  chosen: readonly Mutant[],
  searches: boolean,
  options: PlantOptions,
  io: Io,
): Promise<readonly (FaultCase | Missing)[]> {
  const shipped = searches ? new Map<string, Fixture | LawCase>() : shippedCases(options.profile.name);
  const report = await plant(
    chosen.filter(({ name }) => !shipped.has(name)),
    options,
    io,
  );
  const cases: (FaultCase | Missing)[] = [];
  for (const mutant of chosen) {
    const kept = shipped.get(mutant.name);
    const document = kept?.kind === 'tabletproof-fixture' ? leastDemanding(kept, mutant, options.profile) : kept;
    cases.push(document === undefined ? await foundCase(mutant, report, options) : { mutant: mutant.name, document });
  }
  return cases;
}

function shippedCases(profile: string): ReadonlyMap<string, Fixture | LawCase> {
  return new Map(
    corpus()
      .filter(({ replayable }) => profileNameOf(replayable) === profile)
      .map(({ path, replayable }) => [
        basename(path, '.json'),
        replayable.form === 'law' ? replayable.law : replayable.fixture,
      ]),
  );
}

async function foundCase(
  mutant: Mutant,
  report: MutantReport,
  { profile: given, suite }: PlantOptions,
): Promise<FaultCase | Missing> {
  const { name } = mutant;
  const profile = withDesign(given, mutant.design);
  const counterexample = report.mutants.find((result) => result.name === name)?.counterexample;
  if (counterexample === undefined) return { mutant: name, reason: 'no property has caught it; try more --runs' };
  const judged = {
    target: `memory:${name}`,
    profile: profile.name,
    ...(profile.design && { design: profile.design }),
    properties: propertiesOf(suitesFor([mutant], suite)),
  };
  const document = mutantCase(mutant, counterexample, judged);
  // A case that says nothing about the reference would never notice that a repaired system breaks again.
  const replayable = replayableIn(JSON.parse(jsonText(document)), name);
  const { verdict } = await replayAny(replayable, memoryAdapter(profile), judged.properties, profile);
  return verdict === 'pass'
    ? { mutant: name, document }
    : { mutant: name, reason: `the case must pass on the reference, but its verdict there is ${verdict}` };
}
