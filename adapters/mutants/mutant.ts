import type { Departures } from '../../model/design.ts';
import type { ProfileName } from '../../model/profile.ts';
import type { Draft } from '../../model/replication/draft.ts';
import type { Effects } from '../../model/replication/faultPoints/effects.ts';
import type { Rules } from '../../model/replication/rules.ts';
import { referenceRules } from '../../model/replication/rules.ts';
import { type RestoreFileRules, referenceRestoreFileRules } from '../../model/restore/file/rules.ts';
import { referenceSnapshotRules, type SnapshotRules } from '../../model/snapshot/rules.ts';
import { withEffects } from '../planted/effects.ts';
import { withSnapshotEffects } from '../planted/snapshots.ts';

/** The model with one planted fault: a wrong decision, the clauses that it breaks, and who must notice. */
export interface Mutant {
  readonly name: string;
  readonly clauses: readonly string[];
  /** Ids of the properties of which at least one must fail. */
  readonly expected: readonly string[];
  /** The id of a core promise that must fail too, in a search of its own. */
  readonly corePromise?: string;
  /** What goes wrong, in one sentence, as it would be told of a real system. */
  readonly story: string;
  /** The profile in which it shows, when that is not every one. */
  readonly profile?: ProfileName;
  /** The design that it declares, when that is not the one of StarRocks. */
  readonly design?: Departures;
  /** Only dense scenarios reach it, so it is given those. */
  readonly isDense?: boolean;
  /** Where a real system had such a fault. */
  readonly source?: string;
  readonly rules: Rules;
  /** The decisions about snapshots, when the fault is among them; the reference's otherwise. */
  readonly snapshotRules?: SnapshotRules;
  /** The decisions about cluster_snapshot.yaml, when the fault is among them; the reference's otherwise. */
  readonly restoreFileRules?: RestoreFileRules;
}

/** Copying an object is a hundred times cheaper than adding members to a copy, and every start makes all mutants. */
const plantable = withEffects({ ...referenceRules });

/** The reference with these decisions or effects replaced. */
export function withFault(fault: Partial<Rules> & Effects<Draft>): Rules {
  return { ...plantable, ...fault };
}

/** The reference with these decisions about snapshots replaced. */
export function withSnapshotFault(fault: Partial<SnapshotRules>): Required<Pick<Mutant, 'rules' | 'snapshotRules'>> {
  return { rules: referenceRules, snapshotRules: withSnapshotEffects({ ...referenceSnapshotRules, ...fault }) };
}

/** The reference with these decisions about cluster_snapshot.yaml replaced. */
export function withRestoreFileFault(
  fault: Partial<RestoreFileRules>,
): Required<Pick<Mutant, 'rules' | 'restoreFileRules'>> {
  return { rules: referenceRules, restoreFileRules: { ...referenceRestoreFileRules, ...fault } };
}
