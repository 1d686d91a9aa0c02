package tabletproof;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Remembers how the frontend has written the times in an observation. Some releases build a formatter for each cell,
 * which takes half of the time of an observation. All other callers, also statements, get the frontend's own code.
 */
public final class ShownTimes {
    /** Its text changes with the session's time zone. */
    private static final long SAMPLE_MS = 1_700_000_000_000L;
    private static final Map<Long, Optional<Object>> TEXTS = new HashMap<>();

    private static Boolean isPossible;
    private static Thread reader;

    private ShownTimes() {}

    /** This thread reads views until {@link #end}. */
    static void begin() throws Exception {
        if (isPossible == null) {
            isPossible = Member.missing(Member.Use.SHOWN_TIMES).isEmpty();
        }
        if (isPossible) {
            Optional<Object> sample = written(SAMPLE_MS);
            if (!sample.equals(TEXTS.get(SAMPLE_MS))) {
                forget();
                TEXTS.put(SAMPLE_MS, sample);
            }
        }
    }

    static void end() {
        reader = null;
    }

    static void forget() {
        TEXTS.clear();
    }

    /** For TimeUtils.longToTimeString. */
    public static Optional<Object> textOf(long ms) throws Exception {
        if (reader != Thread.currentThread()) {
            return null;
        }
        Optional<Object> text = TEXTS.get(ms);
        if (text == null) {
            text = written(ms);
            TEXTS.put(ms, text);
        }
        return text.isPresent() ? text : null;
    }

    private static Optional<Object> written(long ms) throws Exception {
        reader = null;
        try {
            return Optional.ofNullable(Member.TIME_TEXT.call(ms));
        } finally {
            reader = Thread.currentThread();
        }
    }
}
