package tabletproof;

import java.lang.reflect.Array;
import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Future;
import java.util.concurrent.locks.AbstractQueuedSynchronizer;
import java.util.stream.Stream;

/** Remembers every field that the frontend's static fields lead to, and writes them back in place. */
public final class Heap {
    private static final String[] FOLLOWED = {Frontend.PACKAGE, "java.util.", "com.google.common.",
        "com.github.benmanes.", "com.codahale.metrics.", "it.unimi.", "org.roaringbitmap.",
        "org.apache.commons.collections", "tabletproof.Pools$Scheduled"};
    /** What belongs to threads, sockets and files, none of which goes back. */
    private static final String[] LEFT = {"java.util.concurrent.locks.", "java.util.concurrent.Synchronous",
        "java.util.logging.", "java.util.regex.", "java.util.zip.", "java.util.jar.", "java.util.Timer",
        "java.util.WeakHashMap", "java.util.Locale", "com.starrocks.journal.", "com.starrocks.rpc.",
        "com.starrocks.mysql.", "com.starrocks.http.", "com.starrocks.common.ThriftServer"};

    private static final ThreadLocal<ArrayDeque<Class<?>>> INITIALISING = ThreadLocal.withInitial(ArrayDeque::new);
    private static final List<Class<?>> NEW_CLASSES = new ArrayList<>();
    private static final Map<Class<?>, List<Field>> FIELDS = new HashMap<>();
    private static final Set<Object> SEEN = Collections.newSetFromMap(new IdentityHashMap<>());
    private static final ArrayDeque<Object> UNVISITED = new ArrayDeque<>();
    private static final List<SavedField> SAVED_FIELDS = new ArrayList<>();
    private static final List<SavedArray> SAVED_ARRAYS = new ArrayList<>();

    private static boolean isSaved;

    private static final class SavedArray {
        final Object array;
        final Object copy;
        final int length;

        SavedArray(Object array, Object copy, int length) {
            this.array = array;
            this.copy = copy;
            this.length = length;
        }
    }

    private Heap() {}

    /** A static initialiser of the frontend begins. */
    public static void initialising(Class<?> type) {
        INITIALISING.get().push(type);
    }

    /** It ends. A class that comes after the heap was saved is remembered as its initialiser leaves it. */
    public static synchronized void initialised() {
        NEW_CLASSES.add(INITIALISING.get().pop());
        if (isSaved && classInInitialiser() == null) {
            save(List.of());
        }
    }

    static Class<?> classInInitialiser() {
        return INITIALISING.get().peek();
    }

    static synchronized void save(Collection<?> furtherRoots) {
        isSaved = true;
        furtherRoots.forEach(Heap::reach);
        while (!NEW_CLASSES.isEmpty()) {
            Class<?> type = NEW_CLASSES.remove(NEW_CLASSES.size() - 1);
            saveFields(type, declaredIn(type, true));
        }
        while (!UNVISITED.isEmpty()) {
            Object object = UNVISITED.poll();
            if (object.getClass().isArray()) {
                saveArray(object);
            } else {
                saveFields(object, FIELDS.computeIfAbsent(object.getClass(), Heap::instanceFields));
            }
        }
    }

    static synchronized void restore() {
        for (SavedField field : SAVED_FIELDS) {
            field.restore();
        }
        for (SavedArray saved : SAVED_ARRAYS) {
            System.arraycopy(saved.copy, 0, saved.array, 0, saved.length);
        }
    }

    /** Whether a reset brings this object back. */
    static synchronized boolean holds(Object object) {
        return SEEN.contains(object);
    }

    /** The fields of a task that is a future, and of the futures that it completes. */
    static synchronized List<SavedField> fieldsOfFutures(Object task) {
        List<SavedField> saved = new ArrayList<>();
        if (task instanceof Future) {
            for (Field field : FIELDS.computeIfAbsent(task.getClass(), Heap::instanceFields)) {
                SavedField own = new SavedField(task, field);
                saved.add(own);
                saved.addAll(own.reference instanceof CompletableFuture ? fieldsOfFutures(own.reference) : List.of());
            }
        }
        return saved;
    }

    private static void reach(Object object) {
        if (object != null && !(object instanceof ExecutorService) && SEEN.add(object)) {
            UNVISITED.add(object);
        }
    }

    private static void saveArray(Object array) {
        int length = Array.getLength(array);
        Object copy = Array.newInstance(array.getClass().getComponentType(), length);
        System.arraycopy(array, 0, copy, 0, length);
        SAVED_ARRAYS.add(new SavedArray(array, copy, length));
        if (array instanceof Object[]) {
            for (Object item : (Object[]) array) {
                reach(item);
            }
        }
    }

    private static void saveFields(Object owner, List<Field> fields) {
        for (Field field : fields) {
            SavedField saved = new SavedField(owner, field);
            reach(saved.reference);
            if (!Modifier.isFinal(field.getModifiers())) {
                SAVED_FIELDS.add(saved);
            }
        }
    }

    private static List<Field> instanceFields(Class<?> type) {
        List<Field> fields = new ArrayList<>();
        for (Class<?> each = type; isFollowed(each); each = each.getSuperclass()) {
            fields.addAll(declaredIn(each, false));
        }
        if (isFollowed(type) && AbstractQueuedSynchronizer.class.isAssignableFrom(type)) {
            // The count of a latch or a semaphore goes back. Its waiters have left.
            Stream.of(AbstractQueuedSynchronizer.class.getDeclaredFields())
                    .filter(field -> field.getName().equals("state")).forEach(fields::add);
        }
        return fields;
    }

    private static List<Field> declaredIn(Class<?> type, boolean isStatic) {
        List<Field> fields = new ArrayList<>();
        try {
            Collections.addAll(fields, isFollowed(type) ? type.getDeclaredFields() : new Field[0]);
        } catch (LinkageError e) {
            // A connector may have fields of an optional library.
            System.err.println("tabletproof: the fields of " + type.getName() + " are not reset: " + e);
        }
        fields.removeIf(field -> Modifier.isStatic(field.getModifiers()) != isStatic);
        return fields;
    }

    private static boolean isFollowed(Class<?> type) {
        String name = type.getName();
        return (Frontend.startsWithAny(name, FOLLOWED) && !Frontend.startsWithAny(name, LEFT))
                || Frontend.isStarManager(name) || (Frontend.HAS_SHARED_DATA && name.endsWith("CheckpointWorker"));
    }
}
