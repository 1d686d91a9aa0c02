package tabletproof;

import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.Handle;
import org.objectweb.asm.MethodVisitor;
import org.objectweb.asm.Opcodes;

/** Replaces the calls by which time, chance, waiting and the network come into the frontend. */
final class CallRewriter extends MethodVisitor implements Opcodes {
    private static final String CONCURRENT = Hooks.CONCURRENT;
    private static final String MILLIS = "java/lang/System.currentTimeMillis()J";
    private static final String NANOS = "java/lang/System.nanoTime()J";
    private static final String THRIFT_SOCKET = "org/apache/thrift/transport/TSocket";

    /** Calls that copy their last argument in its order, each up to the end of its parameters. */
    private static final Set<String> COPIES = Set.of("java/util/ArrayList.<init>(Ljava/util/Collection;",
            "java/util/List.addAll(Ljava/util/Collection;",
            "com/google/common/collect/ImmutableList.copyOf(Ljava/util/Collection;",
            "com/google/common/collect/ImmutableMap.copyOf(Ljava/util/Map;",
            "com/google/common/collect/Lists.newArrayList(Ljava/lang/Iterable;");

    /** By the start of the calling class's name, and by the call. */
    private static final Map<String, Map<String, Substitute>> SUBSTITUTES = new HashMap<>();

    /** A static method of the agent. It takes the receiver first, and perhaps the name of the calling class last. */
    private static final class Substitute {
        final String owner;
        final String name;
        final boolean takesSite;

        Substitute(String owner, String name, boolean takesSite) {
            this.owner = owner;
            this.name = name;
            this.takesSite = takesSite;
        }
    }

