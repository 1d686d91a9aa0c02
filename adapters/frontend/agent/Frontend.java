package tabletproof;

import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.util.HashMap;
import java.util.Iterator;
import java.util.Map;
import java.util.stream.Stream;

/** Tells the frontend's code from that of libraries, and calls both by name: the agent is compiled without them. */
final class Frontend {
    static final String PACKAGE = "com.starrocks.";

    /** Then the star manager, which runs in the same JVM, counts as a part of the frontend. */
    static final boolean HAS_SHARED_DATA = Boolean.getBoolean("tabletproof.sharedData");
    static final String STAR_MANAGER = "com.staros.";
    /** They wait on behalf of whoever calls them, as the JDK does. Vacuum runs in Hadoop's executor. */
    private static final String[] UTILITIES = {"com.google.common.", "com.github.benmanes.",
        "org.apache.hadoop.util.BlockingThreadPoolExecutorService", "org.apache.hadoop.util.SemaphoredDelegatingExecutor"};
    private static final StackWalker WALKER = StackWalker.getInstance(StackWalker.Option.RETAIN_CLASS_REFERENCE);
    private static final Map<String, Class<?>> TYPES = new HashMap<>();
    private static final Map<Class<?>, Map<String, Method>> METHODS = new HashMap<>();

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
        if (!TYPES.containsKey(name)) {
            TYPES.put(name, ClassLoader.getSystemClassLoader().loadClass(name));
        }
        return TYPES.get(name);
    }

    /** Calls a public method, a static one if the target is a class. Throws what that throws. */
    static Object call(Object target, String name, Object... arguments) throws Exception {
        Class<?> type = target instanceof Class<?> ? (Class<?>) target : target.getClass();
        Map<String, Method> known = METHODS.computeIfAbsent(type, each -> new HashMap<>());
        if (!known.containsKey(name)) {
            known.put(name, find(type, name, arguments));
        }
        try {
            return known.get(name).invoke(target, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause() instanceof Exception ? (Exception) e.getCause() : e;
        }
    }

    private static Method find(Class<?> type, String name, Object[] arguments) throws NoSuchMethodException {
        for (Method method : type.getMethods()) {
            if (method.getName().equals(name) && accepts(method.getParameterTypes(), arguments)) {
                method.trySetAccessible();
                return method;
            }
        }
        throw new NoSuchMethodException(type.getName() + "." + name);
    }

    private static boolean accepts(Class<?>[] parameters, Object[] arguments) {
        boolean fits = parameters.length == arguments.length;
        for (int i = 0; fits && i < arguments.length; i++) {
            fits = (parameters[i].isPrimitive() ? Number.class : parameters[i]).isInstance(arguments[i]);
        }
        return fits;
    }
}
