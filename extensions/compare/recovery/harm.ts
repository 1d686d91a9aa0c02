import type { Scenario } from '../../../model/scenario.ts';
import type { Build } from '../traces/build.ts';
import type { Pair } from '../traces/pair.ts';
import { type Consequence, comparedPromises, type StepFailure } from '../types.ts';
import { consequencesFor } from './consequences.ts';
import { acceptedOnlyIn } from './damage.ts';
import type { Recovery } from './recovery.ts';

/**
 * What only the target has not recovered from. Nothing, if the base is left with other damage, since a fix may trade one for another; or
 * if the base has refused a command that the target took, since it then had less to recover from.
 */
export function harmIn(recovery: Omit<Recovery, 'seconds'>): Consequence[] {
  const isSpared = acceptedOnlyIn(recovery.target.looks, recovery.base.looks).length > 0;
  return isSpared || consequencesFor('base', recovery).length > 0 ? [] : consequencesFor('target', recovery);
}

/** Such damage after a scenario, as a broken promise. */
export function brokenBy({ harm, text }: Consequence, { commands }: Scenario): StepFailure {
  return {
    property: comparedPromises.harm.id,
    kind: `lasting harm: ${harm}`,
    message: text,
    index: commands.length - 1,
  };
}

/** Whether a scenario sets a switch that only the target reads. To stop some work may be just what that switch is for. */
export function hasNewSwitch({ base, target }: Pair, { commands }: Scenario): boolean {
  const reads = ({ adapter }: Build, item: string): boolean =>
    adapter.stepping?.switches?.some(({ name }) => name === item) === true;
  return commands.some((each) => each.do === 'setConfig' && reads(target, each.name) && !reads(base, each.name));
}
