package tabletproof;

import static tabletproof.Fields.get;
import static tabletproof.Fields.members;

import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;

/** Lists the leader's replicas and loads for replicas/audited.ts. No view shows those in the recycle bin. */
final class Catalog {
    /** An object is as far gone as the farthest of its owners. */
    private enum Place { LIVE, TEMPORARY, RECYCLED, ERASED }

    private static final String ERASURES = "asyncDeleteForPartitions";

    private final List<Object> partitions = new ArrayList<>();
    private final List<Object> loads = new ArrayList<>();
    private final Object bin;

    private Catalog(Object state) throws ReflectiveOperationException {
        bin = get(state, "recycleBin");
        for (Object database : members(state, "localMetastore", "idToDb")) {
            addDatabase(database, Place.LIVE);
        }
        for (Object entry : members(bin, "idToDatabase")) {
            addDatabase(get(entry, "d"), placeOf(entry, Place.RECYCLED));
        }
        for (Object manager : members(state, "globalTransactionMgr", "dbIdToDatabaseTransactionMgrs")) {
            addLoads(members(manager, "idToRunningTransactionState"));
            addLoads(members(manager, "idToFinalStatusTransactionState"));
        }
    }

    static String text() throws Exception {
        Catalog catalog = new Catalog(Member.STATE.call());
        return Json.text(Map.of("partitions", catalog.partitions, "loads", catalog.loads));
    }

    private static Place placeOf(Object entry, Place ofOwner) throws ReflectiveOperationException {
        return (Boolean) get(entry, "recoverable") && ofOwner != Place.ERASED ? Place.RECYCLED : Place.ERASED;
    }

    /** A build that erases in the background keeps the entry until the bin's next round. */
    private boolean isBeingErased(Object entry) throws ReflectiveOperationException {
        return Fields.has(bin, ERASURES) && ((Map<?, ?>) get(bin, ERASURES)).containsKey(entry);
    }

    private void addDatabase(Object database, Place place) throws ReflectiveOperationException {
        for (Object table : members(database, "idToTable")) {
            addTable(database, table, place);
        }
        for (Object entry : members(bin, "idToTableInfo")) {
            if (get(entry, "i").equals(get(database, "i"))) {
                addTable(database, get(entry, "t"), placeOf(entry, place));
            }
        }
    }

    private void addTable(Object database, Object table, Place place) throws ReflectiveOperationException {
        if (!Set.of("OLAP", "MATERIALIZED_VIEW").contains(String.valueOf(get(table, "type")))) {
            return;
        }
        Object owner = describe(database, table);
        Map<?, ?> numbers = (Map<?, ?>) get(table, "partitionInfo", "idToReplicationNum");
        for (Object partition : members(table, "idToPartition")) {
            addPartition(owner, partition, numbers.get(get(partition, "id")), place);
        }
        for (Object partition : members(table, "tempPartitions", "idToPartition")) {
            addPartition(owner, partition, numbers.get(get(partition, "id")), place == Place.LIVE ? Place.TEMPORARY : place);
        }
        for (Object entry : members(bin, "idToPartition")) {
            if (get(entry, "tableId").equals(get(table, "id"))) {
                Place own = isBeingErased(entry) ? Place.ERASED : placeOf(entry, place);
                addPartition(owner, get(entry, "partition"), get(entry, "replicationNum"), own);
            }
        }
    }

    private static Object describe(Object database, Object table) throws ReflectiveOperationException {
        Object settings = get(table, "tableProperty");
        Object quorum = settings == null ? null : ((Map<?, ?>) get(settings, "properties")).get("write_quorum");
        return Map.of("id", get(table, "id"), "database", get(database, "n"), "name", get(table, "name"),
                "state", get(table, "state").toString(), "group", Objects.toString(get(table, "colocateGroup"), ""),
                "writeQuorum", Objects.toString(quorum, ""));
    }

    private void addPartition(Object table, Object logical, Object number, Place place) throws ReflectiveOperationException {
        for (Object physical : members(logical, "idToSubPartition")) {
            Set<Object> indexes = new LinkedHashSet<>();
            indexes.add(get(physical, "baseIndex"));
            indexes.addAll(members(physical, "idToVisibleRollupIndex"));
            indexes.remove(null);
            partitions.add(Map.of("id", get(physical, "id"), "table", table, "name", get(logical, "name"),
                    "place", place.name(), "replicationNum", number == null ? 0 : number,
                    "visibleVersion", get(physical, "visibleVersion"),
                    "tablets", tabletsOf(indexes), "shadowTablets", tabletsOf(members(physical, "idToShadowIndex"))));
        }
    }

    private static List<Object> tabletsOf(Iterable<?> indexes) throws ReflectiveOperationException {
        List<Object> tablets = new ArrayList<>();
        for (Object index : indexes) {
            int bucket = 0;
            for (Object tablet : members(index, "tablets")) {
                tablets.add(Map.of("id", get(tablet, "id"), "bucket", bucket++, "replicas", replicasOf(tablet)));
            }
        }
        return tablets;
    }

    private static List<Object> replicasOf(Object tablet) throws ReflectiveOperationException {
        List<Object> replicas = new ArrayList<>();
        for (Object each : members(tablet, "replicas")) {
            replicas.add(Map.of("id", get(each, "id"), "backendId", get(each, "backendId"),
                    "state", get(each, "state").toString(),
                    "version", get(each, "version"), "lastFailedVersion", get(each, "lastFailedVersion"),
                    "isBad", get(each, "bad")));
        }
        return replicas;
    }

    private void addLoads(Iterable<?> transactions) throws ReflectiveOperationException {
        for (Object each : transactions) {
            List<Object> versions = new ArrayList<>();
            for (Object table : members(each, "ci")) {
                for (Object part : get(table, "pc") == null ? List.of() : members(table, "pc")) {
                    versions.add(Map.of("partitionId", get(part, "partitionId"), "version", get(part, "version")));
                }
            }
            loads.add(Map.of("id", get(each, "tx"), "label", get(each, "lb"), "status", get(each, "ts").toString(),
                    "versions", versions));
        }
    }
}
