import type * as fc from 'fast-check';
import type { Adapter, SyncAdapter } from '../../adapters/adapter.ts';
import type { Profile } from '../../model/profile.ts';
import type { OwnCommand, Scenario } from '../../model/scenario.ts';
import type { Property } from '../../properties/questions/index.ts';
import type { ScenarioFinding } from '../running/findings.ts';
import type { KnownDeviation } from '../tolerating/deviation.ts';

/** What shrinking may cost and whom it tells. */
export interface MinimizeOptions {
  readonly adapter: Adapter;
  readonly profile: Profile;
  readonly properties: readonly Property[];
  /** A failure that these do not excuse is not shrunk into one that they do. */
  readonly known?: readonly KnownDeviation[] | undefined;
  readonly executions: number;
  /** When it must be over, as `performance.now()` counts; never when absent. */
  readonly endMs?: number;
  /** The reference, which sorts out what need not be tried where time passes by itself. */
  readonly reference?: SyncAdapter;
  /** Whether a candidate shows nothing about the target, because a sound system fails in it as well. */
  readonly isFalseAlarm?: (candidate: Scenario) => boolean;
  readonly ownCommands?: fc.Arbitrary<OwnCommand> | undefined;
  /** Shrinking ends as soon as the scenario has no more commands than this. */
  readonly shortEnough?: number;
  /** Shrinking also ends when the scenario is short already, and many candidates in a row have been in vain. */
  readonly isHasty?: boolean;
  /** Whether another failure is known that takes fewer commands. To a hasty search, any length is short enough then. */
  readonly hasShorter?: (length: number) => boolean;
  /** Whether to leave out the trace and the timeline, which cost hundreds of executions. */
  readonly isUntold?: boolean;
  /** Told of every better scenario. */
  readonly onBetter?: (scenario: Scenario) => void;
  /** Told of failures of other kinds that candidates show. */
  readonly onOther?: (found: ScenarioFinding) => void;
}
