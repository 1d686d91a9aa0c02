import { endOf } from '../../../model/replication/choices/destinations.ts';
import { laggingReplicas } from '../../../model/replication/choices/lagging.ts';
import { healthyReplicas, sourcesFor } from '../../../model/replication/choices/sources.ts';
import { slotOf } from '../../../model/replication/decisions/slots.ts';
import type { Draft } from '../../../model/replication/draft.ts';
import { type Found, knownCluster } from '../../../model/replication/recorded.ts';
import type { Replica } from '../../../model/replication/state.ts';
import { PATH_BUSY } from '../../../model/replication/tasks.ts';
import { isFree, slotKey, takeSlotOf } from '../../../model/slots/slots.ts';
import { type Fitting, flag, listOf, orNull, record, words } from '../../../model/util/schema.ts';
import { compareFields, firstDisagreement, sameDraws, sameSet } from './compare.ts';
import type { Decisions } from './decisions.ts';
import { type RowResult, recordingFormat } from './format.ts';
import { keptOf, replicaOf, replicaProperties, slotsOf, tabletBytes } from './recordedCluster.ts';
import { integer, partialRecord } from './schema.ts';

const schema = record({
  case: integer,
  visible_version: integer,
  // Without free slots the scheduler knows none of the backend.
  backends: listOf(record({ be_id: integer, alive: flag, decommissioned: flag, free_slots: orNull(integer) })),
  replicas: listOf(
    record({ ...replicaProperties, last_success_version: integer, need_further_repair: flag, path_hash: integer }),
  ),
  healthy_replicas: listOf(integer),
  healthy_replicas_incl_decommission: listOf(integer),
  dest_for_version_incomplete: partialRecord({ dest_be: integer, need_further_repair: flag, error: words }),
  src_after_dest_possible_be: listOf(integer),
  src_error: orNull(words),
  clone_timeout_ms: integer,
});
type ChoiceRow = Fitting<typeof schema>;
type Choice = ChoiceRow['dest_for_version_incomplete'];

/** R07, R10, R28, R29: which replica is repaired in place, from which it may be copied, and how long that may take. */
export const chooseReplica = recordingFormat(
  'choose_replica',
  'the replicas of a tablet with their free slots, and which of them a repair in place chose',
  schema,
  (row, decisions) => firstDisagreement(checks(row, decisions)),
);

function* checks(row: ChoiceRow, decisions: Decisions): Generator<RowResult> {
  const where = `case ${row.case}`;
  const { visible_version: visible } = row;
  const { rules, profile } = decisions;
  const { draft, tablet } = modelOf(row, decisions);
  const healthy = healthyReplicas(draft, tablet, visible);
  yield sameSet(`${where}, healthy or leaving`, row.healthy_replicas_incl_decommission, healthy.map(idOf));
  const staying = healthy.filter(({ state }) => state !== 'DECOMMISSION');
  yield sameSet(`${where}, healthy`, row.healthy_replicas, staying.map(idOf));
  const [lagging] = laggingReplicas(draft, tablet, visible);
  const destination = destinationOf(draft, lagging);
  yield compareFields(`${where}, destination`, { ...row.dest_for_version_incomplete }, { ...destination });
  if (lagging !== undefined && destination.dest_be !== undefined) takeSlotOf(draft, 'REPAIR', endOf(lagging));
  yield sameSources(`${where}, source`, row, sourcesFor(draft, tablet, visible, -1));
  const timeoutMs = rules.timeoutMs(tabletBytes(row.replicas), profile.cloneTimeoutMinMs, profile.cloneTimeoutMaxMs);
  yield compareFields(where, { clone_timeout_ms: row.clone_timeout_ms }, { clone_timeout_ms: timeoutMs });
}

function idOf({ id }: Replica): number {
  return id;
}

/** The replica is singled out before slots are looked at, so that one whose path has none is an error. */
function destinationOf(draft: Draft, lagging: Replica | undefined): Choice {
  if (lagging === undefined || slotOf(draft.state.slots, slotKey(lagging)) === undefined)
    return { error: 'UNRECOVERABLE' };
  if (!isFree(draft, lagging, 'REPAIR')) return { error: 'SCHEDULE_RETRY' };
  return { dest_be: lagging.backendId, need_further_repair: lagging.furtherRepairUntilMs >= 0 };
}

/** Several draws were recorded; all of them have to be possible. */
function sameSources(where: string, row: ChoiceRow, sources: readonly Replica[] | string): RowResult {
  const isRefused = typeof sources === 'string';
  const error = isRefused ? (sources === PATH_BUSY ? 'SCHEDULE_RETRY' : 'UNRECOVERABLE') : null;
  return firstDisagreement([
    compareFields(where, { error: row.src_error }, { error }),
    sameDraws(where, row.src_after_dest_possible_be, isRefused ? [] : sources.map(({ backendId }) => backendId)),
  ]);
}

/** Each backend has one path, which is named by the replica there; -1: its name is not known. */
function modelOf({ backends, replicas }: ChoiceRow, { rules, profile }: Decisions): Found {
  const slots = keptOf(replicas).flatMap(({ be_id, path_hash }) => {
    const free = backends.find((backend) => backend.be_id === be_id)?.free_slots ?? null;
    return free === null || path_hash === -1 ? [] : [slotsOf(be_id, String(path_hash), free)];
  });
  return knownCluster(rules, profile, {
    backends: backends.map(({ be_id: id, alive, decommissioned }) => ({ id, alive, decommissioned })),
    replicas: keptOf(replicas).map((replica) => ({
      ...replicaOf(replica),
      lastSuccessVersion: replica.last_success_version,
      furtherRepairUntilMs: replica.need_further_repair ? 1 : -1,
      pathHash: String(replica.path_hash),
    })),
    state: { slots: new Map(slots) },
  });
}
