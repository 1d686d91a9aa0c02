import type { BackendFacts, ReplicaFacts, TabletFacts } from '../../../model/replication/decisions/health.ts';
import { ensuresReplicaHa } from '../../../model/replication/decisions/location.ts';
import { type Fitting, flag, listOf, mapOf, orNull, record, words } from '../../../model/util/schema.ts';
import { compareFields } from './compare.ts';
import { recordingFormat } from './format.ts';
import { replicaState } from './recordedCluster.ts';
import { integer, priority } from './schema.ts';

const backend = record({
  be_id: integer,
  host: words,
  alive: flag,
  decommissioned: flag,
  down_sec: integer,
  disk_decommissioned: flag,
  location: mapOf(words),
});

const replica = record({
  be_id: integer,
  version: integer,
  last_failed_version: integer,
  last_success_version: integer,
  state: replicaState,
  bad: flag,
  need_further_repair: flag,
});

const schema = record({
  case: integer,
  visible_version: integer,
  replication_num: integer,
  required_location: orNull(mapOf(listOf(words))),
  recover_with_empty_tablet: flag,
  backends: listOf(backend),
  replicas: listOf(replica),
  status: words,
  priority,
  ensure_replica_ha: flag,
});
type HealthRow = Fitting<typeof schema>;

/**
 * R06, R07, R08, R11: the status and the priority of a tablet, and whether its replicas have to lie apart. The columns on
 * colocate tables (`colocate_backend_set`, `colocate_status`) are not judged: those tables have a checker of their own.
 */
export const tabletHealth = recordingFormat(
  'tablet_health',
  'a cluster and the replicas of a tablet, and the health that was assigned to the tablet',
  schema,
  (row, { rules, profile }) => {
    const facts = factsOf(row);
    const { status, priority: urgency } = rules.diagnose(facts, profile);
    const apart = ensuresReplicaHa(facts.replicationNum, facts.requiredLocation, facts.backends);
    return compareFields(
      `case ${row.case}`,
      { status: row.status, priority: row.priority, ensure_replica_ha: row.ensure_replica_ha },
      { status, priority: urgency, ensure_replica_ha: apart },
    );
  },
);

function factsOf(row: HealthRow): TabletFacts {
  const backends = new Map(row.backends.map((recorded) => [recorded.be_id, backendOf(recorded)]));
  const emptied = new Set(row.backends.filter((recorded) => recorded.disk_decommissioned).map(({ be_id }) => be_id));
  return {
    replicationNum: row.replication_num,
    visibleVersion: row.visible_version,
    replicas: row.replicas.map((recorded) =>
      replicaOf(recorded, backends.get(recorded.be_id), emptied.has(recorded.be_id)),
    ),
    backends: [...backends.values()],
    requiredLocation: row.required_location ?? undefined,
    recoverWithEmptyTablet: row.recover_with_empty_tablet,
  };
}

function backendOf(recorded: HealthRow['backends'][number]): BackendFacts {
  const { be_id, host, alive, decommissioned, down_sec, location } = recorded;
  return { id: String(be_id), host, alive, decommissioned, downMs: down_sec * 1_000, location };
}

/** A backend that is not listed was dropped. What is too far behind only the backends know, so it is not recorded. */
function replicaOf(
  recorded: HealthRow['replicas'][number],
  holder: BackendFacts | undefined,
  diskDecommissioned: boolean,
): ReplicaFacts {
  return {
    backend: holder,
    version: recorded.version,
    lastFailedVersion: recorded.last_failed_version,
    lastSuccessVersion: recorded.last_success_version,
    state: recorded.state,
    bad: recorded.bad,
    needFurtherRepair: recorded.need_further_repair,
    tooFarBehind: false,
    diskDecommissioned,
  };
}
