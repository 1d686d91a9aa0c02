package tabletproof;

/** A lock that an actor holds or asks for. */
final class Claim {
    /** Named as by the frontend's lock manager. A monitor and a plain lock have only WRITE. */
    enum Mode {
        READ, WRITE, INTENTION_SHARED, INTENTION_EXCLUSIVE;

        boolean isIntention() {
            return this == INTENTION_SHARED || this == INTENTION_EXCLUSIVE;
        }

        boolean excludes(Mode other) {
            boolean isShared = this == other || this == INTENTION_SHARED || other == INTENTION_SHARED;
            return this == WRITE || other == WRITE || !isShared;
        }
    }

    /** The same object for each claim on one lock, whatever its mode. */
    final Object lock;
    /** Shared by all locks of its sort, such as those of all tablets. */
    final String name;
    final Mode mode;
    /** The method that it was taken for. */
    String taker = Scheduler.running().taker;
    /** Gives it back. A monitor has none, since it cannot be leaked. */
    AutoCloseable release;
    /** Its actor has just created the lock and is the first to take it, so it waits for nobody. */
    boolean isUncontested;
    /** Has the stack of the request, where that is worth its cost. */
    Throwable origin;
    /** What its actor holds with it. */
    LockOrder.Chain chain;
    /** The request during which it was asked for. The lock manager takes other locks to log a long wait. */
    Claim outer;

    Claim(Object lock, String name, Mode mode) {
        this.lock = lock;
        this.name = name;
        this.mode = mode;
    }

    boolean excludes(Claim other) {
        return lock == other.lock && mode.excludes(other.mode);
    }

    @Override
    public String toString() {
        return name + " (" + mode + ")";
    }
}
