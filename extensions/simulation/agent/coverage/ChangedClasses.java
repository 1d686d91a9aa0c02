package tabletproof;

import java.io.IOException;
import java.lang.instrument.Instrumentation;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.objectweb.asm.tree.ClassNode;

/** Gives probes to classes outside the {@link Subjects}, once a comparison finds them changed, or a pause names them. */
final class ChangedClasses {
    /** With probes, a longer method could exceed the JVM's limit of 64 KiB. */
    private static final int MOST_INSTRUCTIONS = 6_000;
    private static final Set<String> TYPES = ConcurrentHashMap.newKeySet();

    private static Instrumentation instrumentation;
    /** How many more probes they may have. The rest of {@link Coverage} is for the subjects. */
    private static int room = 1 << 17;

    private ChangedClasses() {}

    static void use(Instrumentation given) {
        instrumentation = given;
    }

    static boolean include(String type) {
        return TYPES.contains(type);
    }

    /** Adds the classes of these source files, and gives their rows of the {@link Listing}. */
    static String add(String[] files) throws Exception {
        List<String> added = new ArrayList<>();
        for (String file : files) {
            added.addAll(admitted(file.replace(".java", "")));
        }
        TYPES.addAll(added);
        for (Class<?> type : instrumentation.getAllLoadedClasses()) {
            if (added.contains(type.getName().replace('.', '/'))) {
                instrumentation.retransformClasses(type);
            }
        }
        return Listing.rowsOf(added);
    }

    /** Adds the source file of a class that has no probes. Gives whether it has them now. */
    static boolean giveProbes(String type) throws Exception {
        if (!Subjects.include(type) && !include(type)) {
            add(new String[] {type.split("\\$")[0]});
        }
        return Subjects.include(type) || include(type);
    }

    /** A class and those within it; none unless all can have probes. */
    private static List<String> admitted(String outer) throws IOException {
        List<String> types = new ArrayList<>();
        int probes = 0;
        for (String type : Listing.types()) {
            if (type.equals(outer) || type.startsWith(outer + "$")) {
                ClassNode parsed = ClassFiles.parse(type);
                probes += Probes.countIn(parsed);
                if (probes > room || !takesProbes(parsed)) {
                    return List.of();
                }
                types.add(type);
            }
        }
        room -= probes;
        return types;
    }

    private static boolean takesProbes(ClassNode type) {
        return Hooks.concern(type.name) && !Subjects.include(type.name) && !include(type.name)
                && type.methods.stream().allMatch(method -> method.instructions.size() <= MOST_INSTRUCTIONS);
    }
}
