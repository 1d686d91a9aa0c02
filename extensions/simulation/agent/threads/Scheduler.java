package tabletproof;

import java.util.ArrayDeque;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import jdk.internal.misc.Unsafe;

/** Lets one actor run at a time, until it waits. Time moves only when none is ready. */
final class Scheduler {
    static final Unsafe UNSAFE = Unsafe.getUnsafe();
    /** Guards the state of the simulation against the threads of libraries, which run freely. */
    static final Object LOCK = new Object();
    static final long FOREVER = -1;
    static final Map<Thread, Actor> ACTORS = new ConcurrentHashMap<>();

    private static final ArrayDeque<Actor> READY = new ArrayDeque<>();
    private static volatile Actor running;
    private static Actor main;

    private Scheduler() {}

    /** Gives the first turn to the main thread. */
    static void begin() {
        main = enrol("main", Thread.currentThread());
        running = main;
    }

    static boolean isMain(Actor actor) {
        return actor == main;
    }

    static Actor enrol(String name, Thread thread) {
        Actor actor = new Actor(name, thread);
        ACTORS.put(thread, actor);
        return actor;
    }

    static Actor running() {
        return running;
    }

    static boolean isMyTurn() {
        Actor actor = running;
        return actor != null && actor.thread == Thread.currentThread();
    }

    /** The actor of this thread; null on a thread of a library. */
    static Actor me() {
        return isMyTurn() ? running : ACTORS.get(Thread.currentThread());
    }

    static void spawn(String name, Runnable task) {
        if (!Isolation.defers(task)) {
            spawn(name, task, task);
        }
    }

    /** Runs a task of the frontend within some code of the agent. */
    static void spawn(String name, Runnable task, Runnable around) {
        Actor actor = new Actor(name, null);
        actor.task = around;
        actor.state = task;
        if (!Baseline.isSaved()) {
            actor.unstarted = Heap.fieldsOfFutures(task);
        }
        makeReady(actor);
    }

    static void makeReady(Actor actor) {
        synchronized (LOCK) {
            READY.add(actor);
        }
    }

    static void wake(Actor actor) {
        synchronized (LOCK) {
            if (actor.site != null) {
                actor.site = null;
                actor.isParked = false;
                Timers.cancel(actor);
                Deadlocks.noteWoken(actor);
                READY.add(actor);
            }
        }
    }

    /** Notes that an actor waits. It must call {@link #yieldTurn} next, outside the lock. */
    static void suspend(Actor actor, long ms, String site) {
        Isolation.refuseWait();
        synchronized (LOCK) {
            actor.site = site;
            actor.spins = 0;
            if (ms != FOREVER) {
                Timers.arm(actor, ms, isBetweenRounds(site));
            } else if (actor.wanted != null) {
                Deadlocks.noteBlocked(actor);
            }
        }
    }

    /** Whether this class has the loop of daemons, so that a thread which sleeps in it is between two rounds. */
    static boolean isBetweenRounds(String site) {
        return site != null && (site.endsWith(".Daemon") || site.endsWith(".LeaderDaemon"));
    }

    /** Lets the others run until this actor is woken and has its turn again. */
    static void yieldTurn(Actor actor, boolean hasTurn) {
        actor.isInAgent = true;
        if (hasTurn) {
            handTo(next());
        }
        awaitTurn(actor);
        actor.isInAgent = false;
    }

    static void block(Actor actor, long ms, String site) {
        boolean hasTurn = isMyTurn();
        suspend(actor, ms, site);
        yieldTurn(actor, hasTurn);
    }

    static void awaitTurn(Actor actor) {
        boolean wasInterrupted = false;
        while (!actor.hasTurn) {
            UNSAFE.park(false, 0);
            wasInterrupted |= Thread.interrupted();
        }
        actor.hasTurn = false;
        if (wasInterrupted) {
            actor.thread.interrupt();
        }
    }

    /** This thread goes back to a library, or ends. It must not be kept, so a worker finds out who is next. */
    static void leave() {
        boolean hasTurn = isMyTurn();
        ACTORS.remove(Thread.currentThread());
        if (hasTurn) {
            handTo(new Actor("scheduler", null));
        }
    }

    /** Who runs next. While nobody is ready, the thread that asks talks to the kit. */
    static Actor next() {
        running = null;
        for (;;) {
            synchronized (LOCK) {
                do {
                    if (!READY.isEmpty()) {
                        return READY.poll();
                    }
                } while (Timers.fireNext());
            }
            Driver.exchange();
        }
    }

    static void handTo(Actor actor) {
        if (actor.thread == null) {
            Worker.assign(actor);
        }
        running = actor;
        actor.hasTurn = true;
        if (actor.thread != Thread.currentThread()) {
            UNSAFE.unpark(actor.thread);
        }
    }
}
