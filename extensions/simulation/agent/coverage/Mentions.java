package tabletproof;

import java.util.Set;
import java.util.regex.Pattern;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.Type;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.FieldInsnNode;
import org.objectweb.asm.tree.MethodInsnNode;
import org.objectweb.asm.tree.MethodNode;

/** Lists what each line of a method names, and whether that is a lock or state that threads may share. */
final class Mentions implements Opcodes {
    private static final Pattern LOCKING = Pattern.compile("(?!.*[bB]lock).*[lL]ock.*|java/util/concurrent/.*");
    /** Setters and the journal change what other threads see. A copy of a container guards against their changes. */
    private static final Pattern SHARING =
            Pattern.compile(Hooks.OWN + ".*\\.(set|add|remove|delete|update|log)[A-Z].*|.*\\.(copyOf|clone)");
    private static final int CALLEES_OF_A_SHORT_METHOD = 12;

    private Mentions() {}

    static void append(StringBuilder rows, String name, CallGraph graph) {
        for (MethodNode method : graph.codeOf(name)) {
            append(rows, method, graph);
        }
    }

    private static void append(StringBuilder rows, MethodNode method, CallGraph graph) {
        boolean locksOnEntry = (method.access & ACC_SYNCHRONIZED) != 0;
        for (SourceLine line : SourceLine.allOf(method)) {
            if (locksOnEntry) {
                Listing.appendRow(rows, "mention", line.number, "synchronized", "lock");
                locksOnEntry = false;
            }
            for (AbstractInsnNode node : line.instructions) {
                String symbol = symbolOf(node);
                String role = symbol == null ? "" : roleOf(node, symbol);
                if (symbol != null && (symbol.startsWith(Hooks.OWN) || !role.isEmpty())) {
                    Listing.appendRow(rows, "mention", line.number, symbol, role);
                    appendBehind(rows, line, role.equals("lock") ? Set.of() : graph.get(symbol).callees);
                }
            }
        }
    }

    /** A short method is often a condition with a name of its own, and what it calls says what that condition is about. */
    private static void appendBehind(StringBuilder rows, SourceLine line, Set<String> callees) {
        if (callees.size() <= CALLEES_OF_A_SHORT_METHOD) {
            callees.forEach(callee -> Listing.appendRow(rows, "mention", line.number, callee, ""));
        }
    }

    static boolean isOfLock(String symbol) {
        return symbol.equals("synchronized") || LOCKING.matcher(symbol).matches();
    }

    static String symbolOf(AbstractInsnNode node) {
        if (node instanceof MethodInsnNode) {
            return ((MethodInsnNode) node).owner + "." + ((MethodInsnNode) node).name;
        } else if (node instanceof FieldInsnNode) {
            return ((FieldInsnNode) node).owner + "." + ((FieldInsnNode) node).name;
        }
        return node.getOpcode() == MONITORENTER || node.getOpcode() == MONITOREXIT ? "synchronized" : null;
    }

    private static String roleOf(AbstractInsnNode node, String symbol) {
        if (isOfLock(symbol)) {
            return "lock";
        }
        if (node instanceof FieldInsnNode) {
            boolean isWritten = node.getOpcode() == PUTFIELD || node.getOpcode() == PUTSTATIC;
            Type type = Type.getType(((FieldInsnNode) node).desc);
            return isWritten || LookUps.isContainer(type.getInternalName()) ? "state" : "";
        }
        boolean isCopy = symbol.matches(".*\\.(<init>|new[A-Z]\\w+)")
                && ((MethodInsnNode) node).desc.matches("\\(Ljava/(util/(Collection|Map)|lang/Iterable);\\).*");
        return isCopy || SHARING.matcher(symbol).matches() ? "state" : "";
    }
}
