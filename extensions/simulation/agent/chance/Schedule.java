package tabletproof;

import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Random;
import java.util.SplittableRandom;

/** A way to decide what Java leaves open: random numbers, and the order of hash tables, ties and simultaneous timers. */
final class Schedule {
    /** Every scenario begins with this one. */
    static final long USUAL = 0;

    private static final long DRAWS = 1;
    private static final long TABLES = 2;
    private static final long TIMERS = 4;
    private static final long RANDOM = DRAWS | TABLES;
    /** What each varies, in turn. Even ones begin some steps early, which must go as before, so they vary one thing. */
    private static final long[] VARIED = {TIMERS, RANDOM, TABLES, RANDOM, DRAWS, RANDOM, TABLES, RANDOM | TIMERS};

    private static volatile long number = USUAL;

    private Schedule() {}

    static void change(long next) {
        synchronized (Scheduler.LOCK) {
            Timers.reorder(() -> number = next);
        }
        Dice.forget();
    }

    private static boolean varies(long what) {
        return number != USUAL && (VARIED[(int) (number % VARIED.length)] & what) != 0;
    }

    /** What is added to the seed of each draw. */
    static long salt() {
        return varies(DRAWS) ? scrambled(0) : 0;
    }

    static boolean reordersTables() {
        return varies(TABLES) && Scheduler.isMyTurn() && Heap.classInInitialiser() == null;
    }

    /** The first schedules put ids in ascending order, as sorted and linked tables mostly have them, and then descending. */
    static long placeOf(Object key) {
        if (number <= 6 && key instanceof Long) {
            return number <= 3 ? (Long) key : -(Long) key;
        }
        return scrambled(Objects.hashCode(key));
    }

    /** It takes no number from the frontend's own chance. */
    static void shuffle(List<?> equals) {
        Collections.shuffle(equals, new Random(scrambled(equals.size())));
    }

    static int compareTimers(String one, String other) {
        return varies(TIMERS) ? Long.compare(scrambled(one.hashCode()), scrambled(other.hashCode())) : one.compareTo(other);
    }

    private static long scrambled(int hash) {
        return new SplittableRandom((number << Integer.SIZE) + hash).nextLong();
    }
}
