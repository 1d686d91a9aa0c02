package tabletproof;

import java.util.List;
import java.util.stream.Stream;

/** Holds one actor at a time at a point, as the scheduler of an operating system may. See model/commands/pause.ts. */
final class Pauses {
    static final String TAKES = "takes";
    static final String LEAVES = "leaves";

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
    private final String edge;
    private final boolean repeats;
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
        edge = members[7];
        repeats = members[8].equals("repeat");
    }

    /** Takes a pause with one member in each line. Gives what the build lacks of its point, or an empty text. */
    static String arm(String text) throws Exception {
        Pauses pause = new Pauses(text.split("\n", -1));
        String lacking = pause.resolve();
        armed = lacking.isEmpty() ? pause : null;
        Coverage.watch(pause.probe);
        return lacking;
    }

    private String resolve() throws Exception {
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

    static void atLock(Actor me, Claim claim, String edge) {
        Trails.atLock(claim, edge);
        if (armed != null && armed.lock.equals(claim.name) && armed.isAt(claim, edge)
                && (armed.holding.isEmpty() || me.held.stream().anyMatch(each -> each.name.equals(armed.holding)))) {
            arrive(me);
        }
    }

    private boolean isAt(Claim claim, String passed) {
        return edge.isEmpty() ? passed.equals(TAKES) : passed.equals(edge) && claim.taker.equals(method);
    }

    /** Observers pass, since they differ between the ways to read views. */
    static boolean mayHold(Actor actor) {
        return !actor.isObserver && !actor.isOrder() && Notices.concern(actor);
    }

    /** The running actor may be at the point. */
    static void arrive(Actor me) {
        if (armed == null || held != null || !mayHold(me)) {
            return;
        }
        StackTraceElement[] stack = Frames.here();
        List<String> methods = Frames.methods(stack);
        // A lock may be given back after the method that took it has returned.
        boolean isWithin = armed.edge.isEmpty() ? methods.contains(armed.method) : !methods.isEmpty();
        if (isWithin && mayWait(stack) && armed.skip-- <= 0) {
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
        if (pause.repeats && me.request != null) {
            Network.repeat(me.request);
        }
        me.whenHeld.run();
        // A wait for this moment must end now.
        Notices.flush();
        Scheduler.block(me, pause.ms, Pauses.class.getName());
        held = null;
        Notices.row("released");
        // No code expects an unlock to throw, or the line before one, so a reset ends such an actor at its next wait.
        if (!pause.lock.isEmpty() && !pause.edge.equals(LEAVES)) {
            Unwinding.check();
        }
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
