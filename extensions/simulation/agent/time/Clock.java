package tabletproof;

import java.time.Instant;

/** The virtual clock, in place of each way to read the real one. */
public final class Clock {
    private static final long NANOS_PER_MS = 1_000_000;
    private static final long DAY_MS = 86_400_000;

    private static volatile long nowMs = Long.getLong("tabletproof.bootMs", 0);
    private static long readings;
    private static long deadlineSkewMs;

    private Clock() {}

    static void advanceTo(long ms) {
        if (ms > nowMs) {
            nowMs = ms;
            readings = 0;
        }
    }

    /** Deadlines on the stacks of waiting threads cannot be rewritten, so their clock jumps past them all. */
    static void jumpTo(long ms) {
        deadlineSkewMs += nowMs - ms + DAY_MS;
        nowMs = ms;
        readings = 0;
    }

    /** Sets it for a twin, which waits for nothing. The result puts it back. */
    static Runnable pretend(long ms) {
        long trueMs = nowMs;
        long trueReadings = readings;
        nowMs = ms;
        return () -> {
            nowMs = trueMs;
            readings = trueReadings;
        };
    }

    /** For System.currentTimeMillis. */
    public static long millis() {
        return nowMs;
    }

    /** For System.nanoTime. It rises with each reading: the planner takes equal ones for a concurrent schema change. */
    public static long nanos() {
        return nowMs * NANOS_PER_MS + ++readings;
    }

    /** For Instant.now. */
    public static Instant instant() {
        return Instant.ofEpochMilli(nowMs);
    }

    /** For java.time, which libraries use too. */
    public static Instant instantIfSimulated() {
        return Scheduler.isMyTurn() ? instant() : null;
    }

    /** For Date and Calendar. */
    public static long libraryMillis() {
        return Scheduler.isMyTurn() ? nowMs : System.currentTimeMillis();
    }

    /** For the timed waits of java.util.concurrent. */
    public static long deadlineNanos() {
        return Scheduler.me() == null ? System.nanoTime() : (nowMs + deadlineSkewMs) * NANOS_PER_MS;
    }
}
