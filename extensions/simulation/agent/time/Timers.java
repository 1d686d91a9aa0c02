package tabletproof;

import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;

/** All timers, and how far the kit lets time pass. Guarded by the scheduler's lock. */
final class Timers {
    /** Some daemons poll every 10 ms. While no client waits, they oversleep until the next multiple of this. */
    private static final long POLL_MS = Frontend.HAS_SHARED_DATA ? 1000 : 500;
    private static final long LONGEST_MS = 1L << 50;
    private static final TreeSet<Timer> ARMED = new TreeSet<>();

    private static long serial;
    private static long limitMs;
    private static boolean isClientWaiting;

    private Timers() {}

    static void arm(Timer timer, long ms, boolean mayOversleep) {
        timer.spanMs = Math.min(ms, LONGEST_MS);
        timer.wantedMs = Clock.millis() + timer.spanMs;
        boolean oversleeps = mayOversleep && ms < POLL_MS && !(isClientWaiting && servesClients(timer));
        timer.dueMs = timer.wantedMs + (oversleeps ? Math.floorMod(-timer.wantedMs, POLL_MS) : 0);
        timer.serial = ++serial;
        ARMED.add(timer);
    }

    /** A snapshot job must not begin in the middle of a statement, or of an observation. */
    private static boolean servesClients(Timer timer) {
        return !Frontend.HAS_SHARED_DATA || timer.rank.startsWith("publish");
    }

    /** The timers with such names are due now. */
    static void wake(String pattern) {
        synchronized (Scheduler.LOCK) {
            for (Timer timer : all()) {
                if (timer.name.matches(pattern)) {
                    cancel(timer);
                    arm(timer, 0, false);
                }
            }
        }
    }

    static boolean isClientWaiting() {
        return isClientWaiting;
    }

    static void cancel(Timer timer) {
        ARMED.remove(timer);
    }

    static List<Timer> all() {
        return new ArrayList<>(ARMED);
    }

    /** Makes a change to how timers are compared. */
    static void reorder(Runnable change) {
        List<Timer> timers = all();
        ARMED.clear();
        change.run();
        ARMED.addAll(timers);
    }

    /** Lets time pass up to this moment, unless the frontend has something to say before. */
    static void runUntil(long ms, boolean clientWaits) {
        if (clientWaits && !isClientWaiting) {
            endOversleeping();
        }
        limitMs = ms;
        isClientWaiting = clientWaits;
    }

    private static void endOversleeping() {
        for (Timer timer : all()) {
            if (timer.wantedMs < timer.dueMs && servesClients(timer)) {
                cancel(timer);
                timer.dueMs = Math.max(timer.wantedMs, Clock.millis());
                ARMED.add(timer);
            }
        }
    }

    /** Moves the clock to the next timer and fires it. False if the kit must be asked first. */
    static boolean fireNext() {
        long untilMs = Driver.hasNews() ? Clock.millis() : Math.max(Clock.millis(), limitMs);
        if (ARMED.isEmpty() || (ARMED.first().dueMs > untilMs && !Network.isCut())) {
            Clock.advanceTo(untilMs);
            return false;
        }
        Timer first = ARMED.pollFirst();
        Clock.advanceTo(first.dueMs);
        first.fire();
        return true;
    }

    /** Cancels all timers and sets the clock, also back. */
    static void restartAt(long ms) {
        ARMED.clear();
        Clock.jumpTo(ms);
        limitMs = ms;
    }
}
