package tabletproof;

import java.util.HashMap;
import java.util.Map;

/** The locks on databases and tables, which the frontend's lock manager grants by their ids. */
public final class ManagedLocks {
    static final String PACKAGE = Hooks.OWN + "common/util/concurrent/lock/";
    static final String MANAGER = PACKAGE + "LockManager";
    static final String DATABASE = "database";
    static final String TABLE = "table";

    /** The first claim on each id stands for its lock. */
    private static final Map<Long, Claim> FIRST = new HashMap<>();

    private ManagedLocks() {}

    /** LockManager.lock begins. */
    public static void requesting(Object manager, long id, Object locker, Object type) {
        if (isWatched()) {
            Claim.Mode mode = Claim.Mode.valueOf(type.toString());
            Claim first = FIRST.get(id);
            if (first == null) {
                first = new Claim(new Object(), nameBy(mode), mode);
                FIRST.put(id, first);
            }
            Claim claim = new Claim(first.lock, first.name, mode);
            // Not a lambda, which is dearer to make.
            claim.release = new AutoCloseable() {
                @Override
                public void close() throws ReflectiveOperationException {
                    manager.getClass().getMethod("release", long.class, locker.getClass(), type.getClass())
                            .invoke(manager, id, locker, type);
                }
            };
            Locks.request(claim);
        }
    }

    /** It returns. */
    public static void granted() {
        if (isWatched() && Scheduler.running().wanted != null) {
            Locks.grant(Scheduler.running().wanted);
        }
    }

    /** It ends in any way. */
    public static void requested() {
        if (isWatched()) {
            Locks.endRequest();
        }
    }

    /** For LockManager.release. */
    public static void releasing(Object manager, long id, Object locker, Object type) {
        Claim first = isWatched() ? FIRST.get(id) : null;
        if (first != null) {
            Scheduler.running().leaving = Locks.release(first.lock, Claim.Mode.valueOf(type.toString()));
        }
    }

    /** It ends in any way. */
    public static void released() {
        if (isWatched()) {
            Claim claim = Scheduler.running().leaving;
            Scheduler.running().leaving = null;
            Locks.left(claim);
        }
    }

    static boolean isManaged(Claim claim) {
        return claim.name.equals(DATABASE) || claim.name.equals(TABLE);
    }

    /** A copy of the catalog has a manager of its own, and the same ids. */
    private static boolean isWatched() {
        return Scheduler.isMyTurn() && !Scheduler.running().isUnwatched;
    }

    private static String nameBy(Claim.Mode mode) {
        boolean isForTable = StackWalker.getInstance().walk(frames -> frames.dropWhile(frame -> !isOfLocker(frame))
                .takeWhile(ManagedLocks::isOfLocker).anyMatch(frame -> frame.getMethodName().contains("Table")));
        return isForTable && !mode.isIntention() ? TABLE : DATABASE;
    }

    private static boolean isOfLocker(StackWalker.StackFrame frame) {
        return frame.getClassName().endsWith(".Locker");
    }

    static void forget() {
        FIRST.clear();
    }
}
