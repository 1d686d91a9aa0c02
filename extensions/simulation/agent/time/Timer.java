package tabletproof;

/** Something that is due at a virtual moment. Timers of one moment go by name, so that the boot does not matter. */
abstract class Timer implements Comparable<Timer> {
    final String name;
    /** What orders it within a moment. */
    String rank;
    /** The object of the frontend that it works on, which is reset with the heap. */
    Object state;
    long dueMs;
    long spanMs;
    long serial;
    /** When a daemon that polls wanted to wake, if it was made to sleep longer. */
    long wantedMs;

    Timer(String name) {
        this.name = name;
        rank = name;
    }

    abstract void fire();

    @Override
    public int compareTo(Timer other) {
        if (dueMs != other.dueMs) {
            return Long.compare(dueMs, other.dueMs);
        }
        int byRank = Schedule.compareTimers(rank, other.rank);
        return byRank != 0 ? byRank : Long.compare(serial, other.serial);
    }
}
