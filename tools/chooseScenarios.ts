import { choose, isTelling, type ScenarioTrial, trialsOn } from '../extensions/systems/testing/generated/choice.ts';
import { stores } from '../extensions/systems/testing/generated/store.ts';
import { sample } from '../properties/fastCheck.ts';

/*
 * Prints the two lists of `extensions/systems/stores/onRequest.ts`: the extra scenarios that catch hardly a generated flaw
 * beyond those which the rest of a run catches. A thousand stores take about ten processor minutes.
 * Run: npx tsx tools/chooseScenarios.ts SEED STORES
 */

/** A scenario stays if it adds one in so many flaws. */
const ONE_IN = 500;

const [seed = 1, numRuns = 2400] = process.argv.slice(2).map(Number);
const drawn = sample(stores, { seed, numRuns, unbiased: true });

for (const lacksDiskFaults of [false, true]) {
  const trials: (readonly ScenarioTrial[])[] = [];
  for (const [nth, store] of drawn.entries())
    if (isTelling(store) && store.design.lacksDiskFaults === lacksDiskFaults)
      trials.push(await trialsOn(store, seed + nth + 1));
  const chosen = choose(trials).filter(({ flaws }) => flaws >= trials.length / ONE_IN);
  const names = new Set(trials.flat().map(({ name }) => name));
  for (const { name } of chosen) names.delete(name);
  console.log(`\n${trials.length} flawed stores ${lacksDiskFaults ? 'without' : 'with'} faults of disks`);
  for (const { name, flaws } of chosen) console.log(`  needed for ${flaws}: ${name}`);
  for (const name of [...names].sort()) console.log(`  on request: ${name}`);
}
