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
            if (journal == Member.JOURNAL.of(Member.STATE.call())) {
                Entries.note(id, entry);
            }
            return null;
        }
        if (!Network.isCut()) {
            isRenumbered = true;
            Member.APPEND.of(journal, lastId(journal) + 1, entry);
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
        recoverStarManager(Member.STAR_SERVER.call());
        Object state = Member.STATE.call();
        Object journal = Member.JOURNAL.of(state);
        discardIds(Member.IDS.of(state), Member.LAST_RESERVED_ID, Member.SET_ID);
        Journal.replayedId(state).set(BASE_IDS.get(journal));
        Images.load(state);
        // A real start opens its journal now. Meanwhile the tasks run that check the materialized views of the image.
        Scheduler.makeReady(Scheduler.me());
        Scheduler.yieldTurn(Scheduler.me(), true);
        Member.REPLAY.of(state, lastId(journal));
    }

    private static void recoverStarManager(Object server) throws Exception {
        Object system = Member.STAR_SYSTEM.of(server);
        Object journal = Member.STAR_JOURNAL.of(system);
        discardIds(Member.STAR_IDS.of(Member.STAR_MANAGER.of(server)), Member.STAR_LAST_RESERVED_ID, Member.STAR_SET_ID);
        Member.STAR_SET_REPLAYED_ID.of(system, BASE_IDS.get(journal));
        Member.STAR_REPLAY.of(system, lastId(journal));
    }

    /** Ids are reserved in batches. A new process does not know how much of the baseline's batch was used. */
    private static void discardIds(Object ids, Member getter, Member setter) throws Exception {
        setter.of(ids, (Long) getter.of(ids) + 1);
    }
}
