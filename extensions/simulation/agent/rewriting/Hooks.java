package tabletproof;

import java.lang.reflect.Method;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

/** Every method that the agent hooks. {@link CallRewriter} has the calls that it replaces. */
final class Hooks {
    /** A handler's result for a method that shall return nothing, null or zero. */
    static final Object SKIP = new Object();

    static final String OWN = Frontend.PACKAGE.replace('.', '/');
    static final String CONCURRENT = "java/util/concurrent/";
    private static final String STAR_MANAGER = Frontend.STAR_MANAGER.replace('.', '/');
    private static final String BRPC = "com/baidu/jprotobuf/pbrpc/transport/RpcChannel";
    private static final String JOURNAL = OWN + "journal/bdbje/BDBJEJournal";
    private static final String GROUP_ADMIN = "com/sleepycat/je/rep/util/ReplicationGroupAdmin";
    private static final Map<String, List<Hook>> BY_CLASS = new HashMap<>();
    private static final Hook LEADER_ONLY = new Hook();
    private static final Hook SWEEP = new Hook();
    /** Also for each method `run` of the frontend, which may override that one. */
    static final Hook RUN = on("java/lang/Thread", "run()", Threads.class, "running");

    /**
     * The handler runs first, with as many of `this` and the arguments as it takes. If it returns anything but null,
     * that is the result of the method.
     */
    static final class Hook {
        String signature;
        Method handler;
        /** Runs however the method ends. */
        Method atExit;
        boolean isOptional;
        volatile boolean isInstalled;
    }

    static {
        on("java/lang/Thread", "start()", Threads.class, "starting");
        on("java/lang/Thread", "getState()", Threads.class, "stateOf");
        on("java/lang/Thread", "join()", Threads.class, "join");
        on("java/lang/Thread", "join(J)", Threads.class, "joinFor");
        on("java/lang/Thread", "exit()", Threads.class, "ending");
        on("java/lang/Thread", "interrupt()", Waits.class, "interrupting");
        on(CONCURRENT + "TimeUnit", "sleep(", Waits.class, "sleepIn");
        if (Runtime.version().feature() < 17) {
            on("java/time/Clock$SystemClock", "instant()", Clock.class, "instantIfSimulated");
        } else {
            on("java/time/Clock", "currentInstant()", Clock.class, "instantIfSimulated");
        }
        on(CONCURRENT + "ThreadPoolExecutor", "<init>(", Pools.class, "created");
        on(CONCURRENT + "ThreadPoolExecutor", "execute(", Pools.class, "execute");
        on(CONCURRENT + "ThreadPoolExecutor", "prestartAllCoreThreads(", Pools.class, "prestart");
        on(CONCURRENT + "ThreadPoolExecutor", "addWorker(", Pools.class, "grow");
        on(CONCURRENT + "ThreadPoolExecutor", "tryTerminate(", Pools.class, "terminate");
        on(CONCURRENT + "ForkJoinPool", "execute(Ljava/lang/Runnable;", Pools.class, "executeInCommon");
        on(CONCURRENT + "ScheduledThreadPoolExecutor", "schedule(", Pools.class, "schedule");
        on(CONCURRENT + "ScheduledThreadPoolExecutor", "scheduleAtFixedRate(", Pools.class, "repeat");
        on(CONCURRENT + "ScheduledThreadPoolExecutor", "scheduleWithFixedDelay(", Pools.class, "repeat");
        on("org/apache/thrift/TBaseProcessor", "<init>(", Thrift.class, "serving");
        on("org/apache/thrift/server/TServer", "setServerEventHandler(", Thrift.class, "listening");
        on(BRPC, "<init>(", Brpc.class, "created");
        on(BRPC, "testChannlConnect(", Brpc.class, "skip");
        on(BRPC, "getConnection(", Brpc.class, "skip");
        on(BRPC, "releaseConnection(", Brpc.class, "skip");
        on(BRPC, "doTransport(", Brpc.class, "transport");
        on(OWN + "qe/ConnectProcessor", "processOnce(", Statements.class, "arrive").atExit =
                handler(Statements.class, "leave");
        on(ManagedLocks.MANAGER, "lock(J", ManagedLocks.class, "requesting").atExit =
                handler(ManagedLocks.class, "requested");
        on(ManagedLocks.MANAGER, "release(J", ManagedLocks.class, "releasing").atExit =
                handler(ManagedLocks.class, "released");
        // It only saves time, so a release need not have it.
        on(OWN + "common/util/TimeUtils", "longToTimeString(J)", ShownTimes.class, "textOf").isOptional = true;
        hookTwins();
        if (Frontend.HAS_SHARED_DATA) {
            hookSharedData();
        } else {
            hookSharedNothing();
        }
    }

