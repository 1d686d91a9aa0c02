package tabletproof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

/**
 * Stacks cannot be reset, so before a reset every actor leaves the frontend's code, wherever it waits. Its wait throws,
 * no `catch` of the frontend stops that, and each `finally` releases what it holds.
 */
public final class Unwinding {
    /** What each actor waited for when it was last interrupted. */
    private static final Map<Actor, Object> BLOCKERS = new IdentityHashMap<>();

    /** The actor that unwinds the others, while it does. */
    private static Actor author;
    private static boolean isEndingPark;

    /** What leaves the frontend's code. */
    static final class Signal extends Error {
        private static final long serialVersionUID = 1;

        Signal() {
            super("the frontend is reset", null, false, false);
        }
    }

    private Unwinding() {}

    /** Returns when all have left. Meanwhile no backend hears them, and nothing that they write to the journal counts. */
    static void unwindAll() {
        author = Scheduler.me();
        Network.setCut(true);
        synchronized (Scheduler.LOCK) {
            Timers.all().forEach(Timers::cancel);
        }
        stillInside().forEach(Scheduler::wake);
        Scheduler.block(author, 0, Unwinding.class.getName());
        Network.setCut(false);
        BLOCKERS.clear();
        author = null;
        String stuck = stillInside().stream().map(each -> each.name + " in " + each.site).collect(Collectors.joining(", "));
        if (!stuck.isEmpty()) {
            throw new IllegalStateException("threads wait for locks that nobody releases: " + stuck);
        }
    }

    private static List<Actor> stillInside() {
        List<Actor> actors = new ArrayList<>(Scheduler.ACTORS.values());
        actors.removeIf(actor -> actor.site == null || actor.site.equals(Threads.RESTING) || Scheduler.isMain(actor));
        actors.sort(Comparator.comparingLong(actor -> actor.number));
        return actors;
    }

    /** The main thread has booted the frontend, and must not do that again. */
    static boolean concernsMe() {
        return author != null && Scheduler.isMyTurn() && Scheduler.me() != author && !Scheduler.isMain(Scheduler.me());
    }

    /** At each wait, and at the start of each `catch`. */
    public static void check() {
        if (concernsMe()) {
            throw new Signal();
        }
    }

    /**
     * An actor that gets its lock after all interrupts itself again, and goes on to its next wait. On the way it may call
     * Berkeley DB, which closes for good when it meets an interrupt.
     */
    static boolean withholdsInterrupt() {
        return concernsMe() && !isEndingPark;
    }

    /**
     * True if this actor must not park. It is interrupted first, so that the JDK takes it out of its queues. If it parks
     * again, it waits for a lock until the owner has left, and is thrown out of anything else.
     */
    static boolean endsPark(Actor me) {
        if (!concernsMe()) {
            return false;
        }
        Object blocker = LockSupport.getBlocker(me.thread);
        if (!BLOCKERS.containsKey(me) || BLOCKERS.get(me) != blocker) {
            BLOCKERS.put(me, blocker);
            isEndingPark = true;
            me.thread.interrupt();
            isEndingPark = false;
            return true;
        } else if (blocker == null || !blocker.getClass().getName().contains("Lock")) {
            throw new Signal();
        }
        return false;
    }
}
