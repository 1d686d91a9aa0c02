package tabletproof;

import java.util.ArrayList;
import java.util.concurrent.TimeUnit;

/** The frontend's `synchronized`. With the JVM's monitors, whoever met one that a sleeper holds would stop everybody. */
public final class Monitors {
    private static final String ENTERING = "synchronized";
    /** In the order of entering. There are only a few at a time. */
    private static final ArrayList<Hold> HOLDS = new ArrayList<>();
    private static final ArrayList<Waiter> WAITERS = new ArrayList<>();

    /** A monitor is named after its class if that is the frontend's, and otherwise after the class that takes it. */
    private static final ClassValue<String> NAMES = new ClassValue<>() {
        @Override
        protected String computeValue(Class<?> type) {
            return Hooks.isOwn(type.getName().replace('.', '/')) ? Frames.simpleName(type.getName()).intern() : "";
        }
    };

    private static final class Hold {
        final Thread thread = Thread.currentThread();
        Object monitor;
        boolean isReleased;
    }

    private static final class Waiter {
        final Thread thread = Thread.currentThread();
        final Actor actor = Scheduler.me();
        final boolean hasTurn = Scheduler.isMyTurn();
        Object monitor;
        boolean isEntering;
    }

    private Monitors() {}

    /** Begins a synchronized block or method of the class with this name. Without one it is not watched. */
    public static void enter(Object monitor, String site, String method) {
        if (site.isEmpty() || !Scheduler.isMyTurn()) {
            take(monitor);
            return;
        }
        String name = NAMES.get(monitor instanceof Class ? (Class<?>) monitor : monitor.getClass());
        Claim claim = new Claim(monitor, name.isEmpty() ? site : name, Claim.Mode.WRITE);
        claim.taker = method;
        Locks.request(claim);
        try {
            take(monitor);
            Locks.grant(claim);
        } finally {
            Locks.endRequest();
        }
    }

    private static void take(Object monitor) {
        Hold hold = new Hold();
        hold.monitor = java.util.Objects.requireNonNull(monitor);
        for (;;) {
            Waiter waiter;
            synchronized (Scheduler.LOCK) {
                Thread owner = ownerOf(monitor);
                if (owner == null || owner == hold.thread) {
                    HOLDS.add(hold);
                    return;
                }
                waiter = enlist(monitor, Scheduler.FOREVER, ENTERING);
            }
            rest(waiter, 0);
            Deadlocks.throwIfVictim();
        }
    }

    /** Ends the innermost one of this thread. */
    public static void exit() {
        Object monitor = leave();
        if (Scheduler.isMyTurn()) {
            Locks.left(Locks.release(monitor, Claim.Mode.WRITE));
        }
    }

    private static Object leave() {
        synchronized (Scheduler.LOCK) {
            int last = HOLDS.size() - 1;
            while (HOLDS.get(last).thread != Thread.currentThread()) {
                last--;
            }
            Object monitor = HOLDS.remove(last).monitor;
            wake(monitor, true, Integer.MAX_VALUE);
            return monitor;
        }
    }

    /** For Thread.holdsLock. */
    public static boolean isHeld(Object monitor) {
        synchronized (Scheduler.LOCK) {
            return ownerOf(monitor) == Thread.currentThread() || Thread.holdsLock(monitor);
        }
    }

    /** For Object.wait. */
    public static void await(Object monitor, String site) throws InterruptedException {
        await(monitor, 0, site);
    }

    /** For Object.wait with a timeout. */
    public static void await(Object monitor, long ms, String site) throws InterruptedException {
        expectHeld(monitor);
        if (ms < 0) {
            throw new IllegalArgumentException("timeout value is negative");
        }
        Waits.throwIfInterrupted();
        Waiter waiter;
        synchronized (Scheduler.LOCK) {
            setReleased(monitor, true);
            wake(monitor, true, Integer.MAX_VALUE);
            waiter = enlist(monitor, ms == 0 ? Scheduler.FOREVER : ms, site);
        }
        rest(waiter, ms);
        take(monitor);
        setReleased(monitor, false);
        leave();
        Waits.throwIfInterrupted();
    }

    /** For Object.wait with nanoseconds. */
    public static void await(Object monitor, long ms, int nanos, String site) throws InterruptedException {
        await(monitor, nanos > 0 ? ms + 1 : ms, site);
    }

    /** For TimeUnit.timedWait. */
    public static void await(Object unit, Object monitor, long count, String site) throws InterruptedException {
        if (count > 0) {
            await(monitor, Waits.wholeMs(count, (TimeUnit) unit), site);
        }
    }

    /** For Object.notify. */
    public static void signal(Object monitor) {
        expectHeld(monitor);
        wake(monitor, false, 1);
    }

    /** For Object.notifyAll. */
    public static void signalAll(Object monitor) {
        expectHeld(monitor);
        wake(monitor, false, Integer.MAX_VALUE);
    }

    private static void expectHeld(Object monitor) {
        if (!isHeld(monitor)) {
            throw new IllegalMonitorStateException("current thread is not owner");
        }
    }

    private static Thread ownerOf(Object monitor) {
        for (int i = 0; i < HOLDS.size(); i++) {
            Hold hold = HOLDS.get(i);
            if (hold.monitor == monitor && !hold.isReleased) {
                return hold.thread;
            }
        }
        return null;
    }

    private static void setReleased(Object monitor, boolean isReleased) {
        synchronized (Scheduler.LOCK) {
            for (Hold hold : HOLDS) {
                if (hold.monitor == monitor && hold.thread == Thread.currentThread()) {
                    hold.isReleased = isReleased;
                }
            }
        }
    }

    private static Waiter enlist(Object monitor, long ms, String site) {
        Waiter waiter = new Waiter();
        waiter.monitor = monitor;
        waiter.isEntering = site.equals(ENTERING);
        WAITERS.add(waiter);
        if (waiter.actor != null) {
            Scheduler.suspend(waiter.actor, ms, site);
        }
        return waiter;
    }

    /** A thread of a library that has called into the frontend waits in real time. */
    private static void rest(Waiter waiter, long ms) {
        if (waiter.actor == null) {
            Scheduler.UNSAFE.park(false, TimeUnit.MILLISECONDS.toNanos(ms));
        } else {
            Scheduler.yieldTurn(waiter.actor, waiter.hasTurn);
        }
        synchronized (Scheduler.LOCK) {
            WAITERS.remove(waiter);
        }
    }

    private static void wake(Object monitor, boolean isEntering, int most) {
        synchronized (Scheduler.LOCK) {
            int woken = 0;
            for (int i = 0; i < WAITERS.size() && woken < most; i++) {
                if (WAITERS.get(i).monitor == monitor && WAITERS.get(i).isEntering == isEntering) {
                    wake(WAITERS.remove(i--));
                    woken++;
                }
            }
        }
    }

    private static void wake(Waiter waiter) {
        if (waiter.actor == null) {
            Scheduler.UNSAFE.unpark(waiter.thread);
        } else {
            Scheduler.wake(waiter.actor);
        }
    }
}
