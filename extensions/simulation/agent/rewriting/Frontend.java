package tabletproof;

import java.util.Iterator;
import java.util.stream.Stream;

/** Tells the frontend's code from that of libraries. */
final class Frontend {
    static final String PACKAGE = "com.starrocks.";

    /** Then the star manager, which runs in the same JVM, counts as a part of the frontend. */
    static final boolean HAS_SHARED_DATA = Boolean.getBoolean("tabletproof.sharedData");
    static final String STAR_MANAGER = "com.staros.";
    /** They wait on behalf of whoever calls them, as the JDK does. Vacuum runs in Hadoop's executor. */
    private static final String[] UTILITIES = {"com.google.common.", "com.github.benmanes.",
        "org.apache.hadoop.util.BlockingThreadPoolExecutorService", "org.apache.hadoop.util.SemaphoredDelegatingExecutor"};
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);

    private Frontend() {}

    /** The nearest class on the stack that is no mere utility, or null if that belongs to a library. */
    static String caller() {
        String name = WALKER.walk(Frontend::nearest);
        return name.startsWith(PACKAGE) || isStarManager(name) ? name : null;
    }

    /** Its messages never change and never wait. */
    static boolean isStarManager(String name) {
        return HAS_SHARED_DATA && name.startsWith(STAR_MANAGER) && !name.startsWith("proto.", STAR_MANAGER.length());
    }

    private static String nearest(Stream<StackWalker.StackFrame> frames) {
        for (Iterator<StackWalker.StackFrame> each = frames.iterator(); each.hasNext(); ) {
            Class<?> type = each.next().getDeclaringClass();
            if (type.getClassLoader() != null && !startsWithAny(type.getName(), UTILITIES)) {
                return type.getName();
            }
        }
        return "";
    }

    static boolean startsWithAny(String name, String[] prefixes) {
        for (String prefix : prefixes) {
            if (name.startsWith(prefix)) {
                return true;
            }
        }
        return false;
    }

    static Class<?> type(String name) throws ClassNotFoundException {
        return ClassLoader.getSystemClassLoader().loadClass(name);
    }
}
