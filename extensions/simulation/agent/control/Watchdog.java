package tabletproof;

import java.util.concurrent.TimeUnit;

/** Tells the kit where the frontend is when a turn does not end. */
final class Watchdog {
    /** 0 under a debugger. */
    private static final long LIMIT_SECONDS = Long.getLong("tabletproof.hangSeconds", 0);
    private static final int FRAMES = 20;

    /** Counted, not read off a clock, so that a machine that was suspended does not look like a hang. */
    private static volatile long seconds;
    private static volatile boolean isPaused;

    private Watchdog() {}

    static void start() {
        if (LIMIT_SECONDS > 0) {
            Thread thread = new Thread(Watchdog::watch, "watchdog");
            thread.setDaemon(true);
            thread.start();
        }
    }

    static void pause() {
        isPaused = true;
    }

    static void resume() {
        seconds = 0;
        isPaused = false;
    }

    private static void watch() {
        while (isPaused || seconds++ < LIMIT_SECONDS) {
            Scheduler.UNSAFE.park(false, TimeUnit.SECONDS.toNanos(1));
        }
        Driver.fail("a step has not ended after " + LIMIT_SECONDS + " s: " + placeOf(Scheduler.running()));
    }

    private static String placeOf(Actor actor) {
        if (actor == null) {
            return "a statement has not reached ConnectProcessor.processOnce, or threads wake each other without end";
        }
        return "the thread '" + actor.name + "' is " + actor.thread.getState() + stackOf(actor.thread);
    }

    static String stackOf(Thread thread) {
        StringBuilder text = new StringBuilder();
        StackTraceElement[] stack = thread.getStackTrace();
        for (int i = 0; i < Math.min(FRAMES, stack.length); i++) {
            text.append("\n  at ").append(stack[i]);
        }
        return text.toString();
    }
}