    static {
        String[] tickers = {Hooks.OWN, "com/google/common/base/Ticker", "com/google/common/base/Platform",
            "com/github/benmanes/caffeine/cache/SystemTicker"};
        replace(MILLIS, "Clock", "millis", tickers);
        replace(NANOS, "Clock", "nanos", tickers);
        replace(MILLIS, "Clock", "libraryMillis", "java/util/Date", "java/util/GregorianCalendar", "java/time/Clock",
                "sun/util/locale/provider/CalendarProviderImpl", "com/fasterxml/uuid/");
        replace(NANOS, "Clock", "deadlineNanos", CONCURRENT + "locks/", CONCURRENT + "FutureTask",
                CONCURRENT + "CompletableFuture", CONCURRENT + "SynchronousQueue", CONCURRENT + "LinkedTransferQueue");
        replace("java/time/Instant.now()Ljava/time/Instant;", "Clock", "instant", Hooks.OWN);
        replace("jdk/internal/misc/Unsafe.park(ZJ)V", "Waits", "park", CONCURRENT + "locks/");
        replace("jdk/internal/misc/Unsafe.unpark(Ljava/lang/Object;)V", "Waits", "unpark", CONCURRENT + "locks/");
        replace(CONCURRENT + "locks/LockSupport.parkNanos(J)V", "Waits", "poll", "com/lmax/disruptor/SleepingWaitStrategy");
        replace("java/lang/Object.hashCode()I", "Dice", "ofEnum", "java/lang/Enum");
        replace("java/lang/System.identityHashCode(Ljava/lang/Object;)I", "Dice", "ofEnum", "java/lang/Enum");
        replace("java/lang/Thread.getId()J", "Dice", "threadId", CONCURRENT + "ThreadLocalRandom");
        replace("java/lang/Thread.threadId()J", "Dice", "threadId", CONCURRENT + "ThreadLocalRandom");
        replace("java/lang/Thread.holdsLock(Ljava/lang/Object;)Z", "Monitors", "isHeld", Hooks.OWN);
        replace("java/lang/System.exit(I)V", "Isolation", "exit", Hooks.OWN);
        replace("java/lang/Object.notify()V", "Monitors", "signal", Hooks.OWN);
        replace("java/lang/Object.notifyAll()V", "Monitors", "signalAll", Hooks.OWN);
        for (String map : new String[] {"java/util/Map", CONCURRENT + "ConcurrentMap", CONCURRENT + "ConcurrentHashMap"}) {
            replace(map + ".entrySet()Ljava/util/Set;", "HashOrder", "entrySet", Hooks.OWN);
            replace(map + ".keySet()Ljava/util/Set;", "HashOrder", "keySet", Hooks.OWN);
            replace(map + ".values()Ljava/util/Collection;", "HashOrder", "values", Hooks.OWN);
        }
        replace("java/util/Set.iterator()Ljava/util/Iterator;", "HashOrder", "iterator", Hooks.OWN);
        replace("java/util/Set.stream()Ljava/util/stream/Stream;", "HashOrder", "stream", Hooks.OWN);
        withSite("java/lang/Object.wait()V", "Monitors", "await");
        withSite("java/lang/Object.wait(J)V", "Monitors", "await");
        withSite("java/lang/Object.wait(JI)V", "Monitors", "await");
        withSite(CONCURRENT + "TimeUnit.timedWait(Ljava/lang/Object;J)V", "Monitors", "await");
        withSite("java/lang/Thread.sleep(J)V", "Waits", "sleep");
        withSite("java/lang/Thread.sleep(JI)V", "Waits", "sleep");
        withSite("java/lang/Thread.sleep(Ljava/time/Duration;)V", "Waits", "sleep");
        withSite(CONCURRENT + "CountDownLatch.await()V", "Waits", "awaitLatch");
        replace(CONCURRENT + "locks/Condition.awaitUninterruptibly()V", "Waits", "awaitUninterruptibly", Hooks.OWN);
        replace(CONCURRENT + "Semaphore.acquireUninterruptibly()V", "Waits", "acquireUninterruptibly", Hooks.OWN);
        replace(CONCURRENT + "Semaphore.acquireUninterruptibly(I)V", "Waits", "acquireUninterruptibly", Hooks.OWN);
        withSite("java/util/Collections.shuffle(Ljava/util/List;)V", "Dice", "shuffle");
        replace("java/util/PriorityQueue.poll()Ljava/lang/Object;", "Ties", "poll", Hooks.OWN);
        withSite("java/util/List.sort(Ljava/util/Comparator;)V", "Ties", "sort");
        withSite("java/util/Collections.sort(Ljava/util/List;Ljava/util/Comparator;)V", "Ties", "sort");
        withSite("java/util/Collections.sort(Ljava/util/List;)V", "Ties", "sort");
        withSite("java/lang/Math.random()D", "Dice", "random");
        withSite("com/fasterxml/uuid/impl/TimeBasedGenerator.generate()Ljava/util/UUID;", "Dice", "uuid");
        withSite("java/util/UUID.randomUUID()Ljava/util/UUID;", "Dice", "uuid");
        withSite(CONCURRENT + "ThreadLocalRandom.current()L" + CONCURRENT + "ThreadLocalRandom;", "Dice", "current");
        replace("java/lang/String.format(Ljava/lang/String;[Ljava/lang/Object;)Ljava/lang/String;",
                "Formats", "ofValues", Hooks.OWN);
        replace("java/time/format/DateTimeFormatter.format(Ljava/time/temporal/TemporalAccessor;)Ljava/lang/String;",
                "Formats", "ofTime", Hooks.OWN);
        SUBSTITUTES.put(THRIFT_SOCKET, Map.of());
    }

    private final String type;
    private final Map<String, Substitute> substitutes;
    /** Objects that were allocated as a class of the agent, and whose constructor is still to come. */
    private int unconstructed;

    CallRewriter(MethodVisitor next, String type) {
        super(ASM9, next);
        this.type = type;
        substitutes = SUBSTITUTES.getOrDefault(prefixOf(type), Map.of());
    }

    private static void replace(String call, String owner, String name, String... callers) {
        for (String caller : callers) {
            SUBSTITUTES.putIfAbsent(caller, new HashMap<>());
            SUBSTITUTES.get(caller).put(call, new Substitute("tabletproof/" + owner, name, false));
        }
    }

    private static void withSite(String call, String owner, String name) {
        SUBSTITUTES.get(Hooks.OWN).put(call, new Substitute("tabletproof/" + owner, name, true));
    }

    static boolean concerns(String type) {
        return prefixOf(type) != null;
    }

    private static String prefixOf(String type) {
        for (String prefix : SUBSTITUTES.keySet()) {
            if (type.startsWith(prefix)) {
                return prefix;
            }
        }
        return Hooks.isOwn(type) ? Hooks.OWN : null;
    }

