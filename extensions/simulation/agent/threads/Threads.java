package tabletproof;

import java.util.Locale;

/** Makes actors of the threads that the frontend starts, and runs their code again after a reset. */
public final class Threads {
    /** The site of an actor that waits outside the frontend's code. */
    static final String RESTING = Threads.class.getName();
    private static final long LOCALS = Scheduler.UNSAFE.objectFieldOffset(Thread.class, "threadLocals");

    private Threads() {}

    /** For Thread.start. */
    public static Object starting(Thread thread) {
        if (stateOf(thread) != null) {
            Actor actor = Scheduler.ACTORS.get(thread);
            actor.isOver = false;
            Scheduler.wake(actor);
            return Hooks.SKIP;
        }
        boolean isOwn = thread.getClass() == Thread.class || thread.getClass().getName().startsWith(Frontend.PACKAGE);
        if (isOwn && Scheduler.me() != null && Frontend.caller() != null && !Scheduler.ACTORS.containsKey(thread)) {
            if (Isolation.isEntered()) {
                return Hooks.SKIP;
            }
            enrol(thread);
        }
        return null;
    }

    /** A plain thread of the boot may be a server that blocks in accept(), so it runs freely until it first waits. */
    private static void enrol(Thread thread) {
        boolean isPlain = thread.getClass() == Thread.class;
        // The numbers in names depend on how many threads there were before.
        Actor actor = Scheduler.enrol(thread.getName().replaceAll("\\d+", ""), thread);
        if (!isPlain) {
            // A build that only renames a thread must run as before.
            actor.rank = thread.getClass().getName().replaceAll(".*\\.|\\d+", "").toLowerCase(Locale.ROOT);
        }
        Baseline.noteStart(actor);
        if (!isPlain || Baseline.isBooted()) {
            actor.awaitsFirstTurn = true;
            Scheduler.makeReady(actor);
        }
    }

    /** For Thread.getState. A thread that the baseline has unstarted is so again after a reset. */
    public static Thread.State stateOf(Thread thread) {
        Actor actor = Scheduler.ACTORS.get(thread);
        return actor != null && actor.fate == Actor.Fate.AWAITS_START && actor.isOver ? Thread.State.NEW : null;
    }

    /** For each method `run`. The outermost one of a thread is called from here. */
    public static Object running(Object self) {
        Actor actor = self == Thread.currentThread() ? Scheduler.me() : null;
        if (actor == null || actor.hasBegun) {
            return null;
        }
        if (actor.awaitsFirstTurn) {
            Scheduler.awaitTurn(actor);
        }
        live(actor, actor.thread);
        return Hooks.SKIP;
    }

    /** Runs the code of an actor, and again after each reset if it is a part of the baseline. */
    static void live(Actor actor, Runnable code) {
        actor.hasBegun = true;
        if (actor.firstRestMs != 0) {
            rest(actor, actor.firstRestMs);
        }
        for (runOnce(actor, code); actor.fate != Actor.Fate.ENDS; runOnce(actor, code)) {
            rest(actor, Scheduler.FOREVER);
        }
    }

    private static void runOnce(Actor actor, Runnable code) {
        try {
            code.run();
        } catch (Throwable e) {
            if (!Unwinding.concernsMe()) {
                Exceptions.caught(e);
                actor.thread.getUncaughtExceptionHandler().uncaughtException(actor.thread, e);
            }
        }
        Locks.endWork(actor);
        // What runs on this thread next must not depend on earlier scenarios.
        References.put(actor.thread, LOCALS, null);
        synchronized (Scheduler.LOCK) {
            actor.isOver = true;
            actor.joiners.forEach(Scheduler::wake);
        }
    }

    private static void rest(Actor actor, long ms) {
        do {
            Scheduler.block(actor, ms, RESTING);
        } while (actor.isOver);
        actor.hasPermit = false;
        Thread.interrupted();
    }

    /** For Thread.join. */
    public static Object join(Thread thread) throws InterruptedException {
        return joinFor(thread, 0);
    }

    /** For Thread.join with a timeout. A thread that really ends is then joined really, so that it is no longer alive. */
    public static Object joinFor(Thread thread, long ms) throws InterruptedException {
        Actor me = Scheduler.me();
        Actor other = Scheduler.ACTORS.get(thread);
        String site = me == null || other == null || ms < 0 ? null : Frontend.caller();
        if (site == null) {
            return null;
        }
        awaitEnd(me, other, ms == 0 ? Scheduler.FOREVER : ms, site);
        return other.isOver && other.fate == Actor.Fate.ENDS ? null : Hooks.SKIP;
    }

    private static void awaitEnd(Actor me, Actor other, long ms, String site) throws InterruptedException {
        Waits.throwIfInterrupted();
        boolean hasTurn = Scheduler.isMyTurn();
        synchronized (Scheduler.LOCK) {
            if (other.isOver) {
                return;
            }
            other.joiners.add(me);
            Scheduler.suspend(me, ms, site);
        }
        Scheduler.yieldTurn(me, hasTurn);
        synchronized (Scheduler.LOCK) {
            other.joiners.remove(me);
        }
        Waits.throwIfInterrupted();
    }

    /** When any thread ends. */
    public static void ending() {
        Scheduler.leave();
    }
}
