package tabletproof;

import java.util.Collections;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.SplittableRandom;
import java.util.UUID;
import java.util.concurrent.ThreadLocalRandom;

/**
 * The frontend's chance. A draw depends on the class that draws, the virtual second, and its number within that second.
 * So a scenario that is shrunk keeps most of its random numbers.
 */
public final class Dice extends Random {
    private static final long serialVersionUID = 1;
    private static final long THREAD_SEED = Scheduler.UNSAFE.objectFieldOffset(Thread.class, "threadLocalRandomSeed");
    /** The site of all draws through a method reference. */
    private static final String REFERENCE = "reference";
    private static final Map<String, Source> SOURCES = new HashMap<>();

    private static final class Source {
        final long second;
        final SplittableRandom numbers;

        Source(long second, SplittableRandom numbers) {
            this.second = second;
            this.numbers = numbers;
        }
    }

    private final String site;

    /** For `new Random()`. */
    public Dice(String site) {
        super(0);
        this.site = site;
    }

    /** For `new Random(seed)`. The frontend seeds with the time, which differs from boot to boot. */
    public Dice(long seed, String site) {
        this(site);
    }

    @Override
    protected int next(int bits) {
        return (int) (draw(site) >>> (Long.SIZE - bits));
    }

    static synchronized void forget() {
        SOURCES.clear();
    }

    private static synchronized long draw(String site) {
        // A class is initialised once, in whichever scenario comes first.
        Class<?> initialising = Heap.classInInitialiser();
        String key = initialising == null ? site : initialising.getName() + site;
        // A twin must not use up the leader's random numbers.
        key = Isolation.isEntered() ? "twin " + key : key;
        long second = initialising == null ? Clock.millis() / 1000 : 0;
        Source source = SOURCES.get(key);
        if (source == null || source.second != second) {
            long salt = initialising == null ? Schedule.salt() : 0;
            source = new Source(second, new SplittableRandom((second << Integer.SIZE) + key.hashCode() + salt));
            SOURCES.put(key, source);
        }
        return source.numbers.nextLong();
    }

    /** For Collections.shuffle. */
    public static void shuffle(List<?> list, String site) {
        Collections.shuffle(list, new Dice(site));
    }

    /** For Collections::shuffle. */
    public static void shuffle(List<?> list) {
        shuffle(list, REFERENCE);
    }

    /** For Math::random. */
    public static double random() {
        return random(REFERENCE);
    }

    /** For Math.random. */
    public static double random(String site) {
        return new Dice(site).nextDouble();
    }

    /** For UUID::randomUUID. */
    public static UUID uuid() {
        return uuid(REFERENCE);
    }

    /** For UUID.randomUUID. */
    public static UUID uuid(String site) {
        return new UUID(draw(site), draw(site));
    }

    /** For the generator of query ids in 3.4 and 3.5, which has a random part and never goes back in time. */
    public static UUID uuid(Object generator, String site) {
        return uuid(site);
    }

    /** For ThreadLocalRandom::current, by which the star manager chooses among equal nodes. */
    public static ThreadLocalRandom current() {
        return current(REFERENCE);
    }

    /** For ThreadLocalRandom.current. */
    public static ThreadLocalRandom current(String site) {
        ThreadLocalRandom random = ThreadLocalRandom.current();
        Scheduler.UNSAFE.putLong(Thread.currentThread(), THREAD_SEED, draw(site));
        return random;
    }

    /** ThreadLocalRandom steps by the id of its thread. */
    public static long threadId(Object thread) {
        return Scheduler.isMyTurn() ? 1 : System.identityHashCode(thread);
    }

    /** For Object.hashCode, which decides the order of hash maps. */
    public static int identity(Object object, int known) {
        return known != 0 ? known : (int) draw(object.getClass().getName()) >>> 1 | 1 << 30;
    }

    /** For Enum.hashCode. Those of the JDK may be in a map already. */
    public static int ofEnum(Object constant) {
        boolean isOfJdk = constant.getClass().getClassLoader() == null;
        return isOfJdk ? System.identityHashCode(constant) : ((Enum<?>) constant).name().hashCode();
    }
}
