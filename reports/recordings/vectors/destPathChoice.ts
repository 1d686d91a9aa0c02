import { destinationsFor } from '../../../model/replication/choices/destinations.ts';
import { mixScore } from '../../../model/replication/decisions/clusterLoad.ts';
import type { Draft } from '../../../model/replication/draft.ts';
import { PATH_BUSY } from '../../../model/replication/tasks.ts';
import { type Fitting, flag, listOf, record, words } from '../../../model/util/schema.ts';
import { compareFields, type Fields, firstDisagreement } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { medium, modelOf, recordedHost, recordedReplica, requiredLocation, tabletBytes } from './recordedCluster.ts';
import { double, integer, partialRecord, tabletStatus } from './schema.ts';

const schema = record({
  case: integer,
  tablet_medium: medium,
  status: tabletStatus,
  strict_medium_check: flag,
  required_location: requiredLocation,
  backends: listOf(recordedHost),
  replicas: listOf(recordedReplica),
  be_order: listOf(record({ be_id: integer, mix_score: double })),
  result: partialRecord({ be_id: integer, path_hash: integer, medium, error: words }),
});
type DestinationRow = Fitting<typeof schema>;

/** R08, R24, R25, R29: on which path of which backend a new replica is made. */
export const destPathChoice = recordingFormat(
  'dest_path_choice',
  'a cluster and the replicas of a tablet, and where a new replica of it was to go',
  schema,
  (row, decisions) => firstDisagreement(checks(row, decisions)),
);

function* checks(row: DestinationRow, decisions: Decisions): Generator<RowResult> {
  const { draft, tablet } = modelOf(decisions, row);
  yield sameScores(row, draft);
  draft.state.config = { ...draft.state.config, strictMedium: row.strict_medium_check };
  const found = destinationsFor(draft, tablet, row.status, tabletBytes(row.replicas));
  // Backends with equal scores may come in either order.
  const path =
    typeof found === 'string' ? undefined : (found.find((other) => other.backendId === row.result.be_id) ?? found[0]);
  const actual: Fields =
    path === undefined
      ? { error: found === PATH_BUSY ? 'SCHEDULE_RETRY' : 'UNRECOVERABLE' }
      : { be_id: path.backendId, path_hash: Number(path.pathHash), medium: path.medium };
  yield compareFields(`case ${row.case}`, { ...row.result }, actual);
}

function sameScores(row: DestinationRow, { state }: Draft): RowResult {
  const expected = Object.fromEntries(row.be_order.map(({ be_id, mix_score }) => [be_id, Number(mix_score)]));
  const actual = Object.fromEntries(row.be_order.map(({ be_id }) => [be_id, mixScore(state.statistics.load, be_id)]));
  return compareFields(`case ${row.case}, mixed scores`, expected, actual);
}
