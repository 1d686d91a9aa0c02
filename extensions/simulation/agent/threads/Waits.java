package tabletproof;

import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.LockSupport;

/** Sleeping and parking. A wait inside a library is real and keeps the turn: it is just a slow call. */
public final class Waits {
    /**
     * After so many sleeps of no length without a wait, one takes time, or the clock would never move. Daemons such as
     * the journal's writer have no interval either, but wait for their work, and must not be delayed.
     */
    private static final int MOST_SPINS = 1000;

    private interface Wait {
        void run() throws InterruptedException;
    }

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
        long spanMs = ms == 0 && me != null && ++me.spins > MOST_SPINS ? 1 : ms;
        if (me == null || spanMs <= 0) {
            Thread.sleep(ms);
            return;
        }
        if (Scheduler.isBetweenRounds(site)) {
            Locks.endWork(me);
        }
        throwIfInterrupted();
        if (!Isolation.runsTasks()) {
            Scheduler.block(me, spanMs, site);
        }
        throwIfInterrupted();
    }

    /** For Thread.sleep with nanoseconds. */
    public static void sleep(long ms, int nanos, String site) throws InterruptedException {
        sleep(nanos > 0 ? ms + 1 : ms, site);
    }

    /** For Thread.sleep with a duration. */
    public static void sleep(Duration duration, String site) throws InterruptedException {
        sleep(wholeMs(TimeUnit.NANOSECONDS.convert(duration), TimeUnit.NANOSECONDS), site);
    }

    /** For TimeUnit.sleep, which Guava calls too. */
    public static Object sleepIn(TimeUnit unit, long count) throws InterruptedException {
        String site = Scheduler.me() == null ? null : Frontend.caller();
        if (site == null) {
            return null;
        }
        sleep(wholeMs(count, unit), site);
        return Hooks.SKIP;
    }

    /** For Condition.awaitUninterruptibly. Only an interrupt takes a waiter out of the JDK's queue, as a reset must. */
    public static void awaitUninterruptibly(Object condition) {
        uninterruptibly(((Condition) condition)::await);
    }

    /** For Semaphore.acquireUninterruptibly. */
    public static void acquireUninterruptibly(Object semaphore) {
        acquireUninterruptibly(semaphore, 1);
    }

    /** The same for several permits. */
    public static void acquireUninterruptibly(Object semaphore, int permits) {
        uninterruptibly(() -> ((Semaphore) semaphore).acquire(permits));
    }

    private static void uninterruptibly(Wait wait) {
        try {
            wait.run();
        } catch (InterruptedException e) {
            Unwinding.check();
            uninterruptibly(wait);
            Thread.currentThread().interrupt();
        }
    }

    /** A reset interrupts every wait too. */
    static void throwIfInterrupted() throws InterruptedException {
        Unwinding.check();
        if (Thread.interrupted()) {
            throw new InterruptedException();
        }
    }

    /** For CountDownLatch.await. Each entry of the journal has a latch, and would cost a walk of the stack. */
    public static void awaitLatch(Object latch, String site) throws InterruptedException {
        Actor me = Scheduler.me();
        if (me == null || latch.getClass() != CountDownLatch.class) {
            ((CountDownLatch) latch).await();
            return;
        }
        me.nextSite = site;
        try {
            ((CountDownLatch) latch).await();
        } finally {
            me.nextSite = null;
        }
    }

    /** For LockSupport, and so for all locks, queues and futures. */
    public static void park(Object unsafe, boolean isAbsolute, long time) {
        Actor me = Scheduler.me();
        String site = me == null || me.isInAgent ? null : siteOf(me);
        if (site == null) {
            Scheduler.UNSAFE.park(isAbsolute, time);
        } else if (!Unwinding.endsPark(me) && !me.thread.isInterrupted() && !Isolation.runsTasks()) {
            Locks.noteParking(me, site);
            parkFor(me, spanOf(isAbsolute, time), site);
            Unwinding.endsPark(me);
        }
    }

    /** For Disruptor's pause between polls. OpenCensus polls each millisecond, for statistics that nobody reads. */
    public static void poll(long nanos) {
        boolean isCensus = Thread.currentThread().getName().startsWith("OpenCensus");
        LockSupport.parkNanos(isCensus ? TimeUnit.SECONDS.toNanos(1) : nanos);
    }

    private static long spanOf(boolean isAbsolute, long time) {
        if (isAbsolute) {
            return Math.max(0, time - Clock.millis());
        }
        return time == 0 ? Scheduler.FOREVER : wholeMs(time, TimeUnit.NANOSECONDS);
    }

    /** A walk of the stack is dear, and a daemon waits for the same queue again and again. */
    private static String siteOf(Actor me) {
        Object blocker = LockSupport.getBlocker(me.thread);
        if (me.nextSite != null) {
            me.siteOfBlocker = me.nextSite;
            me.lastBlocker = blocker;
            me.nextSite = null;
        } else if (blocker != me.lastBlocker || !(blocker instanceof Condition)) {
            me.isInAgent = true;
            me.siteOfBlocker = Frontend.caller();
            me.lastBlocker = blocker;
            me.isInAgent = false;
        }
        return me.siteOfBlocker;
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
    public static Object interrupting(Thread thread) {
        if (thread == Thread.currentThread()) {
            return Unwinding.withholdsInterrupt() ? Hooks.SKIP : null;
        }
        Actor actor = Scheduler.ACTORS.get(thread);
        if (actor != null) {
            Scheduler.wake(actor);
        }
        return null;
    }
}
