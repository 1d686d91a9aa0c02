import type { SyncAdapter } from '../../adapters/adapter.ts';
import { memoryAdapter } from '../../adapters/memory.ts';
import type { Mutant } from '../../adapters/mutants/catalog.ts';
import { fewerKinds, newJudge, runSync } from '../../engine/index.ts';
import type { Fixture } from '../../fixtures/documents.ts';
import { withDesign } from '../../model/design.ts';
import type { Profile } from '../../model/profile.ts';
import type { Scenario } from '../../model/scenario.ts';
import { properties } from '../../properties/catalog.ts';

/** The recorded case of a mutant with as few and as common kinds of commands as show the same failures. */
export function leastDemanding(fixture: Fixture, mutant: Mutant, named: Profile): Fixture {
  const profile = withDesign(named, fixture.scenario.design);
  const own = properties.filter(({ id }) => fixture.properties.includes(id));
  const failuresOf = (adapter: SyncAdapter, scenario: Scenario): string => {
    const judge = newJudge(own, profile);
    runSync(adapter, scenario, judge);
    return judge.failures.map(({ property, kind }) => `${property} ${kind}`).join();
  };
  const [faulty, reference] = [memoryAdapter(profile, mutant), memoryAdapter(profile)];
  const shown = failuresOf(faulty, fixture.scenario);
  const scenario = [...fewerKinds(fixture.scenario)].find(
    (each) => failuresOf(faulty, each) === shown && failuresOf(reference, each) === '',
  );
  return scenario === undefined || shown === '' ? fixture : leastDemanding({ ...fixture, scenario }, mutant, profile);
}