    private Hooks() {}

    private static void hookTwins() {
        on(OWN + "catalog/FunctionSet", "init()", Functions.class, "share");
        on(OWN + "server/GlobalStateMgr", "getCurrentState()", Isolation.class, "current");
        on(OWN + "server/GlobalStateMgr", "getServingState()", Isolation.class, "serving");
        on(OWN + "server/GlobalStateMgr", "isCheckpointThread()", Isolation.class, "isCheckpoint");
        SWEEP.handler = handler(Entries.class, "noteSweep");
        LEADER_ONLY.handler = handler(Isolation.class, "skip");
    }

    private static void hookSharedNothing() {
        on(JOURNAL, "batchWriteBegin(", Journal.class, "transact");
        on(JOURNAL, "batchWriteCommit(", Journal.class, "transact");
        on(JOURNAL, "batchWriteAppend(", Journal.class, "append");
        on(JOURNAL, "getMaxJournalId(", Journal.class, "lastId");
    }

    private static void hookSharedData() {
        on(JOURNAL, "batchWriteAppend(", SharedJournals.class, "append");
        on(JOURNAL, "getMaxJournalId(", SharedJournals.class, "lastId");
        on(GROUP_ADMIN, "getGroup()", ReplicationGroup.class, "members");
        on(GROUP_ADMIN, "getMasterNodeName()", ReplicationGroup.class, "master");
        on("com/staros/manager/StarManagerService", "<init>(", Grpc.class, "serving");
        on("io/grpc/stub/ClientCalls", "blockingUnaryCall(Lio/grpc/Channel;", Grpc.class, "call");
        on("org/apache/hadoop/conf/Configuration", "addDefaultResource(", Store.class, "skipDefaults");
        on("org/apache/hadoop/fs/FileUtil", "listFiles(", Images.class, "listInOrder");
    }

    static boolean isOwn(String type) {
        return type.startsWith(OWN) || (type.startsWith(STAR_MANAGER) && Frontend.isStarManager(type.replace('/', '.')));
    }

    /** Guava has loops that wait again after an interrupt. */
    static boolean mayCatchReset(String type) {
        return isOwn(type) || type.equals("com/google/common/util/concurrent/Uninterruptibles");
    }

    /** These catch what a task or a call of the frontend throws, and may keep it to themselves. */
    static boolean swallows(String type) {
        return type.equals(CONCURRENT + "FutureTask") || type.startsWith(CONCURRENT + "CompletableFuture")
                || type.equals("org/apache/thrift/ProcessFunction");
    }

    private static Hook on(String type, String signature, Class<?> owner, String name) {
        Hook hook = new Hook();
        hook.signature = signature;
        hook.handler = handler(owner, name);
        BY_CLASS.computeIfAbsent(type, each -> new ArrayList<>()).add(hook);
        return hook;
    }

    static Method handler(Class<?> owner, String name) {
        for (Method method : owner.getDeclaredMethods()) {
            if (method.getName().equals(name)) {
                return method;
            }
        }
        throw new IllegalArgumentException(name);
    }

    static boolean concern(String type) {
        return mayCatchReset(type) || swallows(type) || hasHook(type) || CallRewriter.concerns(type);
    }

    static boolean hasHook(String type) {
        return BY_CLASS.containsKey(type);
    }

    /** The hook of a method that is being rewritten, or null. */
    static Hook take(String type, String name, String descriptor) {
        for (Hook hook : BY_CLASS.getOrDefault(type, List.of())) {
            if ((name + descriptor).startsWith(hook.signature)) {
                hook.isInstalled = true;
                return hook;
            }
        }
        return forTwins(type, name, descriptor);
    }

    /** These classes are in different packages in different releases. */
    private static Hook forTwins(String type, String name, String descriptor) {
        if (type.endsWith("/AuthorizationMgr") && name.equals("removeInvalidObject")) {
            return SWEEP;
        }
        return Isolation.changesSingleton(type, name, descriptor) ? LEADER_ONLY : null;
    }

    /** The methods that this frontend or this JDK does not have. */
    static Set<String> missing() {
        Set<String> missing = new TreeSet<>();
        BY_CLASS.forEach((type, hooks) -> {
            String name = type.replace('/', '.');
            boolean exists = loads(name);
            for (Hook hook : hooks) {
                if (!hook.isOptional && (!exists || !hook.isInstalled)) {
                    missing.add(name + "." + hook.signature.substring(0, hook.signature.indexOf('(')));
                }
            }
        });
        return missing;
    }

    private static boolean loads(String name) {
        try {
            return Frontend.type(name) != null;
        } catch (ClassNotFoundException | LinkageError e) {
            return false;
        }
    }
}
