import type { Adapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { Property, Suite } from '../../properties/questions/index.ts';
import type { SteppingWithSources } from '../scenarios/walking/plan.ts';
import type { KnownDeviation } from './deviation.ts';

/** As much of a campaign as can be known without its target at hand: enough to cut it into jobs, and to give the verdict. */
export interface Campaign {
  readonly adapter: Pick<Adapter, 'target' | 'capabilities' | 'followsTiming'> & {
    readonly stepping?: SteppingWithSources;
  };
  /** A built-in profile gets the numbers that the adapter says are in force under it. */
  readonly profile: Profile;
  readonly suites: readonly Suite[];
  readonly properties: readonly Property[];
  /** The properties that were asked for by name. Each must be checked, even if its subject could do without it. */
  readonly only?: readonly string[] | undefined;
  readonly seed: number;
  /** How many scenarios. */
  readonly runs: number;
  /** The known deviations that hold for the target. Each occurrence of a failure is held against them. */
  readonly known?: readonly KnownDeviation[] | undefined;
  /** Whether the conventions of StarRocks bind the target. Otherwise they do so only where StarRocks itself is judged. */
  readonly conventions?: boolean | undefined;
}
