package tabletproof;

import java.io.IOException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.ClassNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Names the lines of a class by the calls that they make, and looks up in a build what a pause names. */
final class Points {
    private static final Set<String> UNNAMED_LOCKS = Set.of(ManagedLocks.DATABASE, ManagedLocks.TABLE, "ReentrantLock",
            "ReadLock", "WriteLock");
    /** By their simple names. */
    private static final Map<String, List<String>> TYPES = new HashMap<>();
    private static final Map<String, List<ClassNode>> PARSED = new HashMap<>();
    private static final Map<String, List<Line>> LINES = new HashMap<>();

    /** How many lines of each method have made each call so far. */
    private final Map<String, Integer> counts = new HashMap<>();

    /** A line at whose start an actor can be held. */
    static final class Line {
        final String method;
        final String name;
        final int number;
        final int probe;

        Line(String method, String name, int number, int probe) {
            this.method = method;
            this.name = name;
            this.number = number;
            this.probe = probe;
        }
    }

    /** The name of the next line of a class; only a number if it calls nothing but what boxes, logs or joins texts. */
    String nameOf(String method, SourceLine line) {
        String call = "";
        for (AbstractInsnNode node : line.instructions) {
            if (node instanceof MethodInsnNode && isTelling(((MethodInsnNode) node).owner)) {
                call = Frames.nameOf(((MethodInsnNode) node).owner, ((MethodInsnNode) node).name);
            }
        }
        int nth = counts.merge(method + " " + call, 1, Integer::sum);
        return nth == 1 && !call.isEmpty() ? call : call + "#" + nth;
    }

    private static boolean isTelling(String owner) {
        return !owner.startsWith("java/lang/") && !owner.startsWith("[") && !owner.endsWith("Logger");
    }

    /** The probe at the start of a line; -1 if there is none. */
    static int probeOf(String method, String call) throws Exception {
        return linesOf(method).stream().filter(line -> line.name.equals(call)).findFirst()
                .map(line -> line.probe).orElse(-1);
    }

    /** The lines of a method. Its class gets probes if it has none yet. */
    static List<Line> linesOf(String method) throws Exception {
        if (!LINES.containsKey(method)) {
            List<Line> lines = new ArrayList<>();
            for (ClassNode type : classesOf(method)) {
                if (declares(type, method) && ChangedClasses.giveProbes(type.name)) {
                    addLines(lines, type, method);
                }
            }
            LINES.put(method, lines);
        }
        return LINES.get(method);
    }

    private static void addLines(List<Line> lines, ClassNode type, String method) throws ClassNotFoundException {
        Frontend.type(type.name.replace('/', '.'));
        Points points = new Points();
        int probe = Coverage.firstOf(type.name);
        for (MethodNode each : type.methods) {
            boolean isMeant = Frames.nameOf(type.name, each.name).equals(method);
            for (SourceLine line : SourceLine.allOf(each)) {
                if (isMeant) {
                    lines.add(new Line(method, points.nameOf(method, line), line.number, probe));
                }
                probe += line.probes();
            }
        }
    }

    static boolean hasMethod(String method) throws IOException {
        return classesOf(method).stream().anyMatch(type -> declares(type, method));
    }

    private static boolean declares(ClassNode type, String method) {
        return type.methods.stream().anyMatch(each -> Frames.nameOf(type.name, each.name).equals(method));
    }

    /** A lock is named after a class, or a field. */
    static boolean hasLock(String name) throws IOException {
        String field = name.substring(name.indexOf('.') + 1);
        return UNNAMED_LOCKS.contains(name) || classesOf(name).stream()
                .anyMatch(type -> field.equals(name) || type.fields.stream().anyMatch(each -> each.name.equals(field)));
    }

    private static List<ClassNode> classesOf(String member) throws IOException {
        if (TYPES.isEmpty()) {
            for (String type : Listing.types()) {
                TYPES.computeIfAbsent(Frames.simpleName(type), each -> new ArrayList<>()).add(type);
            }
        }
        return PARSED.computeIfAbsent(member.split("\\.", -1)[0], name -> {
            List<ClassNode> parsed = new ArrayList<>();
            TYPES.getOrDefault(name, List.of()).forEach(type -> parsed.add(ClassFiles.parse(type)));
            return parsed;
        });
    }
}
