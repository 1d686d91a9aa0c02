import type { Cited } from '../clauses.ts';
import { type RestoreRules, referenceRestoreRules } from '../restore/rules.ts';
import { type RetentionRules, referenceRetentionRules } from '../retention/rules.ts';
import { type DataRules, referenceDataRules } from './dataRules.ts';
import { type EditionRules, referenceEditionRules } from './editionRules.ts';
import { referenceSnapshotFaultPoints, type SnapshotFaultPoints } from './faultPoints.ts';
import { type JobRules, referenceJobRules } from './jobRules.ts';
import { referenceShownRules, type ShownRules } from './shownRules.ts';
import { referenceSwitchRules, type SwitchRules } from './switchRules.ts';

/** What the snapshot document decides, one function each. The state machine asks them as `rules.name(...)`. */
export interface SnapshotDecisions
  extends SwitchRules,
    JobRules,
    RetentionRules,
    ShownRules,
    DataRules,
    RestoreRules,
    EditionRules {}

/** Everything that a system can do otherwise, one function each. A mutant is this record with one function replaced. */
export interface SnapshotRules extends SnapshotDecisions, SnapshotFaultPoints {}

/** The documents' own decisions, and where the profile says so those of a release. */
export const referenceSnapshotRules: Cited<SnapshotRules> = {
  ...referenceSwitchRules,
  ...referenceJobRules,
  ...referenceRetentionRules,
  ...referenceShownRules,
  ...referenceDataRules,
  ...referenceRestoreRules,
  ...referenceEditionRules,
  ...referenceSnapshotFaultPoints,
};
