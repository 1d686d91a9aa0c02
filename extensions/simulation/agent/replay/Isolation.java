package tabletproof;

import java.lang.reflect.Field;
import java.lang.reflect.Modifier;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;

/** Keeps the work of a {@link Twin} from the leader. It has its own catalog, clock and dice, and never gives up its turn. */
public final class Isolation {
    /** Singletons that a real follower has of its own. They hold no metadata. A name that a release lacks does no harm. */
    private static final Set<String> SINGLETONS = Set.of("BackendResourceStat", "CacheDictManager", "ColumnMinMaxMgr",
            "CachingMvPlanContextBuilder", "CompactionControlScheduler", "AgentTaskQueue", "WarehouseIdleChecker",
            "CoordinatorMonitor");
    private static final ArrayDeque<Runnable> TASKS = new ArrayDeque<>();

    private static Thread thread;
    private static Optional<Object> state;
    private static boolean isCheckpoint;
    private static boolean hasWaited;
    private static SystemExit exit;
    private static List<Field> settings;
    private static SavedField[] values;

    /** A twin has come to wait for another thread or for the network. Then it proves nothing. */
    static final class Stuck extends Error {
        private static final long serialVersionUID = 1;
    }

    /** A twin would have ended its process, as a frontend does over metadata that it refuses. */
    static final class SystemExit extends RuntimeException {
        private static final long serialVersionUID = 1;

        SystemExit(int status) {
            super("the frontend ends itself with status " + status);
        }
    }

    private Isolation() {}

    /** For System.exit. */
    public static void exit(int status) {
        if (!isEntered()) {
            System.exit(status);
        }
        exit = exit == null ? new SystemExit(status) : exit;
        throw exit;
    }

    /** A class is initialised only once, so that always happens for the leader. */
    static boolean isEntered() {
        return Thread.currentThread() == thread && Heap.classInInitialiser() == null;
    }

    /** For getCurrentState. */
    public static Optional<Object> current() {
        return isEntered() ? state : null;
    }

    /** For getServingState. A checkpoint runs beside the leader. */
    public static Optional<Object> serving() {
        return isCheckpoint ? null : current();
    }

    /** For isCheckpointThread. */
    public static Boolean isCheckpoint() {
        return isEntered() ? Boolean.valueOf(isCheckpoint) : null;
    }

    /** For each method that {@link #changesSingleton}. */
    public static Object skip() {
        return isEntered() ? Hooks.SKIP : null;
    }

    /** One of them only lends its executor, in which a materialized view is loaded. */
    static boolean changesSingleton(String type, String method, String descriptor) {
        boolean isChange = descriptor.endsWith(")V") || (descriptor.endsWith(")Z") && method.startsWith("add"));
        return isChange && !method.startsWith("<") && !method.startsWith("submit")
                && SINGLETONS.contains(type.substring(type.lastIndexOf('/') + 1));
    }

    /** Takes a task that a twin gives to an executor. False for the leader's. */
    static boolean defers(Runnable task) {
        return isEntered() && TASKS.add(task);
    }

    /** A twin that parks or sleeps may wait for one of its tasks. False if it has none. */
    static boolean runsTasks() {
        if (!isEntered() || TASKS.isEmpty()) {
            return false;
        }
        boolean hadWaited = hasWaited;
        while (!TASKS.isEmpty()) {
            try {
                TASKS.poll().run();
            } catch (RuntimeException | Stuck e) {
                // On a thread of its own it would not have stopped the replay either.
            }
        }
        hasWaited = hadWaited;
        return true;
    }

    /** Before each wait and each call. */
    static void refuseWait() {
        if (isEntered()) {
            hasWaited = true;
            throw new Stuck();
        }
    }

    /** Runs some work with this catalog as the current one, and with the clock at that moment. */
    static <T> T run(Object catalog, boolean asCheckpoint, long ms, Callable<T> work) throws Exception {
        SavedField[] saved = savedSettings();
        Runnable putClockBack = Clock.pretend(ms);
        enter(catalog, asCheckpoint);
        try {
            T result = work.call();
            runsTasks();
            return result;
        } finally {
            for (SavedField setting : saved) {
                setting.restore();
            }
            putClockBack.run();
            leave();
        }
    }

    private static void enter(Object catalog, boolean asCheckpoint) throws ReflectiveOperationException {
        metaFolder().set(null, Twin.FOLDER);
        state = catalog == null ? null : Optional.of(catalog);
        isCheckpoint = asCheckpoint;
        hasWaited = false;
        exit = null;
        thread = Thread.currentThread();
    }

    private static void leave() {
        thread = null;
        state = null;
        TASKS.clear();
        if (hasWaited) {
            // The frontend may have caught the first one.
            throw new Stuck();
        }
        if (exit != null) {
            throw exit;
        }
    }

    private static Field metaFolder() throws ReflectiveOperationException {
        return Member.META_FOLDER.field();
    }

    /** Some global variables are static, so a replay sets the leader's. */
    private static SavedField[] savedSettings() throws ReflectiveOperationException {
        if (settings == null) {
            settings = new ArrayList<>(List.of(Member.GLOBAL_VARIABLE.owner().getDeclaredFields()));
            settings.removeIf(field -> (field.getModifiers() & (Modifier.STATIC | Modifier.FINAL)) != Modifier.STATIC);
            settings.add(metaFolder());
            settings.forEach(field -> Scheduler.UNSAFE.ensureClassInitialized(field.getDeclaringClass()));
            values = new SavedField[settings.size()];
        }
        for (int i = 0; i < values.length; i++) {
            if (values[i] == null || !values[i].isCurrent()) {
                values[i] = new SavedField(null, settings.get(i));
            }
        }
        return values;
    }
}
