package tabletproof;

import java.util.ArrayList;
import java.util.List;
import org.objectweb.asm.Opcodes;
import org.objectweb.asm.tree.AbstractInsnNode;
import org.objectweb.asm.tree.JumpInsnNode;
import org.objectweb.asm.tree.LineNumberNode;
import org.objectweb.asm.tree.MethodNode;

/** Consecutive instructions of one line. The head of a loop has two such parts. Without debug data the number is 0. */
final class SourceLine {
    final int number;
    final List<AbstractInsnNode> instructions = new ArrayList<>();

    private SourceLine(int number) {
        this.number = number;
    }

    static List<SourceLine> allOf(MethodNode method) {
        List<SourceLine> lines = new ArrayList<>();
        SourceLine line = new SourceLine(0);
        for (AbstractInsnNode node : method.instructions) {
            if (node instanceof LineNumberNode) {
                line = new SourceLine(((LineNumberNode) node).line);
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

    List<AbstractInsnNode> lookUps() {
        List<AbstractInsnNode> calls = new ArrayList<>(instructions);
        calls.removeIf(node -> !LookUps.include(node));
        return calls;
    }

    /** One for the line, then one for each outcome of each conditional jump, then one for each look-up. */
    int probes() {
        return 1 + 2 * conditionalJumps().size() + lookUps().size();
    }
}
