package tabletproof;

import java.time.Instant;
import java.time.format.DateTimeFormatter;
import java.time.temporal.TemporalAccessor;

/** Remembers what the JDK has made of times and numbers, since each observation has the same ones formatted again. */
public final class Formats {
    /** Threads of libraries may share it without a lock, as its entries never change. */
    private static final Formats[] RECENT = new Formats[4093];

    private final Object format;
    private final Object value;
    private final String text;

    private Formats(Object format, Object value) {
        this.format = format;
        this.value = value;
        text = format instanceof String ? String.format((String) format, value)
                : ((DateTimeFormatter) format).format((Instant) value);
    }

    /** For DateTimeFormatter.format. */
    public static String ofTime(Object formatter, TemporalAccessor time) {
        return time instanceof Instant ? textOf(formatter, time) : ((DateTimeFormatter) formatter).format(time);
    }

    /** For String.format. */
    public static String ofValues(String format, Object... values) {
        boolean isFraction = values != null && values.length == 1 && values[0] instanceof Double;
        return isFraction ? textOf(format, values[0]) : String.format(format, values);
    }

    private static String textOf(Object format, Object value) {
        int place = Math.floorMod(value.hashCode() + (format instanceof String ? format.hashCode() : 0), RECENT.length);
        Formats known = RECENT[place];
        if (known == null || known.format != format || !known.value.equals(value)) {
            known = new Formats(format, value);
            RECENT[place] = known;
        }
        return known.text;
    }
}
