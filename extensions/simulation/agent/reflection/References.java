package tabletproof;

import static java.lang.invoke.MethodType.methodType;

import java.lang.invoke.MethodHandle;
import java.lang.invoke.MethodHandles;
import java.lang.invoke.MethodType;

/** Reads and writes any field that holds a reference. The methods of Unsafe for that got other names after JDK 11. */
final class References {
    private static final MethodHandle GET = find("get", methodType(Object.class, Object.class, long.class));
    private static final MethodHandle PUT = find("put", methodType(void.class, Object.class, long.class, Object.class));

    private References() {}

    private static MethodHandle find(String verb, MethodType type) {
        String name = verb + (Runtime.version().feature() == 11 ? "Object" : "Reference");
        try {
            return MethodHandles.lookup().bind(Scheduler.UNSAFE, name, type);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException(e);
        }
    }

    static Object get(Object owner, long offset) {
        try {
            return GET.invokeExact(owner, offset);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }

    static void put(Object owner, long offset, Object value) {
        try {
            PUT.invokeExact(owner, offset, value);
        } catch (Throwable e) {
            throw new IllegalStateException(e);
        }
    }
}
