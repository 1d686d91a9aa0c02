package tabletproof;

import java.util.HashSet;
import java.util.Set;

/** A thread of the frontend, a task of one of its pools, or a request: whatever takes turns. */
final class Actor extends Timer {
    /** The classes in which it waits while the frontend has nothing to do. */
    final Set<String> idleSites = new HashSet<>();
    /** A task has none until its first turn. */
    Thread thread;
    Runnable task;
    volatile boolean hasTurn;
    /** The class in which it waits; null while it runs or is ready to. */
    String site;
    boolean isParked;
    boolean hasPermit;
    boolean awaitsFirstTurn;
    /** What it waits for now is the agent's business, and real. */
    boolean isInAgent;

    Actor(String name, Thread thread) {
        super(name);
        this.thread = thread;
    }

    @Override
    void fire() {
        Scheduler.wake(this);
    }
}
