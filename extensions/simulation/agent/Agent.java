package tabletproof;

import java.lang.instrument.ClassFileTransformer;
import java.lang.instrument.Instrumentation;
import java.security.ProtectionDomain;
import org.objectweb.asm.ClassReader;
import org.objectweb.asm.ClassWriter;

/** Runs an unmodified frontend one thread at a time, on a virtual clock. See extensions/simulation/agent/README.md. */
public final class Agent implements ClassFileTransformer {
    private Agent() {}

    /** Connects to the kit, on the file descriptor that is the agent's option, and installs the hooks. */
    public static void premain(String descriptor, Instrumentation instrumentation) throws Exception {
        // What a hook needs must be loaded before the first hook runs, or loading it would call that hook.
        Class<?>[] parts = {Scheduler.class, Threads.class, Pools.class, Dice.class, Hooks.class, CallRewriter.class,
            MethodRewriter.class, CatchRewriter.class, LockRewriter.class, Frames.class, Digests.class,
            Exceptions.class, Deadlocks.class, Isolation.class, Subjects.class};
        for (Class<?> part : parts) {
            Class.forName(part.getName());
        }
        Frontend.caller();
        ChangedClasses.use(instrumentation);
        ClassCache.open();
        Driver.connect(Integer.parseInt(descriptor));
        Watchdog.start();
        instrumentation.addTransformer(new Agent(), true);
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (instrumentation.isModifiableClass(type) && Hooks.concern(type.getName().replace('.', '/'))) {
                instrumentation.retransformClasses(type);
            }
        }
        Scheduler.begin();
    }

    @Override
    public byte[] transform(ClassLoader loader, String name, Class<?> again, ProtectionDomain domain, byte[] bytes) {
        if (Frontend.HAS_SHARED_DATA && StoreClass.NAME.equals(name)) {
            return StoreClass.bytes();
        }
        if (name == null || ClassCache.hasRewritten(loader, name)) {
            return null;
        }
        byte[] rewritten = Hooks.concern(name) ? rewrite(name, bytes) : null;
        ClassCache.record(loader, name, domain, bytes, rewritten);
        return rewritten;
    }

    private static byte[] rewrite(String name, byte[] bytes) {
        try {
            boolean isMeasured = Subjects.include(name) || ChangedClasses.include(name);
            ClassReader reader = ClassFiles.reader(isMeasured ? Probes.insertInto(bytes) : bytes);
            ClassWriter writer = new ClassWriter(reader, 0);
            reader.accept(new ClassRewriter(writer, name), 0);
            return writer.toByteArray();
        } catch (RuntimeException | LinkageError e) {
            Driver.fail("the class " + name + " cannot be instrumented: " + e);
            return null;
        }
    }
}
