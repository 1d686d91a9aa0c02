package tabletproof;

import java.util.ArrayList;
import java.util.List;
import jdk.internal.org.objectweb.asm.Opcodes;
import jdk.internal.org.objectweb.asm.tree.AbstractInsnNode;
import jdk.internal.org.objectweb.asm.tree.JumpInsnNode;
import jdk.internal.org.objectweb.asm.tree.LineNumberNode;
import jdk.internal.org.objectweb.asm.tree.MethodNode;

/** Consecutive instructions of one line. The head of a loop has two such parts. Without debug data the number is 0. */
record SourceLine(int number, List<AbstractInsnNode> instructions) {
    static List<SourceLine> allOf(MethodNode method) {
        List<SourceLine> lines = new ArrayList<>();
        SourceLine line = new SourceLine(0, new ArrayList<>());
        for (AbstractInsnNode node : method.instructions) {
            if (node instanceof LineNumberNode start) {
                line = new SourceLine(start.line, new ArrayList<>());
            } else if (node.getOpcode() >= 0) {
                if (line.instructions.isEmpty()) {
                    lines.add(line);
                }
                line.instructions.add(node);
            }
        }
        return lines;
    }

    List<AbstractInsnNode> conditionalJumps() {
        List<AbstractInsnNode> jumps = new ArrayList<>();
        for (AbstractInsnNode node : instructions) {
            if (node instanceof JumpInsnNode && node.getOpcode() != Opcodes.GOTO) {
                jumps.add(node);
            }
        }
        return jumps;
    }

    /** One for the line, then one for each outcome of each conditional jump. */
    int probes() {
        return 1 + 2 * conditionalJumps().size();
    }
}
