package tabletproof;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;

/** Reads stacks. Methods are named without package, line and the numbers of lambdas, so a rebuild keeps the names. */
final class Frames {
    private static final int MOST = 24;

    private Frames() {}

    static StackTraceElement[] here() {
        return new Throwable().getStackTrace();
    }

    /** Without the outer `run` of a thread, from which the agent calls that again. */
    static StackTraceElement[] ofWork(StackTraceElement[] stack) {
        return Stream.of(stack).takeWhile(frame -> !frame.getClassName().equals(Threads.class.getName()))
                .toArray(StackTraceElement[]::new);
    }

    static boolean isOwn(StackTraceElement frame) {
        return frame.getClassName().startsWith(Frontend.PACKAGE) || Frontend.isStarManager(frame.getClassName());
    }

    static String simpleName(String type) {
        return Digests.unnumbered(type.substring(Math.max(type.lastIndexOf('.'), type.lastIndexOf('/')) + 1));
    }

    static String nameOf(String type, String method) {
        return simpleName(type) + "." + (method.startsWith("lambda$") ? method.split("\\$")[1] : method);
    }

    /** The frontend's methods, the innermost first. */
    static List<String> methods(StackTraceElement[] stack) {
        List<String> methods = new ArrayList<>();
        for (StackTraceElement frame : stack) {
            if (isOwn(frame) && !frame.getClassName().contains("$$")) {
                methods.add(nameOf(frame.getClassName(), frame.getMethodName()));
            }
        }
        return methods;
    }

    /** The method for whose sake a lock is taken: the innermost one that is no mere wrapper of locks. */
    static String locker(StackTraceElement[] stack) {
        List<String> methods = methods(stack);
        String outermost = methods.isEmpty() ? "unknown" : methods.get(methods.size() - 1);
        return methods.stream().filter(each -> !wrapsLock(each)).findFirst().orElse(outermost);
    }

    static boolean wrapsLock(String method) {
        return method.contains("Lock") || method.contains(".lock");
    }

    /** The frames that a JVM without the agent would show too, up to the outermost one of the frontend. */
    static List<String> printed(StackTraceElement[] stack) {
        List<String> lines = new ArrayList<>();
        int end = 0;
        for (StackTraceElement frame : ofWork(stack)) {
            String type = frame.getClassName();
            if (type.startsWith("tabletproof.") && end == 0) {
                lines.clear();
            } else if (!type.matches("(tabletproof|jdk\\.internal\\.reflect)\\..*|.*\\$\\$.*")) {
                String line = frame.getLineNumber() > 0 ? ":" + frame.getLineNumber() : "";
                lines.add(type + "." + frame.getMethodName() + "(" + frame.getFileName() + line + ")");
                end = isOwn(frame) ? lines.size() : end;
            }
        }
        return lines.subList(0, Math.min(MOST, end));
    }
}
