package tabletproof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The idle frontend that every scenario and every new leader starts from. */
final class Baseline {
    private static final long MINUTE_MS = 60_000;
    /** What is due after a reset, each with the time between its rounds. It is 0 for an actor that begins at once. */
    private static final Map<Timer, Long> SPANS = new LinkedHashMap<>();
    /** Actors that begin at once and have no timer. They cost no time, so they are never muted. */
    private static final List<Actor> UNTIMED = new ArrayList<>();

    private static String muted = "";
    private static boolean isBooted;
    private static boolean isSaved;

    private Baseline() {}

    static boolean isBooted() {
        return isBooted;
    }

    static boolean isSaved() {
        return isSaved;
    }

    /** Decides when a new thread has its first round, and what a reset does with it. */
    static void noteStart(Actor actor) {
        if (!isBooted && actor.thread.getClass().getName().startsWith(Frontend.PACKAGE + "lake.snapshot.")) {
            // Its first round cleans up after the last leader. That must be still to come, so the kit wakes it.
            actor.firstRestMs = Long.MAX_VALUE;
        } else if (isSaved && Heap.classInInitialiser() != null) {
            adopt(actor);
        } else if (Heap.holds(actor.thread)) {
            actor.fate = Actor.Fate.AWAITS_START;
        }
    }

    /** A class is initialised only once, so a thread that it starts then must be there in all later scenarios too. */
    private static void adopt(Actor actor) {
        actor.fate = Actor.Fate.RESTARTS;
        if (!isDaemon(actor.thread.getClass())) {
            UNTIMED.add(actor);
        } else if (actor.name.matches(muted)) {
            actor.firstRestMs = Scheduler.FOREVER;
        } else {
            SPANS.put(actor, 1L);
            actor.firstRestMs = delayOf(1);
        }
    }

    private static boolean isDaemon(Class<?> type) {
        return type != null && (Scheduler.isBetweenRounds(type.getName()) || isDaemon(type.getSuperclass()));
    }

    /** However long the boot took, all timers begin anew at this moment. The frontend idles for a minute and is saved. */
    static void save(long fromMs) {
        align(fromMs);
        letRunAlone(MINUTE_MS);
        saveTimers();
        List<Actor> actors = new ArrayList<>(Scheduler.ACTORS.values());
        actors.removeIf(actor -> !actor.hasBegun || actor == Scheduler.me());
        actors.sort(Comparator.comparingLong(actor -> actor.number));
        actors.forEach(Baseline::keep);
        Unwinding.unwindAll();
        actors.forEach(actor -> actor.unstarted.forEach(SavedField::restore));
        List<Object> roots = new ArrayList<>();
        actors.forEach(actor -> roots.add(actor.state));
        SPANS.keySet().forEach(timer -> roots.add(timer.state));
        Heap.save(roots);
        restoreTimers(Clock.millis());
    }

    /** A daemon that is between two rounds begins again with the next one, and any other actor at once. */
    private static void keep(Actor actor) {
        actor.fate = Actor.Fate.RESTARTS;
        if (!SPANS.containsKey(actor)) {
            UNTIMED.add(actor);
        } else if (!Scheduler.isBetweenRounds(actor.site) && !Threads.RESTING.equals(actor.site)) {
            SPANS.put(actor, 0L);
        }
    }

    /** That is enough for a frontend that is never reset. */
    static void saveTimers() {
        synchronized (Scheduler.LOCK) {
            Timers.all().forEach(timer -> SPANS.put(timer, timer.spanMs));
        }
        isBooted = true;
        isSaved = true;
    }

    /** These daemons get no more turns. That only saves time, so a name that no longer exists does no harm. */
    static void mute(String pattern) {
        muted = pattern;
        SPANS.keySet().removeIf(timer -> timer.name.matches(pattern));
    }

    private static void align(long ms) {
        synchronized (Scheduler.LOCK) {
            isBooted = true;
            List<Timer> timers = Timers.all();
            Timers.restartAt(ms);
            timers.forEach(timer -> Timers.arm(timer, timer.spanMs, true));
        }
    }

    /** Goes back to it. */
    static void restore(long nowMs) {
        Unwinding.unwindAll();
        Heap.restore();
        restoreTimers(nowMs);
    }

    static void restoreTimers(long nowMs) {
        synchronized (Scheduler.LOCK) {
            Timers.restartAt(nowMs);
            SPANS.forEach((timer, ms) -> rearm(timer, delayOf(ms)));
            UNTIMED.forEach(actor -> rearm(actor, 0));
        }
    }

    private static void rearm(Timer timer, long ms) {
        if (timer instanceof Actor) {
            ((Actor) timer).isOver = false;
        }
        Timers.arm(timer, ms, false);
    }

    /** As after a real start, the daemons all have a round at once: at the next whole second. */
    private static long delayOf(long spanMs) {
        return spanMs == 0 || spanMs > MINUTE_MS ? spanMs : 1000 - Clock.millis() % 1000;
    }

    private static void letRunAlone(long ms) {
        Network.setCut(true);
        Scheduler.block(Scheduler.me(), ms, Baseline.class.getName());
        // Those that are due at the same moment end their round first.
        while (Timers.all().stream().anyMatch(timer -> timer.dueMs <= Clock.millis())) {
            Scheduler.block(Scheduler.me(), 1, Baseline.class.getName());
        }
        Network.setCut(false);
    }
}
