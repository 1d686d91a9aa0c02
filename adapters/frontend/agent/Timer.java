package tabletproof;

/** Something that is due at a virtual moment. Timers of one moment go by name, so that the boot does not matter. */
abstract class Timer implements Comparable<Timer> {
    final String name;
    long dueMs;
    long spanMs;
    long serial;
    /** When a daemon that polls wanted to wake, if it was made to sleep longer. */
    long wantedMs;

    Timer(String name) {
        this.name = name;
    }

    abstract void fire();

    @Override
    public int compareTo(Timer other) {
        if (dueMs != other.dueMs) {
            return Long.compare(dueMs, other.dueMs);
        }
        int byName = name.compareTo(other.name);
        return byName != 0 ? byName : Long.compare(serial, other.serial);
    }
}
