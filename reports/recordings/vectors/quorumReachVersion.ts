import { hasPublished } from '../../../model/replication/decisions/versions.ts';
import { type Fitting, flag, listOf, record } from '../../../model/util/schema.ts';
import { compareFields, firstDisagreement } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { replicaState } from './recordedCluster.ts';
import { integer } from './schema.ts';

const schema = record({
  case: integer,
  version: integer,
  quorum: integer,
  replicas: listOf(record({ replica_id: integer, version: integer, state: replicaState, bad: flag })),
  reached: flag,
  quorum_version: integer,
});
type QuorumVersionRow = Fitting<typeof schema>;

/** R02, R03: whether a version has reached the write quorum, on which replicas, and at which version a quorum is. */
export const quorumReachVersion = recordingFormat(
  'quorum_reach_version',
  'the replicas of a tablet, a version and a quorum, and how far the version has come',
  schema,
  (row, decisions) => firstDisagreement(checks(row, decisions)),
);

function* checks(row: QuorumVersionRow, { rules }: Decisions): Generator<RowResult> {
  const where = `case ${row.case}`;
  const { replicas, version, quorum } = row;
  const isReached = (acknowledged: number): boolean => rules.loadSucceeds([{ acknowledged, quorum }]);
  const published = replicas.filter((replica) => hasPublished(replica, version));
  yield compareFields(where, { reached: row.reached }, { reached: isReached(published.length) });
  // Where several versions have a quorum, either may have been recorded. -1: none has.
  const usable = replicas.filter(({ bad, state }) => !bad && state === 'NORMAL').map((replica) => replica.version);
  const found = usable.filter((candidate) => isReached(usable.filter((other) => other === candidate).length));
  const allowed = found.length === 0 ? [-1] : found;
  const actual = allowed.find((candidate) => candidate === row.quorum_version) ?? allowed[0];
  yield compareFields(where, { quorum_version: row.quorum_version }, { quorum_version: actual });
}
