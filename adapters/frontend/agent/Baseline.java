package tabletproof;

import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeSet;

/** The idle frontend that every scenario and every new leader starts from. */
final class Baseline {
    private static final long MINUTE_MS = 60_000;
    /** Work that is under way gets 1 ms to end, then 4 ms, and so on up to this. */
    private static final long LONGEST_DRAIN_MS = 300_000;
    private static final long LONGEST_PAUSE_MS = 100;
    private static final Map<Timer, Long> SPANS = new LinkedHashMap<>();

    private static boolean isBooted;
    private static boolean isSaved;

    private Baseline() {}

    static boolean isBooted() {
        return isBooted;
    }

    static void noteWait(Actor actor) {
        if (isBooted && !isSaved) {
            actor.idleSites.add(actor.site);
        }
    }

    /** A daemon that pauses briefly within its round would go on from there in the next scenario. */
    private static boolean pausesInRound(Actor actor) {
        return !Scheduler.isBetweenRounds(actor.site) && actor.spanMs <= LONGEST_PAUSE_MS
            && Timers.all().contains(actor)
            && actor.idleSites.stream().anyMatch(Scheduler::isBetweenRounds);
    }

    /** However long the boot took, all timers begin anew at this moment. The frontend idles for a minute and is saved. */
    static void save(long fromMs) {
        align(fromMs);
        letRunAlone(MINUTE_MS);
        saveTimers();
        Heap.save(Scheduler.ACTORS.keySet());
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
        SPANS.keySet().removeIf(timer -> timer.name.matches(pattern));
    }

    private static void align(long ms) {
        synchronized (Scheduler.LOCK) {
            isBooted = true;
            List<Timer> timers = Timers.all();
            Timers.restartAt(ms);
            timers.forEach(timer -> Timers.arm(timer, timer.spanMs, true));
            Scheduler.ACTORS.values().forEach(Baseline::noteWait);
        }
    }

    /** Goes back to it. As after a real start, the daemons all have a round at once: at the next whole second. */
    static void restore(long nowMs) {
        drain();
        Heap.restore();
        restoreTimers(nowMs);
    }

    static void restoreTimers(long nowMs) {
        synchronized (Scheduler.LOCK) {
            Timers.restartAt(nowMs);
            SPANS.forEach((timer, ms) -> Timers.arm(timer, ms > MINUTE_MS ? ms : 1000 - nowMs % 1000, false));
        }
    }

    /** Stacks do not go back. So whoever is in the middle of something must end it, with nothing left to work on. */
    private static void drain() {
        for (long ms = 1; !busyActors().isEmpty(); ms *= 4) {
            if (ms > LONGEST_DRAIN_MS) {
                throw new IllegalStateException("threads do not come to rest: " + busyActors());
            }
            if (ms > 1000) {
                Heap.restore();
            }
            letRunAlone(ms);
        }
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

    private static String busyActors() {
        TreeSet<String> busy = new TreeSet<>();
        for (Actor actor : Scheduler.ACTORS.values()) {
            if (actor.site != null && (!actor.idleSites.contains(actor.site) || pausesInRound(actor))) {
                busy.add(actor.name + " in " + actor.site);
            }
        }
        return String.join(", ", busy);
    }
}
