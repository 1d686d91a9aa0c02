package tabletproof;

import java.util.IdentityHashMap;
import java.util.Map;

/**
 * The journals of a frontend with shared data and of its star manager. Checkpoints read them, so they stay in Berkeley DB,
 * where each scenario writes over the entries of the one before.
 */
public final class SharedJournals {
    /** The id of the last entry of each journal, now and in the baseline. */
    private static final Map<Object, Long> LAST_IDS = new IdentityHashMap<>();
    private static final Map<Object, Long> BASE_IDS = new IdentityHashMap<>();
    private static Images baseImages;
    private static boolean isRenumbered;

    private SharedJournals() {}

    /** The first call takes the baseline. */
    static void beginAnew() throws Exception {
        if (baseImages == null) {
            baseImages = new Images();
            BASE_IDS.putAll(LAST_IDS);
        }
        baseImages.restore();
        LAST_IDS.putAll(BASE_IDS);
    }

    /** The writer is not reset, so its ids are replaced. What it writes after the frontend's death is lost. */
    public static Object append(Object journal, long id, Object entry) throws Exception {
        if (baseImages == null || isRenumbered) {
            isRenumbered = false;
            LAST_IDS.put(journal, id);
            return null;
        }
        if (!Network.isCut()) {
            isRenumbered = true;
            Frontend.call(journal, "batchWriteAppend", lastId(journal) + 1, entry);
        }
        return Hooks.SKIP;
    }

    /** For getMaxJournalId. */
    public static Long lastId(Object journal) {
        return LAST_IDS.get(journal);
    }

    /** The frontend forgets all but what is on its disk now. */
    static void crash(long nowMs) throws Exception {
        Images images = new Images();
        Baseline.restore(nowMs);
        images.restore();
    }

    /** It starts from its last image and the journal after that, and the star manager from its whole journal. */
    static void recover() throws Exception {
        recoverStarManager(current("staros.StarMgrServer"));
        Object state = current("server.GlobalStateMgr");
        Object journal = Frontend.call(state, "getJournal");
        discardIds(state, "getBatchEndId", "setId");
        Journal.replayedId(state).set(BASE_IDS.get(journal));
        Frontend.call(state, "loadImage");
        Frontend.call(state, "replayJournal", lastId(journal));
    }

    private static void recoverStarManager(Object server) throws Exception {
        Object system = Frontend.call(server, "getJournalSystem");
        Object journal = Frontend.call(system, "getJournal");
        discardIds(Frontend.call(server, "getStarMgr"), "getNextPersistentId", "setNextId");
        Frontend.call(system, "setReplayId", BASE_IDS.get(journal));
        Frontend.call(system, "replayTo", lastId(journal));
    }

    /** Ids are reserved in batches. A new process does not know how much of the baseline's batch was used. */
    private static void discardIds(Object owner, String getter, String setter) throws Exception {
        Object ids = Frontend.field(owner, "idGenerator");
        Frontend.call(ids, setter, (Long) Frontend.call(ids, getter) + 1);
    }

    private static Object current(String name) throws Exception {
        return Frontend.call(Frontend.type(Frontend.PACKAGE + name), "getCurrentState");
    }
}
