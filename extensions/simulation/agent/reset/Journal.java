package tabletproof;

import java.io.DataOutput;
import java.lang.reflect.Field;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** Keeps a scenario's journal in memory, and makes a new leader from it without a new JVM. */
public final class Journal {
    private static final List<Object> ENTRIES = new ArrayList<>();

    private static Object journal;
    /** Of the last entry before the baseline. */
    private static long baseId;
    private static boolean isInMemory;
    /** So many more entries the leader writes before it dies; negative if it lives on. */
    private static int entriesLeft = -1;
    private static Metadata adopted;
    private static boolean isImageAdopted;

    private Journal() {}

    static void dieAfter(int entries) {
        entriesLeft = entries;
    }

    /** Its threads go on until the kit makes a new leader, but neither the journal nor a backend hears of them. */
    static boolean hasDied() {
        return entriesLeft == 0;
    }

    static void beginAnew() {
        isInMemory = true;
        entriesLeft = -1;
        adopted = null;
        ENTRIES.clear();
    }

    /** For the begin and the commit of a batch. */
    public static Object transact() {
        return isInMemory ? Hooks.SKIP : null;
    }

    /** What a frontend writes while it is cut off is written after its death, and lost. */
    public static Object append(Object self, long id, Object entry) throws Exception {
        journal = self;
        if (!isInMemory) {
            baseId = id;
            Entries.note(id, entry);
        } else if (!Network.isCut() && !hasDied()) {
            entriesLeft--;
            ENTRIES.add(entry);
            Entries.note(lastId(), entry);
        }
        return transact();
    }

    /** For getMaxJournalId. */
    public static Long lastId() {
        return isInMemory ? Long.valueOf(baseId + ENTRIES.size()) : null;
    }

    /** Writes the entries to the real journal, over those of earlier scenarios. */
    private static void persist() throws Exception {
        long firstId = baseId + 1;
        isInMemory = false;
        Member.BEGIN_BATCH.of(journal);
        for (int i = 0; i < ENTRIES.size(); i++) {
            Member.APPEND.of(journal, firstId + i, ENTRIES.get(i));
        }
        Member.COMMIT_BATCH.of(journal);
        baseId = firstId - 1;
        isInMemory = true;
    }

    /** The next leader starts from the journal or the image of this metadata, which another build may have written. */
    static void adopt(Metadata metadata, boolean asImage) {
        adopted = metadata;
        isImageAdopted = asImage;
    }

    /** The frontend forgets all, and replays its journal. With an image it then makes one, and starts from that. */
    static void changeLeader(boolean withImage) throws Exception {
        long nowMs = Clock.millis();
        Object state = Member.STATE.call();
        Baseline.restore(nowMs);
        entriesLeft = -1;
        if (adopted != null) {
            takeOver(state, adopted);
            return;
        }
        replay(state);
        if (withImage) {
            Images before = new Images();
            Member.SAVE_IMAGE.of(state);
            Baseline.restore(nowMs);
            Images.load(state);
            // No image holds that. A real leader begins its heartbeats before it opens its ports.
            Member.IS_ALIVE.field().set(Member.OWN_RECORD.of(Member.NODES.of(state)), true);
            before.restore();
        }
    }

    private static void replay(Object state) throws Exception {
        persist();
        replayedId(state).set(baseId);
        Member.REPLAY.of(state, lastId());
    }

    private static void takeOver(Object state, Metadata metadata) throws Exception {
        adopted = null;
        ENTRIES.clear();
        for (Entries.Entry entry : metadata.entries.subList(metadata.inBaseline, metadata.entries.size())) {
            DataOutput buffer = (DataOutput) Member.NEW_ENTRY.call();
            buffer.write(entry.bytes);
            ENTRIES.add(buffer);
        }
        if (!isImageAdopted) {
            replay(state);
            return;
        }
        Images before = new Images();
        // The image lists the process that has written it, under another name and other ports.
        Object frontends = Member.FRONTENDS.of(Member.NODES.of(state));
        metadata.writeImageTo(Images.folder());
        Images.load(state);
        Member.FRONTENDS.field().set(Member.NODES.of(state), frontends);
        before.restore();
    }

    /** A real new leader has its settings before its first round, so it does not take the number of slots for a change. */
    static void forgetSlotNumber() throws Exception {
        Object state = Member.STATE.call();
        try {
            Object scheduler = state.getClass().getMethod("getTabletScheduler").invoke(state);
            Field number = scheduler.getClass().getDeclaredField("currentSlotPerPathConfig");
            number.setAccessible(true);
            number.setInt(scheduler, 0);
        } catch (NoSuchMethodException | NoSuchFieldException e) {
            // A build that remembers no number has none to forget.
        }
    }

    static AtomicLong replayedId(Object state) throws Exception {
        return (AtomicLong) Member.REPLAYED_ID.of(state);
    }
}
