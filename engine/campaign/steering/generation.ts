import type { Profile } from '../../../model/profile.ts';
import type { Property } from '../../../properties/questions/index.ts';
import type { ScenarioOptions } from '../../shrinking/arbitrary.ts';
import { type Chooser, coverageFirst } from './coverageFirst.ts';
import type { Steering } from './steering.ts';

/** All that the scenarios after the opening runs of a campaign depend on. */
export interface Generation {
  readonly options: ScenarioOptions;
  readonly seed: number;
  readonly runs: number;
  /** The profile that the target behaves by, if it is not the promised one. */
  readonly behaviour: Profile | undefined;
}

/**
 * Chooses the scenarios of a campaign.
 *
 * @param sought the properties that the opening runs are to exercise.
 * @param sample steers the later random walks.
 */
export function chooserOf(
  { options, seed, runs, behaviour }: Generation,
  sought: readonly Property[],
  sample?: Steering,
): Chooser {
  return coverageFirst(options, sought, seed, behaviour, runs, sample && ((draw) => sample.choose(draw)));
}
