import type { Capability } from '../../../adapters/adapter.ts';
import { type BaseSuite, type Suite, suiteNames, suites } from '../../../properties/questions/index.ts';
import { baseSuitesOf } from '../../../properties/subjects.ts';
import { oneOf, type Random } from '../random.ts';
import type { WalkOptions } from './plan.ts';

/** Suites whose scenarios happen on a shared-data cluster. */
export type SharedDataSuite = 'snapshot' | 'restore';

/** Whether scenarios of the suite happen on a shared-data cluster. */
export function isSharedDataSuite(suite: Suite): suite is SharedDataSuite | 'retention' {
  return suite === 'snapshot' || suite === 'restore' || suite === 'retention';
}

/**
 * The suite that a scenario is mostly about.
 *
 * @param names suites with commas between, as a scenario has them.
 * @param capabilities what the target can do; without snapshots it has no shared-data clusters.
 * @throws RangeError when a suite is unknown, or when there is none for such a target.
 */
export function drawSuite(names: string, capabilities: ReadonlySet<Capability>, random: Random): BaseSuite {
  const able = drawableSuites(baseSuitesOf(names.split(',').map(suiteNamed)), capabilities);
  const [first] = able;
  if (first === undefined) throw new RangeError(`the target can do nothing of what ${names} is about`);
  return able.length === 1 ? first : oneOf(random, able);
}

/** Those of these suites of which scenarios can happen on a target that can do so much. */
export function drawableSuites<Name extends Suite>(
  wanted: readonly Name[],
  capabilities: ReadonlySet<Capability>,
): readonly Name[] {
  return wanted.filter((suite) => indispensableFor(suite).every((capability) => capabilities.has(capability)));
}

/** Those of the judged suites of which scenarios can happen on the target, in the order of the catalog. */
export function suitesOf({ suite, capabilities }: WalkOptions): readonly BaseSuite[] {
  return drawableSuites(
    suites.filter((each) => suite.split(',').includes(each)),
    capabilities,
  );
}

/** Without these nothing of the suite can happen. */
function indispensableFor(suite: Suite): readonly Capability[] {
  if (suite === 'restore') return ['enableSnapshots', 'restore'];
  return isSharedDataSuite(suite) ? ['enableSnapshots'] : ['createTable'];
}

function suiteNamed(name: string): Suite {
  const suite = suiteNames.find((candidate) => candidate === name);
  if (suite !== undefined) return suite;
  throw new RangeError(`no scenarios can be drawn for the suite '${name}'; there are: ${suiteNames.join(', ')}`);
}