    @Override
    public void visitMethodInsn(int opcode, String owner, String name, String descriptor, boolean isInterface) {
        reorderIfCopied(owner, name, descriptor);
        Substitute substitute = substituteFor(owner, name, descriptor);
        if (substitute != null && !isSuperOfCollection(opcode, owner)) {
            String all = opcode == INVOKESTATIC ? descriptor : "(Ljava/lang/Object;" + descriptor.substring(1);
            String taken = substitute.takesSite ? pushSite(all) : all;
            mv.visitMethodInsn(INVOKESTATIC, substitute.owner, substitute.name, taken, false);
        } else if (unconstructed > 0 && name.equals("<init>") && subclassFor(owner) != null) {
            unconstructed--;
            mv.visitMethodInsn(opcode, subclassFor(owner), name, pushSite(descriptor), false);
        } else {
            boolean isParallel = name.equals("parallelStream") && Hooks.isOwn(type);
            mv.visitMethodInsn(opcode, owner, isParallel ? "stream" : name, descriptor, isInterface);
        }
    }

    private void reorderIfCopied(String owner, String name, String descriptor) {
        boolean isOfCollection = owner.contains("List") || owner.endsWith("Map");
        if (isOfCollection && Hooks.isOwn(type)
                && COPIES.contains(owner + "." + name + descriptor.substring(0, descriptor.indexOf(')')))) {
            String anyToAny = "(Ljava/lang/Object;)Ljava/lang/Object;";
            mv.visitMethodInsn(INVOKESTATIC, "tabletproof/HashOrder", "source", anyToAny, false);
        }
    }

    /** The substitute for such a call would call the overriding method again. */
    private static boolean isSuperOfCollection(int opcode, String owner) {
        return opcode == INVOKESPECIAL && owner.startsWith("java/util/");
    }

    private Substitute substituteFor(String owner, String name, String descriptor) {
        // From JDK 18 on, the compiler names an interface as the owner of a method of Object that is called on it.
        String declaring = name.equals("wait") || name.startsWith("notify") ? "java/lang/Object" : owner;
        // A thread may call `sleep` as a method of its own class.
        declaring = name.equals("sleep") ? ClassFiles.declarerOf(owner, name + descriptor) : declaring;
        boolean mayHaveOne = declaring.startsWith("j") || name.equals("generate");
        return mayHaveOne ? substitutes.get(declaring + "." + name + descriptor) : null;
    }

    private String pushSite(String descriptor) {
        mv.visitLdcInsn(type.replace('/', '.'));
        return descriptor.replace(")", "Ljava/lang/String;)");
    }

    @Override
    public void visitTypeInsn(int opcode, String allocated) {
        String subclass = opcode == NEW ? subclassFor(allocated) : null;
        unconstructed += subclass == null ? 0 : 1;
        mv.visitTypeInsn(opcode, subclass == null ? allocated : subclass);
    }

    private String subclassFor(String allocated) {
        if (!Hooks.isOwn(type) && !type.equals(THRIFT_SOCKET)) {
            return null;
        }
        if (allocated.equals("java/net/Socket")) {
            return "tabletproof/VirtualSocket";
        }
        return allocated.equals("java/util/Random") ? "tabletproof/Dice" : null;
    }

    /** A clock or a random number may also be read through a method reference. */
    @Override
    public void visitInvokeDynamicInsn(String name, String descriptor, Handle bootstrap, Object... arguments) {
        for (int i = 0; i < arguments.length; i++) {
            if (arguments[i] instanceof Handle) {
                arguments[i] = substituted((Handle) arguments[i]);
            }
        }
        mv.visitInvokeDynamicInsn(name, descriptor, bootstrap, arguments);
    }

    private Handle substituted(Handle method) {
        Substitute substitute = substitutes.get(method.getOwner() + "." + method.getName() + method.getDesc());
        // A reference cannot pass the name of its class, and only Dice has methods that do without it.
        if (substitute == null || method.getTag() != H_INVOKESTATIC
                || (substitute.takesSite && !substitute.owner.endsWith("/Dice"))) {
            return method;
        }
        return new Handle(H_INVOKESTATIC, substitute.owner, substitute.name, method.getDesc(), false);
    }
}
