package tabletproof;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/** Notes in which turn each probe is first hit in a scenario. The probes are calls of the public methods. */
public final class Coverage {
    /** Several times what a frontend needs. A final array costs a probe the least. */
    private static final int CAPACITY = 1 << 18;
    private static final boolean[] IS_HIT = new boolean[CAPACITY];
    private static final long[] FIRST_TURN = new long[CAPACITY];
    private static final List<Range> RANGES = new ArrayList<>();

    private static int reserved;
    private static long turn;
    /** The probe of a pause. It stays on the slow path, so that a pause costs the others nothing. */
    private static int watched = -1;

    private static final class Range {
        final String type;
        final int first;
        final int count;

        Range(String type, int first, int count) {
            this.type = type;
            this.first = first;
            this.count = count;
        }
    }

    private Coverage() {}

    /** Gives the first of so many ids. Ids depend on the order in which classes are loaded, so the kit never sees them. */
    static synchronized int reserve(String type, int count) {
        if (reserved + count > CAPACITY) {
            throw new IllegalStateException("there is room for only " + CAPACITY + " probes");
        }
        RANGES.add(new Range(type, reserved, count));
        reserved += count;
        return reserved - count;
    }

    /** Where a line begins. */
    public static void hit(int id) {
        if (!IS_HIT[id]) {
            note(id);
        }
    }

    /** Before a jump on == or != of numbers. */
    public static void equal(int left, int right, int id) {
        hit(left == right ? id : id + 1);
    }

    /** Before a jump on {@code <} or {@code >=}. */
    public static void less(int left, int right, int id) {
        hit(left < right ? id : id + 1);
    }

    /** Before a jump on {@code >} or {@code <=}. */
    public static void greater(int left, int right, int id) {
        hit(left > right ? id : id + 1);
    }

    /** Before a jump on == or != of references. */
    public static void same(Object left, Object right, int id) {
        hit(left == right ? id : id + 1);
    }

    /** At a look-up that returns or walks this value. */
    public static void found(Object value, int id) {
        if (!IS_HIT[id] && LookUps.isSomething(value)) {
            note(id);
        }
    }

    /** After a look-up that answers yes or no. */
    public static void found(boolean isThere, int id) {
        if (isThere) {
            hit(id);
        }
    }

    /** Only the living leader counts. A static initialiser runs in whichever scenario comes first. */
    private static void note(int id) {
        if (Scheduler.isMyTurn() && Heap.classInInitialiser() == null && !Network.isCut() && !Isolation.isEntered()) {
            IS_HIT[id] = !Trails.atProbe(id) && id != watched;
            FIRST_TURN[id] = FIRST_TURN[id] > 0 ? FIRST_TURN[id] : turn;
            if (id == watched) {
                Pauses.arrive(Scheduler.running());
            }
        }
    }

    /** Each hit of this probe goes to {@link Pauses}; of none with -1. */
    static void watch(int id) {
        watched = id;
        if (id >= 0) {
            rearm(id);
        }
    }

    /** The next hit of this probe takes the slow path again. */
    static void rearm(int id) {
        IS_HIT[id] = false;
    }

    /** The first probe of a class that is loaded. */
    static synchronized int firstOf(String type) {
        return RANGES.stream().filter(range -> range.type.equals(type)).findFirst().get().first;
    }

    static long turn() {
        return turn;
    }

    /** The kit counts the frontend's turns too, and knows to which step each belongs. */
    static void beginTurn() {
        turn++;
    }

    static void forget() {
        Arrays.fill(IS_HIT, false);
        Arrays.fill(FIRST_TURN, 0, reserved, 0);
    }

    /** A line for each class: its name, then for each hit the probe's number in the class and the turn. */
    static synchronized String hits() {
        StringBuilder text = new StringBuilder();
        for (Range range : RANGES) {
            text.append(range.type);
            for (int nth = 0; nth < range.count; nth++) {
                if (FIRST_TURN[range.first + nth] > 0) {
                    text.append('\t').append(nth).append('\t').append(FIRST_TURN[range.first + nth]);
                }
            }
            text.append('\n');
        }
        return text.toString();
    }
}
