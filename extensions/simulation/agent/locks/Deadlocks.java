package tabletproof;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.stream.Collectors;

/**
 * Finds actors that wait for each other's locks, none of them with a timeout. Nothing in a real frontend ends that.
 * The agent tells of it, and throws one of them out, so that the JVM can be reset.
 */
final class Deadlocks extends Timer {
    private static final Deadlocks TIMER = new Deadlocks();
    /** Those that wait for a lock without a timeout, in the order in which they began to. */
    private static final List<Actor> BLOCKED = new ArrayList<>();

    private static Actor victim;
    /** A deadlock was left as it is. Hundreds may come to wait behind it, so the search ends. */
    private static boolean isLeft;

    private Deadlocks() {
        super("deadlocks");
    }

    /** An actor begins such a wait. The search comes when all others have gone as far as they can. */
    static void noteBlocked(Actor actor) {
        BLOCKED.add(actor);
        searchSoon();
    }

    static void noteWoken(Actor actor) {
        BLOCKED.remove(actor);
    }

    private static void searchSoon() {
        Timers.cancel(TIMER);
        Timers.arm(TIMER, 0, false);
    }

    @Override
    void fire() {
        List<Actor> cycle = new ArrayList<>();
        for (int length = 1; length <= BLOCKED.size() && cycle.isEmpty() && !isLeft; length++) {
            closes(cycle, length);
        }
        if (!cycle.isEmpty()) {
            tell(cycle);
            end(cycle);
        }
    }

    private static void end(List<Actor> cycle) {
        isLeft = Locks.areKept();
        if (!isLeft) {
            // An observation must end well, so that the scenario comes to its verdict.
            victim = cycle.stream().min(Comparator.comparing(actor -> actor.isObserver || actor.isStatement())).get();
            victim.thread.interrupt();
            Scheduler.wake(victim);
            searchSoon();
        }
    }

    /** A row for each actor that waits for a lock: the name of a daemon, or the method in which another one waits. */
    static String blocked() {
        return BLOCKED.stream()
                .map(each -> each.isDaemon() ? "daemon\t" + each.daemonName()
                        : "other\t" + Frames.locker(each.thread.getStackTrace()))
                .collect(Collectors.joining("\n"));
    }

    private static boolean closes(List<Actor> path, int length) {
        if (path.size() == length) {
            return waitsFor(path.get(length - 1), path.get(0));
        }
        for (Actor next : BLOCKED) {
            if (path.isEmpty() || (!path.contains(next) && waitsFor(path.get(path.size() - 1), next))) {
                path.add(next);
                if (closes(path, length)) {
                    return true;
                }
                path.remove(next);
            }
        }
        return false;
    }

    /** A reader that no holder keeps out stands in line behind a writer. */
    private static boolean waitsFor(Actor actor, Actor other) {
        if (actor == other) {
            return actor.isParked && obstacleIn(actor, actor.wanted) != null;
        }
        return obstacleIn(other, actor.wanted) != null || (other.wanted.excludes(actor.wanted) && isOnlyInLine(actor)
                && !isOnlyInLine(other));
    }

    private static boolean isOnlyInLine(Actor actor) {
        return Scheduler.ACTORS.values().stream().allMatch(each -> obstacleIn(each, actor.wanted) == null);
    }

    private static Claim obstacleIn(Actor holder, Claim wanted) {
        return holder.held.stream().filter(held -> held.excludes(wanted)).findFirst().orElse(null);
    }

    private static void tell(List<Actor> cycle) {
        if (!cycle.stream().allMatch(Notices::concern)) {
            return;
        }
        String names = cycle.stream().map(each -> each.wanted.name).sorted().distinct().collect(Collectors.joining(" and "));
        String places = cycle.stream().map(each -> placeOf(each, cycle)).collect(Collectors.joining("; "));
        Notices.incident("deadlock", "deadlock of " + names, "threads wait for each other for good: " + places);
        cycle.stream().map(each -> heldBy(each, cycle)).filter(held -> held != null && held.release != null)
                .forEach(held -> Notices.row("fact", held.taker, "holds"));
        for (Actor actor : cycle) {
            Notices.row("fact", Frames.locker(actor.thread.getStackTrace()), "waits");
            Notices.stack(placeOf(actor, cycle), actor.thread.getStackTrace());
        }
        Pauses.explain();
        Notices.mute();
    }

    /** What the one before it in the cycle waits for; null if that only stands in line behind it. */
    private static Claim heldBy(Actor actor, List<Actor> cycle) {
        return obstacleIn(actor, cycle.get(Math.floorMod(cycle.indexOf(actor) - 1, cycle.size())).wanted);
    }

    private static String placeOf(Actor actor, List<Actor> cycle) {
        Claim held = heldBy(actor, cycle);
        String holding = held == null ? "" : " holds " + held + " and";
        return Frames.locker(actor.thread.getStackTrace()) + holding + " waits for " + actor.wanted;
    }

    /** After each wait for a lock. */
    static void throwIfVictim() {
        if (victim != null && victim.thread == Thread.currentThread()) {
            victim = null;
            Thread.interrupted();
            throw new RuntimeException("tabletproof has ended a deadlock");
        }
    }
}
