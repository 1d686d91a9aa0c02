package tabletproof;

import java.util.Locale;

/** Makes actors of the threads that the frontend starts. */
public final class Threads {
    private Threads() {}

    /** A plain thread of the boot may be a server that blocks in accept(), so it runs freely until it first waits. */
    public static void starting(Thread thread) {
        boolean isPlain = thread.getClass() == Thread.class;
        boolean isOwn = isPlain || thread.getClass().getName().startsWith(Frontend.PACKAGE);
        if (!isOwn || Scheduler.me() == null || Frontend.caller() == null) {
            return;
        }
        // The numbers in names depend on how many threads there were before.
        Actor actor = Scheduler.enrol(thread.getName().replaceAll("\\d+", ""), thread);
        if (!isPlain) {
            // A build that only renames a thread must run as before.
            actor.rank = thread.getClass().getName().replaceAll(".*\\.|\\d+", "").toLowerCase(Locale.ROOT);
        }
        if (!isPlain || Baseline.isBooted()) {
            actor.awaitsFirstTurn = true;
            Scheduler.makeReady(actor);
        }
    }

    /** At the start of each method `run`. */
    public static void running(Object self) {
        Actor actor = self == Thread.currentThread() ? Scheduler.me() : null;
        if (actor != null && actor.awaitsFirstTurn) {
            actor.awaitsFirstTurn = false;
            Scheduler.awaitTurn(actor);
            holdIfSnapshotScheduler(actor);
        }
    }

    /** Its first round cleans up after the last leader. That must be still to come in the baseline, so the kit wakes it. */
    private static void holdIfSnapshotScheduler(Actor actor) {
        if (!Baseline.isBooted() && actor.thread.getClass().getName().startsWith(Frontend.PACKAGE + "lake.snapshot.")) {
            Scheduler.block(actor, Long.MAX_VALUE, Frontend.caller());
        }
    }

    /** When any thread ends. */
    public static void ending() {
        Scheduler.leave();
    }
}
