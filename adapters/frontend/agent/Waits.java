package tabletproof;

import java.util.concurrent.TimeUnit;

/** Sleeping and parking. A wait inside a library is real and keeps the turn: it is just a slow call. */
public final class Waits {
    private Waits() {}

    /** Rounds up. Otherwise a task that tries again after some microseconds would keep the clock from ever moving. */
    static long wholeMs(long count, TimeUnit unit) {
        if (count <= 0) {
            return 0;
        }
        return unit.compareTo(TimeUnit.MILLISECONDS) < 0 ? unit.toMillis(count - 1) + 1 : unit.toMillis(count);
    }

    /** For Thread.sleep. */
    public static void sleep(long ms, String site) throws InterruptedException {
        Actor me = Scheduler.me();
        if (me == null || ms <= 0) {
            Thread.sleep(ms);
            return;
        }
        throwIfInterrupted();
        Scheduler.block(me, ms, site);
        throwIfInterrupted();
    }

    /** For TimeUnit.sleep. */
    public static void sleep(Object unit, long count, String site) throws InterruptedException {
        sleep(wholeMs(count, (TimeUnit) unit), site);
    }

    static void throwIfInterrupted() throws InterruptedException {
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** For LockSupport, and so for all locks, queues and futures. */
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        Actor me = Scheduler.me();
        String site = me == null || me.isInAgent || me.thread.isInterrupted() ? null : siteOf(me);
        if (site == null) {
            Scheduler.UNSAFE.park(isAbsolute, time);
        } else if (isAbsolute) {
            parkFor(me, Math.max(0, time - Clock.millis()), site);
        } else {
            parkFor(me, time == 0 ? Scheduler.FOREVER : TimeUnit.NANOSECONDS.toMillis(time - 1) + 1, site);
        }
    }

    private static String siteOf(Actor me) {
        me.isInAgent = true;
        String site = Frontend.caller();
        me.isInAgent = false;
        return site;
    }

    private static void parkFor(Actor me, long ms, String site) {
        boolean hasTurn = Scheduler.isMyTurn();
        synchronized (Scheduler.LOCK) {
            if (me.hasPermit) {
                me.hasPermit = false;
                return;
            }
            me.isParked = true;
            Scheduler.suspend(me, ms, site);
        }
        Scheduler.yieldTurn(me, hasTurn);
    }

    /** For LockSupport. */
    public static void unpark(Object unsafe, Object thread) {
        Actor actor = Scheduler.ACTORS.get(thread);
        if (actor == null || !wakesFromPark(actor)) {
            Scheduler.UNSAFE.unpark(thread);
        }
    }

    private static boolean wakesFromPark(Actor actor) {
        synchronized (Scheduler.LOCK) {
            actor.hasPermit = !actor.isParked;
            if (actor.isParked) {
                Scheduler.wake(actor);
            }
            return !actor.hasPermit;
        }
    }

    /** An interrupt ends a wait. */
    public static void interrupting(Thread thread) {
        Actor actor = Scheduler.ACTORS.get(thread);
        if (actor != null && thread != Thread.currentThread()) {
            Scheduler.wake(actor);
        }
    }
}
