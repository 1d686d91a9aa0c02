package tabletproof;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.stream.Stream;

/** A further catalog in the leader's JVM, made as the checkpoint thread makes its own. */
final class Twin {
    /** What twins take for `meta_dir`. */
    static final String FOLDER = System.getenv("STARROCKS_HOME") + "/twin";
    static final Path IMAGES = Path.of(FOLDER, "image");

    private static Boolean isPossible;

    private final Object state;
    private final boolean isCheckpoint;

    /** An empty one, which behaves as a follower or as the checkpoint thread. */
    Twin(boolean isCheckpoint) throws Exception {
        Object leader = Member.STATE.call();
        long bornMs = Entries.all().get(0).writtenMs;
        this.isCheckpoint = isCheckpoint;
        state = Isolation.run(null, isCheckpoint, bornMs, () -> Member.NEW_STATE.call(true));
        at(bornMs, () -> {
            Member.EDIT_LOG.field().set(state, Member.NEW_EDIT_LOG.call((Object) null));
            if (!isCheckpoint) {
                joinCluster(leader);
            }
            return Member.ADD_WAREHOUSE.of(state);
        });
    }

    static boolean isPossible() {
        if (isPossible == null) {
            isPossible = Member.missing(Member.Use.TWINS).isEmpty();
        }
        return isPossible;
    }

    /** A follower has these from its own files and from the election. It asks the leader's star manager. */
    private void joinCluster(Object leader) throws Exception {
        for (Member member : List.of(Member.OWN_ADDRESS, Member.OWN_NAME)) {
            member.field().set(Member.NODES.of(state), member.of(Member.NODES.of(leader)));
        }
        Member.ROLE.field().set(state, Member.FOLLOWER.call());
        if (Frontend.HAS_SHARED_DATA) {
            Member.STAR_CLIENT.field().set(Member.STAR_AGENT.of(state), Member.STAR_CLIENT.of(Member.STAR_AGENT.of(leader)));
        }
    }

    /** With the clock at that moment. The frontend's own loop would skip a failure, or end the JVM. */
    void replay(Entries.Entry entry, long ms) throws Exception {
        at(ms, () -> {
            Object cursor = Scheduler.UNSAFE.allocateInstance(Member.READ_ENTRY.owner());
            Object read = Member.READ_ENTRY.of(cursor, Member.NEW_STORED_ENTRY.call((Object) entry.bytes));
            Member.REPLAY_ENTRY.of(Member.EDIT_LOG.of(state), state, read);
            return Journal.replayedId(state).incrementAndGet();
        });
    }

    /** Whether the frontend's own loop would go on after this failure of a replay. */
    boolean skips(Exception failure) throws Exception {
        return !(failure instanceof Isolation.SystemExit) && Member.missing(Member.Use.SKIPPING).isEmpty()
                && (Boolean) Isolation.run(state, isCheckpoint, Clock.millis(), () -> Member.CAN_SKIP.of(state, failure));
    }

    /** Each frontend does that by its own clock, and a checkpoint before it saves. */
    void clearExpiredJobs() throws Exception {
        at(Clock.millis(), () -> Member.CLEAR_EXPIRED_JOBS.of(state));
    }

    /** Removes the privileges on objects that are gone, as a leader does now and then. */
    void sweepPrivileges() throws Exception {
        at(Clock.millis(), () -> Member.SWEEP_PRIVILEGES.of(Member.PRIVILEGES.of(state)));
    }

    static void removeImages() throws IOException {
        Files.createDirectories(IMAGES.resolve("v2"));
        try (Stream<Path> paths = Files.walk(IMAGES)) {
            for (Path file : paths.filter(Files::isRegularFile).toArray(Path[]::new)) {
                Files.delete(file);
            }
        }
    }

    void saveImage() throws Exception {
        at(Clock.millis(), () -> Member.SAVE_IMAGE.of(state));
    }

    void loadImage() throws Exception {
        Object[] arguments = Arrays.copyOf(new Object[] {IMAGES.toString()}, Member.LOAD_IMAGE.parameterCount());
        at(Clock.millis(), () -> Member.LOAD_IMAGE.of(state, arguments));
    }

    Tree copy(boolean withDerived, Tree similar) throws Exception {
        return Copier.copy(state, withDerived, similar);
    }

    private void at(long ms, Callable<?> work) throws Exception {
        Isolation.run(state, isCheckpoint, ms, work);
    }
}
