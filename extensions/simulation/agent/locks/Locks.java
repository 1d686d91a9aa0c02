package tabletproof;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.stream.Stream;

/** Notes what each actor holds and asks for, whatever the kind of lock. Tells of upgrades and leaks. */
final class Locks {
    /** A stack for each lock would cost a search too much. It keeps them only for the sorts that have leaked before. */
    private static final boolean TRACES_ALL = Boolean.getBoolean("tabletproof.tracesLocks");
    private static final HashSet<String> LEAKED = new HashSet<>();

    private static boolean areKept;

    private Locks() {}

    /** From now on no leaked lock is given back, and no deadlock is ended. So no reset may follow. */
    static void keep() {
        areKept = true;
    }

    static boolean areKept() {
        return areKept;
    }

    /** Before the running actor takes a lock for which it would wait. */
    static void request(Claim claim) {
        Actor me = Scheduler.running();
        if (holds(me, claim.lock)) {
            checkUpgrade(me, claim);
        } else if (!me.isOrder() && !me.isUnwatched) {
            claim.chain = LockOrder.extend(me, claim);
            Pauses.atLock(me, claim, Pauses.TAKES);
        }
        claim.outer = me.wanted;
        me.wanted = claim;
    }

    /** It has got the lock. */
    static void grant(Claim claim) {
        Actor me = Scheduler.running();
        claim.chain = claim.chain == null ? LockOrder.chainOf(me) : claim.chain;
        if (claim.origin == null && claim.release != null && (TRACES_ALL || LEAKED.contains(claim.name))) {
            claim.origin = new Throwable();
        }
        me.held.add(claim);
    }

    /** It waits no longer, with or without the lock. */
    static void endRequest() {
        Actor me = Scheduler.running();
        me.wanted = me.wanted == null ? null : me.wanted.outer;
        Deadlocks.throwIfVictim();
    }

    /** It gives a lock back. It may have taken that before it took turns, and then there is no claim. */
    static Claim release(Object lock, Claim.Mode mode) {
        ArrayList<Claim> held = Scheduler.running().held;
        for (int i = held.size() - 1; i >= 0; i--) {
            if (held.get(i).lock == lock && held.get(i).mode == mode) {
                return held.remove(i);
            }
        }
        return null;
    }

    /** Others can have the lock of this claim now, unless the running actor has taken it twice. */
    static void left(Claim claim) {
        Actor me = Scheduler.running();
        if (claim != null && me.wanted == null && !holds(me, claim.lock)) {
            Pauses.atLock(me, claim, Pauses.LEAVES);
        }
    }

    private static boolean holds(Actor actor, Object lock) {
        for (int i = 0; i < actor.held.size(); i++) {
            if (actor.held.get(i).lock == lock) {
                return true;
            }
        }
        return false;
    }

    /** The JDK never grants an upgrade. The lock manager refuses some, and hangs when two threads try one of the others. */
    private static void checkUpgrade(Actor me, Claim wanted) {
        Notices.checked("upgrade");
        Claim weaker = null;
        for (Claim held : me.held) {
            if (held.lock == wanted.lock && (held.mode == Claim.Mode.WRITE || held.mode == wanted.mode)) {
                return;
            }
            weaker = held.lock == wanted.lock && isUpgrade(held.mode, wanted.mode) ? held : weaker;
        }
        if (weaker != null && Notices.concern(me)) {
            tellUpgrade(weaker, wanted, Frames.here());
        }
    }

    private static boolean isUpgrade(Claim.Mode held, Claim.Mode wanted) {
        return held.excludes(wanted) || (held.isIntention() && !wanted.isIntention());
    }

    private static void tellUpgrade(Claim held, Claim wanted, StackTraceElement[] stack) {
        String method = Frames.locker(stack);
        String message = method + " asks for " + wanted + " while its thread holds the same lock as " + held.mode;
        if (Notices.incident("upgrade", wanted.name + " upgraded in " + method, message)) {
            Notices.stack(message, stack);
            Pauses.explain();
        }
    }

    /** Some daemons have a single round, in which they take their work from a queue. */
    static void noteParking(Actor me, String site) {
        if (!me.held.isEmpty() && site.equals(me.thread.getClass().getName())) {
            boolean awaitsWork = Stream.of(Frames.here()).takeWhile(frame -> !Frames.isOwn(frame))
                    .anyMatch(frame -> frame.getClassName().endsWith("Queue") && frame.getMethodName().equals("take"));
            if (awaitsWork) {
                endWork(me);
            }
        }
    }

    /** A task, a statement or a round has ended. What it has leaked is given back, since no reset would free it. */
    static void endWork(Actor actor) {
        if (!Scheduler.isMyTurn()) {
            return;
        }
        Notices.checked("exception");
        Notices.checked("leak");
        for (int i = actor.held.size() - 1; i >= 0; i--) {
            Claim claim = actor.held.get(i);
            if (claim.release != null) {
                tellLeak(actor, claim);
                if (areKept) {
                    retire(actor);
                } else {
                    giveBack(claim);
                }
                actor.held.remove(claim);
            }
        }
    }

    private static void tellLeak(Actor actor, Claim claim) {
        String message = actor.title() + " has ended, and still holds " + claim + ", which " + claim.taker + " has taken";
        if (Notices.concern(actor) && Notices.incident("leak", claim + " leaked in " + claim.taker, message)) {
            LEAKED.add(claim.name);
            if (claim.origin != null) {
                Notices.stack("where it took the lock", claim.origin.getStackTrace());
            }
            Pauses.explain();
        }
    }

    /** A lock belongs to its thread. A pool would give the next work to the same one, which would pass where others wait. */
    private static void retire(Actor me) {
        if (me.isStatement()) {
            Notices.row("statementHeld");
            Notices.flush();
        }
        if (!me.isDaemon()) {
            Scheduler.block(me, Scheduler.FOREVER, Locks.class.getName());
        }
    }

    private static void giveBack(Claim claim) {
        try {
            claim.release.close();
        } catch (Exception e) {
            Driver.fail("the leaked lock " + claim + " cannot be released: " + e);
        }
    }
}
