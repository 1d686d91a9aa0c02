package tabletproof;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;

/** A thread of the frontend, a task of one of its pools, or a request: whatever takes turns. */
final class Actor extends Timer {
    /** What becomes of it at a reset, when it has left its code. */
    enum Fate { ENDS, RESTARTS, AWAITS_START }

    private static final AtomicLong COUNT = new AtomicLong();

    /** In the order of their creation. */
    final long number = COUNT.incrementAndGet();
    /** Those that wait for its end. */
    final List<Actor> joiners = new ArrayList<>(0);
    /** A task has none until its first turn. */
    Thread thread;
    Runnable task;
    /** The fields of a task of the boot before it began, since a future runs only once. */
    List<SavedField> unstarted = List.of();
    Fate fate = Fate.ENDS;
    volatile boolean hasTurn;
    /** The class in which it waits; null while it runs or is ready to. */
    String site;
    /** What it has last parked for, and in which class. */
    Object lastBlocker;
    String siteOfBlocker;
    /** The class in which it is about to park, if that is known without a look at its stack. */
    String nextSite;
    boolean isParked;
    boolean hasPermit;
    boolean awaitsFirstTurn;
    /** How long it rests before it enters its code for the first time. */
    long firstRestMs;
    /** The agent has called its code, and so can do that again. Not so for the main thread and for statements. */
    boolean hasBegun;
    /** Its code has ended, and is not about to begin again. */
    boolean isOver;
    /** What it waits for now is the agent's business, and real. */
    boolean isInAgent;
    /** It works on a copy of the catalog, so its exceptions and locks are not the leader's. */
    boolean isUnwatched;
    /** It only reads views, for an observation or for `monitor`. */
    boolean isObserver;
    /** Its sleeps of no length since it has last waited. */
    int spins;
    /** Lets whoever waits for its work go on without it, when a pause holds it. */
    Runnable whenHeld = () -> { };
    /** Its locks, in the order in which it took them. Calls through List would not be inlined. */
    final ArrayList<Claim> held = new ArrayList<>(0);
    /** The method that has last called anything about locks. */
    String taker = "unknown";
    /** The lock that it is about to get, or waits for. */
    Claim wanted;
    /** The lock of the lock manager that it is giving back. */
    Claim leaving;
    /** The call of a backend that it serves; null if it does anything else. */
    byte[] request;

    Actor(String name, Thread thread) {
        super(name);
        this.thread = thread;
        state = thread;
    }

    boolean isStatement() {
        return task == null && name.equals("statement");
    }

    /** It works for the kit: it reads views, or replays the journal for a leader that does nothing else yet. */
    boolean isOrder() {
        return name.equals("order");
    }

    /** It has a thread of its own, so there is only one of it. */
    boolean isDaemon() {
        return task == null && !isStatement();
    }

    String daemonName() {
        Class<?> type = thread.getClass();
        return type == Thread.class ? name : Frames.simpleName(type.getName());
    }

    /** Its piece of work, as reports say it. */
    String title() {
        if (isDaemon()) {
            return "a round of " + daemonName();
        }
        return isStatement() ? "a statement" : "a task or call";
    }

    @Override
    void fire() {
        Scheduler.wake(this);
    }
}
