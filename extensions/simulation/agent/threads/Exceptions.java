package tabletproof;

import java.util.ConcurrentModificationException;
import java.util.List;
import java.util.NoSuchElementException;

/** Tells of programming errors that end some work: those that nobody catches, or only a handler for everything. */
public final class Exceptions {
    private static final List<Class<?>> ERRORS = List.of(NullPointerException.class, ClassCastException.class,
            ConcurrentModificationException.class, IndexOutOfBoundsException.class, NoSuchElementException.class,
            ArithmeticException.class, NegativeArraySizeException.class, ArrayStoreException.class,
            IllegalMonitorStateException.class, StackOverflowError.class, AssertionError.class,
            IllegalStateException.class, IllegalArgumentException.class, UnsupportedOperationException.class);
    private static final int DEEPEST_CAUSE = 8;
    private static final int LONGEST_MESSAGE = 300;

    /** An exception may pass several handlers. */
    private static Throwable last;

    private Exceptions() {}

    /** Whether a handler for this type takes whatever comes. One that names a narrower type expects it. */
    static boolean isCatchAll(String type) {
        return type.equals("java/lang/Throwable") || type.equals("java/lang/Exception")
                || type.equals("java/lang/RuntimeException");
    }

    /** At the start of such a handler, and when an actor ends by an exception. */
    public static void caught(Throwable thrown) {
        if (!Scheduler.isMyTurn() || !Notices.concern(Scheduler.running())) {
            return;
        }
        Throwable cause = thrown;
        for (int depth = 0; isWrapper(cause) && depth < DEEPEST_CAUSE; depth++) {
            cause = cause.getCause();
        }
        if (cause != last && isError(cause)) {
            last = cause;
            tell(cause);
        }
    }

    /** Futures and reflection wrap whatever comes. Code that wraps it in a type of its own has caught it before. */
    private static boolean isWrapper(Throwable thrown) {
        return thrown.getCause() != null
                && thrown.getClass().getName().matches("java\\.(util\\.concurrent|lang\\.reflect)\\..*");
    }

    /** Subclasses such as NumberFormatException, and those of libraries, are about input. */
    private static boolean isError(Throwable thrown) {
        boolean isListed = ERRORS.contains(thrown.getClass()) || thrown instanceof IndexOutOfBoundsException;
        return isListed && !Frames.methods(thrown.getStackTrace()).isEmpty() && !isRefusal(thrown);
    }

    /** The frontend also refuses statements by failed preconditions, and then gives a reason. */
    private static boolean isRefusal(Throwable thrown) {
        boolean isDeliberate = thrown instanceof IllegalStateException || thrown instanceof IllegalArgumentException
                || thrown instanceof UnsupportedOperationException
                || thrown.getStackTrace()[0].getMethodName().matches("checkNotNull|requireNonNull");
        return isDeliberate && thrown.getMessage() != null && Scheduler.running().isStatement();
    }

    private static void tell(Throwable thrown) {
        List<String> methods = Frames.methods(thrown.getStackTrace());
        if (thrown instanceof IllegalMonitorStateException) {
            methods.subList(0, methods.indexOf(Frames.locker(thrown.getStackTrace()))).clear();
        }
        String kind = thrown.getClass().getSimpleName() + " in " + methods.get(0);
        String text = thrown.toString().substring(0, Math.min(LONGEST_MESSAGE, thrown.toString().length()));
        String handler = Frames.methods(Frames.ofWork(Frames.here())).stream().findFirst().orElse(null);
        String end = handler == null ? "ends " + methods.get(methods.size() - 1) : "is caught only in " + handler;
        if (Notices.incident("exception", kind, kind + " " + end + ": " + text)) {
            Notices.row("fact", "caller", callerIn(methods));
            Notices.stack(text, thrown.getStackTrace());
            Pauses.explain();
        }
    }

    /** A method that many call, such as a look-up, can fail for the mistakes of each. */
    private static String callerIn(List<String> methods) {
        return methods.stream().filter(each -> !each.equals(methods.get(0))).findFirst().orElse("none");
    }
}
