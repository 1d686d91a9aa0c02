import { redundantReplicas } from '../../../model/replication/choices/redundant.ts';
import type { RedundancyReason } from '../../../model/replication/decisions/redundancyReasons.ts';
import { type Fitting, listOf, orNull, record, words } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { medium, modelOf, recordedHost, recordedReplica, requiredLocation } from './recordedCluster.ts';
import { integer } from './schema.ts';

const schema = record({
  case: integer,
  visible_version: integer,
  replication_num: integer,
  tablet_medium: medium,
  required_location: requiredLocation,
  backends: listOf(recordedHost),
  replicas: listOf(recordedReplica),
  step: words,
  reason: words,
  deleted_be: orNull(integer),
});
type RedundantRow = Fitting<typeof schema>;

/** R11: which replica of a tablet goes first, and why. No replica was remembered from a move. */
export const redundantChoice = recordingFormat(
  'redundant_choice',
  'a cluster and the replicas of a tablet, and which of them was removed as redundant',
  schema,
  compareChoice,
);

/** The steps of the release by the reasons that they go by; only the documents have others. */
const steps: Readonly<Partial<Record<RedundancyReason, string>>> = {
  'backend dropped': 'deleteBackendDropped',
  bad: 'deleteBadReplica',
  'backend unavailable': 'deleteBackendUnavailable',
  'unfinished or leaving': 'deleteCloneOrDecommissionReplica',
  'location mismatch': 'deleteLocationMismatchReplica',
  'duplicate location': 'deleteLocationMismatchReplica',
  'failed version': 'deleteReplicaWithFailedVersion',
  lagging: 'deleteReplicaWithLowerVersion',
  'same host': 'deleteReplicaOnSameHost',
  moved: 'deleteReplicaChosenByRebalancer',
  'high load': 'deleteReplicaOnHighLoadBackend',
};

function compareChoice(row: RedundantRow, decisions: Decisions): RowResult {
  const { draft, tablet } = modelOf(decisions, row);
  const wanted = { replicationNum: row.replication_num, visibleVersion: row.visible_version };
  const { replicas, reason } = redundantReplicas(draft, tablet, wanted, false);
  return compareFields(
    `case ${row.case}`,
    { step: row.step, deleted_be: row.deleted_be },
    { step: reason && steps[reason], deleted_be: replicas[0]?.backendId ?? null },
  );
}
