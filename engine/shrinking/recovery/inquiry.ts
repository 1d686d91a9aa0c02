import type { Profile } from '../../../model/profile.ts';
import type { Command, CommandKind, Scenario } from '../../../model/scenario.ts';
import type { Property } from '../../../properties/questions/index.ts';

/** Something that is still wrong when the faults have long ended. */
export interface Damage {
  /** The same for two systems that suffer alike, wherever each has put its replicas: `t1 queries`. */
  readonly key: string;
  readonly text: string;
  /** Something that was acknowledged is nowhere in the cluster. */
  readonly isLoss?: boolean;
  /** It takes the answer to a read of one replica for what that replica holds. */
  readonly restsOnReplicaReads?: boolean;
  /** The scenario has destroyed every copy of the tablet, or of a tablet of the table. */
  readonly isInevitable?: boolean;
}

/** Is told what a run has left behind, once its last question was answered. */
export type Tell = (symptoms: readonly Damage[]) => void;

/** How one kind of cluster is given the chance to recover, and is then examined. */
export interface Inquiry {
  /** The kinds of commands among its loads and reads. */
  readonly questions: readonly CommandKind[];
  /** How long a correct system needs to recover. */
  recoveryMs(profile: Profile): number;
  /** Ends whatever the scenario may have left in force. A command that finds nothing to end is refused, which does no harm. */
  endsOfFaults(scenario: Scenario): readonly Command[];
  /** One load into each table, named by `label`. */
  loads(scenario: Scenario, label: () => string): readonly Command[];
  reads(scenario: Scenario): readonly Command[];
  /** Follows a run whose last wait is the command `waited`, and whose questions end with the command `last`. */
  examiner(waited: number, last: number, tell: Tell): Property;
}

/** What an examiner says of itself. It is a property only to be given the history of the run, and accuses nobody. */
export const examining = {
  id: 'harm',
  title: 'harm',
  clauses: [],
  level: 'should',
  needs: [],
  form: 'eventually',
} as const;
