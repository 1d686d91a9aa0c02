package tabletproof;

import java.io.IOException;
import java.util.stream.Stream;

/** Holds one actor at a time at a point, as the scheduler of an operating system may. See model/commands/pause.ts. */
final class Pauses {
    /** Library code that calls back without holding a monitor. Whoever met a held one of those would stop the JVM. */
    private static final String HARMLESS_CALLERS = "tabletproof\\..*|java\\.lang\\..*|jdk\\..*|org\\.apache\\.thrift\\..*"
            + "|java\\.util\\.(?!concurrent\\.(ConcurrentHash|CopyOnWrite)|Collections\\$Sync|Hashtable|Vector).*";

    private static Pauses armed;
    private static Actor held;
    /** Where the latest actor of this scenario was held. */
    private static StackTraceElement[] place;

    private final String method;
    private final String call;
    private final String lock;
    private final String holding;
    private final long ms;
    private int skip;
    private int times;
    private int probe = -1;

    private Pauses(String[] members) {
        method = members[0];
        call = members[1];
        lock = members[2];
        holding = members[3];
        ms = Long.parseLong(members[4]);
        skip = Integer.parseInt(members[5]);
        times = Integer.parseInt(members[6]);
    }

    /** Takes a pause with one member in each line. Gives what the build lacks of its point, or an empty text. */
    static String arm(String text) throws IOException, ClassNotFoundException {
        Pauses pause = new Pauses(text.split("\n"));
        String lacking = pause.resolve();
        armed = lacking.isEmpty() ? pause : null;
        Coverage.watch(pause.probe);
        return lacking;
    }

    private String resolve() throws IOException, ClassNotFoundException {
        if (!Points.hasMethod(method)) {
            return "the method " + method;
        }
        for (String name : new String[] {lock, holding}) {
            if (!name.isEmpty() && !Points.hasLock(name)) {
                return "the lock " + name;
            }
        }
        probe = lock.isEmpty() ? Points.probeOf(method, call) : -1;
        return lock.isEmpty() && probe < 0 ? "a line of " + method + " that has a probe and ends by calling " + call : "";
    }

    /** An actor is in the middle of its work, although all is quiet. */
    static boolean isHolding() {
        return held != null;
    }

    static void beforeLock(Actor me, Claim claim) {
        if (armed != null && armed.lock.equals(claim.name)
                && (armed.holding.isEmpty() || me.held.stream().anyMatch(each -> each.name.equals(armed.holding)))) {
            arrive(me);
        }
    }

    /** The running actor may be at the point. Observers pass, since they differ between the ways to read views. */
    static void arrive(Actor me) {
        if (armed == null || held != null || me.isObserver || me.isOrder() || !Notices.concern(me)) {
            return;
        }
        StackTraceElement[] stack = Frames.here();
        if (Frames.methods(stack).contains(armed.method) && mayWait(stack) && armed.skip-- <= 0) {
            place = stack;
            hold(me, armed);
        }
    }

    private static boolean mayWait(StackTraceElement[] stack) {
        int end = stack.length;
        while (!Frames.isOwn(stack[end - 1])) {
            end--;
        }
        return Stream.of(stack).limit(end)
                .allMatch(each -> Frames.isOwn(each) || each.getClassName().matches(HARMLESS_CALLERS));
    }

    private static void hold(Actor me, Pauses pause) {
        armed = --pause.times > 0 ? pause : null;
        held = me;
        Notices.row("held", me.held.size());
        if (me.isStatement()) {
            Notices.row("statementHeld");
        }
        me.whenHeld.run();
        // A wait for this moment must end now.
        Notices.flush();
        Scheduler.block(me, pause.ms, Pauses.class.getName());
        held = null;
        Notices.row("released");
        Unwinding.check();
    }

    /** Adds to the latest incident what a pause may have to do with it. */
    static void explain() {
        if (place != null) {
            Notices.stack("where a thread was held before that", place);
        }
    }

    static void forget() {
        armed = null;
        place = null;
        Coverage.watch(-1);
    }
}
